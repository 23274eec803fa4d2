// Runs a plan while checking its properties and all invariants.

import { ScenarioFailure } from '../base/failure.ts';
import { BrokenInvariant } from '../invariants/harness/invariant.ts';
import { play } from '../run/plan.ts';
import { CoverageTracker } from '../self-test/coverage.ts';
import type { Plan } from '../session/plan/plan.ts';
import type { PropertyFailure } from '../session/properties/failure.ts';
import type { CustomProperty } from '../session/properties/properties.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import { type FailedCommand, FailedCommands } from './failed-commands.ts';
import { FaultCounter, noFaults } from './fault-counts.ts';
import type { Result } from './result.ts';

export interface RunPlanOptions {
  /** Checks the invariants after every event. Default: true. */
  readonly invariants?: boolean;
  /** Properties in TypeScript. Those in the condition language are lines of the plan. */
  readonly properties?: readonly CustomProperty[];
  /** A run with more events is stopped, and fails with `the run ends`. */
  readonly maxEvents?: number;
  /** Called when the run has ended, with its first violation and its failed commands. */
  readonly onEnd?: (
    session: Session,
    broken: PropertyFailure | undefined,
    failed: readonly FailedCommand[],
  ) => void;
}

/** Runs a plan until it ends or a violation stops it. Errors during the run are reported in the result. */
export async function runAndCheck(plan: Plan, options: RunPlanOptions = {}): Promise<Result> {
  const { invariants = true, properties = [], maxEvents, onEnd } = options;
  const { seed, cluster, fresh = false } = plan;
  let session: Session;
  try {
    session = new Session({ seed, cluster, fresh }, { invariants });
  } catch (error) {
    if (error instanceof ScenarioFailure) throw error;
    // The swarm has not even formed.
    return { plan, broken: failureOf(error, 0), time: 0, events: 0, digest: '', faults: noFaults, marks: [] };
  }
  const marks = new CoverageTracker(session.swarm);
  session.onWorldReplaced(() => marks.enter(session.swarm));
  const faults = new FaultCounter(session.swarm);
  session.onWorldReplaced(() => faults.enter(session.swarm));
  if (maxEvents !== undefined) stopAfter(session, maxEvents);
  for (const property of properties) session.properties.add(property, true);
  const failed = new FailedCommands(session, faults);
  const terminals = new Terminals({ session, ...failed.hooks });
  let broken: PropertyFailure | undefined;
  try {
    await play(plan, session, terminals);
  } catch (error) {
    broken = failureOf(error, session.swarm.world.now);
  }
  broken ??= session.properties.failures[0] ?? failedAssertion(session);
  onEnd?.(session, broken, failed.list);
  const { time, events, digest } = session.properties.endOfRun;
  const { rarest } = marks;
  return {
    plan,
    broken,
    time,
    events,
    digest,
    faults: faults.counts,
    marks: [...marks.reached],
    ...(session.exemptions && { exemptions: [...session.exemptions] }),
    ...(rarest !== undefined && { rarest }),
  };
}

function stopAfter(session: Session, events: number): void {
  const handled = (): void => {
    if (session.swarm.world.handled > events) throw new TooLong();
  };
  session.swarm.watch({ handled });
  session.onWorldReplaced(() => session.swarm.watch({ handled }));
}

class TooLong extends Error {}

/** The failure of a run that could not continue. */
function failureOf(error: unknown, at: number): PropertyFailure {
  const violated = { verdict: 'violated', at, subject: 'last' } as const;
  if (error instanceof BrokenInvariant)
    return { promise: error.invariant, invariant: error.id, ...violated, found: error.details };
  if (error instanceof TooLong) return { promise: 'the run ends', ...violated, found: 'it was stopped' };
  const [found = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  const promise = error instanceof ScenarioFailure ? 'every line can be typed' : 'the simulation goes on';
  return { promise, ...violated, found };
}

function failedAssertion({ failedAssertions: [check] }: Session): PropertyFailure | undefined {
  if (check === undefined) return undefined;
  const { command, verdict, at, message } = check;
  return { promise: command, verdict, at, found: message, subject: 'last' };
}
