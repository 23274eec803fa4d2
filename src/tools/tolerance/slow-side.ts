// The note on sets that break a property only if an overlay join is slow (search/cases/slow-side.ts).

import { listOf } from '../../lab/base/wording.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { verdictFor } from './plan.ts';
import type { FailureSet } from './result.ts';

/** Names the sets that break a property in some runs, and only in those in which a node has lost a race. */
export function slowSideNotes(
  property: string,
  failing: readonly {
    readonly set: FailureSet;
    readonly runs: readonly { readonly outcome: RunOutcome | undefined }[];
  }[],
): readonly string[] {
  const sets = failing.flatMap(({ set, runs }) => {
    const outcomes = runs.flatMap(({ outcome }) => outcome ?? []);
    const having = (verdict: string) =>
      outcomes.filter((each) => verdictFor(each, property).verdict === verdict);
    const violated = having('violated');
    const isOnlySlow = violated.length > 0 && violated.every(({ joinRace }) => joinRace === 'lost');
    return isOnlySlow && having('held').length > 0 ? set.join('+') : [];
  });
  if (sets.length === 0) return [];
  return [
    `${JSON.stringify(property)} is broken by ${listOf(sets, 6)} only when a node waits 30s to join an overlay, as real ones do in some runs`,
  ];
}
