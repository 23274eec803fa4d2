// Runs a test and gives its verdict as data, with the faults that reached the swarm and the commands that failed.

import { ScenarioFailure } from '../base/failure.ts';
import { BrokenInvariant } from '../invariants/harness/invariant.ts';
import type { PropertyFailure } from '../properties/failure.ts';
import { runTest, type Test, type TestOptions, type TestRun } from '../run/test.ts';
import type { CommandError } from '../run/workload.ts';
import type { Check } from '../session/checks.ts';
import type { Session } from '../session/session.ts';
import { FaultCounter, type FaultCounts, noFaults } from './fault-counts.ts';
import type { RunResult } from './result.ts';

export interface CheckOptions extends TestOptions {
  /** A run with more events is stopped, and fails with `the run ends`. */
  readonly maxEvents?: number;
}

export interface FailedCommand extends CommandError {
  /** The faults that had been injected by then. */
  readonly faults: FaultCounts;
}

export interface CheckedRun extends RunResult {
  readonly run: TestRun;
  /** The commands that failed without the workload handling it. */
  readonly failed: readonly FailedCommand[];
}

/** The `promise` of a failure that is the workload's own: an exit code, an exception or a limit. */
const workloadSucceeds = 'the workload succeeds';

/** @throws as `runTest` */
export async function checkTest(
  test: Test,
  { maxEvents, ...options }: CheckOptions = {},
): Promise<CheckedRun> {
  const failed: FailedCommand[] = [];
  let counter: FaultCounter | undefined;
  const faults = (): FaultCounts => counter?.counts ?? noFaults;
  const run = await runTest(test, {
    ...options,
    onSession: (session) => {
      counter = new FaultCounter(session.swarm);
      session.onWorldReplaced(() => counter?.enter(session.swarm));
      if (maxEvents !== undefined) stopAfter(session, maxEvents);
      options.onSession?.(session);
    },
    onFailure: (failure) => failed.push({ ...failure, faults: faults() }),
  });
  return { run, failed, broken: failureOf(run), ...run.session.properties.endOfRun, faults: faults() };
}

function stopAfter(session: Session, events: number): void {
  const handled = (): void => {
    if (session.swarm.world.handled > events) throw new TooLong();
  };
  session.swarm.watch({ handled });
  session.onWorldReplaced(() => session.swarm.watch({ handled }));
}

class TooLong extends Error {}

function failureOf({ session, failure, error, location, workloadEnd }: TestRun): PropertyFailure | undefined {
  const { now } = session.swarm.world;
  if (error !== undefined) return failureOfError(error, now);
  const violated = { verdict: 'violated', at: workloadEnd, subject: 'last' } as const;
  const [property] = session.properties.failures;
  const [assertion] = session.failedAssertions;
  if (property !== undefined) return property;
  if (assertion !== undefined) return failureOfAssertion(assertion);
  if (failure === undefined) {
    const { problem } = session.faults;
    if (problem === undefined) return undefined;
    return { promise: 'the fault schedule', verdict: 'not tested', at: now, found: problem, subject: 'last' };
  }
  if (location === undefined)
    return { promise: 'every line can be typed', ...violated, found: failure.message };
  const cause =
    session.faults.schedule.faults.length > 0 ? 'because of a fault' : 'without an injected fault';
  return {
    promise: workloadSucceeds,
    ...violated,
    found: `${location} fails ${cause}: ${failure.message}`,
    location,
  };
}

function failureOfAssertion({ command, verdict, at, message, place }: Check): PropertyFailure {
  const failure = { promise: command, verdict, at, found: message, subject: 'last' };
  if (place === undefined) return failure;
  const location = `${place.file}: line ${place.line}`;
  return { ...failure, found: `${location}: ${message}`, location };
}

/** The failure of a run that could not continue. */
export function failureOfError(error: unknown, at: number): PropertyFailure {
  const violated = { verdict: 'violated', at, subject: 'last' } as const;
  if (error instanceof BrokenInvariant)
    return { promise: error.invariant, invariant: error.id, ...violated, found: error.details };
  if (error instanceof TooLong) return { promise: 'the run ends', ...violated, found: 'it was stopped' };
  const [found = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  const promise = error instanceof ScenarioFailure ? 'every line can be typed' : 'the simulation goes on';
  return { promise, ...violated, found };
}
