// One cluster as it is watched, from its beginning to the end of the run: its history, its managers and the checks that look at them. A
// cluster that an operator makes new by force gets an epoch of its own, even while members of the old one still run.

import type { SwarmWorld } from '../cluster/types.ts';
import type { ManagerState } from '../manager/state.ts';
import { ByRaftId } from './by-raft-id.ts';
import { History } from './history.ts';
import { BrokenInvariant, type Invariant, type Records } from './invariant.ts';
import { Observers } from './observers.ts';
import { Disk } from './saved.ts';

export class Epoch {
  readonly history = new History();
  readonly #disks = new ByRaftId<Disk>();
  readonly running = new ByRaftId<ManagerState>();
  observers: Observers;
  /** The checks that go on after `giveUp`. */
  readonly ofMachines: Pick<Observers['of'], 'fault' | 'found' | 'node' | 'network' | 'handed'>;
  readonly world: SwarmWorld;
  /** Entries up to this index existed before the watch began. */
  #old: number;

  constructor(invariants: readonly Invariant[], world: SwarmWorld, old: number) {
    this.world = world;
    this.#old = old;
    const records: Records = {
      history: this.history,
      world,
      saved: (raftId) => this.#disks.get(raftId)?.saved,
      running: (raftId) => this.running.get(raftId),
    };
    const all = invariants.map(({ name, watch }) =>
      watch((condition, facts) => {
        if (!condition) throw new BrokenInvariant(name, facts(), world.now);
      }, records),
    );
    this.observers = new Observers(all);
    this.ofMachines = this.observers.of;
  }

  /** From here on only the agents of this cluster are checked. */
  giveUp(): void {
    this.observers = new Observers([]);
  }

  disk(raftId: number): Disk {
    let disk = this.#disks.get(raftId);
    if (disk === undefined) {
      disk = new Disk();
      this.#disks.set(raftId, disk);
    }
    return disk;
  }

  /** A manager has come up that was down when the watch began: what its log holds up to this index is older. */
  foundLog(last: number): void {
    this.#old = Math.max(this.#old, last);
  }

  /** Tells of the entries that this manager is the first to have committed. */
  follow(manager: ManagerState): void {
    for (let news = this.history.next(manager); news !== undefined; news = this.history.next(manager)) {
      const { index, entry, events } = news;
      const commit = { index, entry, events, at: this.world.now, fresh: index > this.#old };
      for (const check of this.observers.of.committed) check(commit);
    }
  }
}
