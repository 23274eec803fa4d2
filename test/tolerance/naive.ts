// The reference for a tolerance search: a loop that starts every set from scratch, and skips none.

import { setsOf } from '../../src/base/subsets.ts';
import { runTest } from '../../src/run/test.ts';
import { filesBeside, readWorkload, workloadOf } from '../../src/run/workload-file.ts';
import { fromSchedule } from '../../src/session/faults/injector.ts';
import type { SearchPlan } from '../../src/tolerance/plan.ts';

/**
 * Takes from the plan only the machines, the seeds and when faults begin.
 * @returns for each set and seed, the properties that fail and when
 */
export async function naiveLoop(
  file: string,
  properties: readonly string[],
  { candidates, upTo, seeds }: SearchPlan,
) {
  const workload = workloadOf(readWorkload(file), filesBeside(file));
  const runs = [];
  for (let size = 1; size <= upTo; size++) {
    for (const set of setsOf(candidates, size)) {
      for (const { seed, start } of seeds) {
        const faults = fromSchedule({ faults: [{ kind: 'crash', targets: set, start }] });
        const { session } = await runTest(
          { workload, seed, faults, properties },
          { keepsGoing: true, skipsRepair: true },
        );
        runs.push({ set, seed, failures: session.properties.failures, results: session.properties.results });
      }
    }
  }
  return runs;
}
