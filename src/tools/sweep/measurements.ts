// Summarizes the outages that the runs of a sweep have measured. Lengths are in seconds, as in the lab object.

import { groupsOf } from '../../lab/base/groups.ts';
import { notMeasuredText } from '../../lab/properties/meter.ts';
import type { FinalMeasurement, Reading } from '../run/measuring.ts';
import { percentilesOf } from './distribution.ts';
import type { Gap } from './gaps.ts';

/**
 * The outages of a condition with one seed. If one of them did not end, `longest` and `total` are `Infinity`.
 * An outage that was cut short counts with its length so far.
 */
export interface SeedMeasurement extends Omit<FinalMeasurement, 'condition'> {
  readonly seed: string;
}

/**
 * The outages of a condition with all seeds. The percentiles are those of the longest outage of each seed that had
 * one, in seconds. They are 0 if no seed had one, and `Infinity` for an outage that did not end.
 */
export interface MeasurementSummary {
  /** The text of the condition, or the name of its function. */
  readonly condition: string;
  /** From 0 to 1: the share of `seeds` that had an outage. */
  readonly share: number;
  readonly median: number;
  readonly p90: number;
  readonly longest: number;
  /** The number of outages, as the mean of `seeds`. */
  readonly outageCount: number;
  /** The length of all outages of a seed together, as the mean of `seeds`. */
  readonly total: number;
  /** Only for `responds`: the number of failed requests, as the mean of `seeds`. */
  readonly failedRequests?: number;
  /** Only for `responds`, from 0 to 1: the share that failed of the requests that were sent during an outage. */
  readonly failedShare?: number;
  /** The seed of the longest outage. Absent if there was none. */
  readonly longestSeed?: string;
  /** The seeds with which the condition was measured. */
  readonly seeds: readonly SeedMeasurement[];
  /** The seeds with which it could not be measured, and why. Absent if there are none. */
  readonly notMeasured?: readonly { readonly seed: string; readonly problem: string }[];
}

export interface MeasuredRun {
  readonly seed: string;
  readonly readings: readonly Reading[];
}

/** Leaves out the conditions that no run could measure. */
export function summariesOf(runs: readonly MeasuredRun[]): readonly MeasurementSummary[] {
  return byCondition(runs).flatMap((alike) => {
    const seeds = alike.flatMap((each) => ('problem' in each ? [] : seedMeasurement(each)));
    if (seeds.length === 0) return [];
    const notMeasured = alike.flatMap(({ seed, ...each }) =>
      'problem' in each ? { seed, problem: each.problem } : [],
    );
    const sorted = seeds.filter(({ outages }) => outages.length > 0).sort(byLongest);
    const slowest = sorted.at(-1);
    return {
      condition: alike[0].condition,
      share: sorted.length / seeds.length,
      ...percentilesOf(sorted.map(({ longest }) => longest)),
      ...meansOf(seeds),
      ...(slowest && { longestSeed: slowest.seed }),
      seeds,
      ...(notMeasured.length > 0 && { notMeasured }),
    };
  });
}

function meansOf(
  seeds: readonly SeedMeasurement[],
): Pick<MeasurementSummary, 'outageCount' | 'total' | 'failedRequests' | 'failedShare'> {
  const mean = (read: (seed: SeedMeasurement) => number): number =>
    seeds.reduce((sum, each) => sum + read(each), 0) / seeds.length;
  const failed = mean(({ requests }) => requests?.failed ?? 0);
  const sent = mean(({ requests }) => requests?.sent ?? 0);
  return {
    outageCount: mean(({ outages }) => outages.length),
    total: mean(({ total }) => total),
    ...(seeds[0]?.requests && { failedRequests: failed, failedShare: sent === 0 ? 0 : failed / sent }),
  };
}

/** A gap for each condition that no run could measure, as with a misspelled service. Such a test does not pass. */
export function unmeasuredIn(runs: readonly MeasuredRun[]): readonly Gap[] {
  return byCondition(runs).flatMap(([first, ...others]) =>
    'problem' in first && others.every((each) => 'problem' in each)
      ? { subject: first.condition, message: notMeasuredText(first.condition, first.problem) }
      : [],
  );
}

function byCondition(runs: readonly MeasuredRun[]) {
  const all = runs.flatMap(({ seed, readings }) => readings.map((each) => ({ seed, ...each })));
  return groupsOf(all, ({ condition }) => condition);
}

function seedMeasurement({
  condition: _,
  ...values
}: FinalMeasurement & { readonly seed: string }): SeedMeasurement {
  if (values.outages.every(({ isOver, isCutShort }) => isOver || isCutShort)) return values;
  return { ...values, longest: Number.POSITIVE_INFINITY, total: Number.POSITIVE_INFINITY };
}

/** For how long the longest outage that did not end was observed. */
export function observedSeconds({ outages }: SeedMeasurement): number {
  return outages.reduce((most, { seconds, isOver }) => (isOver ? most : Math.max(most, seconds)), 0);
}

function byLongest(one: SeedMeasurement, other: SeedMeasurement): number {
  return one.longest === other.longest
    ? observedSeconds(one) - observedSeconds(other)
    : one.longest - other.longest;
}
