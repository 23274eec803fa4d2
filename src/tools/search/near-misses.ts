// Level 6 of the fault search (plan.ts), which tolerance searches use too. A near miss is a run in which a
// property held, but its recovery came close to the time limit. Other timing may exceed the limit, so the
// nearest misses are repeated with more seeds, in two passes called looks. For example, with a limit of 60 s,
// a recovery of 40 s gets up to 30 more seeds in the first look. If one of them takes 55 s, the second look
// tries all remaining seeds.

import { byDescending } from '../../lab/base/order.ts';
import { nearLimitShare } from '../sweep/gaps.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import type { Case } from './case.ts';

export interface Candidate<C extends Case = Case> {
  /** The name of the run that may be a near miss. */
  readonly name: string;
  /** The same case with another seed. */
  readonly withSeed: (seed: string) => C;
  /** Whether a property has not been broken yet. Only then does a near miss of it count. */
  readonly isOpen: (property: string) => boolean;
}

/**
 * The looks run in this order. A case gets up to `seeds` seeds if its recovery took more than `limitShare` of
 * the limit, with any seed so far. `budgetShare` is the share of all near-miss runs that may be used by then.
 */
const looks = [
  { limitShare: 0.6, seeds: 30, budgetShare: 0.6 },
  { limitShare: nearLimitShare, seeds: Number.POSITIVE_INFINITY, budgetShare: 1 },
] as const;

/** The most runs of one budget for near misses. */
export const maxNearMissRuns = 200;

/** Seeds for repeating runs that came near a time limit: the lowest numbers that are not in `seeds`. */
export function nearMissSeedsBeside(seeds: readonly string[]): readonly string[] {
  const numbers = Array.from({ length: seeds.length + maxNearMissRuns }, (_, i) => String(i + 1));
  const taken = new Set(seeds);
  return numbers.filter((seed) => !taken.has(seed)).slice(0, maxNearMissRuns);
}

/**
 * @param budget the most runs of all looks together
 * @returns for each look, a function that chooses the look's cases from the outcomes so far
 */
export function nearMissPasses<C extends Case>(
  seeds: readonly string[],
  budget: number,
): readonly ((candidates: readonly Candidate<C>[], outcomes: readonly RunOutcome[]) => readonly C[])[] {
  let spent = 0;
  /** The further runs of each candidate so far. */
  const further = new Map<string, readonly Case[]>();
  return looks.map((look) => (candidates, outcomes) => {
    const byName = new Map(outcomes.map((outcome) => [outcome.run, outcome]));
    const near = candidates
      .map((candidate) => {
        const names = [candidate, ...(further.get(candidate.name) ?? [])].map(({ name }) => name);
        return {
          candidate,
          share: nearestShare(
            candidate,
            names.flatMap((name) => byName.get(name) ?? []),
          ),
        };
      })
      .filter(({ share }) => share > look.limitShare)
      .sort(byDescending(({ share }) => share));
    const chosen = new Map<string, C>();
    for (const { candidate } of near) {
      const runsLeft = Math.ceil(look.budgetShare * budget) - spent - chosen.size;
      if (runsLeft <= 0) break;
      const cases = seeds.slice(0, look.seeds).map(candidate.withSeed);
      further.set(candidate.name, cases);
      const fresh = cases.filter(({ name }) => !byName.has(name) && !chosen.has(name));
      for (const each of fresh.slice(0, runsLeft)) chosen.set(each.name, each);
    }
    spent += chosen.size;
    return [...chosen.values()];
  });
}

export function isNearMiss(recovery: number, within: number): boolean {
  return within > 0 && recovery / within > looks[0].limitShare;
}

/** Whether the first look would repeat one of the candidates. */
export function hasNearMiss(candidates: readonly Candidate[], outcomes: readonly RunOutcome[]): boolean {
  const byName = new Map(outcomes.map((outcome) => [outcome.run, [outcome]]));
  return candidates.some((each) => nearestShare(each, byName.get(each.name) ?? []) > looks[0].limitShare);
}

/** The largest ratio of recovery time to limit among the properties that are not broken yet. */
function nearestShare({ isOpen }: Candidate, outcomes: readonly RunOutcome[]): number {
  const shares = outcomes.flatMap(({ properties }) =>
    properties.flatMap((each) =>
      each.verdict === 'held' && each.within > 0 && isOpen(each.property) ? each.recovery / each.within : [],
    ),
  );
  return Math.max(0, ...shares);
}
