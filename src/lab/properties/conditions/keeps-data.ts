// The probe of `SERVICE keeps its data`. `DataObserver` records where each task slot has written its data (the data's
// *home*), and reports a *lack* when a later task starts without that data. It also reports a *conflict*: two database
// servers on one data directory. A conflict still counts after it has ended, because the data may be corrupt.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ServiceMode } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { DataLack, Homes, HomesHistory } from '../../observe/data/homes.ts';
import { describedData } from '../../observe/data/mounts.ts';
import { type DataAccess, DataObserver, type Writers } from '../../observe/data/observer.ts';
import { conflictText } from '../../observe/data/servers.ts';
import { awaitedMachines } from '../../observe/harm.ts';
import { servicePrograms } from '../../observe/programs.ts';
import { ContainerTracker, runsOn } from '../../observe/running.ts';
import { inputsOf, type Probe } from './probe.ts';
import { serviceProbe } from './recorded.ts';

export interface DataState {
  readonly kind: 'data';
  readonly history: HomesHistory;
  /** For a clustered program, the tasks that hold a copy of the data that is kept outside mounts. */
  readonly holders: Set<string>;
  readonly mode: ServiceMode | undefined;
  /** The conflicts that had ended when the property was stated. */
  readonly endedConflicts: readonly Writers[];
  /** Whether the service has had testable data. That stays true while a new service of its name has not started. */
  readonly hasHadData: boolean;
}

/** A container that runs without the data of `home`, or whose end has destroyed that data. */
type Lack = Pick<DataLack, 'home' | 'task' | 'machine'>;

export interface DataProbe extends Probe {
  readonly losses: () => readonly Lack[];
}

/** The probe for `lab wait` and `lab expect`, which covers the whole run so far. */
export function dataHistoryProbe(service: string, swarm: Swarm): Probe {
  const { holds, found, unavailable } = dataProbe(service, swarm, DataObserver.of(swarm.world));
  const probe = serviceProbe(service, swarm, { holds, found });
  const tracker = ContainerTracker.of(swarm);
  const absence = (): string | undefined =>
    tracker.list(service).length === 0 ? `no container of ${service} runs` : unavailable?.();
  return { ...probe, unavailable: () => probe.unavailable?.() ?? absence() };
}

/** The probe for a property, which covers the data that the service has from now on. */
export function dataPropertyProbe(service: string, swarm: Swarm, saved?: DataState): Probe {
  const observer = DataObserver.of(swarm.world);
  const homes = observer.homesFromNow(service, saved?.history);
  const endedConflicts = observer
    .conflictsOf(service)
    .filter(
      (servers) => servers.filter(({ task, machine }) => runsOn(swarm.world, machine, task.id)).length < 2,
    );
  return dataProbe(service, swarm, observer, homes, saved ?? { endedConflicts });
}

/** The probe for a property that counts as stated before the first command. A loss counts even if the data returned. */
export function retroactiveDataProbe(service: string, swarm: Swarm, saved?: DataState): Probe {
  const observer = DataObserver.of(swarm.world);
  const earlier = observer.history.losses.filter(({ home }) => home.service === service);
  const probe = dataProbe(service, swarm, observer, observer.homes, saved, earlier);
  return Object.assign(probe, { hasHeld: observer.homesOf(service).length > 0 });
}

/** @param earlier losses that count although their tasks have ended */
export function dataProbe(
  service: string,
  swarm: Swarm,
  observer: DataObserver,
  tracked: Homes = observer.homes,
  saved: Partial<DataState> = {},
  earlier: readonly DataLack[] = [],
): DataProbe {
  const { world } = swarm;
  const tracker = ContainerTracker.of(swarm);
  const { holders = new Set<string>(), endedConflicts = [] } = saved;
  let { mode, hasHadData = false } = saved;
  const changes = {
    get version(): number {
      return tracker.version + observer.version;
    },
  };
  let version = -1;
  let current: readonly Lack[] = [];
  const isDescribed = (): boolean => describedData(world, service).length > 0;
  const homes = (): readonly DataAccess[] => tracked.of(service);

  /** If a service has essential data, ignore its other files that are in no volume, such as a cache. */
  const matters = ({ home }: Lack): boolean =>
    home.isEssential || home.source !== '' || !homes().some(({ isEssential }) => isEssential);

  /** A cluster member gets a copy of the data if it runs beside a member that has one, and is not being stopped. */
  const copyAmong = (peers: readonly string[]): void => {
    const members = peers.flatMap((peer) => tracker.list(peer));
    if (
      holders.size === 0 ||
      members.some(({ task, container }) => holders.has(task.id) && !container.stopping)
    )
      for (const { task } of members) holders.add(task.id);
  };

  /** If the members have volumes, a minority that has lost its data gets it back from the majority. */
  const isRestored = ({ home: { path, source }, task }: Lack, all: readonly Lack[]): boolean => {
    if (source === '') return holders.has(task.id);
    const slots = new Set(homes().map(({ slot }) => slot)).size;
    return slots - all.filter(({ home }) => home.path === path).length >= majority(slots);
  };

  /** Data that was only in a container is lost when that container ends. A frozen machine still has its containers. */
  const endedWithContainers = (): readonly Lack[] =>
    homes()
      .filter(
        ({ source, task, machine }) =>
          source === '' && !world.isPaused(machine) && !runsOn(world, machine, task.id),
      )
      .map((home) => ({ home, task: home.task, machine: home.machine }));

  const describedLosses = (all: readonly DataLack[]): readonly Lack[] => {
    const { peers = [] } = servicePrograms(world).get(service) ?? {};
    // The replicas of a described program are taken to be interchangeable.
    const lacks = all.filter(({ finds }) => finds !== 'data of another replica');
    copyAmong(peers);
    return [
      ...lacks.filter((lack) => peers.length === 0 || !isRestored(lack, lacks)),
      ...(peers.every((peer) => tracker.list(peer).length === 0) ? endedWithContainers() : []),
    ];
  };

  const losses = (): readonly Lack[] => {
    if (version === changes.version + world.struck) return current;
    version = changes.version + world.struck;
    mode = swarm.state()?.findByName('service', service)?.spec.mode ?? mode;
    const lacks = tracked.mayLack ? tracker.list(service).flatMap(({ task }) => tracked.lacksOf(task)) : [];
    const all = [...earlier, ...lacks];
    current = isDescribed() ? describedLosses(all) : all.filter(matters);
    return current;
  };

  const conflict = (): Writers | undefined =>
    observer.conflictsOf(service).findLast((servers) => !endedConflicts.includes(servers));
  const holds = (): boolean => losses().length === 0 && conflict() === undefined;

  /** The data of each slot whose last task has ended and was not replaced, although the service needs that data. */
  const unread = (): readonly DataAccess[] => {
    const state = swarm.state();
    const wanted = state === undefined ? mode : state.findByName('service', service)?.spec.mode;
    const running = new Set(tracker.list(service).map(({ task }) => task.id));
    return homes().flatMap((home) => {
      const { task, machine } = tracked.lastOf(home.slot) ?? home;
      if (running.has(task.id) || !matters({ home, task, machine })) return [];
      const isAway = !world.isUp(machine) || world.isPaused(machine);
      if (!isAway && state?.get('task', task.id)?.status.state === TaskState.Complete) return [];
      const isMissed =
        wanted?.kind === 'replicated'
          ? running.size < wanted.replicas
          : wanted?.kind === 'global' && (isAway || running.size === 0);
      return isMissed ? { ...home, machine } : [];
    });
  };

  losses();
  return {
    get state(): DataState {
      return { kind: 'data', history: tracked.history, holders, mode, endedConflicts, hasHadData };
    },
    inputs: inputsOf(changes),
    losses,
    unavailable: () => {
      hasHadData ||= homes().some(isTestable);
      if (hasHadData || !holds()) return undefined;
      return `no container of ${service} ${isDescribed() ? '' : 'with a local volume '}has run`;
    },
    holds,
    found: () => {
      const [[loss], servers] = [losses(), conflict()];
      if (loss !== undefined) return lossText(loss);
      return servers === undefined ? `${service} has its data` : conflictText(servers);
    },
    unconfirmed: () => {
      for (const home of isDescribed() ? [] : unread()) {
        const { slot, machine, source } = home;
        if (source === '') return `the data of ${slot} on ${machine} is lost with its container`;
        // A service that waits for its machine or for a leader is down, and its data is still there.
        if (swarm.leader() !== undefined && !awaitedMachines(swarm, service).includes(machine))
          return `${slot} does not run again, so the data that it had on ${machine} cannot be read`;
      }
      // A service without tasks still needs its volumes.
      const state = swarm.state();
      if (tracker.list(service).length > 0 || (state && !state.findByName('service', service)))
        return undefined;
      const gone = homes().find((home) => home.source !== '' && observer.fateOf(home) !== 'kept');
      return gone && `the data that ${gone.slot} wrote to ${gone.source} on ${gone.machine} no longer exists`;
    },
  };

  /** Whether a loss of this data can be detected. The data of volume plugins is not simulated. */
  function isTestable({ mount }: DataAccess): boolean {
    return isDescribed() || (mount?.type !== 'cluster' && ['', 'local'].includes(mount?.driver ?? ''));
  }
}

function lossText({ home, task, machine }: Lack): string {
  const slot = taskName(task, machine);
  if (slot !== home.slot)
    return `${home.service} has moved, and does not have the data that it had on ${home.machine}`;
  const place = home.path === '/' ? 'its container' : home.path;
  return `${slot} on ${machine} does not have the data that was written to ${place}`;
}
