// What differs between two branches at the same moment, and why.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import { totalTasks, type ViewModel } from '../../../lab/observe/view-model/view-model.ts';
import type {
  Comparison,
  ComparisonRow,
  DetectionTime,
  LeadershipSummary,
  TimelineEvent,
} from '../protocol.ts';
import type { Run, TypedLine } from './run.ts';

/** A branch at the moment of the comparison. */
interface Side {
  readonly run: Run;
  readonly picture: ViewModel;
  /** The machine of each running task, where the branches diverge and now. */
  readonly before: ReadonlyMap<string, string>;
  readonly places: ReadonlyMap<string, string>;
}

export function compare(a: Run, b: Run, now: number): Comparison {
  const at = Math.min(now, a.now, b.now);
  const [lineA, lineB] = [ownLine(a, b), ownLine(b, a)];
  const beganAlike =
    a.base.kind === 'session' ||
    b.base.kind === 'session' ||
    JSON.stringify(a.base) === JSON.stringify(b.base);
  const parted = beganAlike
    ? Math.min(at, lineA?.at ?? at, lineB?.at ?? at)
    : Math.max(a.past.begins, b.past.begins);
  const [sideA, sideB] = [sideOf(a, parted, at), sideOf(b, parted, at)];
  const rows = rowsOf(sideA, sideB, parted, at);
  return {
    parted,
    lines: beganAlike ? [lineA?.text, lineB?.text] : [undefined, undefined],
    rows,
    subjects: subjectsOf(sideA, sideB, rows),
  };
}

/** The first command that only `run` has. */
function ownLine(run: Run, other: Run): TypedLine | undefined {
  const others = new Set(other.lines.map((line) => JSON.stringify(line)));
  return run.lines.find((line) => !others.has(JSON.stringify(line)));
}

function sideOf(run: Run, parted: number, at: number): Side {
  const world = run.past.at(run.swarm.world, at);
  const picture = new ViewModelBuilder().take(run.swarm.at(world));
  // Just before the commands that differ.
  const before = run.past.at(run.swarm.world, Math.max(0, parted - 1));
  return {
    run,
    picture,
    before: placesOf(new ViewModelBuilder().take(run.swarm.at(before))),
    places: placesOf(picture),
  };
}

function placesOf({ machines }: ViewModel): ReadonlyMap<string, string> {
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
  return [
    { what: 'tasks', ...both(tasksOf) },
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

function leaderOf({ picture: { leader, managers } }: Side): LeadershipSummary | undefined {
  const manager = managers.find(({ name }) => name === leader);
  return manager && { machine: manager.name, term: manager.term };
}

function managersOf({ picture: { managers, quorum } }: Side): readonly [up: number, all: number] {
  return [quorum.reachable, managers.length];
}

function movedOf({ before, places }: Side): readonly string[] {
  return [...places]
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
  const lost = timelineEvents.find(({ what, at }) => what === 'power-lost' && at >= from && at <= to);
  if (lost?.what !== 'power-lost') return 'no loss';
  const noticed = timelineEvents.find(
    (each) =>
      each.what === 'believed' && each.machine === lost.machine && each.at >= lost.at && each.at <= to,
  );
  return noticed === undefined ? 'not yet' : noticed.at - lost.at;
}

/** What to explain in each branch, to show why they differ. */
function subjectsOf(a: Side, b: Side, rows: readonly ComparisonRow[]): Comparison['subjects'] {
  const isOther = rows.some(({ what, same }) => what === 'leader' && !same);
  return isOther ? ['leader', 'leader'] : [movedOf(a)[0], movedOf(b)[0]];
}
