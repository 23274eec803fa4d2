// An update as rows of cells over time, one row for each slot.

import {
  isInProgress,
  type TaskBar,
  type UpdateViewModel,
} from '../../lab/observe/view-model/update-view.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import { offsetText } from './lines.ts';

/** The part of an update that falls into one chapter. */
export type ShownUpdate = Pick<
  UpdateViewModel,
  'service' | 'from' | 'to' | 'lanes' | 'otherSlots' | 'transitions'
>;

/** What a slot runs during one cell. The signs are ASCII, whose width is the same in a Chinese terminal. */
export const signs = { old: '-', waiting: '~', new: '#', both: '+', none: '.', failed: 'x' } as const;

type Cell = keyof typeof signs;

export interface UpdateChart {
  readonly heading: string;
  readonly slots: readonly { readonly name: string; readonly cells: readonly Cell[] }[];
  /** The pauses and rollbacks, each with the index of its cell. */
  readonly marks: readonly { readonly cell: number; readonly text: string }[];
  readonly legend: readonly (readonly [Cell, string])[];
  readonly axis: readonly [from: string, to: string];
}

/** The share of the axis that follows the last change. */
const tail = 0.15;

/** Undefined if none of its tasks starts or ends between `start` and `end`, and if it is not waiting for one. */
export function shownUpdate(update: UpdateViewModel, start: number, end: number): ShownUpdate | undefined {
  const from = Math.max(start, update.from);
  const bars = update.lanes.flatMap(({ tasks }) => tasks);
  const isActive = isInProgress(update.transitions.at(-1)?.to);
  const isWaiting =
    isActive && bars.some(({ running, ended }) => running === undefined && ended === undefined);
  const hasEndedBefore =
    !isActive && update.transitions.every(({ at, to }) => at <= start || to === undefined);
  const lastChange = Math.max(...bars.flatMap(changeTimes));
  const last = isWaiting && lastChange <= from ? end : lastChange;
  if (last <= from || hasEndedBefore) return undefined;
  const lastMark = update.transitions.findLast(({ cause }) => cause === 'failures')?.at ?? 0;
  return { ...update, from, to: Math.min(update.to, Math.max(lastMark, last + (last - from) * tail)) };
}

function changeTimes({ running, ended }: TaskBar): readonly number[] {
  return [running ?? [], ended ?? []].flat();
}

function runningAt(bars: readonly TaskBar[], at: number): readonly TaskBar[] {
  return bars.filter(
    ({ running, ended }) => running !== undefined && running <= at && (ended === undefined || ended > at),
  );
}

/** What runs at the start of a period, and after each change in it. */
function statesIn(bars: readonly TaskBar[], from: number, to: number): readonly (readonly TaskBar[])[] {
  return [from, ...bars.flatMap(changeTimes).filter((at) => at > from && at <= to)].map((at) =>
    runningAt(bars, at),
  );
}

/** A failure, a gap or an overlap fills its cell however short it is, because it is what tells updates apart. */
function cellOf(bars: readonly TaskBar[], from: number, to: number): Cell {
  if (bars.some(({ verdict, ended = from }) => verdict !== undefined && ended > from && ended <= to))
    return 'failed';
  const counts = statesIn(bars, from, to).map(({ length }) => length);
  if (counts.includes(0)) return 'none';
  if (Math.max(...counts) > 1) return 'both';
  const isWaiting = (bar: TaskBar): boolean => bar.created < to && changeTimes(bar).every((at) => at > to);
  if (bars.some(isWaiting)) return 'waiting';
  return runningAt(bars, to)[0]?.isNew ? 'new' : 'old';
}

/** @param origin the start of the chapter, from which times count */
export function updateChart(
  { service, from, to, lanes, otherSlots, transitions }: ShownUpdate,
  origin: number,
  length: number,
  t: ChapterTexts,
): UpdateChart {
  // The first cell has the state before the period, and the last has the state at its end.
  const edge = (i: number): number =>
    from + ((to - from) * Math.min(Math.max(i - 1, 0), length - 2)) / (length - 2);
  const slots = lanes.map(({ name, tasks }) => ({
    name,
    cells: Array.from({ length }, (_, i) => cellOf(tasks, edge(i), edge(i + 1))),
  }));
  const bars = lanes.flatMap(({ tasks }) => tasks);
  const counts = statesIn(bars, from, to).map((running) => running.length);
  const images = (isNew: boolean): string =>
    [...new Set(bars.filter((bar) => bar.isNew === isNew).map(({ image }) => image))].join(' ');
  const meanings: UpdateChart['legend'] = [
    ['old', `${t.cells.old} ${images(false)}`],
    ['new', `${t.cells.new} ${images(true)}`],
    ['waiting', t.cells.waiting],
    ['both', t.cells.both],
    ['none', t.cells.none],
    ['failed', t.cells.failed],
  ];
  return {
    heading:
      otherSlots > 0
        ? t.someSlots(service, lanes.length, lanes.length + otherSlots)
        : t.slots(service, Math.min(...counts), Math.max(...counts)),
    slots,
    marks: transitions
      .filter(({ at, cause }) => at >= from && at <= to && (cause === 'failures' || cause === 'rollback'))
      .map(({ at, to: state }) => ({
        cell: Math.ceil(((at - from) / (to - from)) * (length - 2)),
        text: state === 'rollback_started' ? t.rollbackStarts : t.pauses,
      })),
    legend: meanings.filter(([cell]) => slots.some(({ cells }) => cells.includes(cell))),
    axis: [offsetText(from - origin), offsetText(to - origin)],
  };
}
