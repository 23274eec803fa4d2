// The past of a run: periodic snapshots of its world. Any moment is reached by replaying the run's journal (the list of
// all its inputs) from the nearest earlier snapshot.

import { type DataHistory, DataObserver } from '../../../lab/observe/data/observer.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';

/** Events per machine between two snapshots. A snapshot costs about two events per machine, so the overhead is 10%. */
const eventsPerMachine = 20;
/** Further events for each container. The copy of a container, with its task, costs up to a third of an event. */
const eventsPerContainer = 4;
/** Above this number, every second snapshot is dropped and the interval is doubled. */
const maxSnapshots = 240;

interface Snapshot {
  readonly world: SwarmWorld;
  /** Where each service has had its data, which the world itself does not record. */
  readonly data: DataHistory;
}

function snapshotOf(world: SwarmWorld): Snapshot {
  return { world: world.fork(), data: DataObserver.of(world).copyHistory() };
}

export class Past {
  #snapshots: Snapshot[];
  #factor = 1;
  /** The containers in the last snapshot. */
  #containers = 0;

  /** @param world the earliest state that can be shown */
  constructor(world: SwarmWorld) {
    this.#snapshots = [snapshotOf(world)];
  }

  get begins(): number {
    return this.#snapshots[0]?.world.now ?? 0;
  }

  /** Takes a snapshot if one is due. Call it between two events. */
  keep(world: SwarmWorld): void {
    const spacing =
      this.#factor * (eventsPerMachine * world.hostCount + eventsPerContainer * this.#containers);
    if (world.handled - (this.#snapshots.at(-1)?.world.handled ?? 0) < spacing) return;
    this.#snapshots.push(snapshotOf(world));
    this.#containers = containerCount(world);
    if (this.#snapshots.length <= maxSnapshots) return;
    this.#snapshots = this.#snapshots.filter((_, i) => i % 2 === 0);
    this.#factor *= 2;
  }

  /** A copy of the run's world after all events up to `time`. */
  at(run: SwarmWorld, time: number): SwarmWorld {
    const world = this.#before((copy) => copy.now <= time);
    replayTo(world, run, time);
    return world;
  }

  /** The times of the last event before `time` and of the first event after it. */
  around(run: SwarmWorld, time: number): { readonly before: number; readonly after: number } {
    const earlier = this.#before((copy) => copy.now < time);
    let before = earlier.now;
    for (const entry of run.journal.slice(earlier.journal.length)) {
      if (entry.given >= time) break;
      before = Math.max(before, entry.given);
      earlier.repeat(entry);
    }
    while ((earlier.nextAt ?? time) < time && earlier.step()) before = Math.max(before, earlier.now);
    const world = this.at(run, time);
    const given = run.journal[world.journal.length]?.given ?? Number.POSITIVE_INFINITY;
    const after = Math.min(world.nextAt ?? Number.POSITIVE_INFINITY, given, run.now);
    return { before, after };
  }

  #before(isEarly: (copy: SwarmWorld) => boolean): SwarmWorld {
    const snapshot = this.#snapshots.findLast(({ world }) => isEarly(world)) ?? this.#snapshots[0];
    if (snapshot === undefined) throw new Error('a past has a beginning');
    const copy = snapshot.world.fork();
    DataObserver.of(copy, snapshot.data);
    return copy;
  }
}

function containerCount(world: SwarmWorld): number {
  let count = 0;
  for (const host of world.hostNames()) {
    const state = world.stateOf(host);
    if (state?.role === 'node') count += state.daemon.containers.size;
  }
  return count;
}

/** Advances an earlier copy of a world to `time`, with the inputs that the run had. */
export function replayTo(world: SwarmWorld, run: SwarmWorld, time: number): void {
  for (const entry of run.journal.slice(world.journal.length)) {
    if (entry.given > time) break;
    world.repeat(entry);
  }
  world.runUntil(time);
}

/** Advances an earlier copy of a world moment by moment, until `isReached` or the present of the run. */
export function replayUntil(world: SwarmWorld, run: SwarmWorld, isReached: () => boolean): void {
  while (world.now < run.now && !isReached()) {
    const given = run.journal[world.journal.length]?.given ?? run.now;
    replayTo(world, run, Math.min(world.nextAt ?? run.now, given, run.now));
  }
}
