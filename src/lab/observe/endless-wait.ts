// Decides whether a docker command waits for something that cannot happen, unless a further command or fault helps.
//
// A wait is proven endless in three cases. A slot is blocked: no node may take its task, or the task is not restarted.
// Its tasks fail in a loop, for a reason that the next task will meet too (failure-loops.ts). Or no task or container
// has a timer that could change anything. Otherwise the command keeps waiting, as for a program that fails at random.
// If you add a timer to tasks, or a source of randomness to containers, handle it here or in failure-loops.ts, and add
// a case to test/lab/observe/long-waits.ts.

import type { Container } from '../../simulation/agent/container.ts';
import { isServing } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SwarmState } from '../../simulation/cluster/swarm-view.ts';
import { agentWaitOf, startWaitsOf, updaterWaitOf } from '../../simulation/cluster/waits.ts';
import type { AwaitedService } from '../../simulation/docker/process.ts';
import { type FilterName, rejectionsIn } from '../../simulation/manager/scheduler/filter.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../simulation/model/state.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';
import type { Reader } from '../../simulation/store/reader.ts';
import { serviceCause } from './cause/cause-of.ts';
import { hostOf } from './cause/outages.ts';
import { containerOf, hasEndedByItself, machineOf, type ServiceScope } from './cause/slots.ts';
import { eligibleNodesOf } from './converged.ts';
import { watchCommits } from './events/change-feed.ts';
import { FailureLoop } from './failure-loops.ts';
import { isImpaired } from './impairment.ts';
import { hasStarted } from './programs.ts';
import { isSetToFail, isUpdating } from './quiescence.ts';
import { canReconnect } from './restarts.ts';

/** Longer than the fixed timeouts of Swarm, such as the minute for which a task waits for its predecessor. */
const settlingTime = 2 * minute;
/** How much longer a task's run can appear because of batched reports and the client's polling. */
const pollingError = second / 2;
/** The scheduler's filters whose result does not depend on the tasks of other services. */
const lastingFilters: readonly FilterName[] = ['ready', 'plugins', 'constraints', 'platform', 'max replicas'];

export class EndlessWaits {
  readonly #swarm: Swarm;
  /** By the ID of the service. */
  readonly #loops = new Map<string, FailureLoop>();
  #faults = 0;
  /** The virtual time of the last fault, job progress, or change to a service or node. */
  #steadySince = 0;
  #changedAt = 0;
  #isReliable: boolean | undefined;
  /** The containers that served at the last check. Undefined if one of them was about to change. */
  #servers: string | undefined;

  constructor(swarm: Swarm) {
    this.#swarm = swarm;
    this.restart();
    watchCommits(swarm.world, ({ events }) => {
      this.#changedAt = swarm.world.now;
      for (const event of events)
        if (event.kind === 'task') this.#onTaskEvent(event);
        else if (changesPlacement(event)) this.restart();
    });
  }

  /** Forgets what has been observed. */
  restart(): void {
    [this.#steadySince, this.#faults] = [this.#swarm.world.now, this.#swarm.world.struck];
    this.#loops.clear();
    this.#isReliable = undefined;
  }

  #onTaskEvent(event: StoreEvent<'task'>): void {
    const swarm = this.#swarm;
    if (event.action !== 'update' || isTerminal(event.before.status.state)) return;
    const { before, after } = event;
    const state = hasEndedByItself(after) ? swarm.state() : undefined;
    const service = state?.get('service', after.serviceId);
    if (state === undefined || service === undefined || !equalData(after.spec, service.spec.task)) return;
    const loop = this.#loops.get(service.id) ?? new FailureLoop();
    this.#loops.set(service.id, loop);
    if (isJob(service.spec.mode) && after.status.state === TaskState.Complete) this.restart();
    else loop.add({ swarm, state, service }, before, after);
  }

  /**
   * Call it every few seconds of a wait.
   * @param awaited for each command, its service, or undefined if it waits for the exit of a container
   * @param horizon the virtual time at which the run ends anyway
   */
  areEndless(awaited: readonly (AwaitedService | undefined)[], horizon: number): boolean {
    const swarm = this.#swarm;
    const { world } = swarm;
    if (world.struck !== this.#faults || swarm.hasScheduledInputs) this.restart();
    const state = swarm.state();
    if (world.now - this.#steadySince < settlingTime || (state && isMembershipOpen(swarm, state)))
      return false;
    const names = awaited.map((each) => each?.service);
    const scopes = scopesOf(swarm);
    const isAwaited = ({ service }: ServiceScope): boolean => names.includes(service.spec.name);
    const others = scopes.filter((scope) => !isAwaited(scope));
    const isResting = (scope: ServiceScope): boolean => restlessTasks(scope, horizon).length === 0;
    const isQuiet =
      world.now - this.#changedAt >= settlingTime &&
      scopes.filter(isAwaited).every(isResting) &&
      scopes.every(isUpdaterIdle);
    // Checking all containers is slow, so do it only in these two cases.
    const needsOthers = isQuiet || [...this.#loops.values()].some(({ hopes }) => hopes.has('containers'));
    const areOthersLasting = needsOthers && this.#areLasting(others, horizon);
    this.#isReliable ??= !isImpaired(world, world.hostNames());
    const isReliable = this.#isReliable;
    const isAtRest = isReliable && isQuiet && this.#servers !== undefined && others.every(isResting);
    return awaited.every((each) => {
      if (each === undefined) return isAtRest;
      const service = state?.findByName('service', each.service);
      if (state === undefined || service === undefined || each.isConverged) return false;
      if (isAtRest || isUpdating(service)) return isAtRest;
      const scope = { swarm, state, service };
      const loop = this.#loops.get(service.id);
      if (loop === undefined || !isCertain(scope, loop)) return isBlocked(scope, isReliable);
      const { hopes, longestRun } = loop;
      const cannotSucceed = longestRun === undefined || isJob(service.spec.mode);
      // A lost or late report can make a short run look long, and any node may go down and come back.
      if (!isReliable) return cannotSucceed && loop.isHopeless;
      const isTooShort = cannotSucceed || longestRun + pollingError < each.monitor;
      return (isTooShort && (areOthersLasting || !hopes.has('containers'))) || isBlocked(scope, isReliable);
    });
  }

  /** Whether the same containers will keep serving. If they changed, discards failure loops that depend on them. */
  #areLasting(scopes: readonly ServiceScope[], horizon: number): boolean {
    const swarm = this.#swarm;
    const standalone = swarm.machines.flatMap(({ name }) =>
      [...(swarm.memoryOf(name)?.daemon.containers.values() ?? [])]
        .filter(({ taskId }) => taskId === '')
        .map((container) => ({ name, container })),
    );
    const restless = scopes.filter((scope) => restlessTasks(scope, horizon).length > 0);
    const isServer = (container: Container | undefined) =>
      container?.phase === 'running' && isServing(container);
    const servers = scopes
      .flatMap((scope) =>
        scope.state.tasksOfService(scope.service.id).map((task) => containerOf(scope, task)),
      )
      .concat(standalone.map(({ container }) => container))
      .filter(isServer);
    const orphanTimers = swarm.leadership()?.reactors?.dispatcher.down.values() ?? [];
    const isCalm =
      ![...orphanTimers].some((timer) => isDue(swarm, timer, horizon)) &&
      standalone.every(({ name, container }) => isIdle(swarm, name, container, horizon)) &&
      scopes.every(isUpdaterIdle) &&
      restless.every(
        (scope) => !restlessTasks(scope, horizon).some((task) => isServer(containerOf(scope, task))),
      );
    const key = isCalm ? servers.map((container) => container?.id).join() : undefined;
    if (key === undefined || key !== this.#servers)
      for (const [id, { hopes }] of this.#loops) if (hopes.has('containers')) this.#loops.delete(id);
    this.#servers = key;
    return restless.every((scope) => {
      const loop = this.#loops.get(scope.service.id);
      return loop !== undefined && !loop.hasServed && isCertain(scope, loop);
    });
  }
}

/** Whether a change can affect placement. A node's record also changes when it joins a network, which is ignored. */
function changesPlacement(event: StoreEvent): boolean {
  if (event.kind !== 'node' || event.action !== 'update') return event.kind !== 'volume';
  const { before, after } = event;
  return (['spec', 'status', 'description'] as const).some((part) => !equalData(before[part], after[part]));
}

function scopesOf(swarm: Swarm): readonly ServiceScope[] {
  const state = swarm.state();
  return state?.list('service').map((service) => ({ swarm, state, service })) ?? [];
}

/** Whether the leader is missing, or a node may come back by itself. */
function isMembershipOpen(swarm: Swarm, state: Reader): boolean {
  const leader = swarm.leader();
  return state.list('node').some((node) => {
    const machine = hostOf(swarm, node);
    if (leader === undefined) return true;
    return (
      machine !== '' && (node.status.state === 'ready') !== canReconnect(swarm, machine, node.id, leader)
    );
  });
}

/** Whether a slot will fail again wherever its task is placed, unless other containers change. */
function isCertain(
  { state, service }: ServiceScope,
  { hasRepeated, isHopeless, hopes, nodes }: FailureLoop,
): boolean {
  if (!hasRepeated || hopes.has('chance')) return false;
  if (service.spec.mode.kind.startsWith('global') || isHopeless) return true;
  return eligibleNodesOf(state, service).every(
    ({ id, spec }) => nodes.has(id) || spec.availability === 'pause',
  );
}

/** @param isReliable false if nodes may go down and come back by themselves */
function isBlocked(scope: ServiceScope, isReliable: boolean): boolean {
  const cause = serviceCause(scope);
  if (cause.kind !== 'shortfall') return false;
  const { obstacle } = cause;
  if (obstacle.kind === 'no node' && obstacle.allowed.length === 0) return true;
  // A job's tasks free their resources when they complete, so a pending task may still get a node.
  if (!isReliable || isJob(scope.service.spec.mode)) return false;
  if (obstacle.kind !== 'no node') return obstacle.kind === 'not restarted';
  return rejectionsIn(obstacle.error).every(({ filter }) => lastingFilters.includes(filter));
}

function isUpdaterIdle({ swarm, service }: ServiceScope): boolean {
  return updaterWaitOf(swarm, service.id) === undefined;
}

/** The tasks that will change by themselves, or whose change the managers have yet to learn. */
function restlessTasks(scope: ServiceScope, horizon: number): readonly Task[] {
  const { swarm, state, service } = scope;
  return state.tasksOfService(service.id).filter((task) => {
    if (startWaitsOf(swarm, task.id).delay !== undefined) return true;
    if (state.get('node', task.nodeId)?.status.state !== 'ready') return false;
    const [machine, container] = [machineOf(scope, task), containerOf(scope, task)];
    if (agentWaitOf(swarm, machine, task.id) !== undefined) return true;
    const local = machine === '' ? undefined : swarm.memoryOf(machine)?.agent?.tasks.get(task.id)?.task;
    const isAssigned = task.status.state >= TaskState.Assigned && !isTerminal(task.status.state);
    if (isAssigned && local?.status.state !== task.status.state) return true;
    return container !== undefined && !isIdle(swarm, machine, container, horizon);
  });
}

/** Whether a container will stay as it is, and treats all requests alike. */
function isIdle(swarm: SwarmState, machine: string, container: Container, horizon: number): boolean {
  const { phase, taskId, timers, health, behaviour, lacks } = container;
  // A client may wait for a line of a standalone container.
  const isRoutine = (what: string) =>
    what === 'output' ? taskId !== '' : what === 'probe' && health.failures === 0;
  if ([...timers].some(([what, timer]) => !isRoutine(what) && isDue(swarm, timer, horizon))) return false;
  if (phase !== 'running') return true;
  if (isSetToFail(container) || health.hungAt !== undefined || behaviour.serves?.fails?.num) return false;
  return lacks !== undefined || hasStarted({ machine, container }, swarm.world);
}

function isDue({ world }: SwarmState, timer: number, horizon: number): boolean {
  return (world.timerDueAt(timer) ?? 0) <= horizon;
}
