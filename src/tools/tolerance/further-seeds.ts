// Adds seeds to the plan of a tolerance search. The seed decides where tasks run, so the regular seeds may
// all miss the worst placement, such as both replicas in one zone. Further seeds are run without faults until
// the worst placement has been seen (search/cases/placements.ts), or `maxFurtherSeeds` is reached.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { listOf } from '../../lab/base/wording.ts';
import { type FurtherPlacement, lossesIn, type SeedPlan } from '../search/cases/named-sets.ts';
import { Placements } from '../search/cases/placements.ts';
import type { Baseline } from './baseline.ts';
import { failureIn, type SearchPlan } from './plan.ts';
import type { Runner } from './runs.ts';

/** With these and 5 default seeds, about 1 search in 20,000 misses a placement that 1 seed in 5 has. */
const maxFurtherSeeds = 40;

/** Adds further seeds, each with the sets that lose more tasks of a service than comparable sets did. */
export async function withWorstPlacements(
  plan: SearchPlan,
  runner: Runner,
  seedPlanOf: (seed: string, baseline: Baseline) => SeedPlan,
): Promise<SearchPlan> {
  // The seeds that the user has asked for get every set. Further seeds are not part of that claim.
  const placements = new Placements(/* budget */ 0);
  for (const each of plan.seeds)
    placements.add((await runner.baseline(each.seed)).settled, lossesIn(plan, each));
  const furtherPlacements: FurtherPlacement[] = [];
  const failing: string[] = [];
  // `closerSeeds` are the spare seeds that the plan also uses to repeat near misses.
  for (const seed of plan.closerSeeds?.slice(0, maxFurtherSeeds) ?? []) {
    if (placements.isExhausted) break;
    const baseline = await passingBaseline(plan, runner, seed);
    if (baseline === undefined) {
      failing.push(seed);
      continue;
    }
    const seedPlan = seedPlanOf(seed, baseline);
    const sets = placements.choose(baseline.settled, lossesIn(plan, seedPlan)).map(({ set }) => set);
    if (sets.length > 0) furtherPlacements.push({ ...seedPlan, sets });
  }
  const note = `Further seeds that fail even without a fault, and are not part of this answer: ${listOf(failing)} (--seeds).`;
  return { ...plan, furtherPlacements, notes: failing.length === 0 ? plan.notes : [...plan.notes, note] };
}

/** The seed's run without faults; undefined if it fails, because no set of machines is to blame for that. */
async function passingBaseline(
  { properties }: SearchPlan,
  runner: Runner,
  seed: string,
): Promise<Baseline | undefined> {
  try {
    const run = await runner.baseline(seed);
    return properties.some(({ text, baseline: failure }) => !failure && failureIn(run.outcome, text))
      ? undefined
      : run;
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}
