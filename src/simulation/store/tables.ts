// The committed cluster state of one manager: tables of records and the index of the last applied entry.
// Plain data that can be saved at any moment. Everything else is derived (derived.ts, hashes.ts) and
// recomputed when it is missing.

import type { Kind, Records } from '../model/objects.ts';
import type { Bucket } from './buckets.ts';
import { TableIndexes } from './derived.ts';
import type { StoreEvent } from './event.ts';
import { type Hashes, hashesAfter, hashesOf } from './hashes.ts';
import { indexQueries, type KeyOf } from './index-keys.ts';
import type { Reader } from './reader.ts';

/** Plain data. Only `apply` and `restore` change it. */
export interface Store {
  readonly tables: { readonly [K in Kind]: Map<string, Records[K]> };
  /** Index of the last applied log entry. */
  version: number;
}

type DerivedTables = { readonly [K in Kind]: TableIndexes<Records[K]> };

/** The derived data of a store. */
interface DerivedState {
  readonly tables: DerivedTables;
  /** Undefined until they are first read. */
  hashes: Hashes | undefined;
}

/** Only for stores that have been read; new and loaded ones have no entry. */
const derivedStates = new WeakMap<Store, DerivedState>();

export function createStore(): Store {
  return {
    tables: {
      cluster: new Map(),
      config: new Map(),
      network: new Map(),
      node: new Map(),
      secret: new Map(),
      service: new Map(),
      task: new Map(),
      volume: new Map(),
    },
    version: 0,
  };
}

/** One cached reader per store: a reader has no state of its own. */
const readers = new WeakMap<Store, Reader>();

/** Reads the committed state. The reader is a live view; lists that it has returned do not change. */
export function reader(store: Store): Reader {
  let cached = readers.get(store);
  if (cached === undefined) {
    cached = makeReader(store);
    readers.set(store, cached);
  }
  return cached;
}

function makeReader(store: Store): Reader {
  return {
    get: (kind, id) => store.tables[kind].get(id),
    ...indexQueries((kind, keyOf, key) => lookUp(store, kind, keyOf, key)),
  };
}

/** One hash of the whole content: equal applied indexes must have equal hashes. */
export function hashStore(store: Store): number {
  const derived = derivedStateOf(store);
  derived.hashes ??= hashesOf(store.tables);
  return derived.hashes.whole;
}

/** One bucket of an index. */
export function lookUp<K extends Kind>(
  store: Store,
  kind: K,
  keyOf: KeyOf<Records[K]>,
  key: string,
): Bucket<Records[K]> {
  return derivedStateOf(store).tables[kind].lookUp(keyOf, key);
}

function derivedStateOf(store: Store): DerivedState {
  let cached = derivedStates.get(store);
  if (cached === undefined) {
    const tables = {
      cluster: new TableIndexes(store.tables.cluster),
      config: new TableIndexes(store.tables.config),
      network: new TableIndexes(store.tables.network),
      node: new TableIndexes(store.tables.node),
      secret: new TableIndexes(store.tables.secret),
      service: new TableIndexes(store.tables.service),
      task: new TableIndexes(store.tables.task),
      volume: new TableIndexes(store.tables.volume),
    };
    cached = { tables, hashes: undefined };
    derivedStates.set(store, cached);
  }
  return cached;
}

/** Applies an event to its table. No other function changes a table. */
export function applyEvent<K extends Kind>(store: Store, event: StoreEvent<K>): void {
  const { kind, id } = event;
  const table = store.tables[kind];
  if (event.action === 'remove') table.delete(id);
  else table.set(id, event.after);
  derivedStates.get(store)?.tables[kind].logChange(event);
}

/** Updates the hashes at the end of a transaction, after `applyEvent` has applied all its events. */
export function updateHashes(store: Store, events: readonly StoreEvent[]): void {
  const cached = derivedStates.get(store);
  if (cached?.hashes !== undefined) cached.hashes = hashesAfter(cached.hashes, events);
}
