// The view model of a chart that shows which version runs in each slot of a service, at one moment of an update.

import { groupsOf } from '../../base/groups.ts';
import { namedVersion, type TaskVersion, type VersionMap } from './task-versions.ts';
import type { Period, SlotLane, TaskBar, UpdateViewModel } from './update-view.ts';

export interface ChartRow {
  /** The name of the row's only slot, or the numbers of its first and last batch. A batch is `parallelism` slots. */
  readonly title: string | readonly [first: number, last: number];
  /** The bars of each of its slots. */
  readonly slots: readonly (readonly VersionBar[])[];
  /** The versions that run now, with their counts if the row has several slots. */
  readonly running: readonly string[];
}

/**
 * A task is `starting` until the managers know that it runs. `monitor` is the period in which its end counts against
 * the update. A failure has no length, and is `uncounted` unless the updater has counted it.
 */
export interface VersionBar extends Period {
  readonly kind: 'running' | (typeof signs)[number];
  /** Absent for the bars in the chart's legend that stand for a kind, and not for a version. */
  readonly version?: TaskVersion;
  /** For a failure: the task has never run. */
  readonly isAtStart?: boolean;
}

const signs = ['starting', 'monitor', 'failed', 'uncounted'] as const;
const maxRows = 12;

/**
 * Returns the rows of the chart as it is at `now`.
 * @param update the whole update, up to its end, so that the chart has the same rows at every moment
 * @param versions the versions by task ID, which override the version numbers in `update`
 */
export function chartRows(update: UpdateViewModel, now: number, versions: VersionMap): readonly ChartRow[] {
  const images: string[] = [];
  for (const { version, image } of update.lanes.flatMap(({ tasks }) => tasks)) images[version] = image;
  const versionOf = ({ id, version }: TaskBar): TaskVersion =>
    versions.get(id) ?? namedVersion(version, images);
  const runs = ({ running, ended }: TaskBar): boolean => hasPassed(running, now) && !hasPassed(ended, now);
  return groupedLanes(update).map(({ title, lanes }) => ({
    title,
    slots: lanes.map(({ tasks }) => tasks.flatMap((task) => barsOf(task, versionOf(task), now))),
    running: groupsOf(
      lanes.flatMap(({ tasks }) => tasks.filter(runs).map((task) => versionOf(task).name)),
      (name) => name,
    ).map((names) => (lanes.length > 1 ? `${names.length} × ${names[0]}` : names[0])),
  }));
}

/** The chart's legend: a running bar of each version, and then a bar for each other kind that is drawn. */
export function keyOf(rows: readonly ChartRow[]): readonly VersionBar[] {
  const bars = rows.flatMap(({ slots }) => slots.flat()).sort((a, b) => a.from - b.from);
  const versions = groupsOf(bars, ({ version }) => version).map(
    ([first]): VersionBar => ({ ...first, kind: 'running' }),
  );
  const drawn = signs.filter((kind) => bars.some((bar) => bar.kind === kind));
  return [...versions, ...drawn.map((kind) => ({ kind, from: 0, to: 0 }))];
}

function hasPassed(time: number | undefined, now: number): boolean {
  return time !== undefined && time <= now;
}

function barsOf(
  { created, running, ended, monitor, verdict }: TaskBar,
  version: TaskVersion,
  now: number,
): readonly VersionBar[] {
  const to = Math.min(ended ?? now, now);
  const started = Math.min(running ?? to, to);
  const bars: VersionBar[] = [];
  if (monitor !== undefined && monitor.from <= now)
    bars.push({ kind: 'monitor', version, from: monitor.from, to: Math.min(monitor.to, now) });
  if (created < started) bars.push({ kind: 'starting', version, from: created, to: started });
  if (hasPassed(running, now)) bars.push({ kind: 'running', version, from: started, to });
  if (verdict !== undefined && hasPassed(ended, now)) {
    const kind = verdict === 'counted' ? 'failed' : 'uncounted';
    bars.push({ kind, version, from: to, to, isAtStart: running === undefined });
  }
  return bars;
}

/** One row for each slot. If that exceeds `maxRows`, one row for each batch, or for several batches. */
function groupedLanes({
  lanes,
  passes: [pass],
}: UpdateViewModel): readonly { readonly title: ChartRow['title']; readonly lanes: readonly SlotLane[] }[] {
  if (lanes.length <= maxRows) return lanes.map((lane) => ({ title: lane.name, lanes: [lane] }));
  const size = pass?.parallelism || lanes.length;
  const batches = Math.ceil(lanes.length / size);
  const perRow = Math.ceil(batches / maxRows);
  return Array.from({ length: Math.ceil(batches / perRow) }, (_, i) => ({
    title: [i * perRow + 1, Math.min(batches, (i + 1) * perRow)],
    lanes: lanes.slice(i * perRow * size, (i + 1) * perRow * size),
  }));
}
