// Runs a plan in a world of its own. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { formatDuration, parseDuration } from '../model/duration.ts';
import type { Plan } from '../session/plan/plan.ts';
import { lastMoment, timedLines } from '../session/plan/read.ts';
import { propertyFailureText } from '../session/properties/failure.ts';
import { Session } from '../session/session.ts';
import { brokenText } from '../session/simulator-error.ts';
import { type TerminalOptions, Terminals } from '../shell/terminals.ts';
import { outcomeOf, type ScriptOptions, type ScriptOutcome, tellWhy } from './script.ts';

export interface PlanOptions extends ScriptOptions, Pick<TerminalOptions, 'fill'> {}

/** Types the lines of a plan, each at its time. The exit code is 1 if `lab expect` has found something else than it should, or a line cannot be typed. */
export async function runPlan(plan: Plan, options: PlanOptions): Promise<ScriptOutcome> {
  const { seed, invariants = false, trace, err, fill } = options;
  const { cluster, fresh = false } = plan;
  const session = new Session({ seed, cluster, fresh }, { invariants, ...(trace && { trace }) });
  const terminals = new Terminals({ session, print: transcript(options.out), ...(fill && { fill }) });
  try {
    await play(plan, session, terminals);
  } catch (error) {
    const why = error instanceof ScenarioFailure ? error.message : brokenText(error, session);
    if (why === undefined) throw error;
    err(`at ${formatTime(session.swarm.world.now)}: ${why}\n`);
    return outcomeOf(session, 1);
  }
  const failures = [...session.failedAssertions, ...session.properties.failures.map(propertyFailureText)];
  for (const failure of failures) err(`${failure}\n`);
  options.taken?.(session.plan);
  const { explain } = options;
  const told = explain === undefined ? 0 : tellWhy(session, explain, options);
  return outcomeOf(session, failures.length > 0 ? 1 : told);
}

/** Types the lines of a plan, each at its time, and goes on to its end. @throws ScenarioFailure for a line that cannot be typed */
export async function play(plan: Plan, session: Session, terminals: Terminals): Promise<void> {
  const end = plan.until === undefined ? lastMoment : parseDuration(plan.until);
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
      `stopped, for a line has not ended after ${formatDuration(lastMoment)}: give the plan an "until"`,
    );
  }
  properties.finish();
}

/** What several terminals show, one below the other. A machine's output has its name above it, unless its own line stands there. */
function transcript(out: (text: string) => void): TerminalOptions['print'] {
  let last = '';
  return (machine, text, isTyped) => {
    if (text === '') return;
    out(isTyped || machine === last ? text : `==> ${machine} <==\n${text}`);
    last = machine;
  };
}
