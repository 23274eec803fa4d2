// The reboots, engine restarts, stops and elections that a wait has to sit out. The managers notice them late or
// never, so by their records a node is ready, and a service has converged, while its machine is going down.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { minute } from '../../simulation/model/duration.ts';
import type { Node, Task } from '../../simulation/model/objects.ts';
import type { ServiceSpec, TaskSpec } from '../../simulation/model/spec.ts';
import { type NodeState, TaskState } from '../../simulation/model/state.ts';
import { cachedUntilChange, reachesManager } from './blockers.ts';
import { areAllConverged, ConvergenceCache, isConverged, shouldRun } from './converged.ts';
import { runsOn } from './running.ts';
import { electionEnd, pendingElection, strayManager } from './stable-leader.ts';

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

/**
 * For a wait until a service has converged.
 * @param service default: all, which every machine concerns
 * @param isFinal as for `unrestUnder`
 */
export function restartUnder(
  swarm: Swarm,
  service: string | undefined,
  isFinal: () => boolean,
): PendingRestart {
  const restart = restartWhere(
    swarm,
    (machine) => service === undefined || shouldRunOn(swarm, service, machine),
  );
  const cache = new ConvergenceCache();
  const converged = cachedUntilChange(swarm, () => convergedTasks(swarm, service, cache));
  const stop = cachedUntilChange(swarm, () => {
    const task = converged()?.find((each) => isBeingStopped(swarm, each) || isBeingEvicted(swarm, each));
    return task && `a container of ${task.serviceAnnotations.name} is still stopping`;
  });
  const [reconnection, unrest] = [reconnectionUnder(swarm, service), unrestUnder(swarm, converged, isFinal)];
  return () => restart() ?? stop() ?? reconnection() ?? unrest();
}

/** A node that can reach the leader, and has not reconnected after this time, is kept out by something else. */
const reconnectTime = 2 * minute;

/**
 * For a wait whose condition is true by the managers' records, which an election or a broken connection can outdate.
 * @param tasksInQuestion undefined while the condition is false, which saves the look at managers and machines
 * @param isFinal whether no background job or schedule can repair a fault before the wait times out
 */
export function unrestUnder(
  swarm: Swarm,
  tasksInQuestion: () => readonly Task[] | undefined,
  isFinal: () => boolean,
): PendingRestart {
  const { world } = swarm;
  const deadline = world.now + reconnectTime;
  let forecast = { faults: -1, end: 0 };
  const willElect = (): boolean => {
    if (!isFinal()) return true;
    if (forecast.faults !== world.struck || forecast.end < world.now)
      forecast = { faults: world.struck, end: electionEnd(swarm) };
    return forecast.end !== Number.POSITIVE_INFINITY;
  };
  const unrest = (): string | undefined => {
    const tasks = tasksInQuestion();
    if (tasks === undefined) return undefined;
    const election = pendingElection(swarm);
    if (election !== undefined) return willElect() ? election : undefined;
    if (world.now >= deadline) return undefined;
    const machine = strayManager(swarm) ?? machineWithoutSession(swarm, tasks);
    return machine && `${machine} has yet to reconnect`;
  };
  const atLastChange = cachedUntilChange(swarm, unrest);
  // A connection can recover without a change.
  return () => atLastChange() && unrest();
}

/** If it reconnects too late, the leader marks it down and replaces its tasks. */
function machineWithoutSession(swarm: Swarm, tasks: readonly Task[]): string | undefined {
  const [state, leader] = [swarm.state(), swarm.leader()];
  if (state === undefined || leader === undefined) return undefined;
  for (const id of new Set(tasks.filter(shouldRun).map(({ nodeId }) => nodeId))) {
    const machine = state.get('node', id)?.description?.hostname;
    if (machine && swarm.memoryOf(machine)?.agent?.sessionError && canReconnect(swarm, machine, id, leader))
      return machine;
  }
  return undefined;
}

/**
 * For a wait after a repair, while the node is still marked down. Once it has reconnected, it stops the containers
 * whose tasks have been replaced, and gets the tasks of global services.
 */
export function reconnectionUnder(swarm: Swarm, service: string | undefined): PendingRestart {
  const { world } = swarm;
  const deadline = world.now + reconnectTime;
  let nodes: readonly Node[] = [];
  let absent: readonly Node[] = [];
  const reconnection = cachedUntilChange(swarm, () => {
    const [state, leader] = [swarm.state(), swarm.leader()];
    if (state === undefined || leader === undefined) return undefined;
    const isConcerned = (name: string): boolean => (service ?? name) === name;
    const isReplaced = (task: Task, machine: string): boolean =>
      isConcerned(task.serviceAnnotations.name) && !shouldRun(task) && runsOn(world, machine, task.id);
    // Most changes concern tasks, and must not cost a look at thousands of nodes.
    if (nodes !== state.list('node')) {
      nodes = state.list('node');
      absent = nodes.filter(({ status }) => status.state !== 'ready');
    }
    for (const node of absent) {
      const machine = node.description?.hostname;
      if (machine === undefined || !canReconnect(swarm, machine, node.id, leader)) continue;
      if (state.tasksOfNode(node.id).some((task) => isReplaced(task, machine)))
        return `${machine} has yet to reconnect, and still runs a container that was replaced`;
      const global = state
        .list('service')
        .find(({ spec }) => isConcerned(spec.name) && isGlobalOn(spec, node));
      if (global !== undefined) return `${machine} has yet to reconnect, and to run ${global.spec.name}`;
    }
    return undefined;
  });
  return () => (world.now < deadline ? reconnection() : undefined);
}

/** A machine that has left the swarm, or has lost its disk, is no longer this node. */
export function canReconnect(swarm: Swarm, machine: string, nodeId: string, leader: string): boolean {
  const { world } = swarm;
  if (swarm.memoryOf(machine)?.identity?.nodeId !== nodeId || world.isPaused(machine)) return false;
  return !world.isCut(leader, machine) && reachesManager(swarm, machine, leader);
}

/**
 * Whether its node has lost a label, and the leader has yet to reject it (R-O117). A changed service is the
 * updater's.
 */
function isBeingEvicted(swarm: Swarm, task: Task): boolean {
  if (task.spec.placement.constraints.length === 0) return false;
  const state = swarm.state();
  const [service, node] = [state?.get('service', task.serviceId), state?.get('node', task.nodeId)];
  if (service === undefined || node?.spec.availability !== 'active' || !shouldRun(task)) return false;
  const isAllowed = ({ placement }: TaskSpec): boolean => meetsConstraints(placement.constraints, node);
  return swarm.leader() !== undefined && !isAllowed(task.spec) && !isAllowed(service.spec.task);
}

/** Undefined before the convergence, so that a large deployment is not scanned after every change. */
function convergedTasks(
  swarm: Swarm,
  name: string | undefined,
  cache: ConvergenceCache,
): readonly Task[] | undefined {
  const state = swarm.state();
  if (state === undefined) return undefined;
  if (name === undefined) return areAllConverged(swarm, state) ? state.list('task') : undefined;
  const service = state.findByName('service', name);
  return service && isConverged(swarm.world, state, service, cache)
    ? state.tasksOfService(service.id)
    : undefined;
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
  return nodesOn(swarm, machine).some((node) => {
    if (service.spec.mode.kind === 'global') return isGlobalOn(service.spec, node);
    return state.tasksOfService(service.id).some((each) => each.nodeId === node.id && shouldRun(each));
  });
}

function isGlobalOn({ mode, task }: ServiceSpec, node: Node): boolean {
  if (mode.kind !== 'global' || node.spec.availability !== 'active') return false;
  return meetsConstraints(task.placement.constraints, node);
}
