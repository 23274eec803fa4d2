// Runs a test once under random faults, for the last level of the fault search (../plan.ts). The workload
// (the user's script or scenario) decides when faults begin: at `lab faults begin`, or else when it ends.

import type { FaultSource } from '../../../lab/session/faults/injector.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../../run/check-test.ts';
import type { Workload } from '../../run/workload.ts';
import { commandTimes, lengthOf, withWaitForRepair } from '../evidence.ts';
import type { FaultOptions } from '../fault-options.ts';
import { forkOf } from '../fork.ts';
import { tryHarmfulSides } from '../harmful-sides.ts';
import { type FaultWindow, type Round, randomRounds } from './rounds.ts';
import { fromRounds } from './source.ts';

/** The window for a workload without `lab faults begin`: faults start just after its last command. */
const afterWorkload: FaultWindow = { length: 0, commands: [] };

/**
 * If the workload calls `lab faults begin`, it first runs without faults. That shows how long it takes and
 * when its commands run with this seed, and that a failure in the second run is due to the faults.
 * @param rounds default: the random rounds of the seed
 * @param onDeployed gets a fork from the end of the workload, if faults begin there
 */
export async function runUnderFaults(
  subject: TestDefinition,
  seed: string,
  options: FaultOptions,
  rounds?: readonly Round[],
  onDeployed?: (fork: Workload) => void,
): Promise<CheckedRun> {
  const source = (window: FaultWindow): FaultSource =>
    fromRounds((maxPicks) => rounds ?? randomRounds(seed, options, maxPicks), options, window);
  const onlyAfterWorkload: FaultSource = function* (injector, session) {
    if (injector.isDuringWorkload) return;
    const fork = onDeployed && forkOf(session, /* faultFibers */ 0);
    if (fork !== undefined) onDeployed?.(fork);
    yield* source(afterWorkload)(injector, session);
  };
  const first = await checkDefinition(subject, { seed, faults: onlyAfterWorkload });
  if (!first.run.session.faults.isDuringWorkload || first.broken !== undefined)
    return await tryHarmfulSides(subject, first);
  const length = lengthOf(first.run);
  const window = { length, commands: commandTimes(first.run.session, length) };
  const second = await checkDefinition(subject, { seed, faults: source(window) });
  return await tryHarmfulSides(subject, withWaitForRepair(second, length));
}
