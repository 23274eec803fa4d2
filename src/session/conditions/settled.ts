// The condition `all settled`: a swarm without faults has reached the desired state, as far as Swarm's rules
// (docs/rules) allow. The check is independent of the components that do the work.

import type { Swarm } from '../../cluster/swarm.ts';
import { findUnconverged, isNodeGone, isQuorumLostForever } from '../../invariants/harness/convergence.ts';
import {
  isRunnable,
  lacksAddress,
  lacksVolume,
  mayLoseVolume,
} from '../../invariants/harness/runnable-tasks.ts';
import { hasOvershot } from '../../invariants/orchestration/duplicate-job-tasks.ts';
import { loadState } from '../../manager/scheduler/state.ts';
import { evaluateNodes } from '../../manager/scheduler/verdict.ts';
import { csiFails } from '../../model/csi.ts';
import { second } from '../../model/duration.ts';
import { equalData } from '../../model/equal.ts';
import type { Node, Service, Task } from '../../model/objects.ts';
import { TaskState, taskStateName } from '../../model/state.ts';
import { leaderBlocker } from '../../observe/blockers.ts';
import { eligibleNodesOf, shouldRun } from '../../observe/converged.ts';
import type { Reader } from '../../store/reader.ts';
import type { Session } from '../session.ts';
import type { ConditionOf } from './condition.ts';
import type { Probe } from './probe.ts';

export function settledProbe(_: ConditionOf<'all settled'>, { swarm }: Session): Probe {
  // The check reads the whole swarm, so it runs at most once per virtual second.
  let checkedAt = Number.NEGATIVE_INFINITY;
  let reason: string | undefined;
  const check = (): string | undefined => {
    if (swarm.world.now >= checkedAt + second) {
      checkedAt = swarm.world.now;
      reason = whyNotSettled(swarm) ?? whyLeaderIsBusy(swarm);
    }
    return reason;
  };
  return { holds: () => check() === undefined, found: () => check() ?? 'the swarm has settled' };
}

/** Right after a command the store has the new spec, and the work that follows from it is only queued. */
function whyLeaderIsBusy(swarm: Swarm): string | undefined {
  const leadership = swarm.leadership();
  const isBusy =
    leadership !== undefined && (leadership.inFlight !== undefined || leadership.queue.length > 0);
  return isBusy && leaderBlocker(swarm) === undefined ? 'the leader has changes to write' : undefined;
}

/** The first difference from the desired state; undefined if the swarm has settled. */
export function whyNotSettled(swarm: Swarm): string | undefined {
  if (isQuorumLostForever(swarm) || isSplit(swarm)) return undefined;
  return (
    findUnconverged(swarm) ??
    checkNodes(swarm) ??
    checkServices(swarm) ??
    checkVolumes(swarm) ??
    checkContainers(swarm)
  );
}

/** Whether the machines form two swarms. The condition does not say which of them it is about. */
function isSplit(swarm: Swarm): boolean {
  const managers = swarm.managers().map(([, manager]) => manager);
  if (new Set(managers.flatMap(({ store }) => [...store.tables.cluster.keys()])).size > 1) return true;
  // --force-new-cluster removes only the members that it knows. One that has just joined stays in the old cluster (R-R150).
  // So does one that has already removed the leader: it sends the leader nothing, and never learns of its own removal.
  const leader = managers.find(({ leadership }) => leadership !== undefined);
  return (
    leader !== undefined &&
    managers.some(
      ({ raft, removed }) =>
        !leader.members.has(raft.id) && (!leader.removed.has(raft.id) || removed.has(leader.raft.id)),
    ) &&
    swarm.world.journal.some(
      ({ input }) =>
        input.kind === 'command' && input.body.kind === 'node.init' && input.body.forceNewCluster,
    )
  );
}

/** Only called after the convergence check, which has found a leader. */
function stateOf(swarm: Swarm): Reader {
  const state = swarm.state();
  if (state === undefined) throw new Error('no manager runs');
  return state;
}

function checkNodes(swarm: Swarm): string | undefined {
  const bad = stateOf(swarm)
    .list('node')
    .find((node) => node.status.state !== 'ready' && !isNodeGone(swarm, node) && !isStranded(swarm, node));
  return bad && `node ${bad.description?.hostname} is ${bad.status.state}`;
}

/** A worker knows only the managers of its last session. If all were demoted while it was away, it never finds the swarm again (R-R187). */
function isStranded(swarm: Swarm, { description }: Node): boolean {
  const memory = description && swarm.memoryOf(description.hostname);
  if (memory?.agent === undefined || memory.manager !== undefined) return false;
  return [...memory.agent.remotes.keys()].every((host) => swarm.managerOf(host) === undefined);
}

function checkServices(swarm: Swarm): string | undefined {
  const state = stateOf(swarm);
  for (const service of state.list('service')) {
    const { mode, task } = service.spec;
    if (!isRunnable(swarm, state, task) || (mode.kind !== 'replicated' && mayLoseVolume(task))) continue;
    // Such a job may start new tasks forever (R-O134).
    if (hasOvershot(state, service)) continue;
    const problem = checkService(swarm, state, service);
    if (problem !== undefined) return `service ${service.spec.name}: ${problem}`;
  }
  return undefined;
}

function checkService(swarm: Swarm, state: Reader, service: Service): string | undefined {
  const tasks = state.tasksOfService(service.id).filter(shouldRun);
  if (tasks.some((task) => lacksVolume(state, task))) return undefined;
  const waiting = tasks.filter(({ status }) => status.state <= TaskState.Pending);
  for (const task of waiting) {
    const why = checkPendingTask(swarm, state, service, task);
    if (why !== undefined) return why;
  }
  const idle = tasks.find(
    (task) =>
      task.status.state > TaskState.Pending &&
      task.status.state < TaskState.Running &&
      !lacksAddress(state, task),
  );
  if (idle !== undefined) return `task ${idle.id} is ${taskStateName(idle.status.state)}`;
  // A job's tasks end, and are not replaced.
  if (service.jobStatus !== undefined) return undefined;
  return checkSlots(state, service, tasks) ?? checkUpdate(swarm, state, service);
}

/** A task may stay pending if no node can take it, or if the allocator has parked it. */
function checkPendingTask(swarm: Swarm, state: Reader, service: Service, task: Task): string | undefined {
  if (task.status.state < TaskState.Pending) {
    const allocator = swarm.leadership()?.reactors?.allocator;
    return allocator?.parkedTasks.has(task.id) ? undefined : `task ${task.id} is new`;
  }
  // The scheduler drops a pending task that is older than its service's spec, until the next leader (R-S38). That
  // also applies if a rollback then restores the task's spec.
  const isRolledBack = service.updateStatus?.state.startsWith('rollback') === true;
  if (task.nodeId === '' && (isRolledBack || task.specVersion !== service.specVersion)) return undefined;
  // The scheduler uses the availability that a volume had when it first saw it (R-S41).
  const known = swarm.leadership()?.reactors?.scheduler.volumes.values() ?? [];
  if (mayLoseVolume(task.spec) && [...known].some(({ volume }) => volume.spec.availability !== 'active'))
    return undefined;
  const free = evaluateNodes(loadState(state), task, state, swarm.world.now).find(
    ({ nodeId, failing }) => failing.length === 0 && (task.nodeId === '' || task.nodeId === nodeId),
  );
  return free && `task ${task.id} waits, and node ${free.nodeId} could take it`;
}

/** A service has one task in each of its slots, unless its restart policy has given up on a slot (R-O111). */
function checkSlots(state: Reader, service: Service, tasks: readonly Task[]): string | undefined {
  const { mode } = service.spec;
  const isReplicated = mode.kind === 'replicated';
  const slots = new Set(tasks.map(({ slot, nodeId }) => (isReplicated ? slot : nodeId)));
  const wanted = isReplicated ? mode.replicas : eligibleNodesOf(state, service).length;
  const isGivenUp = state
    .tasksOfService(service.id)
    .some(
      ({ spec: { restart } }) =>
        restart !== undefined && (restart.condition !== 'any' || restart.maxAttempts > 0),
    );
  // The reaper may delete a failed task before its restart, and the global orchestrator ignores deletions.
  const isForgotten = !isReplicated && state.list('cluster').some(({ spec }) => spec.taskHistoryLimit === 0);
  const mayLack = isGivenUp || isForgotten || (!isReplicated && hasLostDuplicates(state, service));
  // A paused node gets no task of a global service, and keeps those it has (R-O49).
  const paused = isReplicated
    ? 0
    : eligibleNodesOf(state, service).filter(({ spec }) => spec.availability === 'pause').length;
  // It keeps them also when it no longer meets their constraints (R-O117).
  const isPaused = ({ nodeId }: Task): boolean =>
    !isReplicated && state.get('node', nodeId)?.spec.availability === 'pause';
  const kept = new Set(tasks.filter(isPaused).map(({ nodeId }) => nodeId)).size;
  if (slots.size - kept > wanted - paused || (slots.size < wanted - paused && !mayLack))
    return `it has tasks in ${slots.size} of ${wanted} slots`;
  // If a start-first update stops half-way, the old task runs beside the new one until the next update (O-E67, O-E97).
  const isHalfway = isUpdateRepeated(service) || service.updateStatus?.state.endsWith('completed') === false;
  return tasks.length > slots.size && !isHalfway
    ? `it has ${tasks.length} tasks in ${slots.size} slots`
    : undefined;
}

/** If an update is sent twice, the second resets the status, and the first never ends (R-O93, R-O105). */
function isUpdateRepeated({ updateStatus, spec, previousSpec }: Service): boolean {
  return updateStatus === undefined && equalData(spec, previousSpec);
}

/**
 * Whether the nodes without a task of a global service may have had two that were both stopped as duplicates. The
 * end of the update would replace them, but a repeated update never ends (R-O135).
 */
function hasLostDuplicates(state: Reader, service: Service): boolean {
  if (!isUpdateRepeated(service)) return false;
  const tasks = state.tasksOfService(service.id);
  const isStoppedDuplicate = ({ status, spec }: Task): boolean =>
    status.state === TaskState.Shutdown && equalData(spec, service.spec.task);
  const served = new Set(
    tasks.filter((task) => shouldRun(task) || isStoppedDuplicate(task)).map(({ nodeId }) => nodeId),
  );
  return eligibleNodesOf(state, service).every(
    ({ id, spec }) => served.has(id) || spec.availability === 'pause',
  );
}

/** An update waits forever for a task that fits on no node (R-O80), and never starts if there is nothing to update (R-O56). */
function checkUpdate(swarm: Swarm, state: Reader, service: Service): string | undefined {
  const update = service.updateStatus?.state;
  if (update !== 'updating' && update !== 'rollback_started') return undefined;
  // Nodes that join later get a global service's tasks without the updater, so its rollback status stays (O-E66).
  const isGlobal = service.spec.mode.kind === 'global';
  const { active } = swarm.leadership()?.reactors?.[isGlobal ? 'global' : 'replicated'].updates ?? {};
  const neverBegan = update === 'rollback_started' && isGlobal && active?.has(service.id) === false;
  // The updater does not notice that the task it waits for is deleted (R-O80).
  const hasLostTask = [...(active?.get(service.id)?.lanes.values() ?? [])].some(
    ({ phase, taskId }) => phase === 'coming up' && state.get('task', taskId) === undefined,
  );
  const tasks = state.tasksOfService(service.id);
  const isWaiting = ({ status, nodeId }: Task): boolean =>
    status.state <= TaskState.Pending ||
    (status.state < TaskState.Running && state.get('node', nodeId)?.status.state !== 'ready');
  if (neverBegan || hasLostTask || tasks.some(isWaiting) || !tasks.some(shouldRun)) return undefined;
  return `its update is ${update}`;
}

/** A node releases the cluster volumes that it no longer needs, unless their plugin fails to (R-S30). */
function checkVolumes(swarm: Swarm): string | undefined {
  const state = stateOf(swarm);
  for (const { spec, publish } of state.list('volume')) {
    const kept = publish.find(
      (on) => on.state === 'pending-node-unpublish' && state.get('node', on.nodeId)?.status.state === 'ready',
    );
    if (kept !== undefined && !csiFails(spec, 'unstage'))
      return `node ${kept.nodeId} keeps volume ${spec.name}`;
  }
  return undefined;
}

/** On every node, the running containers are exactly those of its running tasks. */
function checkContainers(swarm: Swarm): string | undefined {
  const state = stateOf(swarm);
  for (const { name } of swarm.machines) {
    const memory = swarm.memoryOf(name);
    const node = state.get('node', memory?.identity?.nodeId ?? '');
    if (node?.status.state !== 'ready') continue;
    const tasks = state.tasksOfNode(node.id).filter(({ spec }) => spec.attachment === undefined);
    const containers = [...(memory?.agent?.containers.values() ?? [])].filter(
      // A user may run containers too: standalone ones, and those of tasks that have ended.
      ({ phase, taskId, starts }) => phase === 'running' && taskId !== '' && starts === 1,
    );
    const running = new Set(containers.map(({ taskId }) => taskId));
    const lost = tasks.find(({ id, status }) => status.state === TaskState.Running && !running.has(id));
    if (lost !== undefined) return `task ${lost.id} runs on ${name}, and its container does not`;
    // With a health check the program runs before its task does (R-O8).
    const known = new Set(
      tasks
        .filter(({ status }) => status.state === TaskState.Running || status.state === TaskState.Starting)
        .map(({ id }) => id),
    );
    const stray = containers.find(({ taskId }) => !known.has(taskId));
    if (stray !== undefined) return `the container of ${stray.taskId} runs on ${name}, and its task does not`;
  }
  return undefined;
}
