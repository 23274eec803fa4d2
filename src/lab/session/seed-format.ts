// How files record a seed. A file from before release 1.2 has no `seedFormat`, and keeps its run (simulation/sim/seed.ts).

import { defaultSeed, legacySeed, plainSeed } from '../../simulation/sim/seed.ts';
import { ScenarioFailure } from '../base/failure.ts';
import type { Check } from '../base/validate.ts';
import type { Plan } from './plan/plan.ts';

export const seedFormat = 2;

export const checkSeedFormat: Check = (what, value) => {
  if (value !== seedFormat)
    throw new ScenarioFailure(
      `${what} must be ${seedFormat}, not ${JSON.stringify(value)}: correct it, or upgrade swarmlab`,
    );
};

/** The members with which a file repeats the run of a seed. */
export function recordedSeed(seed: string): Pick<Plan, 'seed' | 'seedFormat'> {
  return seed === defaultSeed ? { seed } : { seed, seedFormat };
}

/** The seed that repeats the run of a file. */
export function readSeed(seed: string, format: unknown): string {
  return format === undefined ? legacySeed(seed) : seed;
}

/** The seed to use when a user asks for `requested`. To name the seed that a saved run reports repeats that run. */
export function chosenSeed(requested: string | undefined, saved = defaultSeed): string {
  return requested === undefined || requested === plainSeed(saved) ? saved : requested;
}
