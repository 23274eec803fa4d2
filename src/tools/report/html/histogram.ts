// The histogram of the lengths of outages.

import { timeText } from '../../../lab/base/time.ts';
import { binsOf, type Lengths } from '../../sweep/distribution.ts';
import { type Html, html, percent } from './html.ts';

/** @param unknown the number of outages whose length is not known. They get a separate bar, with the label `why` */
export function histogram(lengths: Lengths, unknown: number, why = 'over the limit'): Html {
  const { limit } = lengths;
  const { step, counts } = binsOf(lengths);
  const [range, highest] = [step * counts.length, Math.max(1, unknown, ...counts)];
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
    ...(unknown > 0 ? [`${why}: ${unknown}`] : []),
  ].join('; ');
  const limitLine =
    limit > 0 &&
    limit <= range &&
    html`<span class="limit" style="left:${percent(limit / range)}">limit ${timeText(limit)}</span>`;
  const beyond =
    unknown > 0 &&
    html`<div class="bins beyond">${bar(unknown)}<span class="tick" style="left:50%">${why}</span></div>`;
  return html`<div class="histogram" role="img" aria-label="Recovery times. ${description}">
    <div class="bins">${counts.map(bar)}${ticks}${limitLine}</div>${beyond}
  </div>`;
}
