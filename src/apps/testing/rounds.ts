// The fast-check generator of rounds: groups of faults that are repaired together. A generated round names no
// machines. Each of its faults has an `aim`, such as a worker or the leader, an `index` among the machines
// that fit the aim, and a `gap` in seconds until the next fault. `length` and `moment` encode how long the
// round lasts and when it starts. The numbers are mapped to machines and times when the round runs.

import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import { sizeLimits } from '../../simulation/model/limits.ts';
import { defaultRounds, type FaultOptions } from '../../tools/search/fault-options.ts';
import { maxFaultsOf } from '../../tools/search/fault-targets.ts';
import {
  aims,
  type FaultPick,
  kindsOf,
  maxGap,
  maxLength,
  maxMoment,
  type Round,
} from '../../tools/search/random/rounds.ts';

const maxMachines = sizeLimits.managers + sizeLimits.workers;

/** Generates rounds for any swarm of up to `machines` machines, so that swarm and faults shrink independently. */
export function roundsOf(machines: number, options: FaultOptions): Arbitrary<readonly Round[]> {
  const swarmSize = Math.min(machines, maxMachines);
  const fault = fc.record<FaultPick>({
    kind: fc.constantFrom(...kindsOf(options)),
    aim: fc.constantFrom(...aims),
    index: fc.nat(swarmSize - 1),
    gap: fc.nat(maxGap),
  });
  const round = fc.record<Round>({
    picks: nonEmptyArray(fault, maxFaultsOf(swarmSize, options)),
    length: fc.nat(maxLength),
    // A bias to small numbers would leave out the middle of a workload.
    moment: fc.noBias(fc.nat(maxMoment)),
  });
  return nonEmptyArray(round, options.rounds ?? defaultRounds);
}

function nonEmptyArray<T>(item: Arbitrary<T>, maxItems: number): Arbitrary<readonly T[]> {
  // Without `size: 'max'` fast-check stays below a dozen items. With `minLength: 1` it could not shrink to
  // the first item alone.
  return fc.array(item, { maxLength: maxItems, size: 'max' }).filter((items) => items.length > 0);
}
