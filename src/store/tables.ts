// The committed cluster state of one manager: tables of records and the index of the last applied entry. Plain data that can be saved at
// any moment. Everything else is derived (derived.ts, hashes.ts) and recomputed when it is missing.

import type { Kind, Records } from '../model/objects.ts';
import { type Bucket, lend } from './buckets.ts';
import { type Derived, noteChange, nothingDerived, shelfOf } from './derived.ts';
import type { StoreEvent } from './event.ts';
import { type Hashes, hashesAfter, hashesOf } from './hashes.ts';
import type { Reader } from './reader.ts';
import { foldName, type Shelf } from './shelf.ts';

/** Plain data. Only `apply` and `restore` change it. */
export interface Store {
  readonly tables: { readonly [K in Kind]: Map<string, Records[K]> };
  /** Index of the last applied log entry. */
  version: number;
}

type DerivedTables = { readonly [K in Kind]: Derived<Records[K]> };

/** The derived data of a store. */
interface Ledger {
  readonly tables: DerivedTables;
  /** Undefined until they are first read. */
  hashes: Hashes | undefined;
}

/** Only for stores that have been read; new and loaded ones have no entry. */
const ledgers = new WeakMap<Store, Ledger>();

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

/** A reader only refers to its store, so each store needs one. */
const readers = new WeakMap<Store, Reader>();

/** Reads the committed state. The reader follows the store; lists that it has returned do not change. */
export function reader(store: Store): Reader {
  let known = readers.get(store);
  if (known === undefined) {
    known = makeReader(store);
    readers.set(store, known);
  }
  return known;
}

function makeReader(store: Store): Reader {
  return {
    get: (kind, id) => store.tables[kind].get(id),
    list: (kind) => lend(shelf(store, kind).all),
    findByName: (kind, name) => lend(shelf(store, kind).byName.get(foldName(name)))[0],
    tasksOfService: (serviceId) => lend(shelf(store, 'task').byService.get(serviceId)),
    tasksOfNode: (nodeId) => lend(shelf(store, 'task').byNode.get(nodeId)),
    tasksOfSlot: (serviceId, slot) => lend(shelf(store, 'task').bySlot.get(serviceId)?.get(slot)),
  };
}

/** One hash of the whole content: equal applied indexes must have equal hashes. */
export function hashStore(store: Store): number {
  const ledger = ledgerOf(store);
  ledger.hashes ??= hashesOf(store.tables);
  return ledger.hashes.whole;
}

/** The current buckets of a kind. */
export function shelf<K extends Kind>(store: Store, kind: K): Shelf<Bucket<Records[K]>> {
  return shelfOf<K>(kind, store.tables[kind], ledgerOf(store).tables[kind]);
}

function ledgerOf(store: Store): Ledger {
  let known = ledgers.get(store);
  if (known === undefined) {
    const tables = {
      cluster: nothingDerived<Records['cluster']>(),
      config: nothingDerived<Records['config']>(),
      network: nothingDerived<Records['network']>(),
      node: nothingDerived<Records['node']>(),
      secret: nothingDerived<Records['secret']>(),
      service: nothingDerived<Records['service']>(),
      task: nothingDerived<Records['task']>(),
      volume: nothingDerived<Records['volume']>(),
    };
    known = { tables, hashes: undefined };
    ledgers.set(store, known);
  }
  return known;
}

/** Applies an event to its table. No other function changes a table. */
export function replace<K extends Kind>(store: Store, event: StoreEvent<K>): void {
  const { kind, id } = event;
  const table = store.tables[kind];
  if (event.action === 'remove') table.delete(id);
  else table.set(id, event.after);
  const known = ledgers.get(store);
  if (known !== undefined) noteChange<Records[K]>(table, known.tables[kind], event);
}

/** Ends a transaction, whose events have all been applied by `replace`. */
export function conclude(store: Store, events: readonly StoreEvent[]): void {
  const known = ledgers.get(store);
  if (known?.hashes !== undefined) known.hashes = hashesAfter(known.hashes, events);
}
