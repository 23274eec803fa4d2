// The reboots, engine restarts and stops that a wait has to sit out. The managers notice them late or never, so by
// their records a node is ready, and a service has converged, while its machine is going down.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { minute } from '../../simulation/model/duration.ts';
import type { Node, Task } from '../../simulation/model/objects.ts';
import type { TaskSpec } from '../../simulation/model/spec.ts';
import { type NodeState, TaskState } from '../../simulation/model/state.ts';
import { cachedUntilChange, reachesManager } from './blockers.ts';
import { areAllConverged, ConvergenceCache, isConverged, shouldRun } from './converged.ts';
import { runsOn } from './running.ts';

/** Says which restart is still in progress; undefined if none is. Call it after every event of one wait. */
export type PendingRestart = () => string | undefined;

export const noRestart: PendingRestart = () => undefined;

/** For a wait until a node has this state. */
export function restartOfNode(swarm: Swarm, machine: string, wanted: NodeState): PendingRestart {
  if (wanted !== 'ready') return noRestart;
  // The record of a node that is down changes only when it is back.
  const nodes = nodesOn(swarm, machine);
  if (nodes.length > 0 && nodes.every(({ status }) => status.state === 'down')) return noRestart;
  const isBooting = () => !swarm.world.isUp(machine) && swarm.hasScheduledInputs;
  return () =>
    isGoingDown(swarm, machine) || isBooting() || isStarting(swarm, machine)
      ? restartText(machine)
      : undefined;
}

/** For a wait until a service has converged. @param service default: all, which every machine concerns */
export function restartUnder(swarm: Swarm, service: string | undefined): PendingRestart {
  const restart = restartWhere(
    swarm,
    (machine) => service === undefined || shouldRunOn(swarm, service, machine),
  );
  const cache = new ConvergenceCache();
  const stop = cachedUntilChange(swarm, () => {
    const task = convergedTasks(swarm, service, cache).find(
      (each) => isBeingStopped(swarm, each) || isBeingEvicted(swarm, each),
    );
    return task && `a container of ${task.serviceAnnotations.name} is still stopping`;
  });
  return () => restart() ?? stop();
}

/** A node that can reach the leader, and is still down after this time, is kept out by something else. */
const reconnectTime = 2 * minute;

/**
 * For a wait after a cut or a freeze has ended. The node is still marked down, and runs containers whose tasks have
 * been replaced. It stops them once it has reconnected.
 */
export function returnOfReplaced(swarm: Swarm, service: string | undefined): PendingRestart {
  const { world } = swarm;
  const deadline = world.now + reconnectTime;
  let nodes: readonly Node[] = [];
  let absent: readonly Node[] = [];
  const surplus = cachedUntilChange(swarm, () => {
    const [state, leader] = [swarm.state(), swarm.leader()];
    if (state === undefined || leader === undefined) return undefined;
    const isReplaced = (task: Task, machine: string): boolean =>
      (service ?? task.serviceAnnotations.name) === task.serviceAnnotations.name &&
      !shouldRun(task) &&
      runsOn(world, machine, task.id);
    // Most changes concern tasks, and must not cost a look at thousands of nodes.
    if (nodes !== state.list('node')) {
      nodes = state.list('node');
      absent = nodes.filter(({ status }) => status.state !== 'ready');
    }
    for (const { id, description } of absent) {
      const machine = description?.hostname;
      if (machine === undefined) continue;
      if (!state.tasksOfNode(id).some((task) => isReplaced(task, machine))) continue;
      if (!world.isPaused(machine) && !world.isCut(leader, machine) && reachesManager(swarm, machine, leader))
        return `${machine} has yet to reconnect, and still runs a container that was replaced`;
    }
    return undefined;
  });
  return () => (world.now < deadline ? surplus() : undefined);
}

/**
 * Whether its node has lost a label, and the leader has yet to reject it (R-O117). A changed service is the
 * updater's.
 */
function isBeingEvicted(swarm: Swarm, task: Task): boolean {
  const state = swarm.state();
  const [service, node] = [state?.get('service', task.serviceId), state?.get('node', task.nodeId)];
  if (service === undefined || node?.spec.availability !== 'active' || !shouldRun(task)) return false;
  const isAllowed = ({ placement }: TaskSpec): boolean => meetsConstraints(placement.constraints, node);
  return swarm.leader() !== undefined && !isAllowed(task.spec) && !isAllowed(service.spec.task);
}

/** None before the convergence, so that a large deployment is not scanned after every change. */
function convergedTasks(swarm: Swarm, name: string | undefined, cache: ConvergenceCache): readonly Task[] {
  const state = swarm.state();
  if (state === undefined) return [];
  if (name === undefined) return areAllConverged(swarm.world, state, cache) ? state.list('task') : [];
  const service = state.findByName('service', name);
  return service && isConverged(swarm.world, state, service, cache) ? state.tasksOfService(service.id) : [];
}

/** As after a scale-down or a drain. A machine that is out of the leader's reach may never get the order. */
export function isBeingStopped(swarm: Swarm, { id, nodeId, desiredState, status }: Task): boolean {
  if (desiredState < TaskState.Shutdown || status.state !== TaskState.Running) return false;
  const node = swarm.state()?.get('node', nodeId);
  if (node?.status.state !== 'ready' || node.description === undefined) return false;
  return swarm.leader() !== undefined && runsOn(swarm.world, node.description.hostname, id);
}

/** For a wait on the tasks that the managers list as running. @param only default: all machines */
export function restartOfTasks(swarm: Swarm, service: string, only: string | undefined): PendingRestart {
  const isListed = (task: Task): boolean =>
    task.serviceAnnotations.name === service && task.status.state === TaskState.Running && shouldRun(task);
  const listedOn = (machine: string): readonly Task[] =>
    nodesOn(swarm, machine).flatMap(({ id }) => swarm.state()?.tasksOfNode(id).filter(isListed) ?? []);
  const restarted = new Set<string>();
  const restart = restartWhere(swarm, (machine) => {
    if (only !== undefined && machine !== only) return false;
    restarted.add(machine);
    return listedOn(machine).length > 0;
  });
  // An engine that is back has yet to report that its tasks have ended.
  const hasDeadTask = (machine: string): boolean =>
    listedOn(machine).some(({ id }) => !runsOn(swarm.world, machine, id));
  return () => restart() ?? [...restarted].filter(hasDeadTask).map(restartText)[0];
}

function restartWhere(swarm: Swarm, isConcerned: (machine: string) => boolean): PendingRestart {
  const away = new Set<string>();
  let inputs = -1;
  return () => {
    // Only an input begins a shutdown, so most events need no look at every machine.
    const { journal, now } = swarm.world;
    if (journal.length !== inputs || journal.at(-1)?.at === now)
      for (const { name } of swarm.machines) if (isGoingDown(swarm, name)) away.add(name);
    inputs = journal.length;
    for (const machine of away) {
      if (!isGoingDown(swarm, machine) && !isStarting(swarm, machine)) away.delete(machine);
      else if (isConcerned(machine)) return restartText(machine);
    }
    return undefined;
  };
}

/** Says which machine is stopping or starting now; undefined if none is. */
export function anyRestart(swarm: Swarm): string | undefined {
  const machine = swarm.machines.find(({ name }) => isGoingDown(swarm, name) || isStarting(swarm, name));
  return machine && restartText(machine.name);
}

function restartText(machine: string): string {
  return `the engine of ${machine} is still stopping or starting`;
}

/** Whether its engine is stopping, or has stopped and will start by itself. A frozen machine does neither. */
function isGoingDown(swarm: Swarm, machine: string): boolean {
  if (swarm.world.isPaused(machine)) return false;
  return swarm.memoryOf(machine)?.shutdown !== undefined || swarm.world.willRestart(machine);
}

/** An engine starts until it has a session with a manager, or gives up waiting for one. */
function isStarting(swarm: Swarm, machine: string): boolean {
  return swarm.memoryOf(machine)?.startup !== undefined && !swarm.world.isPaused(machine);
}

function nodesOn(swarm: Swarm, machine: string): readonly Node[] {
  return (swarm.state()?.list('node') ?? []).filter(({ description }) => description?.hostname === machine);
}

/** A global service returns to a machine. Any other has left it once its tasks are replaced. */
function shouldRunOn(swarm: Swarm, name: string, machine: string): boolean {
  const state = swarm.state();
  const service = state?.findByName('service', name);
  if (state === undefined || service === undefined) return false;
  const { mode, task } = service.spec;
  return nodesOn(swarm, machine).some((node) => {
    if (mode.kind === 'global')
      return node.spec.availability === 'active' && meetsConstraints(task.placement.constraints, node);
    return state.tasksOfService(service.id).some((each) => each.nodeId === node.id && shouldRun(each));
  });
}
