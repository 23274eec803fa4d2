// The JUnit XML report of a campaign: a test case for each seed, and a failed one for each problem.

import type { PropertyFailure } from '../../../lab/properties/failure.ts';
import { suiteText } from '../../io/junit.ts';
import type { SeedOutcome } from '../outcome.ts';
import type { CampaignSummary } from '../summary.ts';

/** @param replayOf the command that repeats a failed seed */
export function junitText(
  { seeds, cases, problems, notTried }: Pick<CampaignSummary, 'seeds' | 'cases' | 'problems' | 'notTried'>,
  replayOf: (outcome: SeedOutcome) => string | undefined,
): string {
  const failureOf = (outcome: SeedOutcome, { property, verdict, found }: PropertyFailure): string => {
    const replay = replayOf(outcome);
    return `${property}: ${verdict === 'not tested' ? 'not tested: ' : ''}${found}${replay === undefined ? '' : `\nRun it again: ${replay}`}`;
  };
  // Add the failed cases whose seeds belong to another shard, because no entry of `seeds` reports them.
  const unshown = cases.filter((each) => !each.passed && seeds.every(({ run }) => run !== each.seed));
  return suiteText([
    ...[...seeds, ...unshown].map((outcome) => ({
      name: `seed ${outcome.run}`,
      ...(outcome.broken && { failure: failureOf(outcome, outcome.broken) }),
    })),
    ...problems.map(({ subject, message }) => ({ name: subject, failure: message })),
    ...(notTried === undefined ? [] : [{ name: 'the other runs', skipped: `not tried: ${notTried}` }]),
  ]);
}
