// Finds the reboots, engine restarts, container stops, reconnections and elections that are still in progress. Commands
// that wait for a condition, such as `lab.untilConverged`, keep waiting until these are over. The managers notice them
// late or never, so their records can show a ready node and a converged service while the machine is going down.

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

/** Describes what is still in progress; undefined if nothing is. Create one per wait, and call it after each event. */
export type PendingRestart = () => string | undefined;

export const noRestart: PendingRestart = () => undefined;

/** Returns the check for a wait until a node has the state `wanted`. Only a wait for `ready` is prolonged. */
export function restartOfNode(swarm: Swarm, machine: string, wanted: NodeState): PendingRestart {
  if (wanted !== 'ready') return noRestart;
  // No check is needed if the node is marked down, because its record changes only when it is really back.
  const nodes = nodesOn(swarm, machine);
  if (nodes.length > 0 && nodes.every(({ status }) => status.state === 'down')) return noRestart;
  const isBooting = () => !swarm.world.isUp(machine) && swarm.hasScheduledInputs;
  return () =>
    isGoingDown(swarm, machine) || isBooting() || isStarting(swarm, machine)
      ? restartText(machine)
      : undefined;
}

/**
 * Returns the check for a wait until a service has converged.
 * @param service undefined for all services, in which case a restart of any machine counts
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

/** The longest wait for a node to reconnect. If it needs longer although it reaches the leader, it is blocked. */
const reconnectTime = 2 * minute;

/**
 * Returns a check for a pending election, and for a manager or node that has yet to reconnect. Either can mean that a
 * condition is true only because the managers' records are out of date.
 * @param tasksInQuestion the tasks whose nodes are checked. While it returns undefined, nothing at all is checked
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
  // Check a cached problem again, because a connection can recover without a change that invalidates the cache.
  return () => atLastChange() && unrest();
}

/**
 * Finds a machine that should run one of these tasks, and has lost its session but can reconnect. If it reconnects too
 * late, the leader marks it down and replaces its tasks.
 */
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
 * Returns a check for a repaired node that is not marked ready yet, and whose return will change a service. Once it has
 * reconnected, it stops the containers whose tasks have been replaced, and gets the tasks of global services.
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
    // Filter the nodes again only if one has changed: most changes concern tasks, and there may be thousands of nodes.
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

/** Whether a machine reaches the leader as the node `nodeId`. False once it has left the swarm or lost its disk. */
export function canReconnect(swarm: Swarm, machine: string, nodeId: string, leader: string): boolean {
  const { world } = swarm;
  if (swarm.memoryOf(machine)?.identity?.nodeId !== nodeId || world.isPaused(machine)) return false;
  return !world.isCut(leader, machine) && reachesManager(swarm, machine, leader);
}

/**
 * Whether a task's node no longer meets its constraints, and the leader has yet to reject the task (R-O117). False if
 * the node meets the constraints of the service's current spec, because the updater then handles the task.
 */
function isBeingEvicted(swarm: Swarm, task: Task): boolean {
  if (task.spec.placement.constraints.length === 0) return false;
  const state = swarm.state();
  const [service, node] = [state?.get('service', task.serviceId), state?.get('node', task.nodeId)];
  if (service === undefined || node?.spec.availability !== 'active' || !shouldRun(task)) return false;
  const isAllowed = ({ placement }: TaskSpec): boolean => meetsConstraints(placement.constraints, node);
  return swarm.leader() !== undefined && !isAllowed(task.spec) && !isAllowed(service.spec.task);
}

/** The tasks of a service, or of all services. Undefined until they converge, to spare a scan after every change. */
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

/**
 * Whether a task should stop but its container still runs, as after a scale-down or a drain. False without a leader or
 * if the node is not ready, because the node may then never get the order.
 */
export function isBeingStopped(swarm: Swarm, { id, nodeId, desiredState, status }: Task): boolean {
  if (desiredState < TaskState.Shutdown || status.state !== TaskState.Running) return false;
  const node = swarm.state()?.get('node', nodeId);
  if (node?.status.state !== 'ready' || node.description === undefined) return false;
  return swarm.leader() !== undefined && runsOn(swarm.world, node.description.hostname, id);
}

/** Returns the check for a wait on the tasks that the managers list as running. @param only default: all machines */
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
    // Scan the machines only after a command or a fault, which the journal lists, as nothing else starts a shutdown.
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

/** Whether a machine's engine is stopping, or has stopped and will start by itself. False for a frozen machine. */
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

/** Whether a service should have a task on a machine: it is global and allowed there, or has a current task there. */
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
