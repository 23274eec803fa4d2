// The probes of `SERVICE keeps its data`. Only local volumes are checked: the simulator does not hold the data of volume plugins.

import { volumeEntries } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import { sideVolumes, unmountedData } from '../../../simulation/model/images/known-images.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount, ServiceMode } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { backingOf, type VolumeBacking } from '../../../simulation/model/volume-options.ts';
import { firstTaskLike, volumeOfNode } from '../../observe/first-tasks.ts';
import { awaitedMachines } from '../../observe/harm.ts';
import { ContainerTracker, type RunningContainer } from '../../observe/running.ts';
import type { Probe } from './probe.ts';
import { serviceProbe } from './recorded.ts';

/** Longer than a healthy disk takes to sync. */
const syncTime = 100 * millisecond;

/** A task and its machine. */
export type Reader = Pick<RunningContainer, 'task' | 'machine'>;

export interface MarkerState {
  readonly kind: 'markers';
  /** When each marker was written. */
  readonly markers: Map<string, number>;
  /** The task that last had each marker. */
  readonly readers: Map<string, Reader>;
  /** The markers whose container ended before they could reach the disk. */
  readonly unsynced: Set<string>;
  /** The first task of each slot whose data is in no mount. */
  readonly unmounted: Map<string, string>;
  mode?: ServiceMode | undefined;
  loss?: string | undefined;
}

/** For a property: the first container of each slot writes a marker to its volumes, and every later one must find it. */
export function dataMarkerProbe(service: string, swarm: Swarm, saved?: MarkerState): Probe {
  const { world } = swarm;
  const tracker = ContainerTracker.of(swarm);
  const memory: MarkerState = saved ?? {
    kind: 'markers',
    markers: new Map(),
    readers: new Map(),
    unsynced: new Set(),
    unmounted: new Map(),
  };
  const { markers, readers, unsynced, unmounted } = memory;
  let checked = saved === undefined ? [] : tracker.list(service);
  const isRunning = ({ task }: Reader): boolean =>
    tracker.list(service).some((each) => each.task.id === task.id);
  const hasMarker = (machine: string): boolean => {
    const volumes = swarm.memoryOf(machine)?.volumes;
    return (
      volumes === undefined ||
      [...volumes.values()].some((entries) => [...markers.keys()].some((key) => entries.has(key)))
    );
  };

  const check = (running: RunningContainer, { source, target }: Mount): void => {
    const { task, machine } = running;
    const key = `promised/${taskName(task, machine)}:${target}`;
    // A crash in the moment of the write has lost the marker, and no data of the service.
    if (unsynced.delete(key) && readers.get(key)?.machine === machine) markers.delete(key);
    readers.set(key, { task, machine });
    if (volumeEntries(world, machine, source)?.has(key) === true) markers.set(key, 0);
    else if (!markers.has(key)) {
      const body = { kind: 'node.write', volume: source, key, value: 'kept' } as const;
      world.inject({ kind: 'command', host: machine, body });
      markers.set(key, world.now);
    } else if (markers.get(key) !== world.now) memory.loss ??= lossText(running, target);
  };
  const holds = (): boolean => {
    if (tracker.list(service) !== checked) {
      checked = tracker.list(service);
      memory.mode = swarm.state()?.findByName('service', service)?.spec.mode ?? memory.mode;
      memory.loss = undefined;
      for (const [key, reader] of readers) {
        const writtenAt = markers.get(key) ?? 0;
        if (writtenAt > 0 && world.now - writtenAt < syncTime && !isRunning(reader)) unsynced.add(key);
      }
      for (const running of checked) for (const mount of localVolumes(running)) check(running, mount);
      for (const running of checked) {
        const path = ownDataDirectory(running);
        const slot = taskName(running.task, running.machine);
        if (path === undefined) continue;
        if (!unmounted.has(slot)) unmounted.set(slot, running.task.id);
        if (unmounted.get(slot) !== running.task.id) memory.loss ??= lossText(running, path);
      }
    }
    return markers.size > 0 && memory.loss === undefined;
  };
  // An `eventually` property is evaluated only at the end, and needs its markers from the start.
  swarm.watch({ handled: holds });
  holds();
  return {
    state: memory,
    unavailable: () =>
      holds() || memory.loss ? undefined : `no container of ${service} with a local volume has run`,
    holds,
    found: () => memory.loss ?? `${service} has its data`,
    unconfirmed: () => {
      const state = swarm.state();
      const current = state === undefined ? memory.mode : state.findByName('service', service)?.spec.mode;
      const running = tracker.list(service);
      const lost = [...readers.values()].find(
        (each) => !isRunning(each) && isMissed(each, current, running.length, swarm),
      );
      // A service that waits for its machine is down, and its data is still there.
      if (
        lost === undefined ||
        awaitedMachines(swarm, service).some((name) => name === lost.machine && hasMarker(name))
      )
        return undefined;
      return `${taskName(lost.task, lost.machine)} does not run again, so the data that it had on ${lost.machine} cannot be read`;
    },
  };
}

/** Whether a container that has ended leaves data behind that its service still needs. One that has done its work does not. */
function isMissed(
  { task, machine }: Reader,
  mode: ServiceMode | undefined,
  running: number,
  swarm: Swarm,
): boolean {
  const isLost = !swarm.world.isUp(machine) || swarm.world.isPaused(machine);
  if (!isLost && swarm.state()?.get('task', task.id)?.status.state === TaskState.Complete) return false;
  if (mode?.kind === 'replicated') return running < mode.replicas;
  return mode?.kind === 'global' && (isLost || running === 0);
}

/**
 * For `lab wait` and `lab expect`, which have written no markers: a container has its data if the first task of its slot, and those in the
 * task history, used the same export of a file server, or the same named volume on the same node and that has not been created anew.
 */
export function dataHistoryProbe(service: string, swarm: Swarm): Probe {
  const tracker = ContainerTracker.of(swarm);
  /** A volume keeps its first options, so the machine's volume counts before the task's mount. */
  const backingFor = ({ nodeId }: Task, mount: Mount): VolumeBacking =>
    backingOf(volumeOfNode(swarm, nodeId, mount.source) ?? mount);
  const isRecreated = (task: Task, { source }: Mount): boolean => {
    const createdAt = firstTaskLike(swarm, task)?.volumes.get(source);
    return createdAt !== undefined && createdAt !== volumeOfNode(swarm, task.nodeId, source)?.createdAt;
  };
  const hasDataOf = (earlier: Task, task: Task, mount: Mount): boolean => {
    const backing = backingFor(task, mount);
    if (backing.kind === 'tmpfs') return false;
    if (backing.kind !== 'share') {
      const isLost = backing.kind === 'disk' && isRecreated(task, mount);
      return earlier.nodeId === task.nodeId && usesVolume(earlier, mount) && !isLost;
    }
    const earlierMount = earlier.spec.container.mounts.find(({ target }) => target === mount.target);
    const before = earlierMount && backingFor(earlier, earlierMount);
    return before?.kind === 'share' && before.url === backing.url;
  };
  const findLoss = (): string | undefined => {
    for (const container of tracker.list(service)) {
      const state = swarm.state();
      const task = state?.get('task', container.task.id);
      if (state === undefined || task === undefined) continue;
      const earlier = [
        firstTaskLike(swarm, task)?.task ?? task,
        ...state.tasksOfService(task.serviceId),
      ].filter((other) => isPredecessor(other, task));
      const lost = localVolumes(container).find((mount) =>
        earlier.some((other) => !hasDataOf(other, task, mount)),
      );
      if (lost !== undefined) return lossText(container, lost.target);
      const path = earlier.length === 0 ? undefined : ownDataDirectory(container);
      if (path !== undefined) return lossText(container, path);
    }
    return undefined;
  };
  const probe = serviceProbe(service, swarm, {
    holds: () => findLoss() === undefined,
    found: () => findLoss() ?? `${service} has its data`,
  });
  const hasVolume = () => tracker.list(service).some((container) => localVolumes(container).length > 0);
  return {
    ...probe,
    unavailable: () =>
      probe.unavailable?.() ??
      (hasVolume() ? undefined : `no container of ${service} with a local volume runs`),
  };
}

function isPredecessor(other: Task, task: Task): boolean {
  const isSameSlot = other.slot === task.slot && (task.slot > 0 || other.nodeId === task.nodeId);
  // A task whose container was gone after a restart of the daemon has only the message of its last step.
  const hasRun = other.status.container !== undefined || other.status.message === 'started';
  return isSameSlot && other.meta.createdAt < task.meta.createdAt && hasRun;
}

/** An anonymous volume is new for each container. */
function usesVolume({ spec }: Task, { source, target }: Mount): boolean {
  const mount = spec.container.mounts.find((each) => each.target === target);
  const isTemplate = mount?.source.includes('{{') === true && !mount.source.includes('.Task.ID');
  return mount?.source === source || isTemplate;
}

function localVolumes({ container: { mounts, image, config } }: RunningContainer): readonly Mount[] {
  const side = image.server === undefined ? [] : sideVolumes(image.server, [...config.cmd, ...config.env]);
  return mounts.filter(
    ({ type, driver, target }) =>
      type === 'volume' &&
      (driver === '' || driver === 'local') &&
      (!side.includes(target) || config.mounts.some((own) => own.target === target)),
  );
}

/** The data directory of a well-known server that ends with its container. A config or a bind mount may have settings that move it. */
function ownDataDirectory({ task, container: { mounts, config } }: RunningContainer): string | undefined {
  const { image, configs } = task.spec.container;
  if (configs.length > 0 || mounts.some(({ type }) => type === 'bind')) return undefined;
  const targets = mounts.map(({ target }) => target);
  return unmountedData(image, [...config.cmd, ...config.env], targets);
}

export function lossText({ task, machine }: Reader, target: string): string {
  return `${taskName(task, machine)} on ${machine} does not have the data that was written to ${target}`;
}
