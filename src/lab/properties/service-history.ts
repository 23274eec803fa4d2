// Inspects the services behind a property for facts that its condition does not show: whether they are still starting,
// are in a crash loop, or have never run. The monitor uses these facts for its start-up rule and its caveats.

import { type Container, ownerOf } from '../../simulation/agent/container.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isRestarting } from '../../simulation/faults/actions.ts';
import { hasFaults } from '../../simulation/faults/repair.ts';
import { second } from '../../simulation/model/duration.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Service, Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { readClock } from '../../simulation/sim/clock.ts';
import { ConvergenceCache, desiredTaskCount, isConverged, shouldRun } from '../observe/converged.ts';
import { firstTaskLike, hasFirstTask } from '../observe/first-tasks.ts';
import { hasStarted } from '../observe/programs.ts';
import { isUpdating } from '../observe/quiescence.ts';
import { isBeingStopped } from '../observe/restarts.ts';
import { ContainerTracker } from '../observe/running.ts';
import { boundsOf } from './bounds.ts';
import { type Condition, isAboutRequests } from './conditions/condition.ts';
import { managersOf, servicesBehind } from './dependencies.ts';
import { addCaveat, limitsOutages, type PropertyCaveat, type PropertyResult } from './result.ts';

/** The managers learn of the end of a container within this time. */
const reportTime = 2 * second;
/** This many crashes of one spec count as a crash loop. */
export const loopLength = 2;

/** A container that has exited or turned unhealthy by itself. Times are in microseconds. */
interface Crash {
  readonly container: Container;
  readonly startedAgo: number;
  readonly endedAgo: number;
}

export class ServiceHistory {
  readonly #swarm: Swarm;
  readonly #result: PropertyResult;
  readonly #convergence = new ConvergenceCache();

  constructor(swarm: Swarm, result: PropertyResult) {
    this.#swarm = swarm;
    this.#result = result;
  }

  /** Whether a condition that is false now is in an outage, and not in its first start. */
  isPastStartup(): boolean {
    const swarm = this.#swarm;
    const { condition } = this.#result;
    if (condition !== undefined && isAboutHealthyMachines(condition, swarm)) return isDisturbed(swarm);
    const { atLeast, hasUpperBound } = boundsOf(this.#result);
    if ((atLeast === 0 && !hasUpperBound) || condition?.kind === 'image') return false;
    const state = swarm.state();
    if (state === undefined) return isDisturbed(swarm);
    const services = this.#services();
    const startedTasks = ({ id }: Service) =>
      state.tasksOfService(id).filter((task) => hasSlotRun(swarm, task));
    const hasRun = (service: Service): boolean =>
      startedTasks(service).length > 0 || hasFirstTask(swarm, service.id);
    if (services.length === 0 || !services.every(hasRun)) return false;
    // If every task that has started is still healthy, the other replicas or the program itself are still starting.
    const isIntact = (tasks: readonly Task[]): boolean =>
      tasks.length > 0 && tasks.every((task) => isHealthy(swarm, task));
    return isDisturbed(swarm) || !services.map(startedTasks).every(isIntact);
  }

  get serviceCount(): number {
    return this.#services().length;
  }

  /** Whether all the services have converged, and their programs (`lab program`) have started. */
  haveConverged(): boolean {
    const { world } = this.#swarm;
    const state = this.#swarm.state();
    const tracker = ContainerTracker.of(this.#swarm);
    return (
      state !== undefined &&
      this.#services().every(
        (service) =>
          isConverged(world, state, service, this.#convergence) &&
          tracker.list(service.spec.name).every((each) => hasStarted(each, world)),
      )
    );
  }

  /** The service of a container that has started since a virtual time, and has just crashed. */
  justCrashed(since: number): string | undefined {
    const { condition } = this.#result;
    // Requests have their own rule for failures that keep coming back (observe/outages/recorder.ts).
    if (condition !== undefined && isAboutRequests(condition)) return undefined;
    const isFresh = ({ startedAgo, endedAgo }: Crash): boolean =>
      endedAgo <= reportTime && startedAgo <= this.#swarm.world.now - since;
    return this.#services().find((service) => this.#crashesOf(service).some(isFresh))?.spec.name;
  }

  /** Returns a caveat for each crash loop that is too slow to violate the property, or that other replicas hide. */
  caveats(): readonly PropertyCaveat[] {
    if (!limitsOutages(this.#result)) return [];
    const state = this.#swarm.state();
    return this.#services().flatMap((service) => {
      const crashes = this.#crashesOf(service).filter(
        ({ container: { taskId, lacks } }) =>
          lacks === undefined && state?.get('task', taskId)?.specVersion === service.specVersion,
      );
      if (crashes.length < loopLength) return [];
      const { name } = service.spec;
      return {
        id: 'crash-loop',
        subject: name,
        text: `whether ${name} stays up: its containers keep ending by themselves, and each restart came in time`,
        remedy: `state "eventually converged ${name}"`,
      };
    });
  }

  /** Adds a caveat to a `never` property whose condition is unreadable, because that only counts as false. */
  noteUnreadable(reason: string): void {
    const { operator, condition, text } = this.#result;
    if (operator !== 'never') return;
    // While a manager runs, a built-in condition is unreadable only if the workload has removed its service.
    if (condition !== undefined && this.#swarm.state() !== undefined) return;
    addCaveat(this.#result, {
      id: 'unreadable-condition',
      text: `${JSON.stringify(text)} counted as met while it could not be evaluated: ${reason}`,
      remedy: 'state the opposite condition with `always`',
    });
  }

  /** Adds a caveat for each global service that counts as converged only because no node is eligible for it. */
  noteEmptyServices(): void {
    const kind = this.#result.condition?.kind;
    if (kind !== 'converged' && kind !== 'all converged') return;
    const state = this.#swarm.state();
    if (state === undefined) return;
    for (const service of this.#services()) {
      const { name, mode } = service.spec;
      if (mode.kind !== 'global' || desiredTaskCount(state, service) > 0) continue;
      addCaveat(this.#result, {
        id: 'runs-nowhere',
        subject: name,
        text: `the global service ${name} counted as converged while no node could run it`,
        remedy: `state "${name}.running >= 1 within 2m"`,
      });
    }
  }

  /** Adds a caveat for each service that counts as converged although its paused update may have left old tasks. */
  notePausedUpdates(): void {
    const { condition, operator } = this.#result;
    if (operator === 'never' || (condition?.kind !== 'converged' && condition?.kind !== 'all converged'))
      return;
    for (const { spec, updateStatus } of this.#services()) {
      if (updateStatus?.state !== 'paused' && updateStatus?.state !== 'rollback_paused') continue;
      addCaveat(this.#result, {
        id: 'paused-update',
        subject: spec.name,
        text: `${spec.name} counted as converged although its update is paused`,
        remedy: `state "eventually update ${spec.name} completed"`,
      });
    }
  }

  /** When the property ends, adds a caveat if its service has 0 replicas and, unlike one scaled down, has never run. */
  noteZeroReplicas(): void {
    const { condition } = this.#result;
    const state = this.#swarm.state();
    if (state === undefined || condition?.kind !== 'converged' || condition.service === undefined) return;
    const name = condition.service;
    const service = state.findByName('service', name);
    if (service === undefined || isJob(service.spec.mode) || desiredTaskCount(state, service) > 0) return;
    if (hasFirstTask(this.#swarm, service.id)) return;
    addCaveat(this.#result, {
      id: 'runs-nowhere',
      subject: name,
      text: `${name} counted as converged with 0 replicas, and has never run`,
      remedy: 'give it at least one replica, or a node that meets its constraints',
      // A service that was updated may have run before its world was saved.
      fails: service.previousSpec === undefined,
    });
  }

  /**
   * Adds a caveat for each service whose tasks have never found a node, if the property holds trivially then: such a
   * service cannot fail or send a request, and `all converged` skips a one-off program.
   */
  noteUnplacedServices(): void {
    const state = this.#swarm.state();
    if (state === undefined) return;
    for (const {
      id,
      spec: { name },
    } of state.list('service')) {
      if (!holdsWithout(this.#result, name) || hasFirstTask(this.#swarm, id)) continue;
      const tasks = state.tasksOfService(id);
      if (tasks.length === 0 || tasks.some(({ status }) => status.state !== TaskState.Pending)) continue;
      addCaveat(this.#result, {
        id: 'runs-nowhere',
        subject: name,
        text: `${name} has never run, because no node could take its tasks`,
        remedy: `\`docker service ps --no-trunc ${name}\` gives the reason`,
        fails: this.#result.operator === 'never',
      });
    }
  }

  /** Adds a caveat if the workload ends the property while a service is still changing after an earlier command. */
  noteEarlyEnd(): void {
    const swarm = this.#swarm;
    const state = swarm.state();
    if (state === undefined || !limitsOutages(this.#result) || boundsOf(this.#result).atLeast === 0) return;
    for (const service of this.#services()) {
      const tasks = state.tasksOfService(service.id);
      const isShrinking = tasks.filter(shouldRun).length > desiredTaskCount(state, service);
      if (!isShrinking && !isUpdating(service) && !tasks.some((task) => isBeingStopped(swarm, task)))
        continue;
      addCaveat(this.#result, {
        id: 'ended-early',
        text: `${JSON.stringify(this.#result.text)} was ended while ${service.spec.name} was still changing`,
        remedy: 'first wait until the service has converged',
      });
    }
  }

  /** The services behind the condition, or all services if it names none. Jobs are left out, because they end. */
  #services(): readonly Service[] {
    const { condition } = this.#result;
    const names = condition && servicesBehind(condition, this.#swarm);
    const all = this.#swarm.state()?.list('service') ?? [];
    return all.filter(({ spec }) => !isJob(spec.mode) && (names?.includes(spec.name) ?? true));
  }

  #crashesOf({ spec }: Service): readonly Crash[] {
    if (boundsOf(this.#result).atLeast === 0) return [];
    const { world, machines } = this.#swarm;
    const mayFinish = (spec.task.restart?.condition ?? 'any') !== 'any';
    const crashes: Crash[] = [];
    for (const { name } of machines)
      for (const container of this.#swarm.memoryOf(name)?.daemon.containers.values() ?? []) {
        if (!hasCrashed(container) || ownerOf(container) !== spec.name) continue;
        if (container.phase === 'exited' && container.exitCode === 0 && mayFinish) continue;
        const now = readClock(world.hostOf(name).clock, world.now);
        const endedAgo = container.phase === 'exited' ? now - container.finishedAt : 0;
        crashes.push({ container, startedAgo: now - container.startedAt, endedAgo });
      }
    return crashes;
  }
}

/** Whether a property concerns a service, and may hold even if that service never runs. */
function holdsWithout({ operator, condition }: PropertyResult, service: string): boolean {
  if (condition === undefined) return false;
  if (operator === 'eventually') return condition.kind === 'all converged';
  if (operator !== 'never') return false;
  if (condition.kind === 'failed') return condition.service === service;
  return condition.kind === 'responds' && condition.from === service;
}

function isAboutHealthyMachines(condition: Condition, swarm: Swarm): boolean {
  if (condition.kind === 'managers') return condition.count === managersOf(swarm).size;
  if (condition.kind === 'leader') return condition.node === undefined;
  return condition.kind === 'has quorum' || (condition.kind === 'node' && condition.state === 'ready');
}

function isDisturbed(swarm: Swarm): boolean {
  return hasFaults(swarm) || swarm.machines.some(({ name }) => isRestarting(swarm, name));
}

/** Whether the task or an earlier task of its slot has run. The managers may have deleted the earlier task. */
function hasSlotRun(swarm: Swarm, task: Task): boolean {
  const { state, container } = task.status;
  if (state === TaskState.Running || (state > TaskState.Running && container !== undefined)) return true;
  return firstTaskLike(swarm, task)?.serviceId === task.serviceId;
}

function isHealthy(swarm: Swarm, { id, serviceAnnotations }: Task): boolean {
  const running = ContainerTracker.of(swarm).list(serviceAnnotations.name);
  return running.some((each) => each.task.id === id && each.isHealthy);
}

function hasCrashed({ phase, health, stopped, signals, startedAt }: Container): boolean {
  if (health.status === 'unhealthy') return health.hungAt === undefined;
  // A container that the daemon finds after a crash of its machine has no start time, and has not crashed itself.
  return phase === 'exited' && startedAt > 0 && !stopped && signals.length === 0;
}
