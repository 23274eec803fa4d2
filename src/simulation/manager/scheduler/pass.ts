// A scheduling pass: making decisions for the pending tasks (R-S9, R-S11 to R-S13, R-S23), and committing
// them (R-S27, R-S28).

import type { Task, TaskStatus } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import { inMapOrder, type MapOrder } from '../../sim/map-order.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Decision } from './decision.ts';
import { demandOf, explain, firstRejection } from './filter.ts';
import { failureKey, inOrder, trackTask, untrackTask } from './nodes.ts';
import type { Ranking } from './rank.ts';
import { placeGroup, tallyOf } from './spread.ts';
import { forgetTask, rememberTask, type SchedulerState } from './state.ts';
import { finishGroup, type NodeSurvey, prepareTree, surveyNodes } from './tree.ts';
import { chooseVolumes, releaseVolumes, requestPublish } from './volumes.ts';

/** Preassigned tasks are handled first, in a batch of their own (R-S6, R-S7). */
export type SchedulerJob = { readonly kind: 'preassigned' } | { readonly kind: 'tick' };

export interface Pass {
  /** The current job, then those that follow in this pass. */
  jobs: readonly SchedulerJob[];
  /** The decisions of the current job; undefined until the writer first calls it. */
  decisions: readonly Decision[] | undefined;
  /** How many of `decisions` are finished. */
  done: number;
}

/** Called with a task at whose group the scheduler of 28.2.2 would hang. */
type OnHang = (task: Task) => void;

/** Makes the decisions of a job and counts the placed tasks in the scheduler's state from now on (R-S17). */
export function decide(
  state: SchedulerState,
  job: SchedulerJob,
  store: Reader,
  now: number,
  order: MapOrder,
  onHang: OnHang,
): Decision[] {
  return job.kind === 'tick'
    ? decideQueue(state, store, now, order, onHang)
    : decidePreassigned(state, store, now, order);
}

/**
 * Writes a decision if it is still valid (R-S27); otherwise undoes its effect on the scheduler's state
 * (R-S28).
 */
export function commitDecision(state: SchedulerState, decision: Decision, tx: Transaction): void {
  const { task, nodeId, status, held, volumes } = decision;
  const stored = tx.get('task', task.id);
  if (stored === undefined) {
    forgetTask(state, task.id, nodeId);
    return;
  }
  const previous = stored.status;
  if (previous.state === status.state && previous.message === status.message && previous.err === status.err)
    return;
  // This checks the stored task, not the decision: for a pending task the version of the node does not
  // matter.
  const nodeIsFresh = previous.state < TaskState.Assigned || isFresh(state, nodeId, tx);
  const unchanged = nodeIsFresh && stored.meta.version === task.meta.version;
  if (!unchanged || (volumes.length > 0 && !requestPublish(tx, volumes, nodeId))) {
    undoDecision(state, decision);
    return;
  }
  // Fast path for the common task, which has neither generic resources nor volumes.
  const isPlain = held.length === 0 && stored.assignedGenericResources.length === 0 && volumes.length === 0;
  if (isPlain) {
    tx.assign('task', task.id, { status, nodeId });
  } else {
    const taken = held.length > 0 || stored.assignedGenericResources.length > 0;
    tx.assign('task', task.id, {
      status,
      nodeId,
      ...(taken && { assignedGenericResources: [...held] }),
      ...(volumes.length > 0 && { volumes: [...volumes] }),
    });
  }
  if (status.state === TaskState.Assigned) state.preassigned.delete(task.id);
}

function decidePreassigned(state: SchedulerState, store: Reader, now: number, order: MapOrder): Decision[] {
  const decisions: Decision[] = [];
  for (const task of inMapOrder(state.preassigned.values(), order)) {
    const info = state.nodes.get(task.nodeId);
    if (info === undefined) continue;
    const demand = demandOf(task, store, state.volumes);
    const rejection = firstRejection(demand, info);
    const chosen = chooseVolumes(demand.volumes, task, info.node, order);
    if (rejection !== undefined) {
      decisions.push(keepWaiting(task, explain(new Map([[rejection, 1]])), now));
    } else if ('missing' in chosen) {
      const err = `cannot find volume to satisfy mount with source ${chosen.missing}`;
      decisions.push(keepWaiting(task, err, now));
    } else {
      const status = assigned('scheduler confirmed task can run on preassigned node', now);
      rememberTask(state, task.id, task.nodeId, TaskState.Assigned);
      // As in SwarmKit, the task does not count as a user of its volumes (R-S44).
      const { attachments: volumes } = chosen;
      decisions.push({ task, nodeId: task.nodeId, status, held: trackTask(info, task), volumes });
    }
  }
  return decisions;
}

function decideQueue(
  state: SchedulerState,
  store: Reader,
  now: number,
  order: MapOrder,
  onHang: OnHang,
): Decision[] {
  const decisions: Decision[] = [];
  const groups = takeGroups(state, order);
  // Every change of a node starts a pass, which must not cost a survey of all nodes.
  if (groups.length === 0) return decisions;
  const services = new Set<string>();
  for (const group of groups) services.add(group.first.serviceId);
  const survey = surveyNodes(inOrder(state.nodes), services, order);
  const status = assigned('scheduler assigned task to node', now);
  for (const group of groups) decideGroup(state, survey, group, store, status, decisions, onHang);
  return decisions;
}

/** Tasks of one service and spec version, or a single task without a version. */
interface Group {
  readonly first: Task;
  readonly tasks: readonly Task[];
}

/**
 * Empties the queue into groups with one service and spec version each. Tasks without a version come last,
 * each alone (R-S11, R-S12). Groups and their tasks are in map order (R-S45).
 */
function takeGroups(state: SchedulerState, order: MapOrder): readonly Group[] {
  const byService = new Map<string, Map<number, Task[]>>();
  const unversioned: Task[] = [];
  let latest: Task[] = [];
  for (const task of state.queue.values()) {
    const { serviceId, specVersion } = task;
    if (specVersion === undefined) {
      unversioned.push(task);
      continue;
    }
    // Tasks of the same group are mostly next to each other.
    if (latest[0]?.serviceId !== serviceId || latest[0].specVersion !== specVersion) {
      latest = tasksAt(byService, serviceId, specVersion);
    }
    latest.push(task);
  }
  state.queue.clear();
  const groups: Group[] = [];
  const versioned = [...byService.values()].flatMap((byVersion) => [...byVersion.values()]);
  for (const queued of inMapOrder(versioned, order)) {
    const tasks = inMapOrder(queued, order);
    const [first] = tasks;
    if (first !== undefined) groups.push({ first, tasks });
  }
  for (const task of inMapOrder(unversioned, order)) groups.push({ first: task, tasks: [task] });
  return groups;
}

function tasksAt(
  byService: Map<string, Map<number, Task[]>>,
  serviceId: string,
  specVersion: number,
): Task[] {
  const byVersion = byService.get(serviceId) ?? new Map<number, Task[]>();
  byService.set(serviceId, byVersion);
  const tasks = byVersion.get(specVersion) ?? [];
  byVersion.set(specVersion, tasks);
  return tasks;
}

function decideGroup(
  state: SchedulerState,
  survey: NodeSurvey,
  { first, tasks }: Group,
  store: Reader,
  status: TaskStatus,
  decisions: Decision[],
  onHang: OnHang,
): void {
  const now = status.timestamp;
  const ranking: Ranking = { serviceId: first.serviceId, failureKey: failureKey(first), now };
  const demand = demandOf(first, store, state.volumes);
  const tree = prepareTree(survey, first.spec.placement.spread, demand, ranking);
  const placement = placeGroup(tree, demand, tasks, status);
  if (placement.wouldHang) onHang(first);
  for (const decision of placement.placed) {
    rememberTask(state, decision.task.id, decision.nodeId, TaskState.Assigned);
    decisions.push(decision);
  }
  if (placement.placed.length < tasks.length) {
    const explanation = explain(tallyOf(placement, survey, ranking));
    const err = explanation === '' ? 'no suitable node' : `no suitable node (${explanation})`;
    for (const task of tasks.slice(placement.placed.length))
      decideLeftOver(state, task, err, store, now, decisions);
  }
  finishGroup(survey, tree, ranking);
}

/** Decides about a queued task for which no node was found (R-S23). */
function decideLeftOver(
  state: SchedulerState,
  task: Task,
  err: string,
  store: Reader,
  now: number,
  decisions: Decision[],
): void {
  const service = store.get('service', task.serviceId);
  if (service === undefined) return;
  if (task.specVersion === undefined || service.specVersion <= task.specVersion) {
    state.queue.set(task.id, task);
    decisions.push(keepWaiting(task, err, now));
  } else if (task.status.state === TaskState.Pending && task.desiredState >= TaskState.Shutdown) {
    const { status, ...rest } = keepWaiting(task, '', now);
    decisions.push({ ...rest, status: { ...status, state: TaskState.Shutdown } });
  }
}

function assigned(message: string, timestamp: number): TaskStatus {
  return { state: TaskState.Assigned, timestamp, message, err: '' };
}

/** The task keeps its state and gets a new reason. */
function keepWaiting(task: Task, err: string, timestamp: number): Decision {
  const { state, message } = task.status;
  // The status has no other fields, because no agent knows the task yet.
  return { task, nodeId: task.nodeId, status: { state, timestamp, message, err }, held: [], volumes: [] };
}

/**
 * Undoes all decisions of a job. Those that were written before it failed are corrected by their events
 * (R-S29).
 */
export function undoDecisions(state: SchedulerState, decisions: readonly Decision[]): void {
  for (const decision of decisions) undoDecision(state, decision);
}

function undoDecision(state: SchedulerState, { task, nodeId }: Decision): void {
  const info = state.nodes.get(nodeId);
  if (info !== undefined) untrackTask(info, task.id);
  releaseVolumes(state.volumes, task.id);
  rememberTask(state, task.id, task.nodeId, task.status.state);
  if (task.nodeId === '') state.queue.set(task.id, task);
  else state.preassigned.set(task.id, task);
}

function isFresh(state: SchedulerState, nodeId: string, tx: Transaction): boolean {
  const info = state.nodes.get(nodeId);
  const stored = tx.get('node', nodeId);
  return info !== undefined && stored !== undefined && stored.meta.version === info.node.meta.version;
}
