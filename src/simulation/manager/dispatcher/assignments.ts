// Assignment sets: the content of one node's assignment stream, first the complete set of tasks, then
// incremental changes (R-R175 to R-R177). A set tracks what the node has been sent and what has changed
// since. streams.ts decides when to send.

import { equalAssignments } from '../../model/equal.ts';
import type { AssignedFile, AssignedVolume, Assignments } from '../../model/messages.ts';
import type { PublishState, Task, Volume } from '../../model/objects.ts';

import { TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';

type Change = 'update' | 'remove';

/** The secrets or the configs of a node. */
interface Files {
  /** By file ID, the tasks that use it. */
  readonly users: Map<string, Set<string>>;
  readonly changed: Map<string, Change>;
}

/** Plain data. */
export interface AssignmentSet {
  /** The number of the last message; the next one applies to it. */
  sent: number;
  /** The tasks that have been sent to the node, or will be with the next message. */
  readonly known: Set<string>;
  readonly changed: Map<string, Change>;
  readonly secrets: Files;
  readonly configs: Files;
  /**
   * The cluster volumes that the node has been instructed, or is about to be instructed, to use or release.
   */
  readonly volumes: Map<string, PublishState>;
  readonly changedVolumes: Map<string, Change>;
}

/** The set of a node before its first message, with everything it must run marked as changed. */
export function createAssignmentSet(store: Reader, nodeId: string): AssignmentSet {
  const set: AssignmentSet = {
    sent: 0,
    known: new Set(),
    changed: new Map(),
    secrets: { users: new Map(), changed: new Map() },
    configs: { users: new Map(), changed: new Map() },
    volumes: new Map(),
    changedVolumes: new Map(),
  };
  for (const { id, publish } of store.list('volume')) applyPublishStatus(set, id, publish, nodeId);
  for (const task of store.tasksOfNode(nodeId)) addTask(set, task);
  return set;
}

/**
 * Applies one change of a task of this node. Returns true when the node must be notified, which counts as one
 * modification (R-R176).
 */
export function applyTaskEvent(set: AssignmentSet, event: StoreEvent & { readonly kind: 'task' }): boolean {
  if (event.action === 'remove') return removeTask(set, event.before);
  if (!set.known.has(event.id) || event.action === 'create') return addTask(set, event.after);
  const { before, after } = event;
  // Managers write the states up to assigned, so the node must be notified; later states are the node's own
  // reports (R-R177).
  if (after.status.state <= TaskState.Assigned || !equalAssignments(before, after)) {
    set.changed.set(after.id, 'update');
    return true;
  }
  return after.status.state > TaskState.Running && releaseFiles(set, after);
}

/**
 * Applies a change of a volume's publish status: a node gets the volume once it is published there, and
 * releases it when a manager unpublishes or removes it. Returns true when the node must be notified.
 */
export function applyPublishStatus(
  set: AssignmentSet,
  volumeId: string,
  publish: Volume['publish'] | undefined,
  nodeId: string,
): boolean {
  const lastState = set.volumes.get(volumeId);
  const state = publish?.find((entry) => entry.nodeId === nodeId)?.state;
  if (state === lastState || state === 'pending-publish') return false;
  if (state === 'published') set.changedVolumes.set(volumeId, 'update');
  else if (lastState === 'published' || state === 'pending-node-unpublish') {
    set.changedVolumes.set(volumeId, 'remove');
  }
  if (state === undefined || state === 'pending-unpublish') set.volumes.delete(volumeId);
  else set.volumes.set(volumeId, state);
  return set.changedVolumes.has(volumeId);
}

function addTask(set: AssignmentSet, task: Task): boolean {
  if (task.status.state < TaskState.Assigned) return false;
  set.known.add(task.id);
  set.changed.set(task.id, 'update');
  if (task.status.state <= TaskState.Running) {
    const { secrets, configs } = task.spec.container;
    for (const { id } of secrets) addFileUser(set.secrets, id, task.id);
    for (const { id } of configs) addFileUser(set.configs, id, task.id);
  }
  return true;
}

function removeTask(set: AssignmentSet, task: Task): boolean {
  if (!set.known.delete(task.id)) return false;
  set.changed.set(task.id, 'remove');
  releaseFiles(set, task);
  return true;
}

function addFileUser(files: Files, id: string, taskId: string): void {
  const users = files.users.get(id);
  if (users !== undefined) {
    users.add(taskId);
    return;
  }
  files.users.set(id, new Set([taskId]));
  files.changed.set(id, 'update');
}

/** Removes a task from the users of its files. True when a file has lost its last user. */
function releaseFiles(set: AssignmentSet, task: Task): boolean {
  let released = false;
  for (const { id } of task.spec.container.secrets) released = release(set.secrets, id, task.id) || released;
  for (const { id } of task.spec.container.configs) released = release(set.configs, id, task.id) || released;
  return released;
}

function release(files: Files, id: string, taskId: string): boolean {
  const users = files.users.get(id);
  if (users === undefined || !users.delete(taskId) || users.size > 0) return false;
  files.users.delete(id);
  files.changed.set(id, 'remove');
  return true;
}

/** Builds the next message of the stream, in ascending ID order, and clears the pending changes. */
export function nextAssignments(set: AssignmentSet, store: Reader): Assignments {
  const appliesTo = set.sent;
  set.sent += 1;
  const tasks = drainChanges(set.changed, (id) => store.get('task', id));
  const secrets = drainChanges(set.secrets.changed, (id) => assignedFile(store, 'secret', id));
  const configs = drainChanges(set.configs.changed, (id) => assignedFile(store, 'config', id));
  const volumes = drainChanges(set.changedVolumes, (id) => assignedVolume(store, id));
  return {
    type: appliesTo === 0 ? 'complete' : 'incremental',
    appliesTo,
    resultsIn: set.sent,
    tasks: tasks.updated,
    removedTasks: tasks.removed,
    secrets: secrets.updated,
    removedSecrets: secrets.removed,
    configs: configs.updated,
    removedConfigs: configs.removed,
    ...(volumes.updated.length > 0 && { volumes: volumes.updated }),
    ...(volumes.removed.length > 0 && { removedVolumes: volumes.removed }),
  };
}

function assignedVolume(store: Reader, id: string): AssignedVolume | undefined {
  const volume = store.get('volume', id);
  return volume && { id, spec: volume.spec };
}

/** A secret whose data a driver must provide is not sent, because no machine has such a plugin. */
function assignedFile(store: Reader, kind: 'secret' | 'config', id: string): AssignedFile | undefined {
  const file = store.get(kind, id);
  return file === undefined || file.spec.driver !== undefined ? undefined : { id, spec: file.spec };
}

function drainChanges<T>(
  changed: Map<string, Change>,
  find: (id: string) => T | undefined,
): { updated: T[]; removed: string[] } {
  const updated: T[] = [];
  const removed: string[] = [];
  for (const [id, change] of [...changed].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (change === 'remove') {
      removed.push(id);
      continue;
    }
    // A record that is gone from the store will be followed by its removal.
    const record = find(id);
    if (record !== undefined) updated.push(record);
  }
  if (changed.size > 0) changed.clear();
  return { updated, removed };
}
