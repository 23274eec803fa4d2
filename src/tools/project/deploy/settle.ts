// Waits until the services of a swarm have settled, or until it is clear that some never will.

import { hasPolledSince } from '../../../lab/observe/addresses.ts';
import { ConvergenceCache, isConverged } from '../../../lab/observe/converged.ts';
import { hasStarted } from '../../../lab/observe/programs.ts';
import { Quiescence } from '../../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import type { Session } from '../../../lab/session/session.ts';
import type { Terminals } from '../../../lab/shell/terminals.ts';
import { backendRetryTime } from '../../../simulation/agent/proxy/poll.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { ends } from '../services/behaviour.ts';
import { isLongRunning, type StackService } from '../services/services.ts';
import { isIngressFull, type Trouble, troubleOf } from './trouble.ts';

export interface SettledSwarm {
  readonly session: Session;
  readonly services: readonly StackService[];
  /** The seconds until every service was up, or it was clear that some never would be. */
  readonly took: number;
  /** The services that do not come up, by name. */
  readonly failed: ReadonlyMap<string, Trouble>;
  /**
   * The services that publish ports through a full ingress network. None of their tasks can be replaced, so
   * testing failures on them would only report the full network again.
   */
  readonly starved: ReadonlySet<string>;
}

/** A service that is not up after this time counts as never coming up. */
export const startupTimeout = 900 * second;
/** The time between two checks of the services. */
export const sampleInterval = second / 2;

/** How long all services must stay up for the swarm to count as settled. */
export const settleTime = 2 * second;

/** A service with this many ended tasks is in a restart loop. */
const restartLoopTasks = 4;

/** @param services returns the current services, whose placement changes until they have settled */
export function settle(
  session: Session,
  terminals: Terminals,
  services: () => readonly StackService[],
): SettledSwarm {
  const { swarm } = session;
  const tasksOf = ({ id }: StackService): readonly Task[] => swarm.state()?.tasksOfService(id) ?? [];
  const isLooping = (service: StackService): boolean =>
    tasksOf(service).filter(({ status }) => status.state > TaskState.Running).length >= restartLoopTasks;
  const { world } = swarm;
  const began = world.now;
  const quiescence = new Quiescence(swarm);
  const cache = new ConvergenceCache();
  // Of the jobs, wait only for those that swarm does not restart for ever (`ends`).
  const isDone = (service: StackService): boolean =>
    isLongRunning(service)
      ? isUp(swarm, service, cache)
      : !ends(service) ||
        service.replicas === 0 ||
        tasksOf(service).some(({ status }) => status.state === TaskState.Complete);
  const awaited = services();
  for (
    let unsettledAt = began;
    world.now - unsettledAt <= settleTime && world.now < began + startupTimeout;
  ) {
    terminals.advanceSync(world.now + sampleInterval, () => true);
    const unfinished = awaited.filter((service) => !isDone(service));
    if (unfinished.length > 0) unsettledAt = world.now;
    if (quiescence.isReached() || (unfinished.length > 0 && unfinished.every(isLooping))) break;
  }
  const upAt = world.now;
  // A proxy that started before its backends serves them only after its next poll, lookup or health check.
  const hasCaughtUp = ({ fullName }: StackService): boolean =>
    hasPolledSince(swarm, fullName, upAt - settleTime) &&
    ContainerTracker.of(swarm)
      .list(fullName)
      .every(({ container }) => world.now >= upAt + backendRetryTime(container));
  while (!awaited.every(hasCaughtUp) && world.now < upAt + startupTimeout)
    terminals.advanceSync(world.now + sampleInterval, () => true);
  const finalServices = services();
  const hasFailed = (service: StackService): boolean =>
    isLongRunning(service) ? !isDone(service) : hasJobFailed(tasksOf(service));
  const failed = new Map(finalServices.filter(hasFailed).map(({ name, id }) => [name, troubleOf(swarm, id)]));
  const starved = [...failed.values()].some(isIngressFull)
    ? finalServices.filter(({ port }) => port?.publishMode === 'ingress')
    : [];
  return {
    session,
    services: finalServices,
    took: (world.now - began) / second,
    failed,
    starved: new Set(starved.map(({ name }) => name)),
  };
}

/** Whether the managers run the desired tasks with no update in progress, and their programs have started. */
export function isUp(swarm: Swarm, { id, fullName }: StackService, cache: ConvergenceCache): boolean {
  const state = swarm.leader() === undefined ? undefined : swarm.state();
  const service = state?.get('service', id);
  if (state === undefined || service === undefined) return false;
  const running = ContainerTracker.of(swarm).list(fullName);
  return (
    running.length > 0 &&
    running.every((each) => hasStarted(each, swarm.world)) &&
    isConverged(swarm.world, state, service, cache)
  );
}

function hasJobFailed(tasks: readonly Task[]): boolean {
  const has = (state: TaskState): boolean => tasks.some(({ status }) => status.state === state);
  return has(TaskState.Failed) ? !has(TaskState.Complete) : tasks.length > 0 && tasks.every(cannotStart);
}

function cannotStart({ status: { state, err } }: Task): boolean {
  return state === TaskState.Rejected || (state <= TaskState.Pending && err !== '');
}
