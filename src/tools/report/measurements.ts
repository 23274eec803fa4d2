// The measurements of `swarmlab run` as text and as JSON.

import { formatTime, timeText } from '../../lab/base/time.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { phaseLines } from '../../lab/explain/phase-text.ts';
import { requestCountsText } from '../../lab/observe/outages/recorder.ts';
import type { MeasuredOutage } from '../../lab/properties/meter.ts';
import { second } from '../../simulation/model/duration.ts';
import { binsOf } from '../sweep/distribution.ts';
import { rounded } from '../sweep/evidence-text.ts';
import { type MeasurementSummary, observedSeconds, type SeedMeasurement } from '../sweep/measurements.ts';
import { atMost } from './report.ts';

export const didNotEnd = 'did not end';
const cutShort = 'cut short by the violation';

const maxOutages = 10;
const maxSeeds = 5;
const maxBins = 10;
const barWidth = 30;

/** JSON has no `Infinity`, and `null` would compare as a short outage. */
export function measurementJson(_key: string, value: unknown): unknown {
  return value === Number.POSITIVE_INFINITY ? didNotEnd : value;
}

/** A headline, and then the outages of a single seed, or the percentiles of several. */
export function measurementLines(summary: MeasurementSummary): readonly string[] {
  const { condition, seeds, notMeasured } = summary;
  const [only] = seeds;
  const isSingle = only !== undefined && seeds.length === 1 && notMeasured === undefined;
  const [found, ...details] = isSingle
    ? [...outageLines(only), ...requestTexts(summary)]
    : percentileLines(summary);
  const headline = [...startLines(seeds), found].join(', then ');
  return [`${condition}: ${headline}`, ...details];
}

function longestPhaseLines({ seeds, longestSeed }: MeasurementSummary): readonly string[] {
  const outages = seeds.find(({ seed }) => seed === longestSeed)?.outages ?? [];
  const {
    seconds = 0,
    phases = [],
    isOver = true,
    isCutShort,
  } = outages.find((each) => each.phases !== undefined) ?? {};
  const lines = phaseLines({ seconds: Math.round(seconds), phases, isEndless: !isOver && !isCutShort }).map(
    (line) => `  ${line}`,
  );
  return lines.length === 0 || (seeds.length === 1 && outages.length === 1)
    ? lines
    : ['in the longest outage:', ...lines];
}

/** A report mentions the start if the condition took at least this many seconds to become true. */
const slowStart = 30;

function startLines(seeds: readonly SeedMeasurement[]): readonly string[] {
  const slowest = seeds.reduce((most, { firstTrueAfter = 0 }) => Math.max(most, firstTrueAfter), 0);
  return slowest < slowStart
    ? []
    : [`first true after ${seeds.length > 1 ? 'up to ' : ''}${secondsText(slowest)}`];
}

/** `measurementLines` with a histogram and the phases of the longest outage, indented for a terminal. */
export function measurementText(summary: MeasurementSummary): string {
  const histogram = summary.seeds.length > 1 ? histogramLines(summary) : [];
  return [...measurementLines(summary), ...histogram, ...longestPhaseLines(summary)].join('\n  ');
}

function secondsText(seconds: number): string {
  return seconds === 0 ? '0s' : rounded(seconds * second);
}

export function lengthText(seconds: number): string {
  return Number.isFinite(seconds) ? secondsText(seconds) : didNotEnd;
}

/** A small mean keeps two digits, so that it never reads as 0. */
export function meanText(mean: number): string {
  return String(Number(mean < 1 ? mean.toPrecision(2) : mean.toFixed(1)));
}

/** Formats a share as a percentage. It never rounds to 0% or to 100%. */
export function percentText(share: number): string {
  return `${Number.isInteger(share) ? 100 * share : Math.min(99, Math.max(1, Math.round(100 * share)))}%`;
}

export function affectedText({ share, seeds }: MeasurementSummary): string {
  return `${Math.round(share * seeds.length)} of ${seeds.length}`;
}

/** Empty if no request has failed. */
function requestTexts({ failedRequests = 0, failedShare = 0 }: MeasurementSummary): readonly string[] {
  if (failedRequests === 0) return [];
  const failed = count(Number(meanText(failedRequests)), 'failed request');
  return [`${failed}, ${percentText(failedShare)} of those sent during an outage`];
}

function openText(seconds: number): string {
  return `${didNotEnd} (at least ${secondsText(seconds)})`;
}

function outageLine({ start, seconds, isOver, isCutShort, requests }: MeasuredOutage): string {
  const open = isCutShort ? `${cutShort} after ${secondsText(seconds)}` : openText(seconds);
  const counts = requests ? ` (${requestCountsText(requests)})` : '';
  return `at ${formatTime(Math.round(start * second))}: ${isOver ? secondsText(seconds) : open}${counts}`;
}

function outageLines({ outages, longest, total, wasTrue }: SeedMeasurement): readonly string[] {
  if (outages.length === 0) return [wasTrue ? 'no outage' : 'never true'];
  const hasSum = outages.length > 1 && Number.isFinite(longest);
  const sum = hasSum ? `, longest ${secondsText(longest)}, total ${secondsText(total)}` : '';
  const open = outages.length > maxOutages && !hasSum ? `, of which the longest ${didNotEnd}` : '';
  return [
    wasTrue ? `${count(outages.length, 'outage')}${sum}${open}` : 'never true',
    ...atMost(maxOutages, outages.map(outageLine)),
  ];
}

function percentileLines(summary: MeasurementSummary): readonly string[] {
  const { seeds, share, median, p90, longest, total, longestSeed, notMeasured = [] } = summary;
  const named = (some: readonly { readonly seed: string }[]): string =>
    `${count(some.length, 'seed')} (${listOf(
      some.map(({ seed }) => seed),
      maxSeeds,
    )})`;
  const neverTrue = seeds.filter(({ wasTrue }) => !wasTrue);
  const stopped = seeds.filter(({ outages }) => outages.some(({ isCutShort }) => isCutShort));
  const remarks = [
    ...(stopped.length > 0 ? [`${cutShort} in ${named(stopped)}, so it may last longer`] : []),
    ...(neverTrue.length > 0 ? [`never true in ${named(neverTrue)}`] : []),
    ...notMeasured.slice(0, 1).map(({ problem }) => `not measured in ${named(notMeasured)}: ${problem}`),
  ];
  const slowest = seeds.find(({ seed }) => seed === longestSeed);
  if (slowest === undefined) return [`no outage in ${count(seeds.length, 'seed')}`, ...remarks];
  const longestText = Number.isFinite(longest) ? secondsText(longest) : openText(observedSeconds(slowest));
  const means = [
    ...(Number.isFinite(total) ? [`total ${secondsText(total)}`] : []),
    ...requestTexts(summary),
  ];
  return [
    `an outage in ${Math.round(share * seeds.length)} of ${count(seeds.length, 'seed')}`,
    `median ${lengthText(median)}, 90th percentile ${lengthText(p90)}, longest ${longestText} in seed ${slowest.seed}`,
    ...(means.length > 0 ? [`mean of all seeds: ${means.join(', ')}`] : []),
    ...remarks,
  ];
}

/** Each affected seed's longest outage. `times` has those that ended, in microseconds, and `open` counts the others. */
export function lengthsOf({ seeds }: MeasurementSummary): {
  readonly times: readonly number[];
  readonly open: number;
} {
  const all = seeds.flatMap(({ outages, longest }) =>
    outages.length > 0 ? Math.round(longest * second) : [],
  );
  const times = all.filter(Number.isFinite);
  return { times, open: all.length - times.length };
}

function histogramLines(summary: MeasurementSummary): readonly string[] {
  const { times, open } = lengthsOf(summary);
  const { step, counts } = binsOf({ times, limit: 0 }, maxBins);
  const bins = counts
    .map((seeds, i) => ({ label: `${timeText(i * step)} to ${timeText((i + 1) * step)}`, seeds }))
    .slice(counts.findIndex(Boolean), counts.findLastIndex(Boolean) + 1);
  const rows = [...bins, ...(open > 0 ? [{ label: didNotEnd, seeds: open }] : [])];
  const width = Math.max(...rows.map(({ label }) => label.length));
  const scale = Math.min(1, barWidth / Math.max(open, ...counts));
  return rows.map(({ label, seeds }) =>
    `${label.padStart(width)}  ${'#'.repeat(Math.ceil(seeds * scale))} ${seeds || ''}`.trimEnd(),
  );
}
