// Tells a tolerance search which extra seeds are worth running. The seed decides where tasks are placed, so
// the regular seeds may all miss the worst placement. An extra seed is run only with the sets of machines
// that lose more tasks of a service than any comparable set has so far. For example, if no regular seed puts
// both replicas on workers, and seed 9 puts them on worker1 and worker3, that pair is also tried with seed 9.

import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { serviceDependencies } from '../../../lab/properties/dependencies.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { Layout } from '../../../lab/setup/layout.ts';
import { type FailureSet, machinesOf, type NamedSets, type SeedPlan, setsIn } from './named-sets.ts';

export interface Placement {
  /** The text of a property that depends on the service. */
  readonly property: string;
  readonly service: string;
  /** The machine of each running task. */
  readonly tasks: readonly string[];
  /** The machines on which the service may run. */
  readonly allowed: readonly string[];
}

export function placementsIn({ swarm, properties }: Session): readonly Placement[] {
  return properties.inForce.flatMap(({ monitor }) => {
    const { text: property, service: named, condition } = monitor.result;
    // A condition in TypeScript may be about any service.
    const services =
      condition === undefined ? serviceDependencies(swarm).map(({ service }) => service) : [named];
    return services.flatMap((service) => {
      if (service === undefined) return [];
      const tasks = ContainerTracker.of(swarm)
        .list(service)
        .map(({ machine }) => machine);
      return { property, service, tasks, allowed: allowedMachinesOf(swarm, service) };
    });
  });
}

/**
 * Tracks the most tasks lost so far, and the most that could be lost, for each property, service and kind of
 * set. Sets are of one kind if they have the same size and the same number of managers.
 */
export class WorstLosses {
  readonly #plan: NamedSets;
  readonly #losses = new Map<string, { seen: number; possible: number }>();

  constructor(plan: NamedSets) {
    // For sequences, consider only the first failure, because tasks move after it.
    this.#plan = plan.inTurn ? { ...plan, upTo: 1 } : plan;
  }

  /** Whether the worst possible placement has been seen for every kind of set. */
  get isReached(): boolean {
    return [...this.#losses.values()].every(({ seen, possible }) => seen >= possible);
  }

  /** Records the placements of a seed. Returns the sets that lose more tasks than their kind did before. */
  add(seedPlan: SeedPlan, layout: Layout, placements: readonly Placement[]): readonly FailureSet[] {
    const worse = new Map<string, FailureSet>();
    for (const set of setsIn(this.#plan)) {
      const lost = new Set(set.flatMap((name) => machinesOf(this.#plan, name, seedPlan.settled ?? seedPlan)));
      const managers = layout.machines.filter(({ name, role }) => role === 'manager' && lost.has(name));
      for (const placement of placements) {
        const key = `${set.length} ${managers.length} ${placement.service} ${placement.property}`;
        const { seen = 0, possible = 0 } = this.#losses.get(key) ?? {};
        const lostTasks = placement.tasks.filter((name) => lost.has(name)).length;
        if (lostTasks > seen) worse.set(key, set);
        this.#losses.set(key, {
          seen: Math.max(seen, lostTasks),
          possible: Math.max(possible, mostTasksOn(lost, placement)),
        });
      }
    }
    return [...new Set(worse.values())];
  }
}

/**
 * The most tasks that can be on the lost machines. The scheduler spreads tasks evenly, and chance decides
 * which machines get one more. For example, with 5 tasks on 3 machines, 2 machines have at most 4.
 */
function mostTasksOn(lost: ReadonlySet<string>, { tasks, allowed }: Placement): number {
  const machines = allowed.filter((name) => lost.has(name)).length;
  if (machines === 0) return 0;
  return (
    machines * Math.floor(tasks.length / allowed.length) + Math.min(machines, tasks.length % allowed.length)
  );
}
