// No two records of a kind have the same name, ignoring case (I-32; R-R196), and no ID is reused (the state
// invariant of SwarmKit's TLA+ specification). Node and task names need not be unique.

import type { StoreEvent } from '../../store/event.ts';
import type { Invariant } from '../harness/invariant.ts';

export const uniqueNames: Invariant = {
  id: 'raft/unique-names',
  name: 'no two records of a kind share a name, and no ID is reused',
  watch(assert) {
    /** By kind and name, the ID. */
    const named = new Map<string, string>();
    const ids = new Set<string>();
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          const { action, kind, id } = event;
          if (action === 'create') {
            assert(
              entry === undefined || !ids.has(id),
              () => `entry ${index} reuses the ID ${id} for a ${kind}`,
            );
            ids.add(id);
          }
          if (event.kind === 'task' || event.kind === 'node') continue;
          const [old, name] = namesOf(event);
          if (old === name) continue;
          if (old !== undefined) named.delete(`${kind} ${old}`);
          if (name === undefined) continue;
          const other = named.get(`${kind} ${name}`);
          assert(
            other === undefined,
            () => `entry ${index} gives ${kind} ${id} the name ${name} of ${other}`,
          );
          named.set(`${kind} ${name}`, id);
        }
      },
    };
  },
};

/** The record's lowercase name before and after the event; undefined where the record does not exist. */
function namesOf(
  event: Exclude<StoreEvent, StoreEvent<'task' | 'node'>>,
): readonly [string | undefined, string | undefined] {
  const before = event.action === 'create' ? undefined : event.before.spec.name.toLowerCase();
  return [before, event.action === 'remove' ? undefined : event.after.spec.name.toLowerCase()];
}
