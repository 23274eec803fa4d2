// Swarm-scoped events: one for each change to a node, service, network, secret or config that this manager's
// store has applied, in write order (R-R203). Changes are read from the applied Raft entries. If a snapshot
// has replaced those, the tables are compared with their previous contents instead.

import type { NodeMemory } from '../../cluster/types.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { Config, Network, Node, Records, Secret, Service } from '../../model/objects.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Store } from '../../store/store.ts';
import { swarmState } from '../swarm-state.ts';
import { type Attributes, emitEvent, type RecordingEngine } from './emit-event.ts';

const watchedKinds = ['node', 'service', 'network', 'secret', 'config'] as const;
type WatchedKind = (typeof watchedKinds)[number];

type SeenRecords = { readonly [K in WatchedKind]: Map<string, Records[K]> };

export class SwarmEventWatcher {
  readonly #engine: RecordingEngine;
  readonly #seen: SeenRecords = {
    node: new Map(),
    service: new Map(),
    network: new Map(),
    secret: new Map(),
    config: new Map(),
  };
  #store: Store | undefined;
  #version = 0;
  /** Whether the manager started with an empty log, and so gets all its state from the leader. */
  #hasJoined = false;

  constructor(engine: RecordingEngine) {
    this.#engine = engine;
  }

  /**
   * Emits events for the changes since the last poll. A manager that restarts tracks them silently until it is ready.
   * One that joins reports all that it receives, because the daemon watches its store from the start (moby,
   * daemon/cluster/noderunner.go). So each object in a snapshot is reported as created.
   */
  poll(memory: NodeMemory | undefined): void {
    const manager = memory?.manager;
    if (memory === undefined || manager === undefined) return;
    const { store } = manager;
    const from = store === this.#store ? this.#version : undefined;
    if (from === store.version) return;
    if (from === undefined)
      this.#hasJoined = manager.raft.log.baseIndex + manager.raft.log.entries.length === 0;
    this.#store = store;
    this.#version = store.version;
    // The store's initial contents produce no events.
    const shouldEmit = from !== undefined && (this.#hasJoined || swarmState(memory).state === 'active');
    const written = from === undefined ? undefined : changesAfter(manager, from);
    if (written !== undefined && matchesStore(store, written)) {
      for (const event of written) this.#apply(event, shouldEmit);
    } else {
      for (const kind of watchedKinds) this.#compare(store, kind, shouldEmit);
    }
  }

  #apply<K extends WatchedKind>(event: StoreEvent<K>, shouldEmit: boolean): void {
    const seen: Map<string, Records[K]> = this.#seen[event.kind];
    if (event.action === 'remove') seen.delete(event.id);
    else seen.set(event.id, event.after);
    if (!shouldEmit) return;
    const record = event.action === 'remove' ? event.before : event.after;
    this.#emit(event.kind, event.action, record, event.action === 'update' ? event.before : undefined);
  }

  #compare<K extends WatchedKind>(store: Store, kind: K, shouldEmit: boolean): void {
    const seen: Map<string, Records[K]> = this.#seen[kind];
    const now: ReadonlyMap<string, Records[K]> = store.tables[kind];
    for (const [id, before] of seen) {
      if (now.has(id)) continue;
      seen.delete(id);
      if (shouldEmit) this.#emit(kind, 'remove', before, undefined);
    }
    for (const [id, after] of now) {
      const before = seen.get(id);
      if (before === after) continue;
      seen.set(id, after);
      if (shouldEmit) this.#emit(kind, before === undefined ? 'create' : 'update', after, before);
    }
  }

  #emit<K extends WatchedKind>(
    kind: K,
    action: 'create' | 'update' | 'remove',
    record: Records[K],
    before: Records[K] | undefined,
  ): void {
    const { createdAt, updatedAt } = record.meta;
    const { now } = this.#engine.swarm.world;
    const time = action === 'create' ? createdAt : action === 'update' ? updatedAt : now;
    const attributes = attributesOf(record, before);
    emitEvent(this.#engine, time, { type: kind, action, id: record.id, scope: 'swarm', attributes });
  }
}

/**
 * The changes to watched kinds in the applied entries after index `from`; undefined if an entry has been
 * compacted.
 */
function changesAfter(
  { raft: { log }, store }: ManagerState,
  from: number,
): StoreEvent<WatchedKind>[] | undefined {
  if (from < log.baseIndex) return undefined;
  const entries = log.entries.slice(from - log.baseIndex, store.version - log.baseIndex);
  return entries.flatMap((entry) => {
    const data = entry.kind === 'normal' ? entry.data : null;
    return data?.kind === 'transaction' ? data.actions.filter(isWatched) : [];
  });
}

function isWatched(event: StoreEvent): event is StoreEvent<WatchedKind> {
  return watchedKinds.some((kind) => kind === event.kind);
}

/**
 * Whether the store reflects these changes. It does not if an entry conflicted with the state and was dropped
 * (R-R19).
 */
function matchesStore(store: Store, written: readonly StoreEvent<WatchedKind>[]): boolean {
  const last = new Map(written.map((event) => [event.id, event]));
  return [...last.values()].every(
    (event) =>
      store.tables[event.kind].get(event.id) === (event.action === 'remove' ? undefined : event.after),
  );
}

type AnyRecord = Node | Service | Network | Secret | Config;

/** The object's name and, for an update, the old and new values of the fields that Docker reports. */
function attributesOf(record: AnyRecord, before: AnyRecord | undefined): Attributes {
  if (isNode(record)) {
    const name = record.spec.name || (record.description?.hostname ?? '');
    if (before === undefined || !isNode(before)) return [['name', name]];
    return [
      ['name', name],
      ...changed('availability', before.spec.availability, record.spec.availability),
      ...changed('role', before.role, record.role),
      ...changed('state', before.status.state, record.status.state),
    ];
  }
  const name = ['name', record.spec.name] as const;
  if (!isService(record) || before === undefined || !isService(before)) return [name];
  const { updateStatus } = record;
  return [
    name,
    ...changed('image', before.spec.task.container.image, record.spec.task.container.image),
    ...changed('replicas', replicasOf(before), replicasOf(record)),
    // A new spec clears the previous update state without reporting it.
    ...(updateStatus ? changed('updatestate', before.updateStatus?.state ?? '', updateStatus.state) : []),
  ];
}

function isNode(record: AnyRecord): record is Node {
  return 'role' in record && 'status' in record;
}

function isService(record: AnyRecord): record is Service {
  return 'specVersion' in record;
}

function replicasOf({ spec: { mode } }: Service): string {
  return mode.kind === 'replicated' ? String(mode.replicas) : '';
}

/** The `.old` and `.new` attributes of a changed value. An empty value has no attribute. */
function changed(name: string, before: string, after: string): Attributes {
  if (before === after) return [];
  const attributes = [
    [`${name}.old`, before],
    [`${name}.new`, after],
  ] as const;
  return attributes.filter(([, value]) => value !== '');
}
