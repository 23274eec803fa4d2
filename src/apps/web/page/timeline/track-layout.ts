// The layout of the timeline. It is computed for each width, so that nothing is scaled.

import { tickStep } from '../../../../lab/base/time-axis.ts';
import type { Marks, TimelineEvent } from '../../protocol.ts';
import { moment, second } from './format-time.ts';
import { notableEvents } from './notable-events.ts';

interface Label {
  readonly x: number;
  readonly text: string;
  readonly anchor: 'start' | 'end';
}

interface Flag {
  readonly key: string;
  readonly x: number;
  readonly bad: boolean;
  /** Whether the label of a newer flag covers this flag. */
  readonly isCovered: boolean;
  /** Absent if there is no room for a label. */
  readonly label?: Label;
  /** Its tooltip. */
  readonly title: string;
}

interface Band {
  readonly key: string;
  readonly x: number;
  readonly width: number;
  /** Undefined: there is no leader. */
  readonly term: Marks['terms'][number] | undefined;
  readonly text?: string;
}

interface Bar {
  readonly x: number;
  readonly width: number;
}

interface Tick {
  readonly x: number;
  readonly text: string;
}

export interface TrackLayout {
  /** The time at the right end. */
  readonly range: number;
  readonly bands: readonly Band[];
  readonly flags: readonly Flag[];
  readonly busy: readonly Bar[];
  readonly missing: readonly Bar[];
  readonly ticks: readonly Tick[];
}

export interface TrackWords {
  readonly flag: (timelineEvent: TimelineEvent) => string;
  readonly title: (timelineEvent: TimelineEvent) => string;
  readonly term: (term: Marks['terms'][number]) => string;
  readonly noLeader: (time: number) => string;
}

/** The time at the right end. It includes some of the future and grows in steps. */
export function rangeOf(end: number): number {
  let range = 30 * second;
  while (end > range * 0.94) range *= 1.25;
  return range;
}

/** The approximate width of a text. Chinese characters are as wide as they are high. */
export function widthOf(text: string): number {
  return [...text].reduce((sum, char) => sum + (char > '\u2e80' ? 12 : 6.3), 0);
}

export function layOut(marks: Marks, end: number, width: number, words: TrackWords): TrackLayout {
  const range = rangeOf(end);
  const xOf = (at: number) => (at / range) * width;
  const bar = ({ from, to = end }: { readonly from: number; readonly to?: number }): Bar => ({
    x: xOf(from),
    width: Math.max(1.5, xOf(Math.min(to, end)) - xOf(from)),
  });
  return {
    range,
    bands: bandsOf(marks, end, xOf, words),
    flags: flagsOf(notableEvents(marks.timelineEvents), xOf, width, words),
    busy: marks.busy.map(bar),
    missing: marks.missing.map(bar),
    ticks: ticksOf(range, width, xOf),
  };
}

function bandsOf({ terms }: Marks, end: number, xOf: (at: number) => number, words: TrackWords): Band[] {
  const bands: Band[] = [];
  const add = (from: number, to: number, term: Band['term'], text: string) => {
    const [x, width] = [xOf(from), xOf(to) - xOf(from)];
    if (width < 0.5) return;
    const fits = widthOf(text) + 14 < width;
    bands.push({
      key: `${from}`,
      x,
      width: Math.max(1, width - 2),
      term,
      ...(fits && { text }),
    });
  };
  terms.forEach((term, i) => {
    const to = term.to ?? end;
    add(term.from, to, term, words.term(term));
    const next = terms[i + 1]?.from ?? end;
    if (next > to) add(to, next, undefined, words.noLeader(next - to));
  });
  return bands;
}

const bad: ReadonlySet<TimelineEvent['what']> = new Set([
  'power-lost',
  'daemon-stopped',
  'cut-off',
  'fault',
  'task-failed',
  'update-ended',
]);

/** Events that get no flag, because the bands and bars show them, or because their cause has a flag. */
const unflagged: ReadonlySet<TimelineEvent['what']> = new Set([
  'whole',
  'container',
  'unknown-image',
  'pending',
  'tasks-lost',
  'moved',
  'without-data',
  'data-back',
  'quorum-lost',
  'quorum-back',
  'believed',
  'asks',
  'refused',
  'leads',
  'no-leader',
  'property',
]);

function isFlagged(timelineEvent: TimelineEvent): boolean {
  return timelineEvent.what === 'update-ended'
    ? timelineEvent.how === 'paused' || timelineEvent.how === 'rollback_paused'
    : !unflagged.has(timelineEvent.what);
}

/** Places the flags that mark events. Where two labels would touch, only the newer one is kept. */
function flagsOf(
  timelineEvents: readonly TimelineEvent[],
  xOf: (at: number) => number,
  width: number,
  words: TrackWords,
): Flag[] {
  const flags: Flag[] = [];
  let free = width;
  for (let i = timelineEvents.length - 1; i >= 0; i -= 1) {
    const timelineEvent = timelineEvents[i];
    if (timelineEvent === undefined || !isFlagged(timelineEvent)) continue;
    const x = xOf(timelineEvent.at);
    const former = flags.at(-1);
    if (former !== undefined && former.x - x < 1 && former.bad === bad.has(timelineEvent.what)) continue;
    const text = words.flag(timelineEvent);
    // The label of a fault is bold.
    const wide = widthOf(text) * (bad.has(timelineEvent.what) ? 1.2 : 1) + 8;
    const anchor = x + wide <= free ? 'start' : x <= free && x - wide > 0 ? 'end' : undefined;
    const label: Label | undefined =
      text === '' || anchor === undefined
        ? undefined
        : { x: anchor === 'start' ? x + 6 : x - 6, text, anchor };
    flags.push({
      key: `${timelineEvent.at} ${timelineEvent.what} ${i}`,
      x,
      bad: bad.has(timelineEvent.what),
      isCovered: x > free + 8,
      title: words.title(timelineEvent),
      ...(label !== undefined && { label }),
    });
    free = Math.min(free, label?.anchor === 'end' ? x - wide - 6 : x - 8);
  }
  return flags.reverse();
}

function ticksOf(range: number, width: number, xOf: (at: number) => number): Tick[] {
  const step = tickStep(range, Math.max(2, width / 88));
  return Array.from({ length: Math.floor(range / step) + 1 }, (_, i) => ({
    x: xOf(i * step),
    text: moment(i * step),
  }));
}
