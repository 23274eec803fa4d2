// The scheduler's state (R-S2), and how committed changes update it (R-S3, table 1.2). Plain data, lost with
// the leadership. pass.ts makes the decisions, scheduler.ts decides when.

import type { Node, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import { type Nodes, newInfo, putNode, recordFailure, trackTask, untrackTask } from './nodes.ts';
import type { Pass } from './pass.ts';
import { handleVolumeEvent, loadVolumes, releaseVolumes, type Volumes } from './volumes.ts';

/**
 * What the scheduler last knew of a tracked task: the node where it counts the task, and the state it last
 * saw.
 */
interface KnownTask {
  nodeId: string;
  state: TaskState;
}

export interface SchedulerState {
  /** Tasks that wait for a node, by ID. */
  readonly queue: Map<string, Task>;
  /** Pending tasks that already have a node, by ID. */
  readonly preassigned: Map<string, Task>;
  /**
   * The IDs of all tasks that were ever pending with a node and still exist: their failures do not count
   * (R-S20).
   */
  readonly preassignedMarks: Set<string>;
  readonly known: Map<string, KnownTask>;
  readonly nodes: Nodes;
  readonly volumes: Volumes;
  /** Whether something has happened that may let a queued task be placed. */
  tickWanted: boolean;
  /** Set since the first commit of a burst (R-S5). */
  debounce: Debounce | undefined;
  /**
   * The pass that is being decided and committed. Until it has ended, everything else waits in `inbox`, as on
   * SwarmKit's event loop.
   */
  pass: Pass | undefined;
  inbox: InboxItem[];
}

interface Debounce {
  timerId: number;
  readonly since: number;
}

/** An event or a commit that waits for the end of a pass. */
type InboxItem = { readonly kind: 'event'; readonly event: StoreEvent } | { readonly kind: 'commit' };

/** Loads one consistent state of the store (R-S3). */
export function loadState(store: Reader): SchedulerState {
  return loadRecords(store.list('node'), store.list('task'), loadVolumes(store));
}

export function loadRecords(
  nodes: readonly Node[],
  tasks: readonly Task[],
  volumes: Volumes,
): SchedulerState {
  const state: SchedulerState = {
    queue: new Map(),
    preassigned: new Map(),
    preassignedMarks: new Set(),
    known: new Map(),
    nodes: new Map(),
    volumes,
    tickWanted: false,
    debounce: undefined,
    pass: undefined,
    inbox: [],
  };
  for (const node of nodes) state.nodes.set(node.id, newInfo(node));
  for (const task of tasks) {
    const { state: observed } = task.status;
    if (!isTracked(observed)) continue;
    if (observed === TaskState.Pending && task.desiredState > TaskState.Complete) continue;
    addTask(state, task);
  }
  return state;
}

/** Applies one committed change. */
export function handleEvent(state: SchedulerState, event: StoreEvent, now: number): void {
  switch (event.kind) {
    case 'task':
      if (event.action === 'create') handleTaskCreated(state, event.after);
      else if (event.action === 'update') handleTaskUpdated(state, event.after, now);
      else handleTaskRemoved(state, event.before);
      return;
    case 'node':
      if (event.action === 'remove') state.nodes.delete(event.id);
      else handleNodeChanged(state, event.after);
      return;
    case 'volume':
      if (handleVolumeEvent(state.volumes, event)) state.tickWanted = true;
      return;
    default:
      return;
  }
}

/**
 * Stops counting a task on its node. If it is in the queue, it stays there (R-S33).
 * @returns true when it was counted on a known node
 */
export function forgetTask(state: SchedulerState, taskId: string, nodeId: string): boolean {
  state.known.delete(taskId);
  state.preassigned.delete(taskId);
  releaseVolumes(state.volumes, taskId);
  const info = state.nodes.get(nodeId);
  return info !== undefined && untrackTask(info, taskId);
}

/** Records the node on which a task is counted, and its state. */
export function rememberTask(
  state: SchedulerState,
  taskId: string,
  nodeId: string,
  taskState: TaskState,
): void {
  const known = state.known.get(taskId);
  if (known === undefined) {
    state.known.set(taskId, { nodeId, state: taskState });
  } else {
    known.nodeId = nodeId;
    known.state = taskState;
  }
}

function handleTaskCreated(state: SchedulerState, task: Task): void {
  if (isTracked(task.status.state)) addTask(state, task);
}

function handleTaskUpdated(state: SchedulerState, task: Task, now: number): void {
  const { state: observed } = task.status;
  if (observed < TaskState.Pending) return;
  const known = state.known.get(task.id);
  if (isTerminal(observed)) {
    if (known === undefined) return;
    const info = state.nodes.get(task.nodeId);
    const failed = observed === TaskState.Failed || observed === TaskState.Rejected;
    if (failed && observed !== known.state && info !== undefined && !state.preassignedMarks.has(task.id)) {
      recordFailure(info, task, now);
    }
    forgetTask(state, task.id, known.nodeId);
    state.queue.delete(task.id);
    state.tickWanted = true;
    return;
  }
  // A task that is pending, with or without a node, replaces its old copy. One in a later state has only
  // advanced.
  const fresh = task.nodeId === '' || observed === TaskState.Pending;
  if (fresh && known !== undefined) forgetTask(state, task.id, known.nodeId);
  addTask(state, task);
}

function handleTaskRemoved(state: SchedulerState, task: Task): void {
  const counted = forgetTask(state, task.id, task.nodeId);
  state.preassignedMarks.delete(task.id);
  if (counted) state.tickWanted = true;
}

function handleNodeChanged(state: SchedulerState, node: Node): void {
  putNode(state.nodes, node);
  state.tickWanted = true;
}

/** Adds a pending or later, non-terminal task to the queue, to the preassigned tasks or to its node. */
function addTask(state: SchedulerState, task: Task): void {
  rememberTask(state, task.id, task.nodeId, task.status.state);
  if (task.nodeId === '') {
    state.queue.set(task.id, task);
    state.tickWanted = true;
  } else if (task.status.state === TaskState.Pending) {
    state.preassignedMarks.add(task.id);
    state.preassigned.set(task.id, task);
  } else {
    state.queue.delete(task.id);
    const info = state.nodes.get(task.nodeId);
    if (info !== undefined) trackTask(info, task);
  }
}

function isTracked(state: TaskState): boolean {
  return state >= TaskState.Pending && !isTerminal(state);
}
