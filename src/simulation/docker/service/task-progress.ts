// Computes docker's progress messages from one poll of a service's tasks. Pure: each call takes the state of
// earlier polls and returns the new state.

import type { Service, Task } from '../../engine/api.ts';
import { assert } from '../../sim/assert.ts';
import { CommandFailure } from '../failure.ts';
import { compareText, shortId } from '../output/format.ts';
import type { ProgressMessage } from '../output/progress.ts';

/** The state carried over from earlier polls. */
export interface TaskProgress {
  /** Whether the initial progress lines were printed. */
  readonly started: boolean;
  /** All tasks were running at the last poll. No progress is printed until one stops running. */
  readonly done: boolean;
  /** Slots in the order in which they were first seen: the first is shown as 1. */
  readonly slots: readonly number[];
  /** For a global job: the nodes of its first tasks. */
  readonly nodes: readonly string[];
}

export interface ProgressReport {
  readonly progress: TaskProgress;
  readonly messages: readonly ProgressMessage[];
  readonly converged: boolean;
  /** For a global service: the nodes that are down, but whose tasks still count towards the total. */
  readonly lostNodes?: readonly string[];
}

/** The inputs of one poll, apart from the service itself. */
export interface TaskSnapshot {
  readonly tasks: readonly Task[];
  /** Nodes that are not down. */
  readonly activeNodes: ReadonlySet<string>;
  /** The service is rolling back to its previous spec. */
  readonly rollingBack: boolean;
}

export const noProgress: TaskProgress = { started: false, done: false, slots: [], nodes: [] };

/** The reported task states, in order. Tasks in other states are ignored. */
const states: readonly string[] = [
  'new',
  'allocated',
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
];
const running = states.indexOf('running');
const complete = states.indexOf('complete');
/** The longest name of a state that is drawn with a bar. */
const stateWidth = 'allocated'.length;
/** Services with more tasks get only the overall progress line. */
const maxTaskLines = 20;
const maxErrorLength = 75;

/** Whether progress can be computed for the service's mode. */
export function hasKnownMode({ Spec: { Mode } }: Service): boolean {
  const { Replicated, Global, ReplicatedJob, GlobalJob } = Mode;
  return Replicated?.Replicas !== undefined || (Global ?? ReplicatedJob ?? GlobalJob) !== undefined;
}

/**
 * @param first the service at the first poll, which determines the mode and a job's target counts
 * @throws CommandFailure if a replicated service no longer has a replica count
 */
export function computeProgress(
  progress: TaskProgress,
  first: Service,
  service: Service,
  snapshot: TaskSnapshot,
): ProgressReport {
  assert(hasKnownMode(first), 'progress requires a known service mode');
  const { Global, ReplicatedJob, GlobalJob } = first.Spec.Mode;
  if (GlobalJob !== undefined) return globalJobProgress(progress, service, snapshot);
  if (Global !== undefined) return globalProgress(progress, snapshot);
  if (ReplicatedJob !== undefined) {
    return replicatedJobProgress(
      progress,
      {
        concurrent: Number(ReplicatedJob.MaxConcurrent ?? 0),
        total: Number(ReplicatedJob.TotalCompletions ?? 0),
      },
      iterationTasks(snapshot.tasks, first),
    );
  }
  const { Replicas: replicas } = service.Spec.Mode.Replicated ?? {};
  if (replicas === undefined) throw new CommandFailure('no replica count');
  return replicatedProgress(progress, Number(replicas), snapshot);
}

function replicatedProgress(
  progress: TaskProgress,
  replicas: number,
  snapshot: TaskSnapshot,
): ProgressReport {
  const output: ProgressMessage[] = [];
  if (!progress.started) {
    output.push(overall(0, replicas, snapshot));
    if (replicas <= maxTaskLines) {
      for (let slot = 1; slot <= replicas; slot++) output.push({ id: `${slot}/${replicas}`, text: ' ' });
    }
  }
  const current = currentTasks(snapshot.tasks, ({ Slot = 0 }) => Number(Slot), snapshot.activeNodes);
  const tasks = [...current.values()];
  const wasDone = progress.done && tasks.every((task) => task.Status.State === 'running');
  const bySlot = replicas <= maxTaskLines ? [...current].sort(([a], [b]) => a - b) : [];
  const slots = [...new Set([...progress.slots, ...bySlot.map(([slot]) => slot)])];
  if (!wasDone) {
    for (const [slot, task] of bySlot) {
      const shown = slots.indexOf(slot) + 1;
      if (shown <= replicas) output.push(...serviceTask(`${shown}/${replicas}`, task));
    }
  }
  const count = tasks.filter(isRunning).length;
  if (!wasDone) output.push(overall(count, replicas, snapshot));
  const converged = count === replicas;
  return {
    progress: { ...progress, started: true, done: wasDone || converged, slots },
    messages: output,
    converged,
  };
}

/** The nodes of a global service are derived from its tasks, which are all created at once. */
function globalProgress(progress: TaskProgress, snapshot: TaskSnapshot): ProgressReport {
  const byNode = [...currentTasks(snapshot.tasks, ({ NodeID = '' }) => NodeID)].sort(([a], [b]) =>
    compareText(a, b),
  );
  const total = byNode.length;
  if (!progress.started && total === 0) {
    return {
      progress,
      messages: [{ id: 'overall progress', text: 'waiting for new tasks' }],
      converged: false,
    };
  }
  const output = progress.started ? [] : [overall(0, total, snapshot)];
  const wasDone = progress.done && byNode.every(([, task]) => task.Status.State === 'running');
  const onActive = byNode.filter(([node]) => snapshot.activeNodes.has(node));
  if (!wasDone && total <= maxTaskLines) {
    for (const [node, task] of onActive) output.push(...serviceTask(shortId(node), task));
  }
  const count = onActive.filter(([, task]) => isRunning(task)).length;
  if (!wasDone) output.push(overall(count, total, snapshot));
  const converged = count === total;
  return {
    progress: { ...progress, started: true, done: wasDone || converged },
    messages: output,
    converged,
    lostNodes: byNode.flatMap(([node]) => (snapshot.activeNodes.has(node) ? [] : node)),
  };
}

function replicatedJobProgress(
  progress: TaskProgress,
  { concurrent, total }: { readonly concurrent: number; readonly total: number },
  tasks: readonly Task[],
): ProgressReport {
  const digits = String(concurrent).length;
  const overallOf = (count: number, completed: number): readonly ProgressMessage[] => {
    const wanted = Math.min(total - completed, concurrent);
    return [
      jobOverall(completed, total),
      {
        id: 'active tasks',
        text: `${String(count).padStart(digits)} out of ${String(wanted).padStart(digits)} tasks`,
      },
    ];
  };
  const output: ProgressMessage[] = [];
  if (!progress.started) {
    output.push(...overallOf(0, 0));
    if (total <= maxTaskLines)
      for (let i = 1; i <= total; i++) output.push({ id: `${i}/${total}`, text: ' ' });
  }
  const bySlot = leastAdvanced(tasks, ({ Slot = 0 }) => Number(Slot));
  let activeTasks = 0;
  let completeTasks = 0;
  // Like docker, iterate over slots 0 to size - 1. A missing slot counts as an active task in slot 0 with no
  // state.
  for (let slot = 0; slot < bySlot.size; slot++) {
    const task = bySlot.get(slot);
    if (total <= maxTaskLines) output.push(jobTask(`${task === undefined ? 1 : slot + 1}/${total}`, task));
    if (task === undefined || rank(task.Status.State) <= running) activeTasks++;
    if (task?.Status.State === 'complete') completeTasks++;
  }
  output.push(...overallOf(activeTasks, completeTasks));
  return { progress: { ...progress, started: true }, messages: output, converged: completeTasks === total };
}

function globalJobProgress(
  progress: TaskProgress,
  service: Service,
  { tasks, activeNodes }: TaskSnapshot,
): ProgressReport {
  if (!progress.started && tasks.length === 0 && activeNodes.size > 0) {
    return { progress, messages: [{ id: 'job progress', text: 'waiting for tasks' }], converged: false };
  }
  const jobTasks = iterationTasks(tasks, service);
  const nodes = progress.started ? progress.nodes : [...new Set(jobTasks.map(({ NodeID = '' }) => NodeID))];
  const byNode = leastAdvanced(
    jobTasks.filter(({ NodeID = '' }) => nodes.includes(NodeID)),
    ({ NodeID = '' }) => NodeID,
  );
  const total = nodes.length;
  const shown = [...byNode].sort(([a], [b]) => compareText(a, b));
  const taskMessages = total > maxTaskLines ? [] : shown.map(([node, task]) => jobTask(node, task));
  const completed = shown.filter(([, task]) => task.Status.State === 'complete').length;
  return {
    progress: { ...progress, started: true, nodes },
    messages: [
      ...(progress.started ? [] : [jobOverall(0, total)]),
      ...taskMessages,
      jobOverall(completed, total),
    ],
    converged: completed === total,
  };
}

/** The tasks of a job's current iteration. */
function iterationTasks(tasks: readonly Task[], { JobStatus }: Service): readonly Task[] {
  const current = JobStatus?.JobIteration.Index ?? 0;
  return tasks.filter(
    ({ JobIteration }) => JobIteration !== undefined && (JobIteration.Index ?? 0) === current,
  );
}

/**
 * Picks one task per slot or node: the one with the lowest desired state (the replacement during a restart),
 * and on a tie the lowest observed state (the new task of a start-first update). With `activeNodes`, tasks on
 * other nodes are ignored.
 */
function currentTasks<Key>(
  tasks: readonly Task[],
  keyOf: (task: Task) => Key,
  activeNodes?: ReadonlySet<string>,
): ReadonlyMap<Key, Task> {
  const current = new Map<Key, Task>();
  for (const task of tasks) {
    const desired = rank(task.DesiredState);
    const observed = rank(task.Status.State);
    if (desired < 0 || observed < 0) continue;
    const other = current.get(keyOf(task));
    if (other !== undefined) {
      const ahead = desired - rank(other.DesiredState) || observed - rank(other.Status.State);
      if (ahead >= 0) continue;
    }
    if (activeNodes !== undefined && task.NodeID && !activeNodes.has(task.NodeID)) continue;
    current.set(keyOf(task), task);
  }
  return current;
}

/** Picks the task with the lowest observed state per slot or node. */
function leastAdvanced<Key>(tasks: readonly Task[], keyOf: (task: Task) => Key): ReadonlyMap<Key, Task> {
  const least = new Map<Key, Task>();
  for (const task of tasks) {
    const observed = rank(task.Status.State);
    if (observed < 0 || rank(task.DesiredState) < 0) continue;
    const other = least.get(keyOf(task));
    if (other === undefined || rank(other.Status.State) > observed) least.set(keyOf(task), task);
  }
  return least;
}

function rank(state: string | undefined): number {
  return states.indexOf(state ?? '');
}

function isRunning({ DesiredState, Status }: Task): boolean {
  return Status.State === 'running' && rank(DesiredState) <= running;
}

function overall(count: number, total: number, { rollingBack }: TaskSnapshot): ProgressMessage {
  const text = `${rollingBack ? 'rolling back update: ' : ''}${count} out of ${total} tasks`;
  return { id: 'overall progress', text };
}

function jobOverall(completed: number, total: number): ProgressMessage {
  const text = `${String(completed).padStart(String(total).length)} out of ${total} complete`;
  return { id: 'job progress', text, ...(total > 0 && { bar: { done: completed, total } }) };
}

/** A task's error or progress bar. A terminal task without an error has no message. */
function serviceTask(id: string, task: Task): readonly ProgressMessage[] {
  const problem = errorOf(task);
  if (problem !== undefined) return [{ id, text: problem }];
  const state = rank(task.Status.State);
  if (rank(task.DesiredState) > running || state > running) return [];
  return [{ id, text: stateText(task), bar: { done: state + 1, total: running + 1 } }];
}

/** Like `serviceTask`, but the bar ends at `complete`. A missing task has an empty state. */
function jobTask(id: string, task: Task | undefined): ProgressMessage {
  const problem = task && errorOf(task);
  if (problem !== undefined) return { id, text: problem };
  return {
    id,
    text: stateText(task),
    bar: { done: rank(task?.Status.State) + 1, total: complete + 1 },
  };
}

function stateText(task: Task | undefined): string {
  return (task?.Status.State ?? '').padEnd(stateWidth);
}

function errorOf({ Status: { Err: error = '' } }: Task): string | undefined {
  if (error === '') return undefined;
  const line = error.replaceAll('\n', ' ');
  return line.length > maxErrorLength ? `${line.slice(0, maxErrorLength - 1)}…` : line;
}
