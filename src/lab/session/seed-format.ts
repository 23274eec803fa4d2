// Writes and reads the seed of a saved file. Since release 1.2, a seed gives another run than before. An older file has
// no `seedFormat`, so its seed is read with a suffix that selects the old behaviour (simulation/sim/seed.ts).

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

/** The fields to write to a file, so that it repeats the run of a seed. */
export function recordedSeed(seed: string): Pick<Plan, 'seed' | 'seedFormat'> {
  return seed === defaultSeed ? { seed } : { seed, seedFormat };
}

/** The seed that repeats the run of a file. */
export function readSeed(seed: string, format: unknown): string {
  return format === undefined ? legacySeed(seed) : seed;
}

/** The seed to use when a user asks for `requested`. If that is `saved` without its suffix, returns `saved`. */
export function chosenSeed(requested: string | undefined, saved = defaultSeed): string {
  return requested === undefined || requested === plainSeed(saved) ? saved : requested;
}
