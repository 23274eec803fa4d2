// The reference model of a manager's store: plain maps, to which committed entries are applied. It shares no
// code with `src/simulation/store`, and has no indexes, hashes or caches.

import type { EntryData } from '../../manager/peer.ts';
import { equalData } from '../../model/equal.ts';
import { type Kind, kinds, type Records, type Task } from '../../model/objects.ts';
import type { Entry } from '../../raft/index.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';

type AnyRecord = Records[Kind];

export class ReferenceStore {
  /** The index of the last applied entry. */
  index: number;
  /** The Raft IDs of removed members. */
  readonly removed: Set<number>;
  readonly #tables = new Map<Kind, Map<string, AnyRecord>>();

  constructor(index: number, list: (kind: Kind) => Iterable<AnyRecord>, removed: Iterable<number>) {
    this.index = index;
    this.removed = new Set(removed);
    for (const kind of kinds) for (const record of list(kind)) this.table(kind).set(record.id, record);
  }

  copy(): ReferenceStore {
    return new ReferenceStore(this.index, (kind) => this.table(kind).values(), this.removed);
  }

  table(kind: Kind): Map<string, AnyRecord> {
    const table = this.#tables.get(kind) ?? new Map<string, AnyRecord>();
    if (table.size === 0) this.#tables.set(kind, table);
    return table;
  }

  /** @returns the first action whose writer did not start from the current record */
  apply(entry: Entry<EntryData>): StoreEvent | undefined {
    this.index = entry.index;
    if (entry.kind === 'configuration') {
      for (const { type, id } of entry.change?.operations ?? []) if (type === 'remove') this.removed.add(id);
    }
    for (const action of actionsOf(entry)) {
      const table = this.table(action.kind);
      if (!equalData(table.get(action.id), action.action === 'create' ? undefined : action.before))
        return action;
      if (action.action === 'remove') table.delete(action.id);
      else table.set(action.id, action.after);
    }
    return undefined;
  }

  /** Names the first table that `list` does not return exactly, in ascending ID order. */
  findWrongTable(list: (kind: Kind) => readonly AnyRecord[]): string | undefined {
    const wrong = kinds.find((kind) => !this.#isList(kind, list(kind), this.table(kind).size, () => true));
    return wrong && `the list of ${wrong}s`;
  }

  /** Names the first lookup by name, service, node or slot for which `reader` has a wrong result. */
  findWrongLookup(reader: Reader): string | undefined {
    for (const kind of kinds) {
      if (kind === 'task' || kind === 'node') continue;
      for (const record of reader.list(kind)) {
        if (reader.findByName(kind, record.spec.name.toUpperCase()) !== record)
          return `the ${kind} named ${record.spec.name}`;
      }
    }
    const tasks = reader.list('task');
    const byService = countBy(tasks, ({ serviceId }) => serviceId, this.table('service').keys());
    for (const [id, count] of byService) {
      const found = reader.tasksOfService(id);
      if (!this.#isList('task', found, count, ({ serviceId }) => serviceId === id))
        return `the tasks of service ${id}`;
      // A slot that has lost its last task must be empty, so the slots in between are read too.
      const slots = Array.from({ length: count + 2 }, (_, slot) => slot);
      for (const [slot, size] of countBy(found, (task) => task.slot, slots)) {
        const isInSlot = (task: Task): boolean => task.serviceId === id && task.slot === slot;
        if (!this.#isList('task', reader.tasksOfSlot(id, slot), size, isInSlot))
          return `the tasks in slot ${slot} of service ${id}`;
      }
    }
    for (const [id, count] of countBy(tasks, ({ nodeId }) => nodeId, this.table('node').keys())) {
      if (id !== '' && !this.#isList('task', reader.tasksOfNode(id), count, ({ nodeId }) => nodeId === id))
        return `the tasks of node ${id}`;
    }
    return undefined;
  }

  /** Whether `list` has `size` current records that all match, in ascending ID order. */
  #isList<R extends AnyRecord>(
    kind: Kind,
    list: readonly R[],
    size: number,
    matches: (record: R) => boolean,
  ): boolean {
    const table = this.table(kind);
    let previous = '';
    for (const record of list) {
      const expected = table.get(record.id);
      if (record.id <= previous || !matches(record)) return false;
      if (expected !== record && !equalData(expected, record)) return false;
      previous = record.id;
    }
    return list.length === size;
  }
}

export function actionsOf(entry: Entry<EntryData>): readonly StoreEvent[] {
  return entry.kind === 'normal' && entry.data?.kind === 'transaction' ? entry.data.actions : [];
}

/** @param always keys that are in the result even without a task */
function countBy<Key>(
  tasks: readonly Task[],
  keyOf: (task: Task) => Key,
  always: Iterable<Key>,
): ReadonlyMap<Key, number> {
  const counts = new Map<Key, number>();
  for (const key of always) counts.set(key, 0);
  for (const task of tasks) counts.set(keyOf(task), (counts.get(keyOf(task)) ?? 0) + 1);
  return counts;
}
