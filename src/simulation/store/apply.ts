// Applies committed entries to the store, on the leader that wrote them and on followers alike.

import type { Kind, Records } from '../model/objects.ts';
import { assert } from '../sim/assert.ts';
import type { StoreEvent } from './event.ts';
import { nameOf } from './index-keys.ts';
import { applyEvent, lookUp, type Store, updateHashes } from './tables.ts';

/**
 * Applies a committed entry as one transaction. Records are stored by reference, with the version and times
 * that the writer gave them (R-R198).
 * @returns one event for each action; none when an action failed, because then the whole entry is dropped,
 * while the applied index still advances (R-R19)
 */
export function apply(
  store: Store,
  actions: readonly StoreEvent[],
  { version = store.version }: { readonly version?: number } = {},
): StoreEvent[] {
  assert(version >= store.version, 'entries are applied in index order');
  store.version = version;
  const events: StoreEvent[] = [];
  let eventsEqualActions = true;
  for (const action of actions) {
    const event = applyAction(store, action);
    if (event === undefined) {
      for (const done of events.reverse()) revert(store, done);
      return [];
    }
    events.push(event);
    eventsEqualActions &&= event === action;
  }
  updateHashes(store, eventsEqualActions ? actions : events);
  return events;
}

/** Returns undefined, and changes nothing, when the action conflicts with the current state. */
function applyAction<K extends Kind>(store: Store, action: StoreEvent<K>): StoreEvent<K> | undefined {
  const { kind, id } = action;
  const before = store.tables[kind].get(id);
  if ((action.action === 'create') !== (before === undefined)) return undefined;
  if (action.action !== 'remove' && nameTaken(store, kind, action.after)) return undefined;
  const event = before === undefined ? action : withBefore(before, action);
  applyEvent(store, event);
  return event;
}

/** The action with `before` as the old record. That is nearly always the record that the writer saw. */
function withBefore<K extends Kind>(before: Records[K], action: StoreEvent<K>): StoreEvent<K> {
  if (action.action === 'create' || action.before === before) return action;
  const { kind, id } = action;
  return action.action === 'remove'
    ? { action: 'remove', kind, id, before }
    : { action: 'update', kind, id, before, after: action.after };
}

function nameTaken<K extends Kind>(store: Store, kind: K, record: Records[K]): boolean {
  const name = nameOf[kind](record);
  if (name === undefined) return false;
  const holder = lookUp(store, kind, nameOf[kind], name)[0];
  return holder !== undefined && holder.id !== record.id;
}

function revert<K extends Kind>(store: Store, event: StoreEvent<K>): void {
  const { kind, id } = event;
  if (event.action === 'create') applyEvent(store, { action: 'remove', kind, id, before: event.after });
  else if (event.action === 'remove') applyEvent(store, { action: 'create', kind, id, after: event.before });
  else applyEvent(store, { action: 'update', kind, id, before: event.after, after: event.before });
}
