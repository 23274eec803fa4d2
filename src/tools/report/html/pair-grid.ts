// A grid with a cell for each pair of machines, and one on its diagonal for each machine alone.

import { type Content, type Html, html } from './html.ts';
import { legend, note, scrolling, signs, swatch, type Tone } from './page.ts';

/**
 * `partial`: it fails only in some runs. `implied`: the pair was skipped, because a part of it already fails.
 */
type PairTone = Tone | 'partial' | 'implied';

export interface PairCell {
  readonly tone: PairTone;
  /** A figure beside the sign. A large grid has no room for it. */
  readonly figure?: string;
}

export interface PairGrid {
  readonly names: readonly string[];
  /** What the names are, in the plural. */
  readonly noun: string;
  /** Called with one name twice for the diagonal. */
  cellOf(one: string, other: string): PairCell;
  readonly meanings: Readonly<Partial<Record<PairTone, string>>>;
  /** Where not all names fit, those with the highest rank are shown. */
  rankOf(name: string): number;
}

const pairSigns: Readonly<Record<PairTone, string>> = { ...signs, partial: '!', implied: '↳' };
const pairTones: readonly PairTone[] = ['good', 'partial', 'bad', 'implied', 'unknown'];

/** How many names fit on a printed page, with figures in the cells and without. */
const maxWithFigures = 10;
const maxShown = 30;
const maxBesideChart = 7;
/** Longer headings are turned upright. */
const maxHeadingLength = 50;

export function pairGrid({ names, noun, cellOf, meanings, rankOf }: PairGrid): Html {
  const ranks = new Map(names.map((name) => [name, rankOf(name)]));
  const chosen = new Set(
    names.toSorted((one, other) => (ranks.get(other) ?? 0) - (ranks.get(one) ?? 0)).slice(0, maxShown),
  );
  const shown = names.filter((name) => chosen.has(name));
  const isDense = shown.length > maxWithFigures;
  const isTurned = isDense || shown.join('  ').length > maxHeadingLength;
  const cells = shown.map((name, i) => shown.slice(0, i + 1).map((other) => cellOf(other, name)));
  const cell = ({ tone, figure }: PairCell) =>
    html`<td class="${tone}">${pairSigns[tone]}${!isDense && figure !== undefined && ` ${figure}`}</td>`;
  const grid = html`<table class="grid${isTurned && ' turned'}${isDense && ' dense'}${shown.length > maxBesideChart && ' crowded'}">
    <thead><tr><td></td>${shown.map((name) => html`<th scope="col"><span>${name || '""'}</span></th>`)}</tr></thead>
    <tbody>${cells.map((row, i) => html`<tr><th scope="row">${shown[i] || '""'}</th>${row.map(cell)}</tr>`)}</tbody>
  </table>`;
  const used = pairTones.filter((tone) => cells.flat().some((each) => each.tone === tone));
  const omitted: Content =
    shown.length < names.length &&
    note(`The grid shows ${shown.length} of ${names.length} ${noun}: those with the most failures.`);
  return html`${scrolling(`Pairs of ${noun}`, grid)}
    ${legend(used.map((tone) => [swatch(tone, pairSigns[tone]), meanings[tone] ?? '']))}${omitted}`;
}

/** A key for a pair that does not depend on the order of the two names. */
export function pairKey(one: string, other: string): string {
  return JSON.stringify(one < other ? [one, other] : [other, one]);
}
