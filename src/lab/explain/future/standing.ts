// Measures how well a service runs in a copy of the world that has been run ahead, for example to try a fix.
//
// A task in a crash loop also runs for a while. A container therefore counts only once it has outlived the failed
// containers of its image. For example, if they exited after four minutes, it counts from its fifth minute on.

import type { Container } from '../../../simulation/agent/container.ts';
import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { minute } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { readClock } from '../../../simulation/sim/clock.ts';
import { hasCrashed } from '../../observe/cause/no-rollback.ts';
import {
  containerOf,
  hasEndedByItself,
  machineOf,
  runs,
  type ServiceScope,
  type Slot,
  slotsOf,
} from '../../observe/cause/slots.ts';
import {
  ConvergenceCache,
  desiredTaskCount,
  isConverged,
  isYetToComplete,
  shouldRun,
} from '../../observe/converged.ts';
import { hasStarted } from '../../observe/programs.ts';
import { isHealthy } from '../../observe/running.ts';
import { runningContainers } from '../origins/availability.ts';
import { homeNodes } from '../placement/home-nodes.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** How far a copy runs ahead at most, while a service is still settling. */
export const longestTrial = 10 * minute;
/** Longer lifetimes of failed containers are ignored, because the copy does not run long enough to outlive them. */
const longestLifetime = longestTrial - 2 * minute;
/** By how much a container must outlive the failed ones, whose lifetimes vary. */
const lifetimeMargin = minute / 2;

export interface Standing extends ServiceScope {
  readonly wanted: number;
  /** The number of slots whose task serves and is out of any crash loop, or has done its work. */
  readonly serving: number;
  /** The number of slots whose task has ended in the copy, and whose replacement does not count as `serving` either. */
  readonly looping: number;
  /** The number of the service's running containers, including those whose tasks have ended. */
  readonly containers: number;
  /** The number of tasks that wait for a node or an address. */
  readonly unplaced: number;
  /** A task that the managers have given up, but whose container still runs on a node that is down. */
  readonly leftover: Task | undefined;
  /** For a global service, the machines that it has lost. The swarm wants no task there, but the user does. */
  readonly lostHosts: readonly string[];
  /** `settling`: a task or an update needs more time. `stuck`: more time will not help. */
  readonly outlook: 'converged' | 'settling' | 'failing' | 'stuck';
}

/**
 * Measures a service in the copy `world`. Returns undefined if no manager there knows the service.
 * @param record the run before the copy was made. Without it, every task of the copy counts as new
 */
export function standingOf(
  record: RunRecord | undefined,
  world: SwarmWorld,
  serviceId: string,
): Standing | undefined {
  const state = stateOf(world);
  const service = state?.get('service', serviceId);
  if (state === undefined || service === undefined) return undefined;
  const scope = { swarm: SwarmView.of(world), state, service };
  const present = record?.state();
  const isNew = ({ id }: Task) =>
    (present?.get('task', id)?.status.state ?? TaskState.New) < TaskState.Running;
  const slots = slotsOf(scope);
  const tasks = slots.flat();
  const isJob = service.jobStatus !== undefined;
  const failed = tasks.filter(hasEndedByItself).flatMap((task) => {
    const container = containerOf(scope, task);
    // Count the container if its program has crashed, or if it started after the recorded run, when no more faults are
    // injected. Any other container may have been killed by a fault.
    const isOwnEnd = container && ((record !== undefined && isNew(task)) || hasCrashed(container));
    return isOwnEnd && container.startedAt > 0 ? container : [];
  });
  const isServing = (task: Task) =>
    isYetToComplete(task) && (isJob ? runs(scope, task) : servesForGood(scope, task, failed));
  // A service that runs once, such as a migration, gains nothing from running again.
  const isDone = ([task, ...older]: Slot) =>
    isComplete(task) && isNew(task) && (isJob || !older.some(isComplete));
  const serving = slots.filter((slot) => slot.some(isServing) || isDone(slot)).length;
  const waiting = tasks.filter((task) => isYetToComplete(task) && !isServing(task));
  const unplaced = waiting.filter(({ status }) => status.state < TaskState.Assigned).length;
  const wanted = isJob ? Math.max(1, serving + waiting.length) : desiredTaskCount(state, service);
  const update = service.updateStatus?.state;
  const hasFailed = (task: Task) =>
    hasEndedByItself(task) && isNew(task) && equalData(task.spec, service.spec.task);

  const failing = slots.filter((slot) => !isServing(slot[0]) && slot.some(hasFailed));
  const looping = failing.filter(([task]) => shouldRun(task) && task.nodeId !== '').length;

  const outlook = (): Standing['outlook'] => {
    const isPaused = update === 'paused' || update === 'rollback_paused';
    const isAtRest =
      isJob ||
      slots.some(isDone) ||
      (!isPaused && isConverged(world, state, service, new ConvergenceCache()));
    if (serving >= wanted && isAtRest) return 'converged';
    if (failing.length > 0) return 'failing';
    const isStarting = waiting.some(({ desiredState }) => desiredState >= TaskState.Running);
    return unplaced === 0 && (isStarting || update === 'updating' || update === 'rollback_started')
      ? 'settling'
      : 'stuck';
  };
  const leftover = tasks.find(
    (task) =>
      !isYetToComplete(task) && runs(scope, task) && state.get('node', task.nodeId)?.status.state === 'down',
  );
  // A machine that has joined again has a new node, beside the old one.
  const covered = tasks.filter(isYetToComplete).map((task) => machineOf(scope, task));
  const lostHosts =
    record !== undefined && service.spec.mode.kind === 'global'
      ? homeNodes(record, service)
          .map(({ id }) => record.nodeName(id))
          .filter((host) => !covered.includes(host))
      : [];
  const { length: containers } = runningContainers(world).filter(({ task }) => task.serviceId === serviceId);
  return {
    ...scope,
    wanted,
    serving,
    looping,
    containers,
    unplaced,
    leftover,
    lostHosts,
    outlook: outlook(),
  };
}

export function runningTasks(scope: ServiceScope): readonly Task[] {
  return scope.state.tasksOfService(scope.service.id).filter((task) => shouldRun(task) && runs(scope, task));
}

function isComplete({ status }: Task): boolean {
  return status.state === TaskState.Complete;
}

/**
 * Whether a task's container is healthy, has finished starting, and has outlived the failures known for its image.
 * @param failed the failed containers of the task's service
 */
function servesForGood(scope: ServiceScope, task: Task, failed: readonly Container[]): boolean {
  const { world } = scope.swarm;
  const [machine, container] = [machineOf(scope, task), containerOf(scope, task)];
  if (!container || !runs(scope, task) || !isHealthy(container) || !hasStarted({ machine, container }, world))
    return false;
  const { run, health } = container.behaviour;
  const lifetimes = [
    ...failed.flatMap((each) => (each.imageId === container.imageId ? each.finishedAt - each.startedAt : [])),
    // The image's simulated behaviour may say when it fails, even if no container has failed yet.
    run && 'after' in run ? run.after : undefined,
    health && 'until' in health ? health.until : undefined,
  ];
  const uptime = readClock(world.hostOf(machine).clock, world.now) - container.startedAt;
  return lifetimes.every(
    (each) => each === undefined || each > longestLifetime || uptime > each + lifetimeMargin,
  );
}
