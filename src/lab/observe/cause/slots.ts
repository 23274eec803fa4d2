// Examines the slots of a service for cause-of.ts. A task "serves" when its container runs, is healthy, and
// its program has finished starting. A slot without such a task has a "gap", which consists of the "loss"
// (why the last task ended) and the "obstacle" (why the next task does not serve yet).
//
// For example, worker1 crashes with web.2. At first the loss is the machine, and the obstacle is that the
// managers have not noticed. Then the loss stays, and the obstacle becomes the restart delay, the start, and
// the health check.

import type { Container } from '../../../simulation/agent/container.ts';
import { missingAttachments } from '../../../simulation/agent/task.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { exhaustedSubnets } from '../../../simulation/manager/allocator/networks.ts';
import { needsIngress } from '../../../simulation/manager/allocator/services.ts';
import { meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import { defaultRestartDelay } from '../../../simulation/model/defaults.ts';
import { second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import { shouldRun } from '../converged.ts';
import { hasStarted } from '../programs.ts';
import { rolloutOf } from '../quiescence.ts';
import { findUnpushed } from '../unpushed.ts';
import type { Loss, NoAddress, NoNode, Obstacle } from './cause.ts';
import { hasLeft, hostOf, outagesOf } from './outages.ts';
import { constraintTypos } from './typos.ts';

/** The tasks of one slot, or of one node of a global service, newest first. */
export type Slot = readonly [Task, ...Task[]];

/** A service, with the simulated swarm and the managers' store in which to examine it. */
export interface ServiceScope {
  readonly swarm: SwarmState;
  readonly state: Reader;
  readonly service: Service;
}

/** Groups tasks by slot. Sorts by creation time, because a machine that returns reports an old task late. */
export function slotsOf(scope: ServiceScope): readonly Slot[] {
  const tasks = scope.state.tasksOfService(scope.service.id).map((task) => withAgentStatus(scope, task));
  return groupsOf(
    tasks.sort((a, b) => b.meta.createdAt - a.meta.createdAt),
    ({ slot, nodeId }) => String(slot || nodeId),
  );
}

/** Uses the agent's status if the task has ended by itself, because the managers learn of that later. */
function withAgentStatus(scope: ServiceScope, task: Task): Task {
  const machine = isTerminal(task.status.state) ? '' : machineOf(scope, task);
  const local = machine === '' ? undefined : scope.swarm.memoryOf(machine)?.agent?.tasks.get(task.id)?.task;
  return local !== undefined && hasEndedByItself(local) ? { ...task, status: local.status } : task;
}

export function machineOf({ swarm, state }: ServiceScope, { nodeId }: Task): string {
  return hostOf(swarm, state.get('node', nodeId));
}

/** The container of a task, running or not, if its machine is up and still has it. */
export function containerOf(scope: ServiceScope, task: Task): Container | undefined {
  const machine = machineOf(scope, task);
  return machine === '' ? undefined : scope.swarm.memoryOf(machine)?.daemon.containers.get(task.id);
}

/** Whether the task's container runs. A container on a frozen machine does not count. */
export function runs(scope: ServiceScope, task: Task): boolean {
  return containerOf(scope, task)?.phase === 'running' && !scope.swarm.world.isPaused(machineOf(scope, task));
}

export function isHealthy({ paused, health: { status } }: Container): boolean {
  return paused === undefined && (status === 'none' || status === 'healthy');
}

/** The command of a health check, which is empty if it comes from the image, and the mistake in its form. */
function healthTestOf({ spec }: Task, { healthCheck }: Container) {
  const mistake = mistakeIn(healthCheck?.test);
  return { command: spec.container.healthCheck?.test.slice(1).join(' ') ?? '', ...(mistake && { mistake }) };
}

export interface Gap {
  readonly task: Task;
  readonly loss?: Loss;
  readonly obstacle: Obstacle;
}

/**
 * Returns the gap of a slot, or undefined if one of the candidates serves.
 * @param candidates default: the tasks of the slot that should run
 */
export function gapOf(
  scope: ServiceScope,
  slot: Slot,
  candidates: readonly Task[] = slot.filter(shouldRun),
): Gap | undefined {
  const obstacles = candidates.map((task) => ({ task, obstacle: obstacleOf(scope, task, slot) }));
  if (obstacles.some(({ obstacle }) => obstacle === undefined)) return undefined;
  const { task = slot[0], obstacle = restartObstacle(task) } = obstacles[0] ?? {};
  // With these obstacles, `task` itself is the lost task. With any other, its predecessor is.
  const isLost = ['not noticed', 'undecided', 'not restarted'].includes(obstacle.kind);
  const loss = lossOf(scope, slot.slice(slot.indexOf(task) + (isLost ? 0 : 1)));
  return { task, obstacle, ...(loss && { loss }) };
}

/** Why a task does not serve. Undefined if it does. */
function obstacleOf(scope: ServiceScope, task: Task, slot: Slot): Obstacle | undefined {
  const { state, err } = task.status;
  const container = containerOf(scope, task);
  if (isStoppedWithEngine(scope, task)) return { kind: 'not noticed' };
  if (container !== undefined && runs(scope, task)) return containerObstacle(scope, task, container);
  if (state === TaskState.Pending && err !== '') return noNode(scope, task, slot);
  if (state === TaskState.Pending && isUnqueued(scope, task)) return { kind: 'not retried' };
  const noAddress = addressObstacle(scope, task);
  if (noAddress !== undefined) return noAddress;
  if (isTerminal(state) || container?.phase === 'exited') return restartObstacle(task);
  if (task.nodeId !== '' && machineLoss(scope, task) !== undefined) return { kind: 'not noticed' };
  // The task is listed as running on an available machine, but its container does not run.
  if (state === TaskState.Running) return restartObstacle(task);
  if (task.desiredState === TaskState.Ready && slot.some((old) => old !== task && isStopping(scope, old)))
    return { kind: 'starting', step: 'old task' };
  // A task that is held at `ready` waits for its restart delay, unless it replaces another spec (an update).
  const isDelayed = task.desiredState === TaskState.Ready && equalData(slot[1]?.spec, task.spec);
  if (isDelayed) return { kind: 'restart delay', time: task.spec.restart?.delay ?? defaultRestartDelay };
  if (state === TaskState.Preparing) return { kind: 'starting', step: 'pull' };
  const { start } = container?.phase === 'starting' ? container.behaviour : {};
  const isSlow = start?.kind === 'time' && start.time > slowStart;
  return { kind: 'starting', ...(isSlow && { step: 'container' }) };
}

/** Most containers start within a second. */
const slowStart = 5 * second;

function isStopping(scope: ServiceScope, task: Task): boolean {
  return runs(scope, task) && containerOf(scope, task)?.stopped === true;
}

/** Whether the scheduler has dropped a pending task, because its spec was outdated (R-S38). */
function isUnqueued({ swarm }: ServiceScope, { id, nodeId }: Task): boolean {
  const scheduler = swarm.leadership()?.reactors?.scheduler;
  return nodeId === '' && scheduler !== undefined && scheduler.pass === undefined && !scheduler.queue.has(id);
}

function containerObstacle(scope: ServiceScope, task: Task, container: Container): Obstacle | undefined {
  if (container.paused !== undefined) return { kind: 'paused' };
  if (container.lacks !== undefined) return { kind: 'dependency', address: container.lacks };
  if (!isHealthy(container))
    return {
      kind: 'health check',
      ...healthTestOf(task, container),
      isFailing: container.health.failures > 0,
    };
  if (hasStarted({ machine: machineOf(scope, task), container }, scope.swarm.world)) return undefined;
  return { kind: 'program starts', time: container.behaviour.serves?.after ?? 0 };
}

/**
 * Whether a task without a replacement may still get one. The orchestrator shuts a task down and replaces it
 * in one transaction, so a task that was shut down under `maxAttempts` has used up its attempts.
 */
function restartObstacle(task: Task): Obstacle {
  const { condition = 'any', maxAttempts = 0 } = task.spec.restart ?? {};
  const isForbidden =
    condition === 'none' || (condition === 'on-failure' && task.status.state === TaskState.Complete);
  return { kind: isForbidden || (maxAttempts > 0 && !shouldRun(task)) ? 'not restarted' : 'undecided' };
}

function noNode({ swarm, state, service }: ServiceScope, task: Task, slot: Slot): NoNode {
  const { constraints } = task.spec.placement;
  const nodes = state.list('node');
  const allowed = nodes.filter(
    (node) => meetsConstraints(constraints, node) && [node.id, ''].includes(task.nodeId),
  );
  const [typo] = constraintTypos(constraints, nodes);
  const lacks = lackOf(task);
  return {
    kind: 'no node',
    error: task.status.err,
    ...(lacks && { lacks }),
    allowed: allowed.flatMap(({ description }) => description?.hostname ?? []).sort(compareStrings),
    outages: outagesOf(swarm, allowed),
    isBesideOldTask:
      service.spec[rolloutOf(service)]?.order === 'start-first' && slot.filter(shouldRun).length > 1,
    ...(typo && { typo }),
  };
}

/** Parses the task's error message, the only place where Swarm keeps the scheduler's reasons. */
function lackOf({ status: { err } }: Task): NoNode['lacks'] {
  const filters = rejectionsIn(err).map(({ filter }) => filter);
  if (filters.includes('resources')) return 'resources';
  return filters.includes('max replicas') || filters.includes('host ports') ? 'places' : undefined;
}

/** Returns an obstacle if the allocator has no address for the task, for its service, or for its node. */
function addressObstacle(scope: ServiceScope, task: Task): NoAddress | undefined {
  const { swarm, state, service } = scope;
  const allocator = swarm.leadership()?.reactors?.allocator;
  if (allocator?.parkedTasks.has(task.id)) {
    const ids = [
      ...(needsIngress(service) ? [allocator.ingressId] : []),
      ...task.spec.networks.map(({ target }) => target),
    ];
    const networks = ids.flatMap((id) => state.get('network', id) ?? []);
    const full = networks.flatMap((network) => {
      const subnets = exhaustedSubnets(allocator, network);
      return subnets === undefined ? [] : { name: network.spec.name, subnets };
    });
    const error = allocator.parkedServices.get(service.id) ?? allocator.parkedTasks.get(task.id) ?? '';
    return { kind: 'no address', error, networks: full };
  }
  const machine = machineOf(scope, task);
  const agent = machine === '' ? undefined : swarm.memoryOf(machine)?.agent;
  const local = agent?.tasks.get(task.id);
  if (
    agent === undefined ||
    local?.unattachedSince === undefined ||
    local.task.status.state !== TaskState.Preparing
  )
    return undefined;
  const networks = missingAttachments(agent, local.task)
    .flatMap(({ networkId }) => state.get('network', networkId) ?? [])
    .map(({ spec: { name } }) => ({ name }));
  return networks.length === 0 ? undefined : { kind: 'no address', error: '', networks };
}

export function hasEndedByItself({ status: { state } }: Task): boolean {
  return state === TaskState.Complete || state === TaskState.Failed || state === TaskState.Rejected;
}

/** Why the first task in the list has ended. The rest are the older tasks of its slot, newest first. */
export function lossOf(scope: ServiceScope, [task, ...older]: readonly Task[]): Loss | undefined {
  if (task === undefined) return undefined;
  const { state, err } = task.status;
  const hasSameEnding = ({ status, specVersion }: Task) =>
    status.state === state && status.err === err && specVersion === task.specVersion;
  const hasEnded = hasEndedByItself(task);
  const firstDifferent = older.findIndex((each) => !hasSameEnding(each));
  const base = { task, times: hasEnded ? 1 + (firstDifferent < 0 ? older.length : firstDifferent) : 1 };
  const isOutdated = !equalData(task.spec, scope.service.spec.task);
  const container = containerOf(scope, task);
  if (!hasEnded) {
    const loss = machineLoss(scope, task);
    if (loss !== undefined) return loss;
    if (isOutdated && !shouldRun(task)) return { ...base, kind: 'update' };
    if (!shouldRun(task) || container === undefined)
      return { ...base, kind: 'given up', machine: machineOf(scope, task) };
  }
  // Ask the container: if it was stopped as unhealthy, it may exit with 0, and its task then has no error.
  if (container?.health.status === 'unhealthy')
    return { ...base, kind: 'unhealthy', ...healthTestOf(task, container) };
  if (container?.outOfMemory) return { ...base, kind: 'out of memory' };
  const removed = removedFile(scope, task);
  if (removed !== undefined) return { ...base, kind: 'removed file', ...removed };
  const unpushed =
    state === TaskState.Rejected ? findUnpushed(scope.swarm.world, task.spec.container.image) : undefined;
  if (unpushed && !unpushed.machines.includes(machineOf(scope, task)))
    return { ...base, kind: 'error', error: err, unpushed };
  return hasEnded && err !== ''
    ? { ...base, kind: 'error', error: err }
    : { ...base, kind: 'exit', code: container?.exitCode ?? 0 };
}

/** Whether a graceful engine shutdown has dropped the task, and is about to stop its running container. */
export function isStoppedWithEngine(scope: ServiceScope, task: Task): boolean {
  const memory = runs(scope, task) ? scope.swarm.memoryOf(machineOf(scope, task)) : undefined;
  return (
    memory?.shutdown !== undefined && memory.shutdown.signal !== 'KILL' && !memory.agent?.tasks.has(task.id)
  );
}

/** Returns a loss if the task's node has left or is unavailable. A paused node keeps its tasks. */
function machineLoss(scope: ServiceScope, task: Task): Loss | undefined {
  const { swarm, state } = scope;
  if (task.nodeId === '') return undefined;
  if (isStoppedWithEngine(scope, task))
    return {
      kind: 'machine',
      task,
      times: 1,
      outages: [{ state: 'stopped', machines: [machineOf(scope, task)] }],
    };
  const node = state.get('node', task.nodeId);
  if (node === undefined || hasLeft(swarm, hostOf(swarm, node), node.id))
    return { kind: 'node left', task, times: 1 };
  const outages = outagesOf(swarm, [node]).filter((outage) => outage.state !== 'paused');
  return outages.length === 0 ? undefined : { kind: 'machine', task, times: 1, outages };
}

function removedFile({ state }: ServiceScope, { spec: { container } }: Task) {
  const files = [
    ...container.secrets.map(({ id, name }) => ({ file: 'secret', id, name }) as const),
    ...container.configs.map(({ id, name }) => ({ file: 'config', id, name }) as const),
  ];
  const missing = files.find(({ file, id }) => state.get(file, id) === undefined);
  return missing && { file: missing.file, name: missing.name };
}
