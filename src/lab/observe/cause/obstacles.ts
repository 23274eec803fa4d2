// Examines one slot of a service. A slot in which no task serves has a "gap", which consists of the "loss" (why the
// last task ended, losses.ts) and the "obstacle" (why the next task does not serve yet).
//
// For example, worker1 crashes with web.2. At first the loss is the machine, and the obstacle is that the
// managers have not noticed. Then the loss stays, and the obstacle becomes the restart delay, the start, and
// the health check.

import type { Container } from '../../../simulation/agent/container.ts';
import { missingAttachments } from '../../../simulation/agent/task.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import { agentWaitOf, restartRefusalOf, startWaitsOf } from '../../../simulation/cluster/waits.ts';
import { exhaustedSubnets } from '../../../simulation/manager/allocator/networks.ts';
import { needsIngress } from '../../../simulation/manager/allocator/services.ts';
import { isUnusable, meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import { rejectionsIn } from '../../../simulation/manager/scheduler/filter.ts';
import type { Network, Node, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { compareStrings } from '../../base/wording.ts';
import { shouldRun } from '../converged.ts';
import { hasStarted } from '../programs.ts';
import { rolloutOf } from '../quiescence.ts';
import { isHealthy } from '../running.ts';
import type { Loss, NoAddress, NoNode, Obstacle, Stranded } from './cause.ts';
import { lossOf, machineLoss } from './losses.ts';
import { hasLeft, hostOf, machinesIn, outagesOf } from './outages.ts';
import {
  containerOf,
  healthTestOf,
  isStoppedWithEngine,
  machineOf,
  runs,
  type ServiceScope,
  type Slot,
} from './slots.ts';
import { constraintTypos } from './typos.ts';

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
  const { task = slot[0], obstacle = restartObstacle(scope, task) } = obstacles[0] ?? {};
  // With these obstacles, `task` itself is the lost task. With any other, its predecessor is.
  const isLost = ['not noticed', 'undecided', 'not restarted'].includes(obstacle.kind);
  // A start-first update can leave an older task in the slot that is still starting, and so is not lost.
  const hasBeenLost = (old: Task): boolean =>
    !shouldRun(old) || !['starting', 'health check'].includes(ownObstacleOf(scope, old, slot)?.kind ?? '');
  const older = slot.slice(slot.indexOf(task) + 1).filter(hasBeenLost);
  const loss = lossOf(scope, isLost ? [task, ...older] : older);
  return { task, obstacle, ...(loss && { loss }) };
}

/** Why a task does not serve. Undefined if it does. */
function obstacleOf(scope: ServiceScope, task: Task, slot: Slot): Obstacle | undefined {
  const own = ownObstacleOf(scope, task, slot);
  if (own?.kind !== 'starting' && own?.kind !== 'not noticed') return own;
  const { delay, oldTaskId } = startWaitsOf(scope.swarm, task.id);
  // Until the delay ends, it makes no difference whether the task's machine is available.
  if (delay !== undefined) return { kind: 'restart delay', time: delay.setting };
  return oldTaskId === undefined || own.kind !== 'starting' ? own : { kind: 'starting', step: 'old task' };
}

/** Like `obstacleOf`, but ignores the restart supervisor's waits, which overlap with the preparation of the task. */
export function ownObstacleOf(scope: ServiceScope, task: Task, slot: Slot): Obstacle | undefined {
  const { state, err } = task.status;
  const container = containerOf(scope, task);
  if (isStoppedWithEngine(scope, task)) return { kind: 'not noticed' };
  if (container?.refusal !== undefined) return restartObstacle(scope, task);
  if (container !== undefined && runs(scope, task)) return containerObstacle(scope, task, container);
  if (state === TaskState.Pending && err !== '')
    return awaitsOwnPort(scope, task, slot)
      ? { kind: 'starting', step: 'old task' }
      : noNode(scope, task, slot);
  if (state === TaskState.Pending && isUnqueued(scope.swarm, task)) return { kind: 'not retried' };
  const noAddress = addressObstacle(scope, task);
  if (noAddress !== undefined) return noAddress;
  if (isTerminal(state) || container?.phase === 'exited') return restartObstacle(scope, task);
  if (task.nodeId !== '' && machineLoss(scope, task) !== undefined) return { kind: 'not noticed' };
  // The task is listed as running on an available machine, but its container does not run.
  if (state === TaskState.Running) return restartObstacle(scope, task);
  const step = agentWaitOf(scope.swarm, machineOf(scope, task), task.id)?.kind;
  return { kind: 'starting', ...(step !== undefined && step !== 'stop' && step !== 'probe' && { step }) };
}

/**
 * Whether a pending task is in no scheduler queue. Either an update made its spec outdated while it had no
 * node (R-S38), even if the update was rolled back since, or this leader never loaded it.
 */
export function isUnqueued(swarm: SwarmState, { id, nodeId }: Task): boolean {
  const scheduler = swarm.leadership()?.reactors?.scheduler;
  return nodeId === '' && scheduler !== undefined && scheduler.pass === undefined && !scheduler.queue.has(id);
}

function containerObstacle(scope: ServiceScope, task: Task, container: Container): Obstacle | undefined {
  if (container.paused !== undefined) return { kind: 'paused' };
  const exits = container.behaviour.needs?.without === 'exits';
  if (container.lacks !== undefined)
    return { kind: 'dependency', address: container.lacks, ...(exits && { exits }) };
  if (!isHealthy(container)) {
    const probe = agentWaitOf(scope.swarm, machineOf(scope, task), task.id);
    const readyFor = probe?.kind === 'probe' && probe.isReady ? { interval: probe.interval } : undefined;
    const isFailing = container.health.failures > 0 && readyFor === undefined;
    return { kind: 'health check', ...healthTestOf(task, container), isFailing, ...readyFor };
  }
  if (hasStarted({ machine: machineOf(scope, task), container }, scope.swarm.world)) return undefined;
  return { kind: 'program starts', time: container.behaviour.serves?.after ?? 0 };
}

/** The obstacle of a task that has no replacement: either its restart was refused, or it may still get one. */
export function restartObstacle({ swarm }: ServiceScope, task: Task): Obstacle {
  const refusal = restartRefusalOf(swarm, task);
  return refusal ? { kind: 'not restarted', refusal } : { kind: 'undecided' };
}

/** Whether a task waits for a host port that its predecessor, on an available machine, is about to release. */
function awaitsOwnPort({ swarm, state }: ServiceScope, task: Task, slot: Slot): boolean {
  const hasLiveOldTask = slot
    .flatMap(({ id }) => state.get('task', id) ?? [])
    .filter((old) => !shouldRun(old) && !isTerminal(old.status.state))
    .flatMap(({ nodeId }) => state.get('node', nodeId) ?? [])
    .some(
      (node) =>
        meetsConstraints(task.spec.placement.constraints, node) && outagesOf(swarm, [node]).length === 0,
    );
  return hasLiveOldTask && rejectionsIn(task.status.err).some(({ filter }) => filter === 'host ports');
}

/** All nodes except the old entries of machines that have rejoined. Such an entry is down, but its machine is not. */
function currentNodes({ swarm, state }: ServiceScope): readonly Node[] {
  const isOldEntry = (node: Node) =>
    hasLeft(swarm, hostOf(swarm, node), node.id) &&
    swarm.memoryOf(hostOf(swarm, node))?.identity !== undefined;
  return state.list('node').filter((node) => !isOldEntry(node));
}

function machinesAmong(swarm: SwarmState, allowed: readonly Node[]): Pick<NoNode, 'allowed' | 'outages'> {
  return {
    allowed: allowed.flatMap(({ description }) => description?.hostname ?? []).sort(compareStrings),
    outages: outagesOf(swarm, allowed, /* isForNewTask */ true),
  };
}

/** The machines that could run a task's replacement. Undefined unless all of them are unavailable. */
export function lostMachines(scope: ServiceScope, { nodeId, slot }: Task): Stranded['machines'] {
  const { constraints } = scope.service.spec.task.placement;
  // The task of a global service has no slot, and is replaced only on its own node.
  const allowed = currentNodes(scope).filter(
    (node) => meetsConstraints(constraints, node) && (slot > 0 || node.id === nodeId),
  );
  const machines = machinesAmong(scope.swarm, allowed);
  // A machine that is down only in the managers' records takes a task once they have a quorum.
  const outages = machines.outages.filter(({ state }) => state !== 'down');
  return allowed.length > 0 && machinesIn(outages).length === allowed.length ? machines : undefined;
}

function noNode(scope: ServiceScope, task: Task, slot: Slot): NoNode {
  const { swarm, service } = scope;
  const { constraints } = task.spec.placement;
  const nodes = currentNodes(scope);
  const allowed = nodes.filter(
    (node) => meetsConstraints(constraints, node) && [node.id, ''].includes(task.nodeId),
  );
  const [typo] = constraintTypos(constraints, nodes);
  const lacks = shortageOf(task);
  const rooms = allowed.flatMap((node) => {
    const free = isUnusable(node) ? undefined : swarm.leadership()?.reactors?.scheduler.nodes.get(node.id);
    const machine = node.description?.hostname ?? node.id;
    return free ? { machine, memoryBytes: free.memoryBytes, nanoCpus: free.nanoCpus } : [];
  });
  return {
    kind: 'no node',
    error: task.status.err,
    ...(lacks && { lacks }),
    ...(lacks === 'resources' && { rooms }),
    ...machinesAmong(swarm, allowed),
    isBesideOldTask:
      service.spec[rolloutOf(service)]?.order === 'start-first' && slot.filter(shouldRun).length > 1,
    ...(typo && { typo }),
  };
}

/** Parses the task's error message, the only place where Swarm keeps the scheduler's reasons. */
function shortageOf({ status: { err } }: Task): NoNode['lacks'] {
  const filters = rejectionsIn(err).map(({ filter }) => filter);
  if (filters.includes('resources')) return 'resources';
  if (filters.includes('max replicas') || filters.includes('host ports')) return 'places';
  return filters.includes('platform') ? 'platform' : undefined;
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
  const networks = awaitedNetworks(swarm, machineOf(scope, task), task).map(({ spec: { name } }) => ({
    name,
  }));
  return networks.length === 0 ? undefined : { kind: 'no address', error: '', networks };
}

/** The networks on which a task's machine waits for an address of its own. */
export function awaitedNetworks(swarm: SwarmState, machine: string, { id }: Task): readonly Network[] {
  const agent = swarm.world.hasHost(machine) ? swarm.memoryOf(machine)?.agent : undefined;
  const local = agent?.tasks.get(id);
  if (agent === undefined || local?.unattachedSince === undefined) return [];
  if (local.task.status.state !== TaskState.Preparing) return [];
  return missingAttachments(agent, local.task).flatMap(
    ({ networkId }) => swarm.state()?.get('network', networkId) ?? [],
  );
}
