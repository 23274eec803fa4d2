// Tells whether two plans (generated tests) have the same setup, so that they can share a search.

import { choicesOf } from './chained-values.ts';
import { systemPlanOf } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';

export class SetupKeys {
  /** Numbers the values that JSON cannot tell apart, such as two functions from one factory. */
  readonly #identities = new Map<unknown, number>();

  /** A key that is equal only for plans that are known to differ in nothing but seed, faults and swarm. */
  of(plan: TestPlan): string {
    // `seedFormat` and `races` follow from the seed.
    const { seed, seedFormat, races, cluster, machines, projectSwarm, swarms, ...rest } =
      systemPlanOf(plan) ?? plan;
    // `chain` creates new functions for each plan, but the same choices give functions that do the same.
    const code = choicesOf(plan) ?? [plan.scenario?.script, plan.client];
    const hasCode = (plan.scenario ?? plan.client) !== undefined;
    return JSON.stringify([{ ...rest, faults: rest.faults?.options }, hasCode && this.#comparable(code, [])]);
  }

  #comparable(value: unknown, parents: readonly unknown[]): unknown {
    if (isPlain(value) && !parents.includes(value))
      return Object.entries(value).map(([key, each]) => [key, this.#comparable(each, [...parents, value])]);
    if (!this.#identities.has(value)) this.#identities.set(value, this.#identities.size);
    return this.#identities.get(value);
  }
}

function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return [null, Object.prototype, Array.prototype].includes(Object.getPrototypeOf(value));
}
