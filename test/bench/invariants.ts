// Invariant benchmark: the overhead of checking all invariants, and the resulting seeds per second, for
// `random-faults` and for the swarms that `swarmlab check` generates. Runs with and without invariants
// alternate, so that machine load affects both equally.

import randomFaults from '../../sim-scenarios/random-faults.ts';
import { runScenario } from '../../src/index.ts';
import { withProperties } from '../../src/lab/session/plan/with-properties.ts';
import { generatePlan } from '../../src/tools/self-test/generate.ts';
import { runAndCheck } from '../../src/tools/self-test/run-plan.ts';
import { selfTestProperty } from '../../src/tools/self-test/self-test.ts';
import type { BenchRow } from './budget.ts';
import { sized } from './size.ts';

/** A campaign runs hundreds of seeds in one process, so seeds are measured after JIT warm-up. */
const warmUp = sized(40, 0);
const seeds = sized(60, 1);

type Play = (seed: string, invariants: boolean) => unknown;

/** CPU time in milliseconds. */
async function timed(play: Play, seed: number, invariants: boolean): Promise<number> {
  const begun = process.cpuUsage();
  await play(String(seed), invariants);
  return process.cpuUsage(begun).user / 1_000;
}

async function rowOf(what: string, atMost: number, play: Play): Promise<BenchRow> {
  for (let seed = 1; seed <= warmUp; seed++) await play(`warm-${seed}`, true);
  let off = 0;
  let on = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    off += await timed(play, seed, false);
    on += await timed(play, seed, true);
  }
  return {
    name: `invariants: ${what}`,
    figure: `${((seeds * 1_000) / on).toFixed(1)} seeds a second`,
    ratio: `${(on / off).toFixed(2)} times`,
    value: on / off,
    atMost,
  };
}

export async function benchInvariants(): Promise<BenchRow[]> {
  return [
    await rowOf('random-faults', 2.69, (seed, invariants) => runScenario(randomFaults, { seed, invariants })),
    await rowOf('drawn swarms', 2.44, (seed, invariants) =>
      runAndCheck(withProperties(generatePlan(seed), [selfTestProperty]), { invariants }),
    ),
  ];
}
