// Decides which losses to try with a further seed, for campaigns, property tests and tolerance searches. The seed
// decides where tasks run, so another seed can offer a loss that no earlier seed had. For example, if seed 9 is
// the first to put both replicas on workers, the loss of those two workers is tried with seed 9.
//
// Within a budget, a seed gets every loss that is not equivalent to an earlier one. Beyond it, a seed gets only
// the losses that take more tasks of a service than any comparable loss has so far.

import { type Need, type Placement, tasksOn } from '../arrangement.ts';
import { type Loss, lossKey } from './losses.ts';

/** Index 0 has the losses of one machine, or of one value of a label. */
type BySize<L extends Loss> = readonly (readonly L[])[];

export class Placements {
  /** Whether every distinct loss of every placement so far is tried. */
  isComplete = true;
  #budget: number;
  readonly #tried = new Set<string>();
  /** The most tasks lost so far, and the most that could be lost, by service, size and number of managers. */
  readonly #worst = new Map<string, { seen: number; possible: number }>();

  /** @param budget how many losses `choose` may return only because they are distinct */
  constructor(budget: number) {
    this.#budget = budget;
  }

  /** Whether no further seed can add a loss. */
  get isExhausted(): boolean {
    return (
      (!this.isComplete || this.#budget === 0) &&
      [...this.#worst.values()].every(({ seen, possible }) => seen >= possible)
    );
  }

  /** Records a placement in which all these losses are tried. */
  add(placement: Placement, losses: BySize<Loss>): void {
    this.#worse(placement, losses);
    if (this.#budget > 0) this.#distinct(placement, losses);
  }

  /** The losses to try in the placement of a further seed. */
  choose<L extends Loss>(placement: Placement, losses: BySize<L>): readonly L[] {
    const worse = this.#worse(placement, losses);
    const distinct = this.isComplete ? this.#distinct(placement, losses) : [];
    this.isComplete &&= distinct.length <= this.#budget;
    if (!this.isComplete) return worse;
    this.#budget -= distinct.length;
    return distinct;
  }

  #distinct<L extends Loss>(placement: Placement, losses: BySize<L>): readonly L[] {
    return losses.flat().filter((loss) => {
      const key = lossKey(placement, loss);
      const isNew = !this.#tried.has(key);
      this.#tried.add(key);
      return isNew;
    });
  }

  #worse<L extends Loss>({ layout, needs }: Placement, losses: BySize<L>): readonly L[] {
    const worse = new Map<string, string>();
    for (const [size, alike] of losses.entries())
      for (const { machines } of alike) {
        const managers = layout.machines.filter(
          ({ name, role }) => role === 'manager' && machines.includes(name),
        );
        for (const need of needs.filter(({ service }) => service !== undefined)) {
          const key = `${size} ${managers.length} ${need.service}`;
          const { seen = 0, possible = 0 } = this.#worst.get(key) ?? {};
          const lost = tasksOn(need, machines);
          if (lost > seen) worse.set(key, machines.join());
          this.#worst.set(key, {
            seen: Math.max(seen, lost),
            possible: Math.max(possible, mostTasksOn(machines, need)),
          });
        }
      }
    const sets = new Set(worse.values());
    return losses.flat().filter(({ machines }) => sets.has(machines.join()));
  }
}

/**
 * The most tasks that can be on the lost machines. The scheduler spreads tasks evenly, and chance decides
 * which machines get one more. For example, with 5 tasks on 3 machines, 2 machines have at most 4.
 */
function mostTasksOn(lost: readonly string[], { hosts, allowed = [] }: Need): number {
  const machines = allowed.filter((name) => lost.includes(name)).length;
  if (machines === 0) return 0;
  return (
    machines * Math.floor(hosts.length / allowed.length) + Math.min(machines, hosts.length % allowed.length)
  );
}
