// One watched cluster: its history, its managers and the checks on them. A cluster created with
// `--force-new-cluster` is watched separately, even while members of the old one still run.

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
  /** The per-machine checks, which keep running after `stopManagerChecks`. */
  readonly ofMachines: Pick<Observers['of'], 'fault' | 'found' | 'node' | 'network' | 'handed'>;
  readonly world: SwarmWorld;
  /** Entries up to this index existed before watching began. */
  #lastUnobservedIndex: number;

  constructor(invariants: readonly Invariant[], world: SwarmWorld, lastUnobservedIndex: number) {
    this.world = world;
    this.#lastUnobservedIndex = lastUnobservedIndex;
    const context: Records = {
      history: this.history,
      world,
      saved: (raftId) => this.#disks.get(raftId)?.saved,
      running: (raftId) => this.running.get(raftId),
    };
    const all = invariants.map(({ name, watch }) =>
      watch((condition, describe) => {
        if (!condition) throw new BrokenInvariant(name, describe(), world.now);
      }, context),
    );
    this.observers = new Observers(all);
    this.ofMachines = this.observers.of;
  }

  /** From now on, only this cluster's agents are checked. */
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

  /** Called when a manager starts that was down when watching began: its entries up to `last` are older. */
  foundLog(last: number): void {
    this.#lastUnobservedIndex = Math.max(this.#lastUnobservedIndex, last);
  }

  /** Runs the `committed` checks on the entries that this manager is the first to commit. */
  follow(manager: ManagerState): void {
    for (let added = this.history.next(manager); added !== undefined; added = this.history.next(manager)) {
      const { index, entry, events } = added;
      const commit = { index, entry, events, at: this.world.now, fresh: index > this.#lastUnobservedIndex };
      for (const check of this.observers.of.committed) check(commit);
    }
  }
}
