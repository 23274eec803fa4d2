// The states of tasks and nodes, as ranks and as the names that users read. manager/ and agent/ decide which
// transitions are legal and who makes them.

/**
 * Task states by rank. They act as a Lamport clock: a task's observed state only goes forward
 * (R-O1, R-R184). `Remove` is only ever a desired state.
 */
export const TaskState = {
  New: 0,
  Pending: 64,
  Assigned: 192,
  Accepted: 256,
  Preparing: 320,
  Ready: 384,
  Starting: 448,
  Running: 512,
  Complete: 576,
  Shutdown: 640,
  Failed: 704,
  Rejected: 768,
  Remove: 800,
  Orphaned: 832,
} as const;
export type TaskState = (typeof TaskState)[keyof typeof TaskState];

export type TaskStateName = Lowercase<keyof typeof TaskState>;

/** In the order of their ranks. */
export const taskStateNames: readonly TaskStateName[] = [
  'new',
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'remove',
  'orphaned',
];

const namesByState = new Map(Object.values(TaskState).map((state, i) => [state, taskStateNames[i]]));

/** The lower-case name the Docker API prints: `running`, `shutdown` ... */
export function taskStateName(state: TaskState): TaskStateName {
  const name = namesByState.get(state);
  if (name === undefined) throw new Error(`unknown task state ${state}`);
  return name;
}

/** Whether the task will never run again, because its observed state is beyond running (R-O3). */
export function isTerminal(state: TaskState): boolean {
  return state > TaskState.Running;
}

/** The states of nodes that the dispatcher uses (R-R170). It never writes `disconnected` (R-R166). */
export type NodeState = 'unknown' | 'down' | 'ready' | 'disconnected';
export type Availability = 'active' | 'pause' | 'drain';
export type NodeRole = 'worker' | 'manager';

/** States of `Service.UpdateStatus` (R-O126). */
export type UpdateState =
  | 'updating'
  | 'paused'
  | 'completed'
  | 'rollback_started'
  | 'rollback_paused'
  | 'rollback_completed';
