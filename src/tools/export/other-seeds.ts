// A real swarm is one more seed, so an export says how often other seeds give another verdict.

import type { FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Test } from '../run/test.ts';
import { outcomeOf, type PropertyOutcome } from '../sweep/outcome.ts';
import { type Prediction, predict } from './prediction.ts';
import type { PredictedProperty } from './properties.ts';

/** A long test gets fewer seeds, so that they have about this many events together. */
const maxEvents = 1_000_000;

export interface Variation {
  readonly test: Omit<Test, 'faults'>;
  readonly schedule: FaultSchedule | undefined;
  readonly skipsRepair: boolean;
  /** How many other seeds to try at most. */
  readonly otherSeeds: number;
}

/**
 * @param hitsOf says what the faults of a run hit. The script looks for such targets, so only runs that had them count
 * @returns the verdicts of those runs
 */
export async function verdictsOfOtherSeeds(
  { test, schedule, skipsRepair, otherSeeds }: Variation,
  first: Prediction,
  hitsOf: (prediction: Prediction) => string,
): Promise<readonly PropertyOutcome[]> {
  const { beginning, swarm } = first.checked.run.session;
  const seeds = Array.from({ length: otherSeeds + 1 }, (_, i) => String(i + 1))
    .filter((seed) => seed !== beginning.seed)
    .slice(0, Math.min(otherSeeds, maxEvents / swarm.world.handled));
  const verdicts: PropertyOutcome[] = [];
  for (const seed of seeds) {
    const other = await predict({ ...test, seed }, schedule, { skipsRepair });
    if (hitsOf(other) === hitsOf(first)) verdicts.push(...outcomeOf(seed, other.checked).properties);
  }
  return verdicts;
}

/** Such as `violated with 3 of 8 other seeds`; undefined if none contradicts the prediction. */
export function doubtAbout(
  { text, verdict }: Pick<PredictedProperty, 'text' | 'verdict'>,
  others: readonly PropertyOutcome[],
): string | undefined {
  const count = (wanted: string): number =>
    others.filter((other) => other.property === text && other.verdict === wanted).length;
  const opposite = verdict === 'held' ? 'violated' : 'held';
  if (verdict === 'not tested' || count(opposite) === 0) return undefined;
  return `${opposite} with ${count(opposite)} of ${count(opposite) + count(verdict)} other seeds`;
}
