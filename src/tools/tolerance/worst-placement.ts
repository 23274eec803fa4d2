import type { Placement, Sight } from './baseline.ts';
import { machinesOf, type SearchPlan, type SeedPlan, setsIn } from './plan.ts';
import type { FailureSet } from './result.ts';

/** For each property and kind of set, the most tasks lost. Sets of a kind have the same size and as many managers. */
export class WorstLosses {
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
        const key = `${set.length} ${managers.length} ${placement.service} ${placement.property}`;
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
