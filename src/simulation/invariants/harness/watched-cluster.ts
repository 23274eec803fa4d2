// One watched cluster: its history, its managers and the checks on them. A cluster created with
// `--force-new-cluster` is watched separately, even while members of the old one still run.

import type { SwarmWorld } from '../../cluster/types.ts';
import type { ManagerState } from '../../manager/state.ts';
import { DiskTracker } from './durable-state.ts';
import { History } from './history.ts';
import { HookRegistry } from './hook-registry.ts';
import { BrokenInvariant, type Invariant, type InvariantContext } from './invariant.ts';
import { RaftIdMap } from './raft-id-map.ts';

export class WatchedCluster {
  readonly history = new History();
  readonly #disks = new RaftIdMap<DiskTracker>();
  readonly running = new RaftIdMap<ManagerState>();
  observers: HookRegistry;
  /** The per-machine checks, which keep running after `stopManagerChecks`. */
  readonly machineChecks: Pick<
    HookRegistry['byHook'],
    'fault' | 'rephased' | 'existingNode' | 'node' | 'network' | 'stranger' | 'sampledMessage'
  >;
  readonly world: SwarmWorld;
  /** Entries up to this index existed before watching began. */
  #lastUnobservedIndex: number;

  constructor(
    invariants: readonly Invariant[],
    world: SwarmWorld,
    lastUnobservedIndex: number,
    onUnchecked: InvariantContext['onUnchecked'],
  ) {
    this.world = world;
    this.#lastUnobservedIndex = lastUnobservedIndex;
    const context: InvariantContext = {
      history: this.history,
      world,
      onUnchecked,
      saved: (raftId) => this.#disks.get(raftId)?.saved,
      running: (raftId) => this.running.get(raftId),
    };
    const all = invariants.map((invariant) =>
      invariant.watch((condition, describe) => {
        if (!condition) throw new BrokenInvariant(invariant, describe(), world.now);
      }, context),
    );
    this.observers = new HookRegistry(all);
    this.machineChecks = this.observers.byHook;
  }

  /** From now on, only this cluster's agents are checked. */
  stopManagerChecks(): void {
    this.observers = new HookRegistry([]);
  }

  disk(raftId: number): DiskTracker {
    let disk = this.#disks.get(raftId);
    if (disk === undefined) {
      disk = new DiskTracker();
      this.#disks.set(raftId, disk);
    }
    return disk;
  }

  /** Called when a manager starts that was down when watching began: its entries up to `last` are older. */
  markUnobserved(last: number): void {
    this.#lastUnobservedIndex = Math.max(this.#lastUnobservedIndex, last);
  }

  /** Runs the `committed` checks on the entries that this manager is the first to commit. */
  recordCommits(manager: ManagerState): void {
    for (let added = this.history.next(manager); added !== undefined; added = this.history.next(manager)) {
      const { index, entry, events } = added;
      const commit = {
        index,
        entry,
        events,
        at: this.world.now,
        fullyObserved: index > this.#lastUnobservedIndex,
      };
      for (const check of this.observers.byHook.committed) check(commit);
    }
  }
}
