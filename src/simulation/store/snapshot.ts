// Store snapshots: the whole state, taken for a Raft snapshot, and restored on a manager that receives one.

import { type Kind, kinds, type Records } from '../model/objects.ts';
import type { StoreEvent } from './event.ts';
import { applyEvent, reader, type Store, updateHashes } from './tables.ts';

/**
 * The whole state at one applied index, with records in ascending ID order. Plain data; the store shares the
 * records.
 */
export interface StoreSnapshot {
  readonly version: number;
  readonly tables: { readonly [K in Kind]: readonly Records[K][] };
}

/**
 * Copies the list of each table. The store's own lists are derived data and must not be saved: two snapshots
 * would share one list here, but not in a world that was loaded in between.
 */
export function snapshot(store: Store): StoreSnapshot {
  const { list } = reader(store);
  return {
    version: store.version,
    tables: {
      cluster: [...list('cluster')],
      config: [...list('config')],
      network: [...list('network')],
      node: [...list('node')],
      secret: [...list('secret')],
      service: [...list('service')],
      task: [...list('task')],
      volume: [...list('volume')],
    },
  };
}

/**
 * Replaces the content of the store by the snapshot, as one transaction: kind by kind in alphabetical order,
 * and in each kind first updates, then creations, then removals (R-R205). A record that is equal in both
 * counts as updated.
 */
export function restore(store: Store, saved: StoreSnapshot): StoreEvent[] {
  const events = kinds.flatMap((kind) => restoreTable(store, kind, saved));
  store.version = saved.version;
  updateHashes(store, events);
  return events;
}

function restoreTable<K extends Kind>(store: Store, kind: K, saved: StoreSnapshot): StoreEvent<K>[] {
  const updates: StoreEvent<K>[] = [];
  const creations: StoreEvent<K>[] = [];
  const kept = new Set<string>();
  const present = reader(store).list(kind);
  for (const after of saved.tables[kind]) {
    const { id } = after;
    kept.add(id);
    const before = store.tables[kind].get(id);
    const event: StoreEvent<K> =
      before === undefined
        ? { action: 'create', kind, id, after }
        : { action: 'update', kind, id, before, after };
    (before === undefined ? creations : updates).push(event);
    applyEvent(store, event);
  }
  const removals: StoreEvent<K>[] = [];
  for (const before of present) {
    const { id } = before;
    if (kept.has(id)) continue;
    const event: StoreEvent<K> = { action: 'remove', kind, id, before };
    removals.push(event);
    applyEvent(store, event);
  }
  return [...updates, ...creations, ...removals];
}
