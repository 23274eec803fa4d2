// Describes a store action for log entries and explanations: `service web: replicas 3 -> 5`. The text is for
// display only; no code depends on it.

import { formatDuration } from '../model/duration.ts';
import { formatBytes } from '../model/encoding/size.ts';
import { equalData } from '../model/equal.ts';
import { isObject } from '../model/is-record.ts';
import type { Kind, Records } from '../model/objects.ts';
import { TaskState, taskStateName } from '../model/state.ts';
import { taskName } from '../model/task-name.ts';
import type { StoreEvent } from './event.ts';

/** One line without a line break. */
export function describeAction<K extends Kind>(action: StoreEvent<K>): string {
  const record = action.action === 'remove' ? action.before : action.after;
  const subject = `${action.kind} ${names[action.kind](record)}`;
  if (action.action !== 'update') return `${subject}: ${action.action}d`;
  const { meta: _old, ...before } = action.before;
  const { meta: _new, ...after } = action.after;
  const changes = describeChange('', before, after);
  return `${subject}: ${changes.length === 0 ? 'updated' : changes.join(', ')}`;
}

/** The display name of a record. */
const names: { readonly [K in Kind]: (record: Records[K]) => string } = {
  cluster: ({ spec }) => spec.name,
  config: ({ spec }) => spec.name,
  network: ({ spec }) => spec.name,
  node: ({ id, description }) => description?.hostname ?? id,
  secret: ({ spec }) => spec.name,
  service: ({ spec }) => spec.name,
  // As `docker service ps` prints it (R-O11).
  task: (task) => (task.serviceAnnotations.name === '' ? task.id : taskName(task)),
  volume: ({ spec }) => spec.name,
};

/** Fields that follow from the rest of a change and would only repeat it. */
const omittedFields: ReadonlySet<string> = new Set([
  'membership',
  'timestamp',
  'appliedAt',
  'appliedBy',
  'startedAt',
  'completedAt',
  'previousSpec',
  'previousSpecVersion',
]);
const durationFields: ReadonlySet<string> = new Set([
  'delay',
  'monitor',
  'window',
  'interval',
  'timeout',
  'startPeriod',
  'startInterval',
  'stopGracePeriod',
  'dispatcherHeartbeat',
  'certificateExpiry',
]);
const taskStates: ReadonlyMap<unknown, TaskState> = new Map(
  Object.values(TaskState).map((state) => [state, state]),
);

/** An added or removed object is described field by field if that takes at most this many items. */
const maxListedFields = 3;

/**
 * The changed leaves of the value called `key`, old and new. A list is one leaf, reported only as "changed".
 */
function describeChange(key: string, before: unknown, after: unknown): string[] {
  if (omittedFields.has(key) || equalData(before, after)) return [];
  if (Array.isArray(before) || Array.isArray(after)) return [`${key} changed`];
  if (isObject(before) || isObject(after)) {
    const old = new Map(isObject(before) ? Object.entries(before) : []);
    const fresh = new Map(isObject(after) ? Object.entries(after) : []);
    const fields = new Set([...old.keys(), ...fresh.keys()]);
    const changes = [...fields].flatMap((field) => describeChange(field, old.get(field), fresh.get(field)));
    if (isObject(before) && isObject(after)) return changes;
    return changes.length <= maxListedFields ? changes : [`${key} ${isObject(after) ? 'added' : 'removed'}`];
  }
  return [`${key} ${describeValue(key, before)} -> ${describeValue(key, after)}`];
}

function describeValue(key: string, value: unknown): string {
  if (value === undefined) return 'none';
  if (typeof value === 'number') {
    const state = key === 'state' || key === 'desiredState' ? taskStates.get(value) : undefined;
    if (state !== undefined) return taskStateName(state);
    if (durationFields.has(key)) return formatDuration(value);
    if (key === 'memoryBytes') return formatBytes(value);
  }
  const text = String(value);
  return typeof value === 'string' && !/^\S+$/.test(text) ? JSON.stringify(text) : text;
}
