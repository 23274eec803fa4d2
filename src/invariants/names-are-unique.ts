// No two records of a kind have the same name, in upper or lower case (I-32; R-R196), and no record gets an ID that another one has had
// (the state invariant of SwarmKit's TLA+ specification). Nodes and tasks need no unique names.

import type { StoreEvent } from '../store/event.ts';
import type { Invariant } from './invariant.ts';

export const namesAreUnique: Invariant = {
  name: 'no two records share a name or an ID',
  watch(hold) {
    /** By kind and name, the ID. */
    const named = new Map<string, string>();
    const ids = new Set<string>();
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          const { action, kind, id } = event;
          if (action === 'create') {
            hold(entry === undefined || !ids.has(id), () => `entry ${index} gives ${kind} ${id} an old ID`);
            ids.add(id);
          }
          if (event.kind === 'task' || event.kind === 'node') continue;
          const [old, name] = namesOf(event);
          if (old === name) continue;
          if (old !== undefined) named.delete(`${kind} ${old}`);
          if (name === undefined) continue;
          const other = named.get(`${kind} ${name}`);
          hold(other === undefined, () => `entry ${index} gives ${kind} ${id} the name ${name} of ${other}`);
          named.set(`${kind} ${name}`, id);
        }
      },
    };
  },
};

/** The record before and after the event; undefined where it does not exist. */
function namesOf(
  event: Exclude<StoreEvent, StoreEvent<'task' | 'node'>>,
): readonly [string | undefined, string | undefined] {
  const before = event.action === 'create' ? undefined : event.before.spec.name.toLowerCase();
  return [before, event.action === 'remove' ? undefined : event.after.spec.name.toLowerCase()];
}
