// The plan runner: runs the lines of a plan, each at its time, in a new session.

import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { formatDuration, parseDuration } from '../model/duration.ts';
import type { Plan } from '../session/plan/plan.ts';
import { maxPlanTime, timedLines } from '../session/plan/read.ts';
import { propertyFailureText } from '../session/properties/failure.ts';
import { Session } from '../session/session.ts';
import { simulatorErrorText } from '../session/simulator-error.ts';
import { type TerminalOptions, Terminals } from '../shell/terminals.ts';
import { outcomeOf, printExplanation, type ScriptOptions, type ScriptOutcome } from './session-run.ts';

export interface PlanOptions extends ScriptOptions, Pick<TerminalOptions, 'fill'> {}

/** The exit code is 1 if an assertion or property fails, or if a line cannot be run. */
export async function runPlan(plan: Plan, options: PlanOptions): Promise<ScriptOutcome> {
  const { seed, invariants = false, trace, onStart, err, fill } = options;
  const { cluster, fresh = false } = plan;
  const session = new Session(
    { seed, cluster, fresh },
    { invariants, ...(trace && { trace }), ...(onStart && { onStart }) },
  );
  const terminals = new Terminals({ session, print: transcript(options.out), ...(fill && { fill }) });
  try {
    await play(plan, session, terminals);
  } catch (error) {
    const why = error instanceof ScenarioFailure ? error.message : simulatorErrorText(error, session);
    if (why === undefined) throw error;
    err(`at ${formatTime(session.swarm.world.now)}: ${why}\n`);
    return outcomeOf(session, 1);
  }
  const failures = [
    ...session.failedAssertions.map(({ message }) => message),
    ...session.properties.failures.map(propertyFailureText),
  ];
  for (const failure of failures) err(`${failure}\n`);
  options.onPlan?.(withEndOf(plan, session.plan));
  const exitCode = printExplanation(session, options);
  return outcomeOf(session, failures.length > 0 ? 1 : exitCode);
}

/**
 * Gives a recorded plan the end of its source. A recording lasts until the end of the run, which is later:
 * it includes the time in which properties settle, and the rest of the last command's microsecond.
 */
function withEndOf(source: Plan, recorded: Plan): Plan {
  if (source.until !== undefined) return { ...recorded, until: source.until };
  const { until = '0s', ...open } = recorded;
  const hasLineAtEnd = ({ lines }: Plan): boolean =>
    lines.some(({ at }) => parseDuration(at) === parseDuration(until));
  // Some lines are not recorded, such as Ctrl-C at an idle prompt. If the run ended with one, only `until`
  // keeps its time.
  return hasLineAtEnd(source) && !hasLineAtEnd(recorded) ? recorded : open;
}

/**
 * Runs the lines of a plan in an existing session, and continues to the end of the plan.
 *
 * @throws ScenarioFailure if a line cannot be run or does not end
 */
export async function play(plan: Plan, session: Session, terminals: Terminals): Promise<void> {
  const end = plan.until === undefined ? maxPlanTime : parseDuration(plan.until);
  const { properties } = session;
  const mayContinue = () => !properties.hasFailed;
  for (const { at, on, type } of timedLines(plan, session.swarm.machines[0]?.name ?? '')) {
    if (at > end) break;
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
  } else if (await terminals.advance(end, () => mayContinue() && terminals.isBusy)) {
    throw new ScenarioFailure(
      `stopped: a command is still running after ${formatDuration(maxPlanTime)}; give the plan an "until"`,
    );
  }
  properties.finish();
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
