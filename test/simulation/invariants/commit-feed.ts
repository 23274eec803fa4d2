// A fake store that feeds its transactions to one invariant, for testing invariants of the cluster state
// without a swarm.

import { swarmProgram } from '../../../src/simulation/cluster/program.ts';
import type { Checks, Invariant } from '../../../src/simulation/invariants/harness/invariant.ts';
import type { ManagerState } from '../../../src/simulation/manager/state.ts';
import type { ManagerCall, Member } from '../../../src/simulation/model/calls.ts';
import type { Kind, Records } from '../../../src/simulation/model/objects.ts';
import { addressBook } from '../../../src/simulation/sim/addresses.ts';
import { createDisk } from '../../../src/simulation/sim/disk.ts';
import { createHost } from '../../../src/simulation/sim/host.ts';
import { localNetwork } from '../../../src/simulation/sim/network.ts';
import type { StoreEvent } from '../../../src/simulation/store/event.ts';
import { apply, begin, createStore, reader } from '../../../src/simulation/store/store.ts';
import { makeService, makeTask, type NewRecord, type TaskFields } from '../manager/fixtures.ts';

function stored<R extends object>(record: R, version: number): R & { readonly meta: Records[Kind]['meta'] } {
  return { ...record, meta: { version, createdAt: 0, updatedAt: 0 } };
}

function put<K extends Kind>(kind: K, after: Records[K], before: Records[K] | undefined): StoreEvent<K> {
  const { id } = after;
  return before === undefined
    ? { action: 'create', kind, id, after }
    : { action: 'update', kind, id, before, after };
}

export class CommitFeed {
  readonly #store = createStore();
  readonly #checks: Checks;
  /** The members of the Raft group. */
  readonly members = new Map<number, Member>();
  /** Virtual time, microseconds. */
  now = 0;
  /** The term of the next entry. */
  term = 1;
  /** The Raft ID of the next entry's proposer. */
  by = 1;
  /** The estimated size of the next entry. */
  bytes = 100;
  #index = 0;
  #broken = false;

  constructor(invariant: Invariant) {
    const feed = this;
    this.#checks = invariant.watch(
      (condition) => {
        this.#broken ||= !condition;
      },
      {
        history: {
          last: 0,
          state: reader(this.#store),
          members: this.members,
          removed: new Set(),
          entry: () => undefined,
          votersAt: () => undefined,
          firstIndexWithVoters: () => undefined,
        },
        world: {
          get now() {
            return feed.now;
          },
          handled: 0,
          journal: [],
          isUp: () => true,
          isPaused: () => false,
          addresses: addressBook(swarmProgram, new Map()),
          isCut: () => false,
          isClosed: () => false,
          linkOf: localNetwork,
          hostOf: (name) => createHost(name, { role: 'client', addr: '' }),
          diskStateOf: () => createDisk(0),
          stateOf: () => undefined,
          hostNames: () => [],
        },
        saved: () => undefined,
        running: () => undefined,
        onUnchecked: () => {},
      },
    );
  }

  /** Whether the invariant was violated since this was last read. */
  get broken(): boolean {
    const broken = this.#broken;
    this.#broken = false;
    return broken;
  }

  nodes(...nodes: readonly NewRecord<'node'>[]): this {
    return this.#commit((version) =>
      nodes.map((node) =>
        this.#apply(put('node', stored(node, version), this.#store.tables.node.get(node.id))),
      ),
    );
  }

  tasks(...tasks: readonly TaskFields[]): this {
    return this.#commit((version) =>
      tasks.map((task) =>
        this.#apply(put('task', stored(makeTask(task), version), this.#store.tables.task.get(task.id))),
      ),
    );
  }

  /** Writes a service with an explicit version. */
  service(version: number, id = 's1', name = id): this {
    const service = stored(makeService({ id, name }), version);
    return this.#commit(() => [this.#apply(put('service', service, this.#store.tables.service.get(id)))]);
  }

  cluster(cluster: NewRecord<'cluster'>): this {
    return this.#commit((version) => [
      this.#apply(put('cluster', stored(cluster, version), this.#store.tables.cluster.get(cluster.id))),
    ]);
  }

  /** Commits raw events, which the store itself would reject. */
  events(...events: readonly StoreEvent[]): this {
    return this.#commit(() => [[...events]]);
  }

  remove(kind: 'node' | 'service' | 'task', id: string): this {
    return this.#commit((version) => {
      const tx = begin(this.#store, { version, now: 0 });
      tx.remove(kind, id);
      return [apply(this.#store, tx.actions())];
    });
  }

  /** Reports a call received by this manager. */
  call(call: ManagerCall, manager: ManagerState): this {
    this.#checks.called?.(call, manager, 'manager1');
    return this;
  }

  /** Reports an event of the leader, which then proposes the following entries. */
  leader(manager: ManagerState): this {
    this.by = manager.raft.id;
    this.term = manager.raft.term;
    this.#checks.leaderEvent?.(manager, 'manager1');
    return this;
  }

  answer(recordId: string): this {
    this.#checks.controlReply?.(
      { method: 'control.done', id: 1, result: { kind: 'done', recordId } },
      'manager1',
    );
    return this;
  }

  #commit(write: (version: number) => StoreEvent[][]): this {
    const version = this.#index;
    this.#index += 1;
    const { term, by, bytes, now: at } = this;
    const index = this.#index;
    const data = { kind: 'transaction', by, request: index, actions: [], bytes } as const;
    const entry = { kind: 'normal', term, index, data } as const;
    this.#checks.committed?.({ index, entry, events: write(version).flat(), at, fullyObserved: true });
    return this;
  }

  #apply(action: StoreEvent): StoreEvent[] {
    return apply(this.#store, [action]);
  }
}
