// How the services, tasks and containers of a swarm differ from their desired state, as far as Swarm's rules
// (docs/rules) demand it. The check is independent of the components that do the work.

import type { Difference, LedSwarm } from '../../../simulation/invariants/harness/convergence.ts';
import {
  countedTasks,
  hasOvershot,
} from '../../../simulation/invariants/orchestration/duplicate-job-tasks.ts';
import { loadState } from '../../../simulation/manager/scheduler/state.ts';
import { evaluateNodes } from '../../../simulation/manager/scheduler/verdict.ts';
import { csiFails } from '../../../simulation/model/csi.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { leaderBlocker } from '../../observe/blockers.ts';
import { eligibleNodesOf, shouldRun } from '../../observe/converged.ts';
import { isCutFromManagers } from '../../observe/stale-records.ts';
import { keepsFailing } from './failing-tasks.ts';

export function* workloadDifferences(led: LedSwarm): Generator<Difference> {
  for (const task of led.state.list('task')) {
    if (hasConverged(led, task) || keepsFailing(led, task)) continue;
    const { id, status, desiredState } = task;
    const wanted = desiredState === status.state ? TaskState.Running : desiredState;
    const text = `task ${id} is ${taskStateName(status.state)}, not ${taskStateName(wanted)}`;
    yield { ...led, kind: 'task', task, text };
  }
  for (const service of led.state.list('service')) {
    for (const difference of ofService(led, service))
      yield { ...difference, text: `service ${service.spec.name}: ${difference.text}` };
  }
  const text = checkReadyNodes(led) ?? checkVolumes(led) ?? checkContainers(led) ?? checkWriter(led);
  if (text !== undefined) yield { ...led, kind: 'other', text };
}

/** Every task reaches its desired state: the liveness property of SwarmKit's TLA+ specification. */
function hasConverged({ state, leader }: LedSwarm, { id, status, desiredState, nodeId }: Task): boolean {
  // It waits for an address, and none is left.
  if (leader.leadership?.reactors?.allocator.parkedTasks.has(id)) return true;
  // The state of a task on a node that is down is unknown.
  if (nodeId !== '' && state.get('node', nodeId)?.status.state !== 'ready') return true;
  if (desiredState === TaskState.Remove) return false;
  // A task may stay pending even if its desired state is shutdown (R-O9).
  if (isTerminal(status.state) || status.state === TaskState.Pending) return true;
  // A job's program may run for any length of time.
  return (
    status.state === TaskState.Running &&
    [TaskState.Running, TaskState.Complete].some((it) => it === desiredState)
  );
}

function* ofService(led: LedSwarm, service: Service): Generator<Difference> {
  const { swarm, state } = led;
  const tasks = state.tasksOfService(service.id).filter(shouldRun);
  // A task may stay pending if no node can take it.
  for (const task of tasks.filter(({ status }) => status.state === TaskState.Pending)) {
    const free = evaluateNodes(loadState(state), task, state, swarm.world.now).find(
      ({ nodeId, failing }) => failing.length === 0 && (task.nodeId === '' || task.nodeId === nodeId),
    );
    if (free === undefined) continue;
    const text = `task ${task.id} waits, and node ${free.nodeId} could take it`;
    yield { ...led, kind: 'unscheduled task', task, text };
  }
  if (
    hasOvershot(state, service) &&
    countedTasks(state, service).some(({ status }) => !isTerminal(status.state))
  )
    yield { ...led, kind: 'surplus tasks', service, text: 'it has more tasks than completions' };
  // A job's tasks end, and are not replaced.
  if (service.jobStatus !== undefined) return;
  yield* ofSlots(led, service, tasks);
  // An update waits for a task that fits on no node (R-O80).
  const update = service.updateStatus?.state;
  const isWaiting = tasks.some(({ status }) => status.state <= TaskState.Pending);
  if ((update === 'updating' || update === 'rollback_started') && !isWaiting)
    yield { ...led, kind: 'update', service, text: `its update is ${update}` };
}

/** A service has one task in each of its slots, unless its restart policy has given up on a slot (R-O111). */
function* ofSlots(led: LedSwarm, service: Service, tasks: readonly Task[]): Generator<Difference> {
  const { state } = led;
  const { mode } = service.spec;
  const isReplicated = mode.kind === 'replicated';
  const slotsOf = (some: readonly Task[]): number =>
    new Set(some.map(({ slot, nodeId }) => (isReplicated ? slot : nodeId))).size;
  // A paused node gets no task of a global service, and keeps those it has, even against their constraints
  // (R-O49, R-O117).
  const isPaused = (nodeId: string): boolean => state.get('node', nodeId)?.spec.availability === 'pause';
  const filled = slotsOf(tasks.filter(({ nodeId }) => isReplicated || !isPaused(nodeId)));
  const wanted = isReplicated
    ? mode.replicas
    : eligibleNodesOf(state, service).filter(({ id }) => !isPaused(id)).length;
  const mayGiveUp = state
    .tasksOfService(service.id)
    .some(
      ({ spec: { restart } }) =>
        restart !== undefined && (restart.condition !== 'any' || restart.maxAttempts > 0),
    );
  const text = `it has tasks in ${filled} of ${wanted} slots`;
  if (filled > wanted) yield { ...led, kind: 'other', text };
  if (filled < wanted && !mayGiveUp) yield { ...led, kind: 'missing tasks', service, text };
  // If a start-first update stops half-way, the old task runs beside the new one until the next update (O-E67, O-E97).
  const isHalfway = service.updateStatus?.state.endsWith('completed') === false;
  if (tasks.length > slotsOf(tasks) && !isHalfway)
    yield {
      ...led,
      kind: 'surplus tasks',
      service,
      text: `it has ${tasks.length} tasks in ${slotsOf(tasks)} slots`,
    };
}

/** The managers have yet to notice the loss of a machine whose node is still ready, and to replace its tasks. */
function checkReadyNodes({ swarm, state }: LedSwarm): string | undefined {
  const { world } = swarm;
  const hasCutLink = world.hasCutLink();
  for (const { description, status } of state.list('node')) {
    const name = description?.hostname ?? '';
    if (status.state !== 'ready' || !world.hasHost(name)) continue;
    const text = `the managers have not noticed that ${name} is`;
    if (!world.isUp(name) && !world.willRestart(name)) return `${text} off`;
    if (world.isPaused(name)) return `${text} frozen`;
    if (hasCutLink && isCutFromManagers(swarm, name)) return `${text} cut off`;
  }
  return undefined;
}

/** A node releases the cluster volumes that it no longer needs, unless their plugin fails to (R-S30). */
function checkVolumes({ state }: LedSwarm): string | undefined {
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
function checkContainers({ swarm, state }: LedSwarm): string | undefined {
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

/** Right after a command the store has the new spec, and the work that follows from it is only queued. */
function checkWriter({ swarm, leader: { leadership } }: LedSwarm): string | undefined {
  const isBusy =
    leadership !== undefined && (leadership.inFlight !== undefined || leadership.queue.length > 0);
  return isBusy && leaderBlocker(swarm) === undefined ? 'the leader has changes to write' : undefined;
}
