// Runs a test once under random faults, for the last level of the fault search (../plan.ts). The workload
// (the user's script or scenario) decides when faults begin: at `lab faults begin`, or else when it ends.

import type { FaultSource } from '../../../lab/session/faults/injector.ts';
import type { Session } from '../../../lab/session/session.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../../run/check-test.ts';
import { commandTimes, lengthOf, withWaitForRepair } from '../evidence.ts';
import type { FaultOptions } from '../fault-options.ts';
import { type Fork, forkOf } from '../fork.ts';
import { tryHarmfulSides } from '../harmful-sides.ts';
import { type FaultWindow, type Round, randomRounds } from './rounds.ts';
import { fromRounds } from './source.ts';

/** The window for a workload without `lab faults begin`: faults start just after its last command. */
const afterWorkload: FaultWindow = { length: 0, commands: [] };

interface RandomRun {
  /** Default: the random rounds of the seed. */
  readonly rounds?: readonly Round[] | undefined;
  /** The result of `windowOf`, if the seed has already passed without faults. */
  readonly window?: FaultWindow | undefined;
  /** Gets a fork from the end of the workload, before any fault. */
  readonly onDeployed?: ((fork: Fork) => void) | undefined;
}

/**
 * If the workload calls `lab faults begin`, it first runs without faults. That shows how long it takes and
 * when its commands run with this seed, and that a failure in the second run is due to the faults.
 */
export async function runUnderFaults(
  subject: TestDefinition,
  seed: string,
  options: FaultOptions,
  { rounds, window, onDeployed }: RandomRun = {},
): Promise<CheckedRun> {
  const source = (during: FaultWindow): FaultSource =>
    fromRounds((maxPicks) => rounds ?? randomRounds(seed, options, maxPicks), options, during);
  if (window === undefined) {
    const first = await runUndisturbed(subject, seed, onDeployed, source(afterWorkload));
    window = windowOf(first);
    if (window === undefined) return await tryHarmfulSides(subject, first);
  }
  const second = await checkDefinition(subject, { seed, faults: source(window) });
  return await tryHarmfulSides(subject, withWaitForRepair(second, window.length));
}

/**
 * Runs a test to its verdict, without any fault during the workload.
 * @param after the faults for a workload without `lab faults begin`
 */
export function runUndisturbed(
  subject: TestDefinition,
  seed: string,
  onDeployed: RandomRun['onDeployed'],
  after?: FaultSource,
): Promise<CheckedRun> {
  const offerFork = (session: Session): void => {
    const fork = onDeployed && forkOf(session, /* faultFibers */ 0);
    if (fork !== undefined) onDeployed?.(fork);
  };
  const faults: FaultSource = function* (injector, session) {
    if (injector.isDuringWorkload) return;
    offerFork(session);
    yield* after?.(injector, session) ?? [];
  };
  const onWorkloadEnd = (session: Session, isComplete: boolean): void => {
    if (isComplete && session.faults.isDuringWorkload) offerFork(session);
  };
  return checkDefinition(subject, { seed, faults }, { onWorkloadEnd });
}

/** The window of a run without faults. Undefined if it has failed, or has not called `lab faults begin`. */
export function windowOf({ run, broken }: CheckedRun): FaultWindow | undefined {
  if (broken !== undefined || !run.session.faults.isDuringWorkload) return undefined;
  const length = lengthOf(run);
  return { length, commands: commandTimes(run.session, length) };
}
