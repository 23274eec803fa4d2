// Two replicas survive the loss of two managers unless both happen to run there, which a few seeds often miss. So
// the setup is repeated with further seeds, until each kind of set has held as many tasks of each service as it can.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { Baseline, Placement, Sight } from './baseline.ts';
import {
  type FurtherPlacement,
  failureIn,
  machinesOf,
  type SearchPlan,
  type SeedPlan,
  setsIn,
} from './plan.ts';
import type { FailureSet } from './result.ts';
import type { Runner } from './runs.ts';

/** A placement that one deployment in five has is then missed about once in 20,000 searches. */
const maxFurtherSeeds = 40;

/** Adds further seeds, each with the sets that take more tasks of a service than any of their kind before. */
export async function withWorstPlacements(
  plan: SearchPlan,
  runner: Runner,
  seedPlanOf: (seed: string, baseline: Baseline) => SeedPlan,
): Promise<SearchPlan> {
  const worst = new WorstLosses(plan);
  for (const each of plan.seeds) worst.add(each, (await runner.baseline(each.seed)).settled);
  const furtherPlacements: FurtherPlacement[] = [];
  const failing: string[] = [];
  for (const seed of plan.closerSeeds?.slice(0, maxFurtherSeeds) ?? []) {
    if (worst.isReached) break;
    const baseline = await passingBaseline(plan, runner, seed);
    if (baseline === undefined) {
      failing.push(seed);
      continue;
    }
    const seedPlan = seedPlanOf(seed, baseline);
    const sets = worst.add(seedPlan, baseline.settled);
    if (sets.length > 0) furtherPlacements.push({ ...seedPlan, sets });
  }
  const note = `Further seeds that fail even without a fault, and are not part of this answer: ${listOf(failing)} (--seeds).`;
  return { ...plan, furtherPlacements, notes: failing.length === 0 ? plan.notes : [...plan.notes, note] };
}

/** Undefined if the seed fails by itself, for which no set must be blamed. */
async function passingBaseline(
  { properties }: SearchPlan,
  runner: Runner,
  seed: string,
): Promise<Baseline | undefined> {
  try {
    const run = await runner.baseline(seed);
    return properties.some(({ text, baseline }) => !baseline && failureIn(run.outcome, text))
      ? undefined
      : run;
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}

/** For each property and kind of set, the most tasks lost. Sets of a kind have the same size and as many managers. */
class WorstLosses {
  readonly #plan: SearchPlan;
  readonly #losses = new Map<string, { seen: number; possible: number }>();

  constructor(plan: SearchPlan) {
    // Tasks move after the first step of a sequence.
    this.#plan = plan.inTurn ? { ...plan, upTo: 1 } : plan;
  }

  get isReached(): boolean {
    return [...this.#losses.values()].every(({ seen, possible }) => seen >= possible);
  }

  /** @returns the sets that lose more than was seen before */
  add(seedPlan: SeedPlan, { layout, placements: all }: Sight): readonly FailureSet[] {
    const placements = all.filter(({ property }) =>
      this.#plan.properties.some(({ text, baseline }) => text === property && baseline === undefined),
    );
    const worse = new Map<string, FailureSet>();
    for (const set of setsIn(this.#plan)) {
      const lost = new Set(set.flatMap((name) => machinesOf(this.#plan, name, seedPlan.settled ?? seedPlan)));
      const managers = layout.machines.filter(({ name, role }) => role === 'manager' && lost.has(name));
      for (const placement of placements) {
        const key = `${set.length} ${managers.length} ${placement.property}`;
        const { seen = 0, possible = 0 } = this.#losses.get(key) ?? {};
        const now = placement.tasks.filter((name) => lost.has(name)).length;
        if (now > seen) worse.set(key, set);
        this.#losses.set(key, {
          seen: Math.max(seen, now),
          possible: Math.max(possible, mostTasksOn(lost, placement)),
        });
      }
    }
    return [...new Set(worse.values())];
  }
}

/** The scheduler spreads the tasks of a service evenly, and chance decides which machines get one more. */
function mostTasksOn(lost: ReadonlySet<string>, { tasks, allowed }: Placement): number {
  const machines = allowed.filter((name) => lost.has(name)).length;
  if (machines === 0) return 0;
  return (
    machines * Math.floor(tasks.length / allowed.length) + Math.min(machines, tasks.length % allowed.length)
  );
}
