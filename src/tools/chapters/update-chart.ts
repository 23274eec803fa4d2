// Charts a rolling update for a chapter (a captioned section of a run): a row of cells over time for each slot.

import { groupsOf } from '../../lab/base/groups.ts';
import {
  isInProgress,
  type TaskBar,
  type UpdateViewModel,
} from '../../lab/observe/view-model/update-view.ts';
import { compareNatural } from '../../simulation/docker/output/format.ts';
import { second } from '../../simulation/model/duration.ts';
import type { ChapterTexts } from './catalogue/en/chapters.ts';
import type { TaskVersions } from './versions.ts';

/** The part of an update that falls into one chapter. */
export interface ShownUpdate
  extends Pick<UpdateViewModel, 'service' | 'from' | 'to' | 'otherSlots' | 'transitions'> {
  /** One lane for each slot, sorted by name. */
  readonly lanes: readonly { readonly name: string; readonly tasks: readonly TaskBar[] }[];
}

const states = ['waiting', 'both', 'none', 'failed'] as const;

/** What a slot runs during one cell. A number is the version of its only task. `earlier` is before the update. */
export type Cell = number | (typeof states)[number] | 'earlier';

export interface UpdateChart {
  readonly heading: string;
  /** The labels of the time axis, one for every `cellsPerTick` cells from the first. */
  readonly ticks: readonly string[];
  readonly slots: readonly { readonly name: string; readonly cells: readonly Cell[] }[];
  /** The pauses and rollbacks, each with the index of its cell. */
  readonly marks: readonly { readonly cell: number; readonly text: string }[];
  readonly legend: readonly (readonly [Cell, string])[];
}

export const cellsPerTick = 10;
/** The share of the axis that follows the last change. */
const tail = 0.15;

/** The part of an update between `start` and `end`. Undefined if no task starts, ends or is awaited in that time. */
export function shownUpdate(
  update: UpdateViewModel,
  start: number,
  end: number,
  versions: TaskVersions,
): ShownUpdate | undefined {
  const from = Math.max(start, update.from);
  const bars = update.lanes.flatMap(({ tasks }) => tasks);
  const isActive = isInProgress(update.transitions.at(-1)?.to);
  const isWaiting =
    isActive && bars.some(({ running, ended }) => running === undefined && ended === undefined);
  const lastStatus = update.transitions.findLast(({ to }) => to !== undefined)?.at ?? start;
  const lastChange = Math.max(...bars.flatMap(changeTimes));
  const last = isWaiting && lastChange <= from ? end : lastChange;
  if (last <= from || (!isActive && lastStatus <= start)) return undefined;
  const lanes = update.lanes
    .toSorted((a, b) => compareNatural(a.name, b.name))
    .map(({ name, tasks }) => ({
      name,
      tasks: tasks.map((bar) => ({ ...bar, version: versions.of(update.service, bar.id) })),
    }));
  const to = Math.min(update.to, Math.max(lastStatus, last + (last - from) * tail));
  return { ...update, from, to, lanes };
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

function failsIn(bars: readonly TaskBar[], from: number, to: number): boolean {
  return bars.some(({ verdict, ended = from }) => verdict !== undefined && ended > from && ended <= to);
}

/**
 * Returns what a slot shows from `from` to `to`. A failure, a gap without a running task, or an overlap of two tasks
 * fills the cell however short it is, because those are what distinguishes updates.
 * @param next the end of the next cell. If a failure would hide an overlap in that cell, this cell shows the overlap
 */
function cellOf(bars: readonly TaskBar[], from: number, to: number, next: number): Cell {
  if (failsIn(bars, from, to)) return 'failed';
  if (failsIn(bars, to, next) && statesIn(bars, to, next).some(({ length }) => length > 1)) return 'both';
  const counts = statesIn(bars, from, to).map(({ length }) => length);
  const [task] = runningAt(bars, to);
  if (task === undefined || counts.includes(0)) return 'none';
  if (Math.max(...counts) > 1) return 'both';
  const isWaiting = (bar: TaskBar): boolean => bar.created < to && changeTimes(bar).every((at) => at > to);
  return bars.some(isWaiting) ? 'waiting' : task.version;
}

/**
 * Chooses the time per cell (`step`): half a second, so that most charts of a run have the same scale, or else the
 * shortest round time with which the period fits into `maxCells`.
 * @returns `step`, the time of the first tick, and the number of cells
 */
function scaleOf(from: number, to: number, origin: number, maxCells: number) {
  for (let unit = second / 10; ; unit *= 10)
    for (const step of [5 * unit, 10 * unit, 20 * unit]) {
      const start = from - ((from - origin) % (step * cellsPerTick));
      const length = Math.ceil((to - start) / step) + 2;
      if (length <= maxCells) return { step, start, length };
    }
}

/** @param origin the start of the chapter, from which times count */
export function updateChart(
  { service, from, to, lanes, otherSlots, transitions }: ShownUpdate,
  origin: number,
  maxCells: number,
  t: ChapterTexts,
): UpdateChart {
  const { step, start, length } = scaleOf(from, to, origin, maxCells);
  // A cell shows the period that ends at its time. The first has the state before the update, and the last its end.
  const edge = (i: number): number => Math.min(Math.max(start + i * step, from), to);
  const first = Math.floor((from - start) / step);
  const slots = lanes.map(({ name, tasks }) => ({
    name,
    cells: Array.from({ length }, (_, i) =>
      i < first ? 'earlier' : cellOf(tasks, edge(i - 1), edge(i), edge(i + 1)),
    ),
  }));
  const bars = lanes.flatMap(({ tasks }) => tasks);
  const counts = statesIn(bars, from, to).map((running) => running.length);
  // The legend also names a version that fills no cell, because it only fails or only runs beside another.
  const shown = bars.filter(
    ({ running, verdict, ended = to }) => (running ?? verdict) !== undefined && ended > from,
  );
  const versions = groupsOf(shown, ({ version }) => version)
    .map(([bar]) => bar)
    .sort((a, b) => a.version - b.version);
  const legend = [
    ...versions.map(({ version, image }): [Cell, string] => [
      version,
      versions.filter((other) => other.image === image).length > 1 ? t.spec(image, version + 1) : image,
    ]),
    ...states
      .filter((state) => slots.some(({ cells }) => cells.includes(state)))
      .map((state): [Cell, string] => [state, t.cells[state]]),
  ];
  return {
    heading:
      otherSlots > 0
        ? t.someSlots(service, lanes.length, lanes.length + otherSlots)
        : t.slots(service, Math.min(...counts), Math.max(...counts)),
    ticks: Array.from(
      { length: Math.ceil(length / cellsPerTick) },
      (_, i) => `+${(start - origin + i * cellsPerTick * step) / second}s`,
    ),
    slots,
    marks: transitions
      .filter(({ at, cause }) => at >= from && at <= to && (cause === 'failures' || cause === 'rollback'))
      .map(({ at, to: state }) => ({
        cell: Math.ceil((at - start) / step),
        text: state === 'rollback_started' ? t.rollbackStarts : t.pauses,
      })),
    legend,
  };
}
