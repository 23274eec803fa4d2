// The one observer of the data of services. It notes where each container has its data when it starts, and so knows
// which machine has the data, whether a task has started without it, whether it has two writers, and whether it is gone.
// A slot's data is where its first task had it. A service that is created again under the same name needs that data too.

import { entriesAt } from '../../../simulation/cluster/daemon/volume-files.ts';
import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { NodeMemory, SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isInitialFile } from '../../../simulation/model/images/known-images.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { distinctBy, groupsOf } from '../../base/groups.ts';
import { allowedMachinesOf } from '../allowed-machines.ts';
import { quorumCause } from '../cause/votes.ts';
import { runningContainersOn, runsOn } from '../running.ts';
import { type DataMount, dataMountsOf, describedData, needsOwnFiles } from './mounts.ts';

/** The files that one task has had at one path. */
export interface DataAccess extends DataMount {
  readonly service: string;
  /** Such as `db.1`. */
  readonly slot: string;
  readonly task: Task;
  readonly machine: string;
  /** When its container started, in microseconds of virtual time. */
  readonly at: number;
  /** Equal for two tasks that see the same files. A volume that is created again is another copy. */
  readonly copy: string;
  /** The names of the files that it found. */
  readonly files: readonly string[];
  /** The replicas that the service wanted. Infinite if it has a task for each machine. */
  readonly replicas: number;
}

/** A task has started without the data of its slot. */
export interface DataLoss {
  /** The task that first had the data. */
  readonly home: DataAccess;
  readonly task: Task;
  readonly machine: string;
  readonly at: number;
  /** The volume had been removed, or its disk erased. */
  readonly wasGone: boolean;
  /** What the task finds instead. `newer data`: the files of an earlier task that had also started without the data. */
  readonly finds: 'nothing' | 'newer data' | 'data of another replica';
}

/** Containers that have written to one copy at the same time, in the order of their starts. */
export type Writers = readonly [DataAccess, DataAccess, ...DataAccess[]];

export type DataFate = 'kept' | 'ends with its container' | 'volume removed' | 'disk erased';

export function isGone(fate: DataFate): boolean {
  return fate === 'disk erased' || fate === 'volume removed';
}

/** Plain data, so that an observer can continue in a copy of the world. */
export interface DataHistory {
  readonly accesses: DataAccess[];
  /** For each slot and path, the first access, which says where the data is. */
  readonly homes: DataAccess[];
  readonly losses: DataLoss[];
  readonly overlaps: Writers[];
  /** The IDs of the tasks with data whose node the managers have marked as down. */
  readonly stranded: Set<string>;
  /** By machine, how often its disk was erased. */
  readonly wipes: Map<string, number>;
}

/** What has happened to the data at one path of one service since the observer was made, for the judge of a change. */
export interface DataUse
  extends Pick<DataAccess, 'service' | 'path' | 'source' | 'isEssential' | 'replicas'> {
  /** The machines that have had the data. Empty if all machines share it. */
  readonly machines: ReadonlySet<string>;
  /** The tasks that have started without the data of their slot, as the old machine and the new one. */
  readonly moves: ReadonlyMap<string, string>;
  /** The most separate copies that were in use at one time. */
  readonly copies: number;
  /** The most containers that have used one copy at one time. */
  readonly writers: number;
  /** The same, counting only the containers of this service. */
  readonly ownWriters: number;
}

type Peaks = Pick<DataUse, 'copies' | 'writers' | 'ownWriters'>;

const noPeaks: Peaks = { copies: 0, writers: 0, ownWriters: 0 };

export function keyOf({ service, path }: Pick<DataUse, 'service' | 'path'>): string {
  return `${service} ${path}`;
}

const observers = new WeakMap<SwarmWorld, DataObserver>();

export class DataObserver {
  readonly #world: SwarmWorld;
  readonly #covers: (service: string) => boolean;
  #history: DataHistory;
  /** By task ID. */
  readonly #accesses = new Map<string, DataAccess[]>();
  /** The homes by slot. */
  readonly #homes = new Map<string, readonly DataAccess[]>();
  /** The last writer of each overlap. */
  #overlapping = new Set<DataAccess | undefined>();
  /** By service, the paths that its program named when its first task started. */
  readonly #described = new Map<string, string>();
  readonly #peaks = new Map<string, Peaks>();
  /** By copy, the accesses whose containers may still run, in the order of their starts. */
  readonly #open = new Map<string, DataAccess[]>();
  /** The same accesses by service and path. */
  readonly #openAtPath = new Map<string, Set<DataAccess>>();
  /** By slot and path. */
  readonly #latest = new Map<string, DataAccess>();
  /** Every copy that a task has had. Most starts on another machine find a new copy, which then needs no search. */
  readonly #copies = new Set<string>();
  /** How many accesses are older than the observer. */
  #inherited = 0;

  /** The observer of the whole run. In a world that has run before, it begins with the task history of the managers. */
  static of(world: SwarmWorld): DataObserver {
    const observer = observers.get(world) ?? new DataObserver(world, { hasTaskHistory: true });
    observers.set(world, observer);
    return observer;
  }

  /** Without `history` or `hasTaskHistory`, the data is taken to be where the running containers have it. */
  constructor(
    world: SwarmWorld,
    options: {
      readonly covers?: (service: string) => boolean;
      readonly history?: DataHistory | undefined;
      readonly hasTaskHistory?: boolean;
    } = {},
  ) {
    this.#world = world;
    this.#covers = options.covers ?? (() => true);
    this.#history = {
      accesses: [],
      homes: [],
      losses: [],
      overlaps: [],
      stranded: new Set(),
      wipes: new Map(),
    };
    if (options.hasTaskHistory) this.#noteEndedTasks();
    this.continueFrom(options.history ?? this.#history);
    world.watch({
      isFirst: true,
      handledKinds: ['agent.container', 'manager.reactor'],
      handled: (event) => this.#handled(event),
    });
  }

  /** Takes over the history of the world of which this one is a copy. */
  continueFrom({ accesses, homes, losses, overlaps, stranded, wipes }: DataHistory): void {
    this.#history = {
      accesses: [...accesses],
      homes: [...homes],
      losses: [...losses],
      overlaps: [...overlaps],
      stranded: new Set(stranded),
      wipes: new Map(wipes),
    };
    this.#accesses.clear();
    this.#open.clear();
    this.#openAtPath.clear();
    this.#latest.clear();
    this.#homes.clear();
    for (const all of groupsOf(homes, ({ slot }) => slot)) this.#homes.set(all[0].slot, all);
    this.#overlapping = new Set(overlaps.map((all) => all.at(-1)));
    for (const access of accesses) this.#index(access);
    // Slots that have shared a volume gain no writer when one of them returns to it.
    for (const all of overlaps) {
      const slots = distinctBy(all, ({ slot }) => slot);
      for (const access of distinctBy(all, keyOf)) this.#raisePeaks(access, 0, slots);
    }
    this.#noteRunning();
    this.#inherited = this.#history.accesses.length;
  }

  /** An observer of a copy of the world, which knows what has happened so far. */
  fork(copy: SwarmWorld): DataObserver {
    return new DataObserver(copy, { covers: this.#covers, history: this.#history });
  }

  get history(): DataHistory {
    return this.#history;
  }

  /** Where the slots of a service have their data. */
  homesOf(service: string): readonly DataAccess[] {
    return this.#history.homes.filter((home) => home.service === service);
  }

  accessesOf({ id }: Task): readonly DataAccess[] {
    return this.#accesses.get(id) ?? [];
  }

  /** The data that a task has started without. */
  lossesOf({ id }: Task): readonly DataLoss[] {
    return this.#history.losses.filter(({ task }) => task.id === id);
  }

  /** Whether the files of an access still exist. A machine that is off keeps its volumes. */
  fateOf({ source, mount, machine, copy, isShared, task }: DataAccess): DataFate {
    if (source === '' || mount === undefined) return 'ends with its container';
    if (isShared) return 'kept';
    if (!copy.startsWith(this.#diskOf(machine))) return 'disk erased';
    const isUnknown = this.#memoryOf(machine) === undefined;
    return isUnknown || copy === this.#copyOf({ source, mount, isShared, path: '' }, task, machine)
      ? 'kept'
      : 'volume removed';
  }

  /** Whether the slot of an access still needs its data. A service that is scaled to 0 does. */
  isNeeded({ service, task }: DataAccess): boolean {
    const state = SwarmView.of(this.#world).state();
    const found = state?.findByName('service', service);
    if (state === undefined || found === undefined) return state === undefined;
    const { mode } = found.spec;
    // A global service has its own volume on each machine, and needs none for a machine that it has lost.
    if (mode.kind !== 'replicated') return needsOwnFiles(task);
    return (
      mode.replicas === 0 ||
      state
        .tasksOfService(found.id)
        .some((each) => each.slot === task.slot && each.desiredState < TaskState.Remove)
    );
  }

  get uses(): readonly DataUse[] {
    const { accesses } = this.#history;
    return groupsOf(accesses, keyOf).map((all) => {
      const [{ service, path, source, isEssential }] = all;
      const moves = new Map<string, string>();
      const [copies, lastOfSlot] = [new Set<string>(), new Map<string, DataAccess>()];
      const inUse = new Set(new Map(all.map(({ slot, copy }) => [slot, copy])).values());
      for (const access of all) {
        const { slot, copy, machine, task } = access;
        const last = lastOfSlot.get(slot);
        // Data that is gone cannot be left behind, and replicas that exchange their volumes leave none behind.
        const isMove = this.lossesOf(task).some(
          ({ wasGone, home }) =>
            !wasGone && (!copies.has(copy) || (last?.copy === home.copy && !inUse.has(home.copy))),
        );
        if (last !== undefined && isMove && accesses.indexOf(access) >= this.#inherited)
          moves.set(last.machine, machine);
        copies.add(copy);
        lastOfSlot.set(slot, access);
      }
      return {
        service,
        path,
        source,
        isEssential,
        moves,
        machines: new Set(
          all.flatMap((each) => (each.isShared || isGone(this.fateOf(each)) ? [] : each.machine)),
        ),
        replicas: all.reduce((most, { replicas }) => Math.max(most, replicas), 0),
        ...(this.#peaks.get(keyOf(all[0])) ?? noPeaks),
      };
    });
  }

  #handled({ to, body }: SimEvent<SwarmTypes>): void {
    if (body.kind === 'agent.container') {
      const { daemon, agent } = this.#memoryOf(to) ?? {};
      const container = daemon?.containers.get(body.taskId);
      if (container?.phase !== 'running' || container.refusal !== undefined || body.what !== 'started')
        return;
      const task = agent?.tasks.get(container.taskId)?.task;
      if (task !== undefined && this.#noteStart(task, to, container.mounts))
        this.#count(this.accessesOf(task));
    } else if (body.kind === 'manager.reactor' && body.timer.kind === 'expire') {
      // A leader that is cut off misses the heartbeats of every node, but cannot mark any as down.
      const swarm = SwarmView.of(this.#world);
      if (this.#open.size === 0 || swarm.leader() !== to || quorumCause(swarm) !== undefined) return;
      for (const { task } of this.#stillOpen())
        if (task.nodeId === body.timer.nodeId) this.#history.stranded.add(task.id);
    } else if (body.kind === 'wipe') {
      const { wipes } = this.#history;
      wipes.set(body.host, (wipes.get(body.host) ?? 0) + 1);
    } else if (body.kind === 'resume') this.#count(this.#stillOpen());
    else if (body.kind === 'configure' && body.config.role === 'registry') this.#followPrograms();
  }

  /** `lab program` may describe the data of a service that runs already. Its history then begins again. */
  #followPrograms(): void {
    const { accesses, homes, losses } = this.#history;
    const isCurrent = ({ service }: DataAccess): boolean =>
      this.#described.get(service) === describedData(this.#world, service).join();
    if (accesses.every(isCurrent)) this.#noteRunning();
    else
      this.continueFrom({
        ...this.#history,
        accesses: accesses.filter(isCurrent),
        homes: homes.filter(isCurrent),
        losses: losses.filter(({ home }) => isCurrent(home)),
      });
  }

  #noteEndedTasks(): void {
    const state = SwarmView.of(this.#world).state();
    // A task whose container was gone after a restart of the daemon has only the message of its last step.
    const ended = (state?.list('task') ?? []).filter(
      ({ status, spec }) =>
        status.state > TaskState.Running &&
        (status.container !== undefined || status.message === 'started') &&
        !spec.container.mounts.some(({ source }) => source.includes('{{')),
    );
    for (const task of ended.sort((a, b) => a.meta.createdAt - b.meta.createdAt)) {
      const machine = state?.get('node', task.nodeId)?.description?.hostname;
      if (machine !== undefined && this.#memoryOf(machine) !== undefined)
        this.#noteStart(task, machine, task.spec.container.mounts);
    }
  }

  #noteRunning(): void {
    for (const host of this.#world.hostNames())
      for (const { task, container } of runningContainersOn(this.#world, host))
        this.#noteStart(task, host, container.mounts);
    this.#count(this.#stillOpen());
  }

  /** @returns whether the task has data */
  #noteStart(task: Task, machine: string, mounts: readonly Mount[]): boolean {
    const world = this.#world;
    const service = task.serviceAnnotations.name;
    if (this.#accesses.has(task.id) || !this.#covers(service)) return false;
    const found = dataMountsOf(world, task, mounts, this.#memoryOf(machine));
    if ((found.length === 0 && !this.#described.has(service)) || isInOtherSwarm(world, machine)) return false;
    const mode = SwarmView.of(world).state()?.get('service', task.serviceId)?.spec.mode;
    const replicas = mode === undefined ? 0 : 'replicas' in mode ? mode.replicas : Number.POSITIVE_INFINITY;
    const start = { service, slot: taskName(task, machine), task, machine, at: world.now, replicas };
    const own = found.map((each) => ({
      ...each,
      ...start,
      copy: this.#copyOf(each, task, machine),
      files: this.#filesOf(machine, each.source) ?? [],
    }));
    const { accesses, homes, losses } = this.#history;
    const inSlot = this.#homes.get(start.slot) ?? [];
    const isHome = ({ copy }: DataAccess): boolean => homes.some((home) => home.copy === copy);
    for (const home of inSlot.length > 0 ? inSlot : this.#homesLeft(task, mode?.kind === 'global')) {
      // An update may have moved the volume to another path.
      const inPlace = own.filter(({ path }) => path === home.path);
      const searched = inPlace.length > 0 ? inPlace : own;
      if (searched.some(({ copy }) => copy === home.copy)) continue;
      const restored = searched.find(
        (each) => each.files.length > 0 && this.#hasFilesOf(home, each) && !isHome(each),
      );
      if (restored !== undefined) {
        homes.splice(homes.indexOf(home), 1, restored);
        this.#copies.add(restored.copy);
        for (const slot of [home.slot, restored.slot])
          this.#homes.set(
            slot,
            homes.filter((each) => each.slot === slot),
          );
        continue;
      }
      const isIn = (all: readonly DataAccess[]): boolean =>
        inPlace[0]?.source !== '' &&
        this.#copies.has(inPlace[0]?.copy ?? '') &&
        all.some(
          (each) => each.path === home.path && each.service === service && each.copy === inPlace[0]?.copy,
        );
      const finds = isIn(homes) ? 'data of another replica' : isIn(accesses) ? 'newer data' : 'nothing';
      losses.push({ home, task, machine, at: world.now, wasGone: isGone(this.fateOf(home)), finds });
    }
    for (const access of own) {
      const isKnown = inSlot.some(({ path, copy }) => path === access.path || copy === access.copy);
      if (!isKnown) {
        homes.push(access);
        this.#homes.set(access.slot, [...(this.#homes.get(access.slot) ?? []), access]);
      }
      accesses.push(access);
      this.#index(access);
    }
    return own.length > 0;
  }

  #index(access: DataAccess): void {
    this.#copies.add(access.copy);
    this.#accesses.set(access.task.id, [...this.accessesOf(access.task), access]);
    // Skip the anonymous volume of a cache: it has only one writer, and its copies do not matter.
    if (access.isEssential || access.source !== '') this.#addOpen(access);
    this.#described.set(access.service, describedData(this.#world, access.service).join());
  }

  /** Also forgets the access that this one replaces, which spares a rolling update the search of all others. */
  #addOpen(access: DataAccess): void {
    const [key, place] = [keyOf(access), `${access.slot} ${access.path}`];
    this.#open.set(access.copy, [...(this.#open.get(access.copy) ?? []), access]);
    this.#openAtPath.set(key, (this.#openAtPath.get(key) ?? new Set<DataAccess>()).add(access));
    const previous = this.#latest.get(place);
    if (previous !== undefined && !this.#mayRun(previous)) this.#close(previous);
    this.#latest.set(place, access);
  }

  /** A global service gets new slots when it moves. It has moved if its constraints exclude all machines that it has had. */
  #homesLeft({ serviceAnnotations: { name }, meta }: Task, isGlobal: boolean): readonly DataAccess[] {
    const earlier = isGlobal ? this.homesOf(name).filter(({ at }) => at < meta.createdAt) : [];
    if (earlier.length === 0) return [];
    const allowed = allowedMachinesOf(SwarmView.of(this.#world), name);
    return earlier.some(({ machine }) => allowed.includes(machine)) ? [] : earlier;
  }

  /** Whether the user has copied the data: the new volume has a file that was written to the old one while it was in use. */
  #hasFilesOf(home: DataAccess, { files }: DataAccess): boolean {
    const written = this.fateOf(home) === 'kept' ? this.#filesOf(home.machine, home.source) : undefined;
    return files.some((file) => !home.files.includes(file) && (written?.includes(file) ?? true));
  }

  /** Undefined while the machine is down. */
  #filesOf(machine: string, source: string): readonly string[] | undefined {
    const memory = this.#memoryOf(machine);
    if (memory === undefined || source === '') return undefined;
    return [...entriesAt(this.#world, memory, source)].flatMap((file) =>
      isInitialFile(...file) ? [] : file[0],
    );
  }

  #copyOf(
    { path, source, mount, isShared }: Pick<DataMount, 'path' | 'source' | 'mount' | 'isShared'>,
    task: Task,
    machine: string,
  ): string {
    if (source === '' || mount === undefined) return `${task.id} ${path}`;
    const backing = backingOf(mount);
    if (backing.kind === 'share') return backing.url;
    const name = backing.kind === 'bind' ? backing.path : source;
    const createdAt = this.#memoryOf(machine)?.volumeInfo.get(name)?.createdAt;
    return isShared ? name : `${this.#diskOf(machine)}${name} ${createdAt}`;
  }

  #diskOf(machine: string): string {
    return `${machine} ${this.#history.wipes.get(machine) ?? 0} `;
  }

  #memoryOf(machine: string): NodeMemory | undefined {
    const state = this.#world.hasHost(machine) ? this.#world.stateOf(machine) : undefined;
    return state?.role === 'node' ? state : undefined;
  }

  /** The copies that several containers write to now. */
  get writers(): readonly Writers[] {
    return groupsOf(this.#stillOpen().filter(this.#isWriting), ({ copy }) => copy).flatMap((all) => {
      const writers = asWriters(all);
      return writers === undefined ? [] : [writers];
    });
  }

  /** Whether the container of an access runs and may write. */
  readonly #isWriting = ({ isShared, task, machine, mount }: DataAccess): boolean =>
    !mount?.readOnly && runsOn(this.#world, machine, task.id) && (isShared || !this.#isGivenUp(task));

  /** A returning machine briefly runs the old task beside the new one. No setting avoids that, so it is not counted. */
  #isGivenUp({ id }: Task): boolean {
    if (!this.#history.stranded.has(id)) return false;
    const task = SwarmView.of(this.#world).state()?.get('task', id);
    return (task?.desiredState ?? TaskState.Shutdown) > TaskState.Running;
  }

  /** Updates the overlaps and peaks that these accesses can have changed. A service may have thousands of tasks. */
  #count(changed: readonly DataAccess[]): void {
    const { overlaps } = this.#history;
    for (const access of distinctBy(changed, (each) => [keyOf(each), each.copy])) {
      const onCopy = (this.#open.get(access.copy) ?? []).filter(this.#isWriting);
      const writers = asWriters(onCopy);
      if (writers !== undefined && !this.#overlapping.has(writers.at(-1))) {
        overlaps.push(writers);
        this.#overlapping.add(writers.at(-1));
      }
      const isNewCopy = changed.length > 1 || onCopy.length === 1;
      this.#raisePeaks(access, isNewCopy ? this.#countCopies(access) : 0, writers ?? onCopy.slice(0, 1));
    }
  }

  /** How many copies a service writes to at one path. It is 0 if too few accesses are open to exceed the peak. */
  #countCopies(access: DataAccess): number {
    const open = this.#openAtPath.get(keyOf(access));
    if (open === undefined || open.size <= (this.#peaks.get(keyOf(access))?.copies ?? 0)) return 0;
    const copies = new Set<string>();
    for (const each of open) {
      if (this.#isWriting(each)) copies.add(each.copy);
      else if (!this.#mayRun(each)) this.#close(each);
    }
    return copies.size;
  }

  #raisePeaks(access: DataAccess, copies: number, writers: readonly DataAccess[]): void {
    const peaks = this.#peaks.get(keyOf(access)) ?? noPeaks;
    const own = writers.filter(({ service }) => service === access.service);
    this.#peaks.set(keyOf(access), {
      copies: Math.max(peaks.copies, copies),
      writers: Math.max(peaks.writers, writers.length),
      ownWriters: Math.max(peaks.ownWriters, own.length),
    });
  }

  #stillOpen(): readonly DataAccess[] {
    for (const access of [...this.#open.values()].flat()) if (!this.#mayRun(access)) this.#close(access);
    return [...this.#open.values()].flat();
  }

  /** The containers of a machine whose engine is down or frozen may run again. */
  #mayRun({ machine, task }: DataAccess): boolean {
    const world = this.#world;
    return runsOn(world, machine, task.id) || !world.isUp(machine) || world.isPaused(machine);
  }

  /** Forgets an access whose container has ended. */
  #close(access: DataAccess): void {
    const others = (this.#open.get(access.copy) ?? []).filter((each) => each !== access);
    if (others.length === 0) this.#open.delete(access.copy);
    else this.#open.set(access.copy, others);
    this.#openAtPath.get(keyOf(access))?.delete(access);
  }
}

/** A task that mounts a copy at two paths has two accesses in a row. */
function asWriters(accesses: readonly DataAccess[]): Writers | undefined {
  const [first, second, ...more] = accesses.filter(({ task }, i) => task.id !== accesses[i - 1]?.task.id);
  return first === undefined || second === undefined ? undefined : [first, second, ...more];
}
