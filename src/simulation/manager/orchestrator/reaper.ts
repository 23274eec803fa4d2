// The task reaper deletes task records that are marked for removal, and the oldest records of a slot that has
// more than the history limit allows (R-O22 to R-O32). It works in batches.

import { defaultTaskHistoryLimit } from '../../model/defaults.ts';
import { millisecond } from '../../model/duration.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Reactor, ReactorContext } from '../reactor.ts';
import { drainInto } from './operation.ts';
import { byAge, statusTime } from './slot.ts';

/** The time from the first event since the last pass to the next pass (R-O23). */
const batchingInterval = 250 * millisecond;
/** With more slots and tasks than this waiting, the pass starts at once. */
const maxWaiting = 1000;

/** The slot in which a task was created: a slot number for replicated services, a node for global ones. */
interface Spot {
  readonly serviceId: string;
  readonly slot: number;
  readonly nodeId: string;
}

/** Plain data. */
export interface ReaperState {
  historyLimit: number;
  /**
   * Slots whose history may exceed the limit, keyed by `service/slot/node`. Only the creation of a task marks
   * its slot.
   */
  readonly marked: Map<string, Spot>;
  /** Tasks that the next pass deletes. */
  readonly doomed: Set<string>;
  /** Tasks that the current pass will delete. */
  deleting: string[];
  timer?: number;
  /** Whether a pass is queued. */
  passing: boolean;
}

export type ReaperTimer = { readonly kind: 'batch' };
export type ReaperJob = { readonly kind: 'pass' };
type ReaperContext = ReactorContext<ReaperTimer, ReaperJob>;

export const reaperReactor: Reactor<ReaperState, ReaperTimer, ReaperJob> = {
  start(context) {
    const { store } = context;
    const state: ReaperState = {
      historyLimit: store.list('cluster')[0]?.spec.taskHistoryLimit ?? defaultTaskHistoryLimit,
      marked: new Map(),
      doomed: new Set(),
      deleting: [],
      passing: false,
    };
    // The limit is not applied to history that exists already (R-O30).
    for (const task of store.list('task')) {
      if (mustDelete(task)) state.doomed.add(task.id);
    }
    if (state.doomed.size > 0) requestPass(context, state);
    return state;
  },

  change(context, state, event) {
    if (event.action === 'remove') return;
    // With a new limit, existing history stays until a task is created in its slot (R-O31).
    if (event.kind === 'cluster') state.historyLimit = event.after.spec.taskHistoryLimit;
    else if (event.kind === 'task' && event.action === 'create') mark(state, event.after);
    else if (event.kind !== 'task') return;
    else if (mustDelete(event.after)) state.doomed.add(event.id);

    const many = state.marked.size + state.doomed.size > maxWaiting;
    if (many && !state.passing) requestPass(context, state);
    // Events that arrive while a pass is being written are left for the next one.
    else state.timer ??= context.later(batchingInterval, { kind: 'batch' });
  },

  commit() {},

  timer(context, state) {
    delete state.timer;
    if (state.marked.size + state.doomed.size > 0) requestPass(context, state);
  },

  write(_context, state, _job, tx) {
    if (state.deleting.length === 0) state.deleting = plan(state, tx);
    drainInto(tx, state.deleting, (taskId) => {
      if (tx.get('task', taskId) !== undefined) tx.remove('task', taskId);
    });
    if (state.deleting.length > 0) return 'again';
    state.passing = false;
    return 'done';
  },

  written() {},
};

function requestPass(context: ReaperContext, state: ReaperState): void {
  if (state.timer !== undefined) context.cancel(state.timer);
  delete state.timer;
  state.passing = true;
  context.request({ kind: 'pass' });
}

function mark(state: ReaperState, { serviceId, slot, nodeId }: Task): void {
  state.marked.set(`${serviceId}/${slot}/${nodeId}`, { serviceId, slot, nodeId });
}

/**
 * Whether a task is deleted regardless of history: it is marked for removal and does not run on a node, or it
 * is an orphan without a service (R-O29, R-O30).
 */
function mustDelete(task: Task): boolean {
  const { state } = task.status;
  if (task.serviceId === '' && state === TaskState.Orphaned) return true;
  const nowhere = state < TaskState.Assigned || state >= TaskState.Complete;
  return task.desiredState === TaskState.Remove && nowhere;
}

/** Decides what to delete, and clears the marks of the slots that are finished. */
function plan(state: ReaperState, tx: Transaction): string[] {
  const deletions = new Set(state.doomed);
  state.doomed.clear();
  for (const [key, location] of state.marked) {
    const { expired, unfinished } = trim(tx, location, state.historyLimit);
    for (const taskId of expired) deletions.add(taskId);
    if (!unfinished) state.marked.delete(key);
  }
  return [...deletions];
}

/**
 * Goes through the tasks of a slot from the oldest until only as many as the limit would be left (R-O24).
 * `unfinished`: more than one of these tasks could not be deleted yet (R-O25).
 */
function trim(
  reader: Reader,
  location: Spot,
  historyLimit: number,
): { readonly expired: readonly string[]; readonly unfinished: boolean } {
  const service = reader.get('service', location.serviceId);
  const attempts = service?.spec.task.restart?.maxAttempts ?? 0;
  // The restart history is rebuilt from stored tasks, so this many must stay (R-O27, R-O110).
  const limit = attempts > 0 ? attempts + 1 : historyLimit;
  if (service === undefined || limit < 0) return { expired: [], unfinished: false };
  const tasks = [...historyAt(reader, location, service.spec.mode.kind)].sort(byLastReport);
  const expired: string[] = [];
  let live = 0;
  for (const task of tasks) {
    if (tasks.length - expired.length <= limit) break;
    if (isDeletable(task)) expired.push(task.id);
    else live += 1;
  }
  return { expired, unfinished: live > 1 };
}

/**
 * Sorts tasks by their last stored report. A real agent repeats its report after each change of a task, even of one
 * that has ended, so the time of the last change counts for such a task (SwarmKit: agent/task.go).
 */
function byLastReport(a: Task, b: Task): number {
  const timeOf = (task: Task): number =>
    isTerminal(task.status.state) ? task.meta.updatedAt : statusTime(task);
  return timeOf(a) - timeOf(b) || byAge(a, b);
}

/** The history of jobs is never deleted (R-O28). */
function historyAt(reader: Reader, { serviceId, slot, nodeId }: Spot, mode: string): readonly Task[] {
  if (mode === 'replicated') return reader.tasksOfSlot(serviceId, slot);
  if (mode !== 'global') return [];
  return reader.tasksOfNode(nodeId).filter((task) => task.serviceId === serviceId);
}

/** Whether a task has ended or will never run. A task that is still stopping is neither. */
function isDeletable({ status, desiredState }: Task): boolean {
  const neverRuns = status.state < TaskState.Assigned && desiredState > TaskState.Running;
  return isTerminal(status.state) || neverRuns;
}
