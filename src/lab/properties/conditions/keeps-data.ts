// The probes of `SERVICE keeps its data`. Only local volumes are checked: the simulator does not hold the
// data of volume plugins.

import { volumeEntries } from '../../../simulation/cluster/daemon/volume-files.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { millisecond } from '../../../simulation/model/duration.ts';
import { sideVolumes, unmountedData } from '../../../simulation/model/images/known-images.ts';
import type { ServiceProgram } from '../../../simulation/model/images/service-program.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount, ServiceMode } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { backingOf, type VolumeBacking } from '../../../simulation/model/volume-options.ts';
import { firstTaskLike, tasksBeforeMove, volumeOfNode } from '../../observe/first-tasks.ts';
import { awaitedMachines } from '../../observe/harm.ts';
import { servicePrograms } from '../../observe/programs.ts';
import { ContainerTracker, type RunningContainer } from '../../observe/running.ts';
import type { Probe } from './probe.ts';
import { serviceProbe } from './recorded.ts';

/** Longer than a healthy disk takes to sync. */
const syncTime = 100 * millisecond;

/** A task and its machine. */
export type Reader = Pick<RunningContainer, 'task' | 'machine'>;

/** What the first container of a slot has written to one of its volumes. */
interface Marker {
  readonly slot: string;
  readonly target: string;
  readonly volume: string;
  /** The task that last had it. */
  reader: Reader;
  /** Virtual time, microseconds. */
  readonly writtenAt: number;
  /** When its volume was created. Undefined if that was so recently that a crash may lose the volume too. */
  readonly volumeCreatedAt: number | undefined;
  /** Its volume is anonymous or in memory, so no later container can find it. */
  readonly endsWithContainer: boolean;
  /** Its container has ended before it could reach the disk. */
  isUnsynced?: boolean;
}

export interface MarkerState {
  readonly kind: 'markers';
  /** By their keys in the volumes. */
  readonly markers: Map<string, Marker>;
  /** The first task of each slot whose data is in no mount. */
  readonly unmounted: Map<string, string>;
  mode?: ServiceMode | undefined;
  loss?: string | undefined;
}

/** The paths that `lab program` has named. */
export function describedData(program: ServiceProgram | undefined): readonly string[] {
  return program === undefined ? [] : [...program.data, ...program.sharedData];
}

/**
 * For a property: the first container of each slot writes a marker to its volumes, and every later one must
 * find it.
 */
export function dataMarkerProbe(service: string, swarm: Swarm, saved?: MarkerState): Probe {
  const tracker = ContainerTracker.of(swarm);
  const memory: MarkerState = saved ?? { kind: 'markers', markers: new Map(), unmounted: new Map() };
  const { markers } = memory;
  let checked = saved === undefined ? [] : tracker.list(service);
  const isRunning = ({ task }: Reader): boolean =>
    tracker.list(service).some((each) => each.task.id === task.id);
  const isStillOn = (machine: string, key: string): boolean => {
    const volumes = swarm.memoryOf(machine)?.volumes;
    return volumes === undefined || [...volumes.values()].some((entries) => entries.has(key));
  };
  const holds = (): boolean => {
    if (tracker.list(service) !== checked) {
      checked = tracker.list(service);
      memory.mode = swarm.state()?.findByName('service', service)?.spec.mode ?? memory.mode;
      for (const marker of markers.values())
        marker.isUnsynced ||= swarm.world.now - marker.writtenAt < syncTime && !isRunning(marker.reader);
      [memory.loss] = checked.flatMap((running) =>
        lostPaths(running, memory, swarm).map((path) => lossText(running, path)),
      );
    }
    return markers.size > 0 && memory.loss === undefined;
  };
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
      for (const [key, { slot, reader, endsWithContainer }] of markers) {
        if (isRunning(reader) || !isMissed(reader, current, running.length, swarm)) continue;
        const { machine } = reader;
        // A service that waits for its machine is down, and its data is still there.
        const isWaiting = awaitedMachines(swarm, service).includes(machine) && isStillOn(machine, key);
        if (!isWaiting)
          return `${slot} does not run again, so the data that it had on ${machine} cannot be read`;
        if (endsWithContainer || memory.unmounted.has(slot))
          return `the data of ${slot} on ${machine} is lost with its container`;
      }
      if (current === undefined) return undefined;
      return running.length === 0 ? lossByRemoval(memory, swarm) : lossByMove(service, memory, swarm);
    },
  };
}

/**
 * A service that is scaled to 0 still needs its volumes. Removing one deletes its files only if they are on
 * the disk.
 */
function lossByRemoval({ markers }: MarkerState, swarm: Swarm): string | undefined {
  for (const [key, { slot, volume, reader, isUnsynced }] of markers) {
    const info = firstTaskLike(swarm, reader.task)?.volumes.get(volume);
    if (info === undefined || backingOf(info).kind !== 'disk' || isUnsynced) continue;
    const { machine } = reader;
    if (swarm.memoryOf(machine) !== undefined && !volumeEntries(swarm.world, machine, volume)?.has(key))
      return `the data that ${slot} wrote to the volume ${volume} on ${machine} no longer exists`;
  }
  return undefined;
}

/** A global service gets new slots when it moves, and one of them must find the markers of the old ones. */
function lossByMove(service: string, { markers }: MarkerState, swarm: Swarm): string | undefined {
  const left = tasksBeforeMove(swarm, service).map(({ machine }) => machine);
  const volumes = ContainerTracker.of(swarm)
    .list(service)
    .flatMap((each) =>
      localVolumes(each).map(({ source }) => volumeEntries(swarm.world, each.machine, source)),
    );
  for (const [key, { reader }] of markers) {
    if (left.includes(reader.machine) && !volumes.some((entries) => entries?.has(key)))
      return moveText(reader);
  }
  return undefined;
}

/** Writes the markers that the slot of a container lacks. @returns the paths at which it misses what the slot had */
function lostPaths(
  running: RunningContainer,
  { markers, unmounted }: MarkerState,
  swarm: Swarm,
): readonly string[] {
  const { task, machine } = running;
  const slot = taskName(task, machine);
  const volumes = localVolumes(running);
  for (const mount of volumes) {
    const key = `promised/${slot}:${mount.target}`;
    const marker = markers.get(key);
    if (marker === undefined || wasOnlyMarkerLost(marker, machine, mount, swarm))
      markers.set(key, writeMarker(key, running, mount, swarm));
  }
  const lost: string[] = [];
  for (const [key, marker] of markers) {
    if (marker.slot !== slot) continue;
    const isOnItsWay = marker.writtenAt === swarm.world.now;
    marker.reader = { task, machine };
    marker.isUnsynced = false;
    // An update may have moved the volume to another path.
    const inPlace = volumes.filter(({ target }) => target === marker.target);
    const searched = inPlace.length > 0 ? inPlace : volumes;
    if (searched.some(({ source }) => volumeEntries(swarm.world, machine, source)?.has(key))) continue;
    if (!isOnItsWay) lost.push(marker.target);
  }
  const path = ownDataDirectory(running);
  if (path === undefined) return lost;
  if (!unmounted.has(slot)) unmounted.set(slot, task.id);
  return unmounted.get(slot) === task.id ? lost : [...lost, path];
}

/** A crash in the moment of the write loses the marker. The data of the service is still there, if its volume is. */
function wasOnlyMarkerLost(marker: Marker, machine: string, { source }: Mount, swarm: Swarm): boolean {
  if (!marker.isUnsynced || marker.endsWithContainer) return false;
  const createdAt = swarm.memoryOf(machine)?.volumeInfo.get(source)?.createdAt;
  return (
    marker.reader.machine === machine &&
    marker.volume === source &&
    (marker.volumeCreatedAt ?? createdAt) === createdAt
  );
}

function writeMarker(key: string, { task, machine }: Reader, mount: Mount, swarm: Swarm): Marker {
  const { world } = swarm;
  const { source: volume, target } = mount;
  if (volumeEntries(world, machine, volume)?.has(key) !== true)
    world.inject({
      kind: 'command',
      host: machine,
      body: { kind: 'node.write', volume, key, value: 'kept' },
    });
  const info = swarm.memoryOf(machine)?.volumeInfo.get(volume);
  const isOnDisk = info !== undefined && world.now - info.createdAt >= syncTime;
  return {
    slot: taskName(task, machine),
    target,
    volume,
    reader: { task, machine },
    writtenAt: world.now,
    volumeCreatedAt: isOnDisk ? info.createdAt : undefined,
    endsWithContainer: !usesVolume(task, mount) || backingOf(info ?? mount).kind === 'tmpfs',
  };
}

/**
 * Whether a container that has ended leaves data behind that its service still needs. One that has done its
 * work does not.
 */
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
 * For `lab wait` and `lab expect`, which have written no markers: a container has its data if the first task
 * of its slot, and those in the task history, used the same export of a file server, or the same named volume
 * on the same node and that has not been created again.
 */
export function dataHistoryProbe(service: string, swarm: Swarm): Probe {
  const tracker = ContainerTracker.of(swarm);
  /** A volume keeps its first options, so the machine's volume counts before the task's mount. */
  const backingFor = ({ nodeId }: Task, mount: Mount): VolumeBacking =>
    backingOf(volumeOfNode(swarm, nodeId, mount.source) ?? mount);
  const isRecreated = (task: Task, { source }: Mount): boolean => {
    const createdAt = firstTaskLike(swarm, task)?.volumes.get(source)?.createdAt;
    return createdAt !== undefined && createdAt !== volumeOfNode(swarm, task.nodeId, source)?.createdAt;
  };
  const hasDataOf = (earlier: Task, task: Task, mount: Mount): boolean => {
    const backing = backingFor(task, mount);
    if (backing.kind === 'tmpfs') return false;
    const target = earlierTarget(earlier, task, mount);
    if (backing.kind !== 'share') {
      const isLost = backing.kind === 'disk' && isRecreated(task, mount);
      return earlier.nodeId === task.nodeId && usesVolume(earlier, { ...mount, target }) && !isLost;
    }
    const earlierMount = earlier.spec.container.mounts.find((each) => each.target === target);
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
      earlier.push(...tasksBeforeMove(swarm, service).map((each) => each.task));
      const lost = localVolumes(container).find((mount) =>
        earlier.some((other) => !hasDataOf(other, task, mount)),
      );
      if (lost !== undefined) return lossText(container, lost.target);
      const [path] = earlier.flatMap((other) => pathsLeftBehind(other, container, swarm));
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

/** Where an earlier task had data that no mount of this container gives it. */
function pathsLeftBehind(earlier: Task, running: RunningContainer, swarm: Swarm): readonly string[] {
  const { task } = running;
  const { data = [], peers = [] } = servicePrograms(swarm.world).get(task.serviceAnnotations.name) ?? {};
  const own = [ownDataDirectory(running) ?? []].flat();
  if (peers.length > 0) return own;
  const isLost = (path: string): boolean =>
    earlier.nodeId !== task.nodeId || lastingMountAt(running, path, swarm) === undefined;
  if (data.length > 0) return [...own, ...data.filter(isLost)];
  const isDropped = ({ type, source, target, readOnly }: Mount): boolean =>
    type === 'volume' &&
    !readOnly &&
    task.spec.container.mounts.every((mount) => mount.source !== source && mount.target !== target);
  return [...own, ...earlier.spec.container.mounts.filter(isDropped).map(({ target }) => target)];
}

/** The innermost mount that contains a path, unless its files end with the container. */
export function lastingMountAt(
  { task, container: { mounts, config } }: RunningContainer,
  path: string,
  swarm: Swarm,
): Mount | undefined {
  const [mount] = mounts
    .filter(({ target }) => `${path}/`.startsWith(`${target.replace(/\/$/, '')}/`))
    .sort((a, b) => b.target.length - a.target.length);
  if (mount === undefined || mount.source === '') return undefined;
  const isSame = ({ source }: Mount): boolean => source === mount.source;
  if (!config.mounts.some(isSame)) return undefined;
  if (backingOf(mount).kind !== 'tmpfs') return mount;
  // A volume in memory keeps its files only while another container mounts it.
  const isExclusive = swarm
    .state()
    ?.list('service')
    .every(({ id, spec }) => id === task.serviceId || !spec.task.container.mounts.some(isSame));
  return isExclusive ? undefined : mount;
}

function isPredecessor(other: Task, task: Task): boolean {
  const isSameSlot = other.slot === task.slot && (task.slot > 0 || other.nodeId === task.nodeId);
  // A task whose container was gone after a restart of the daemon has only the message of its last step.
  const hasRun = other.status.container !== undefined || other.status.message === 'started';
  return isSameSlot && other.meta.createdAt < task.meta.createdAt && hasRun;
}

/** Where an earlier task had the data of a mount. An update may have moved its volume to a path that had none. */
function earlierTarget({ spec }: Task, task: Task, { target }: Mount): string {
  const { mounts } = spec.container;
  const now = task.spec.container.mounts;
  if (mounts.some((each) => each.target === target)) return target;
  const source = now.find((each) => each.target === target)?.source;
  return mounts.find((each) => each.source === source)?.target ?? target;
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

/**
 * The data directory of a well-known server that ends with its container. A config or a bind mount may have
 * settings that move it.
 */
function ownDataDirectory({ task, container: { mounts, config } }: RunningContainer): string | undefined {
  const { image, configs } = task.spec.container;
  if (configs.length > 0 || mounts.some(({ type }) => type === 'bind')) return undefined;
  const targets = mounts.filter(({ type }) => type !== 'tmpfs').map(({ target }) => target);
  return unmountedData(image, [...config.cmd, ...config.env], targets);
}

export function lossText({ task, machine }: Reader, target: string): string {
  return `${taskName(task, machine)} on ${machine} does not have the data that was written to ${target}`;
}

export function moveText({ task, machine }: Reader): string {
  return `${task.serviceAnnotations.name} has moved, and does not have the data that it had on ${machine}`;
}
