// The probe of `SERVICE keeps its data` for a service whose program says where its data is. It writes nothing, so it
// does not change the run: a container has the data if it mounts a place in which the service has had it.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { ServiceProgram } from '../../../simulation/model/images/service-program.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { tasksBeforeMove } from '../../observe/first-tasks.ts';
import { ContainerTracker, type RunningContainer, runsOn } from '../../observe/running.ts';
import { lastingMountAt, lossText, moveText, type Reader } from './keeps-data.ts';
import { inputsOf, type Probe } from './probe.ts';

/** The files of one container, or a volume or directory. A volume that is created anew is another place. */
type DataPlace =
  | Reader
  | { readonly machine: string; readonly source: string; readonly createdAt: number | undefined };

export interface ProgramDataState {
  readonly kind: 'program data';
  /** The slots that have had a container. The first container of a slot brings its data. */
  readonly slots: Set<string>;
  /** Where the data is, by its path in the container. */
  readonly places: Map<string, DataPlace[]>;
  /** The tasks of its cluster that have a copy of the data that is in no mount. */
  readonly holders: Set<string>;
}

/** A container that runs without the data, or has ended with it. */
export interface DataLoss {
  readonly path: string;
  readonly running: Reader;
}

type Lack = DataLoss & { readonly running: RunningContainer };

export interface DataProbe extends Probe {
  readonly losses: () => readonly DataLoss[];
}

export function programDataProbe(
  service: string,
  { data, peers }: ServiceProgram,
  swarm: Swarm,
  saved?: ProgramDataState,
): DataProbe {
  const tracker = ContainerTracker.of(swarm);
  const state: ProgramDataState = saved ?? {
    kind: 'program data',
    slots: new Set(),
    places: new Map(data.map((path) => [path, []])),
    holders: new Set(),
  };
  const { slots, places, holders } = state;
  let version = -1;
  let current: readonly DataLoss[] = [];

  const lossesOf = (running: RunningContainer): readonly Lack[] => {
    const slot = taskName(running.task, running.machine);
    if (!slots.has(slot)) for (const [path, known] of places) known.push(placeOf(running, path, swarm));
    slots.add(slot);
    return data.flatMap((path) =>
      places
        .get(path)
        ?.some((place) =>
          'task' in place
            ? place.task.id === running.task.id
            : equalData(place, placeOf(running, path, swarm)),
        )
        ? []
        : { path, running },
    );
  };

  /** A member gets a copy if it runs beside one that has a copy, and is not being stopped. */
  const copyAmongPeers = (): void => {
    const members = peers.flatMap((peer) => tracker.list(peer));
    if (
      holders.size > 0 &&
      !members.some(({ task, container }) => holders.has(task.id) && !container.stopping)
    )
      return;
    for (const member of members) holders.add(member.task.id);
  };

  /** With volumes, a minority gets its data back from the others.  */
  const isRestored = ({ running, path }: Lack, all: readonly DataLoss[]): boolean =>
    lastingMountAt(running, path, swarm) === undefined
      ? holders.has(running.task.id)
      : slots.size - all.filter((loss) => loss.path === path).length >= majority(slots.size);

  /** Such data does not wait for its machine. A frozen machine still has its containers. */
  const endedWithContainers = (): readonly DataLoss[] => {
    const exists = ({ task, machine }: Reader): boolean =>
      swarm.world.isPaused(machine) || runsOn(swarm.world, machine, task.id);
    return [...places].flatMap(([path, known]) =>
      known.flatMap((place) => ('task' in place && !exists(place) ? { path, running: place } : [])),
    );
  };

  const losses = (): readonly DataLoss[] => {
    if (version === tracker.version) return current;
    version = tracker.version;
    const all = tracker.list(service).flatMap(lossesOf);
    copyAmongPeers();
    current = peers.length === 0 ? all : all.filter((loss) => !isRestored(loss, all));
    if (peers.every((peer) => tracker.list(peer).length === 0))
      current = [...current, ...endedWithContainers()];
    return current;
  };

  losses();
  return {
    state,
    inputs: inputsOf(tracker),
    losses,
    unavailable: () =>
      losses().length === 0 && slots.size === 0 ? `no container of ${service} has run` : undefined,
    holds: () => losses().length === 0,
    found: () => {
      const [loss] = losses();
      return loss === undefined
        ? `${service} has its data`
        : lossText(loss.running, loss.path === '/' ? 'its container' : loss.path);
    },
    unconfirmed: () => {
      const left = tasksBeforeMove(swarm, service).find(({ task, machine }) =>
        slots.has(taskName(task, machine)),
      );
      if (left !== undefined && data.length > 0 && peers.length === 0) return moveText(left);
      if (tracker.list(service).length > 0) return undefined;
      const [path] = [...places].find(([, known]) => known.every((place) => isGone(place, swarm))) ?? [];
      return path && `the data that ${service} wrote to ${path} no longer exists`;
    },
  };
}

function placeOf(running: RunningContainer, path: string, swarm: Swarm): DataPlace {
  const { task, machine } = running;
  const { source } = lastingMountAt(running, path, swarm) ?? {};
  return source === undefined
    ? { task, machine }
    : { machine, source, createdAt: creationOf(machine, source, swarm) };
}

function creationOf(machine: string, volume: string, swarm: Swarm): number | undefined {
  return swarm.memoryOf(machine)?.volumeInfo.get(volume)?.createdAt;
}

/** Whether a volume was removed, or its disk wiped. A machine that is off still has its volumes. */
function isGone(place: DataPlace, swarm: Swarm): boolean {
  if ('task' in place || swarm.memoryOf(place.machine) === undefined) return false;
  return creationOf(place.machine, place.source, swarm) !== place.createdAt;
}
