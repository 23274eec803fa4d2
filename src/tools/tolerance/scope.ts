// Determines the candidates of `swarmlab tolerance`: the units that the search makes fail. A candidate is a machine or,
// with the option `by`, all machines that share one value of a label, such as a zone.

import { asUsageError, ScenarioFailure } from '../../lab/base/failure.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import type { Layout } from '../../lab/setup/layout.ts';
import { candidatesAmong } from '../search/cases/failure-sets.ts';
import type { SeedPlan } from '../search/cases/named-sets.ts';
import { allowedMachines, checkTargets } from '../search/fault-targets.ts';
import type { Baseline } from './baseline.ts';
import type { SearchPlan } from './plan.ts';
import { defaultUpTo, type SearchOptions } from './search-options.ts';

export type Scope = Pick<SearchPlan, 'candidates' | 'upTo' | 'inTurn'>;

/** @throws ScenarioFailure if no machine can fail */
export function scopeOf(
  baselines: readonly Baseline[],
  options: SearchOptions,
  inTurn: Scope['inTurn'],
): Scope {
  // Machines fail in turn only once the workload has ended.
  const snapshots = baselines.flatMap(({ first, settled }) => (inTurn ? [settled] : [first, settled]));
  const names = new Set(snapshots.flatMap(({ layout }) => [...candidatesIn(layout, options).keys()]));
  if (names.size === 0) throw new ScenarioFailure('no machine that could fail is running at its end');
  return {
    candidates: [...names].sort(compareNames),
    upTo: Math.min(options.upTo ?? defaultUpTo, names.size),
    ...(inTurn && { inTurn }),
  };
}

/** The running machines of each candidate of the scope, in its order. */
export function machinesOf(
  { candidates }: Scope,
  layout: Layout,
  options: SearchOptions,
): SeedPlan['machines'] {
  const machines = candidatesIn(layout, options);
  return candidates.map((name) => machines.get(name) ?? []);
}

/** The running machines of each candidate. */
export function candidatesIn(
  layout: Layout,
  { by, spare = [] }: SearchOptions,
): ReadonlyMap<string, readonly string[]> {
  asUsageError(() => checkTargets(layout, { spare, ...(by !== undefined && { by }) }));
  const machines = allowedMachines(layout, { spare }).filter(({ isAlive }) => isAlive);
  return candidatesAmong(machines, by);
}

/** Whether some machine never fails, because it lacks the label `by`. */
export function hasUnlabelled(layout: Layout, options: SearchOptions): boolean {
  const failing = [...candidatesIn(layout, options).values()].flat();
  return failing.length < candidatesIn(layout, { ...options, by: undefined }).size;
}

/** The running machines that are spared, although others with their value of `by` fail. */
export function sparedInGroups(layout: Layout, options: SearchOptions): readonly string[] {
  const failing = candidatesIn(layout, options);
  return [...candidatesIn(layout, { ...options, spare: [] })].flatMap(([value, members]) =>
    members.filter((name) => failing.get(value)?.includes(name) === false),
  );
}
