// The histogram of a property's recovery times.

import { tickStep } from '../../../lab/base/time-axis.ts';
import { timeText } from '../../../lab/session/faults/schedule.ts';
import { type Html, html, percent } from './html.ts';

/** Times are in microseconds. */
export interface Recoveries {
  readonly times: readonly number[];
  /** The property's `within`. */
  readonly limit: number;
  /** The number of runs that violated the property. They have no recovery time, and get a separate bar. */
  readonly violated: number;
}

const maxBins = 15;
/** The axis omits a limit above this multiple of the longest time, because it would squeeze the bars. */
const maxLimitRatio = 4;

/** A bin includes its upper end, as a limit does. */
export function binsOf({ times, limit }: Recoveries): {
  readonly step: number;
  readonly counts: readonly number[];
} {
  const longest = times.reduce((most, time) => Math.max(most, time), 1);
  const range = times.length === 0 || limit <= maxLimitRatio * longest ? Math.max(longest, limit) : longest;
  const step = tickStep(range, maxBins);
  const counts = Array.from({ length: Math.max(5, Math.ceil(range / step)) }, () => 0);
  for (const time of times) {
    const bin = Math.max(0, Math.ceil(time / step) - 1);
    counts[bin] = (counts[bin] ?? 0) + 1;
  }
  return { step, counts };
}

export function histogram(recoveries: Recoveries): Html {
  const { limit, violated } = recoveries;
  const { step, counts } = binsOf(recoveries);
  const [range, highest] = [step * counts.length, Math.max(1, violated, ...counts)];
  const bar = (count: number) =>
    count === 0
      ? html`<div class="bin empty"></div>`
      : html`<div class="bin" style="height:${percent(count / highest)}"><span>${count}</span></div>`;
  const every = counts.length > 10 ? 3 : counts.length > 5 ? 2 : 1;
  const ticks = [...counts, 0].map(
    (_, i) =>
      i % every === 0 &&
      html`<span class="tick" style="left:${percent(i / counts.length)}">${timeText(i * step)}</span>`,
  );
  const description = [
    ...counts.flatMap((count, i) =>
      count > 0 ? `${timeText(i * step)} to ${timeText((i + 1) * step)}: ${count}` : [],
    ),
    ...(violated > 0 ? [`violated: ${violated}`] : []),
  ].join('; ');
  const limitLine =
    limit > 0 &&
    limit <= range &&
    html`<span class="limit" style="left:${percent(limit / range)}">limit ${timeText(limit)}</span>`;
  const beyond =
    violated > 0 &&
    html`<div class="bins beyond">${bar(violated)}<span class="tick" style="left:50%">violated</span></div>`;
  return html`<div class="histogram" role="img" aria-label="Recovery times. ${description}">
    <div class="bins">${counts.map(bar)}${ticks}${limitLine}</div>${beyond}
  </div>`;
}
