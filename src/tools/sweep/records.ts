// The figures that the runs of a sweep have recorded with `lab record`.

import { groupsOf } from '../../lab/base/groups.ts';
import { percentilesOf } from './distribution.ts';

export interface RecordingRun {
  readonly seed: string;
  readonly records: readonly (readonly [name: string, value: number])[];
}

export interface RecordSummary {
  readonly name: string;
  readonly median: number;
  readonly min: number;
  readonly max: number;
  /** Only the seeds that have recorded it. */
  readonly seeds: readonly { readonly seed: string; readonly value: number }[];
}

export function recordSummariesOf(runs: readonly RecordingRun[]): readonly RecordSummary[] {
  const all = runs.flatMap(({ seed, records }) => records.map(([name, value]) => ({ name, seed, value })));
  return groupsOf(all, ({ name }) => name).map((alike) => {
    const sorted = alike.map(({ value }) => value).sort((a, b) => a - b);
    const { median, longest: max } = percentilesOf(sorted);
    const seeds = alike.map(({ seed, value }) => ({ seed, value }));
    return { name: alike[0].name, median, min: sorted[0] ?? max, max, seeds };
  });
}
