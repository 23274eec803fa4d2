// Runs a test with other seeds before it is exported. A real swarm has its own timing, like one more seed, so the
// export states the range of the outages, and how often other seeds give another verdict.

import { seedsOtherThan } from '../run/other-seeds.ts';
import { outcomeOf, type RunOutcome, type RunVerdict } from '../sweep/outcome.ts';
import { followOutages, type Outages, type ScheduledTest } from './outages.ts';
import { type Prediction, predict } from './prediction.ts';

/** A long test gets fewer seeds, so that they have about this many events together. */
const maxEvents = 1_000_000;

/** If no seed's faults hit the same kind of targets, up to this many times `otherSeeds` seeds are tried. */
const persistence = 4;

export interface Variation extends ScheduledTest {
  /** How many other seeds to try. */
  readonly otherSeeds: number;
}

export interface OtherRun extends RunOutcome {
  readonly outages: Outages;
}

/**
 * @param hitsOf describes what the faults of a run hit. A run counts only if this description equals that of `first`,
 * because the exported script looks for such targets
 */
export async function runsOfOtherSeeds(
  variation: Variation,
  first: Prediction,
  hitsOf: (prediction: Prediction) => string,
): Promise<readonly OtherRun[]> {
  const { test, otherSeeds } = variation;
  const { beginning, swarm } = first.checked.run.session;
  const limit = Math.min(persistence * otherSeeds, Math.floor(maxEvents / swarm.world.handled));
  const runs: OtherRun[] = [];
  for (const [tried, seed] of seedsOtherThan(beginning.seed, limit).entries()) {
    if (tried >= otherSeeds && runs.length > 0) break;
    const varied = { ...variation, test: { ...test, seed } };
    const other = await predict(varied);
    const { session } = other.checked.run;
    // A script can set its own seed.
    if (session.beginning.seed !== seed) break;
    if (hitsOf(other) === hitsOf(first))
      runs.push({ ...outcomeOf(seed, other.checked), outages: await followOutages(varied, session) });
  }
  return runs;
}

/** Such as `violated with 3 of 8 other seeds`; undefined if none contradicts the prediction. */
export function doubtAbout(
  verdict: RunVerdict['verdict'],
  others: readonly RunVerdict[],
): string | undefined {
  const count = (wanted: string): number => others.filter((other) => other.verdict === wanted).length;
  const opposite = verdict === 'held' ? 'violated' : 'held';
  if (verdict === 'not tested' || count(opposite) === 0) return undefined;
  return `${opposite} with ${count(opposite)} of ${count(opposite) + count(verdict)} other seeds`;
}
