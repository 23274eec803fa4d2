// A plan or a saved session as a workload: its lines are typed at the terminals, each at its time.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { CommandFailure } from '../../lab/bash/shell.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { maxPlanTime, timedLines } from '../../lab/session/plan/read.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { openSession } from '../../lab/session/saved-session.ts';
import type { Session } from '../../lab/session/session.ts';
import { watchForEndlessWait, withWaits } from '../../lab/session/waiting.ts';
import { type TerminalOptions, Terminals } from '../../lab/shell/terminals.ts';
import { formatDuration, parseDuration } from '../../simulation/model/duration.ts';
import {
  type Execution,
  errorLine,
  type Fill,
  firstSignalStatus,
  mustStop,
  type Workload,
  type WorkloadIo,
} from './workload.ts';

type Lines = Pick<Plan, 'lines' | 'until' | 'unrecorded'>;

export function planWorkload(plan: Plan, fill?: Fill): Workload {
  return {
    setup: setupOfPlan(plan),
    start: (session, io) => typing(plan, session, io, fill),
  };
}

/** The world of a saved session, with the properties and measurements that were stated in it. */
export function sessionWorkload(text: string, fill?: Fill): Workload {
  return {
    setup: { cluster: { managers: 1 }, fresh: true },
    start: (session, io) => {
      const typed = openSession(text).lines ?? [];
      session.load(text);
      // No run can repeat the saved past with another side of a race.
      session.swarm.world.races.forgetMeetings();
      const lines = typed
        .flatMap(({ type }) => type.match(/\blab\s+(?:property|measure)\b[^;&|\n]*/g) ?? [])
        .map((type) => ({ at: '0s', type }));
      return typing({ lines }, session, io, fill);
    },
  };
}

function typing(plan: Lines, session: Session, io: WorkloadIo, fill: Fill | undefined): Execution {
  const terminals = new Terminals({ session, ...hooksOf(io), skipsLab: io.skipsLab, ...(fill && { fill }) });
  return {
    location: () => undefined,
    jobs: terminals.jobs,
    run: async () => {
      try {
        await typeLines(plan, session, terminals, io);
      } catch (error) {
        if (!(error instanceof ScenarioFailure)) throw error;
        return { exitCode: 1, message: error.message, wasStopped: true };
      }
      if (plan.unrecorded === undefined) return undefined;
      const message = `not tested: this plan lacks the check that failed its run (${plan.unrecorded}). Repeat the run with its seed and schedule, or remove "unrecorded" to run only the commands`;
      return { exitCode: 1, message, wasStopped: true, isComplete: true };
    },
  };
}

/** Passes the output of the terminals on, and each failure with the line that was typed last on its machine. */
function hooksOf({ out, onFailure }: WorkloadIo): Pick<TerminalOptions, 'print' | 'onFailure'> {
  const show = out && transcript(out);
  if (onFailure === undefined) return { print: show ?? (() => {}) };
  const screens = new Map<string, { line: string; output: string; hasFailed: boolean }>();
  return {
    print: (machine, text, isTyped) => {
      show?.(machine, text, isTyped);
      const screen = screens.get(machine);
      // A typed line is echoed after the time and the prompt.
      if (isTyped)
        screens.set(machine, { line: text.replace(/^.*?[$>] /, '').trim(), output: '', hasFailed: false });
      else if (screen !== undefined && text.trim() !== '') screen.output = text;
    },
    onFailure: (machine, { status, words = [], message }: CommandFailure) => {
      const screen = screens.get(machine);
      // The shell reports the status of a failed docker command again, for its statement.
      if (screen === undefined || status >= firstSignalStatus || (message === undefined && screen.hasFailed))
        return;
      screen.hasFailed ||= message !== undefined;
      onFailure({
        line: screen.line,
        words,
        message: errorLine(message ?? screen.output) || `exit status ${status}`,
      });
    },
  };
}

/**
 * Runs the lines of a plan in an existing session, and continues to the end of the plan.
 *
 * @throws ScenarioFailure if a line cannot be run or does not end
 */
export async function typeLines(
  plan: Lines,
  session: Session,
  terminals: Terminals,
  io: WorkloadIo = {},
): Promise<void> {
  const end = plan.until === undefined ? maxPlanTime : parseDuration(plan.until);
  const { properties } = session;
  const mayContinue = () => !mustStop(session, io);
  for (const { at, on, type } of timedLines(plan, session.swarm.machines[0]?.name ?? '')) {
    if (at > end && plan.until !== undefined) break;
    await terminals.advance(at, mayContinue);
    if (!mayContinue()) return;
    terminals.type(on, type);
  }
  if (plan.until !== undefined) {
    await terminals.advance(end, mayContinue);
    if (!properties.isEmpty && mayContinue()) {
      // `until` ends every line: one that still ran would affect the verdicts.
      terminals.close();
      await terminals.advance(session.swarm.world.now, mayContinue);
    }
    return;
  }
  const whyEndless = watchForEndlessWait(session, end);
  const isBusy = (): boolean => {
    if (!mayContinue() || !terminals.isBusy) return false;
    const endless = whyEndless();
    if (endless !== undefined) throw new ScenarioFailure(withWaits(endless, session));
    return true;
  };
  if (await terminals.advance(end, isBusy)) {
    throw new ScenarioFailure(
      `stopped: a command is still running after ${formatDuration(maxPlanTime)}; give the plan an "until"`,
    );
  }
}

/** Interleaves the output of several terminals. A header names the machine, unless its prompt already does. */
function transcript(out: (text: string) => void): TerminalOptions['print'] {
  let last = '';
  return (machine, text, isTyped) => {
    if (text === '') return;
    out(isTyped || machine === last ? text : `==> ${machine} <==\n${text}`);
    last = machine;
  };
}
