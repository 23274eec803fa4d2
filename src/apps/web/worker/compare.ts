// Computes what differs between two branches (alternative runs) at the same moment, and which subjects explain why.

import { groupsOf } from '../../../lab/base/groups.ts';
import { compareNames } from '../../../lab/base/name-order.ts';
import { compareStrings } from '../../../lab/base/wording.ts';
import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import {
  isRunning,
  swarmsOf,
  totalTasks,
  type ViewModel,
} from '../../../lab/observe/view-model/view-model.ts';
import type {
  Comparison,
  ComparisonRow,
  DetectionTime,
  LeadershipSummary,
  TimelineEvent,
} from '../protocol.ts';
import { firstChangingLine, isKey } from './changing-line.ts';
import type { Run, TypedLine } from './run.ts';

/** A branch at the moment of the comparison. */
interface BranchAtMoment {
  readonly run: Run;
  readonly picture: ViewModel;
}

/** The machine of each running task. */
type TaskPlacements = ReadonlyMap<string, string>;

interface Side extends BranchAtMoment {
  /** The machine of each running task just before the branches diverge. */
  readonly before: TaskPlacements;
}

/** The part of a comparison that is the same at every moment. */
export interface Divergence extends Pick<Comparison, 'parted' | 'lines'> {
  readonly before: readonly [a: TaskPlacements, b: TaskPlacements];
}

/** @param known an earlier result for these runs, which spares a replay if they still diverge at the same time */
export function divergenceOf(a: Run, b: Run, known: Divergence | undefined): Divergence {
  const beganAlike =
    a.base.kind === 'session' ||
    b.base.kind === 'session' ||
    JSON.stringify(a.base) === JSON.stringify(b.base);
  const [ownA, ownB] = beganAlike ? [ownLines(a, b), ownLines(b, a)] : [[], []];
  const firsts = [ownA[0], ownB[0]].flatMap((line) => line?.at ?? []);
  const parted = firsts.length > 0 ? Math.min(...firsts) : Math.max(a.past.begins, b.past.begins);
  const placesBefore = ({ past, swarm, now }: Run): TaskPlacements => {
    const world = past.at(swarm.world, Math.max(0, Math.min(now, parted - 1)));
    return placesOf(new ViewModelBuilder().take(swarm.at(world)));
  };
  return {
    parted,
    lines: [mainLine(a, ownA), mainLine(b, ownB)],
    before: known?.parted === parted ? known.before : [placesBefore(a), placesBefore(b)],
  };
}

export function compare(
  a: BranchAtMoment,
  b: BranchAtMoment,
  { parted, lines, before }: Divergence,
): Comparison {
  const at = Math.min(a.picture.now, b.picture.now);
  // No task has moved before the branches diverge.
  const [beforeA, beforeB] = at < parted ? [new Map(), new Map()] : before;
  const [sideA, sideB] = [
    { ...a, before: beforeA },
    { ...b, before: beforeB },
  ];
  const rows = rowsOf(sideA, sideB, Math.min(parted, at), at);
  return { parted, lines, rows, subjects: subjectsOf(sideA, sideB, rows) };
}

function mainLine(run: Run, own: readonly TypedLine[]): TypedLine | undefined {
  return firstChangingLine(run, own) ?? own.find(({ text }) => !isKey(text)) ?? own[0];
}

/** The lines that only `run` has. */
function ownLines(run: Run, other: Run): readonly TypedLine[] {
  const keyOf = ({ at, machine, text }: TypedLine): string => `${at} ${machine} ${text}`;
  const others = new Set(other.lines.map(keyOf));
  return run.lines.filter((line) => line.hidden === undefined && !others.has(keyOf(line)));
}

function placesOf({ machines }: ViewModel): TaskPlacements {
  const running = machines.flatMap(({ name, role, tasks }) =>
    // A global service has a task on each machine, and none of them moves.
    role === 'none'
      ? []
      : tasks.filter((task) => task.state === 'running').map((task) => [task.name, name] as const),
  );
  return new Map(running.filter(([task]) => task.includes('.')));
}

function rowsOf(a: Side, b: Side, parted: number, at: number): readonly ComparisonRow[] {
  const both = <R>(of: (side: Side) => R): { readonly a: R; readonly b: R; readonly same: boolean } => {
    const [ofA, ofB] = [of(a), of(b)];
    return { a: ofA, b: ofB, same: JSON.stringify(ofA) === JSON.stringify(ofB) };
  };
  const requests = both(({ run }) => run.tally.between(parted, at));
  const noticed = both((side) => noticedAfter(side.run.timeline.marks.timelineEvents, parted, at));
  const data = both(({ picture }) => (picture.dataLacks ?? []).map(({ slot }) => slot).sort(compareNames));
  const [imagesA, imagesB] = [imagesOf(a), imagesOf(b)];
  const images = {
    a: imagesA.filter((each) => !imagesB.includes(each)),
    b: imagesB.filter((each) => !imagesA.includes(each)),
  };
  return [
    ...(data.a.length + data.b.length === 0 ? [] : [{ what: 'data', ...data } as const]),
    { what: 'tasks', ...both(tasksOf) },
    ...(images.a.length + images.b.length === 0 ? [] : [{ what: 'images', ...images, same: false } as const]),
    ...(noticed.a === 'no loss' && noticed.b === 'no loss' ? [] : [{ what: 'noticed', ...noticed } as const]),
    { what: 'leaderless', ...both(({ run }) => leaderless(run, parted, at)) },
    { what: 'leader', ...both(leaderOf) },
    { what: 'managers', ...both(managersOf) },
    { what: 'moved', ...both(movedOf) },
    ...(requests.a[1] + requests.b[1] === 0 ? [] : [{ what: 'requests', ...requests } as const]),
  ];
}

function tasksOf({ picture }: Side): readonly [running: number, wanted: number] {
  const { running, wanted } = totalTasks(picture);
  return [running, wanted];
}

/** Each service that runs, with the images of its running tasks. */
function imagesOf({ picture }: Side): readonly string[] {
  const running = picture.machines.flatMap(({ tasks }) => tasks.filter(isRunning));
  const byService = new Map(
    groupsOf(running, ({ service }) => service).map((tasks) => [tasks[0].service, tasks]),
  );
  return swarmsOf(picture)
    .flatMap(({ services }) => services)
    .flatMap(({ id, name }) => {
      const images = [...new Set(byService.get(id)?.map(({ image }) => image))].sort(compareStrings);
      return images.length === 0 ? [] : `${name}: ${images.join(' + ')}`;
    });
}

function leaderOf({ picture: { leader, managers } }: Side): LeadershipSummary | undefined {
  const manager = managers.find(({ name }) => name === leader);
  return manager && { machine: manager.name, term: manager.term };
}

function managersOf({ picture: { managers, quorum } }: Side): readonly [up: number, all: number] {
  return [quorum.reachable, managers.length];
}

function movedOf({ before, picture }: Side): readonly string[] {
  return [...placesOf(picture)]
    .filter(([task, machine]) => before.has(task) && before.get(task) !== machine)
    .map(([task]) => task);
}

/** The time without a leader between two moments. */
function leaderless({ timeline }: Run, from: number, to: number): number {
  const led = timeline.marks.terms.map((term) =>
    Math.max(0, Math.min(to, term.to ?? to) - Math.max(from, term.from)),
  );
  return to - from - led.reduce((sum, time) => sum + time, 0);
}

/** The time from the first power loss after `from` until the managers noticed it. */
function noticedAfter(timelineEvents: readonly TimelineEvent[], from: number, to: number): DetectionTime {
  const events = timelineEvents.filter(({ at }) => at >= from && at <= to);
  const lost = events.find((event) => event.what === 'power-lost');
  if (lost?.what !== 'power-lost') return 'no loss';
  let result: DetectionTime = 'not yet';
  for (const event of events.slice(events.indexOf(lost) + 1)) {
    if (!('machine' in event) || event.machine !== lost.machine) continue;
    if (event.what === 'believed' && event.belief === 'down') return event.at - lost.at;
    if (event.what === 'power-lost' && result === 'back') break;
    if (event.what === 'power-back') result = 'back';
  }
  return result;
}

/** What to explain in each branch, to show why they differ. */
function subjectsOf(a: Side, b: Side, rows: readonly ComparisonRow[]): Comparison['subjects'] {
  const differs = (kind: ComparisonRow['what']): boolean =>
    rows.some(({ what, same }) => what === kind && !same);
  if (differs('data')) return [a.picture.dataLacks?.[0]?.service, b.picture.dataLacks?.[0]?.service];
  return differs('leader') ? ['leader', 'leader'] : [movedOf(a)[0], movedOf(b)[0]];
}
