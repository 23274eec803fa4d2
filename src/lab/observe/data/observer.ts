// Tracks the data of services. When a container starts, the observer records an "access" for each path with data. From
// these it knows which machine has the data, whether a task started without it, whether it has two writers, and whether
// it is gone. disks.ts tracks the files, and homes.ts compares each task with its slot's first access (its "home").

import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { addToGroup, distinctBy, groupsOf } from '../../base/groups.ts';
import { quorumCause } from '../cause/votes.ts';
import { type Commit, watchCommits } from '../events/change-feed.ts';
import { type RunningContainer, runningContainersOn, runsOn } from '../running.ts';
import { type DataFate, type DiskHistory, Disks, type FoundData, isGone, memoryOf } from './disks.ts';
import { type DataLoss, Homes, type HomesHistory } from './homes.ts';
import { type DataMount, dataMountsOf, describedData, needsOwnFiles } from './mounts.ts';
import { lastWriter, serverDirectoryOf, serversOnOneDirectory } from './servers.ts';

/** The files that one task has had at one path. */
export interface DataAccess extends DataMount, FoundData {
  readonly service: string;
  /** Such as `db.1`. */
  readonly slot: string;
  readonly task: Task;
  readonly machine: string;
  /** When its container started, in microseconds of virtual time. */
  readonly at: number;
  /** The number of events that the world had handled at the start. Files lost before then are not this task's data. */
  readonly event: number;
  /** Whether the task's program corrupts its files if a second process writes to them. */
  readonly needsOwnFiles: boolean;
  /** If the task is the server of a well-known database: its data directory, as a path in the volume or folder. */
  readonly serverDirectory: string | undefined;
  /** The replicas that the service wanted. Infinite if it has a task for each machine. */
  readonly replicas: number;
}

/** Containers that have written to one copy at the same time, in the order of their starts. */
export type Writers = readonly [DataAccess, DataAccess, ...DataAccess[]];

/** Plain data, so that an observer can continue in a copy of the world. */
export interface DataHistory extends HomesHistory {
  readonly overlaps: Writers[];
  /** Database servers that have run on one data directory, while the managers wanted each of them to run. */
  readonly conflicts: Writers[];
  /** The IDs of the tasks with data whose node the managers have marked as down. */
  readonly stranded: Set<string>;
  readonly disks: DiskHistory;
}

/** How one service has used the data at one path since the observer was created. Used to evaluate a change. */
export interface DataUse
  extends Pick<DataAccess, 'service' | 'path' | 'source' | 'isEssential' | 'replicas'> {
  /** The machines that have had the data. Empty if all machines share it. */
  readonly machines: ReadonlySet<string>;
  /** The tasks that have started without the data of their slot, as the old machine and the new one. */
  readonly moves: ReadonlyMap<string, string>;
  /** The maximum number of separate copies in use at one time. */
  readonly copies: number;
  /** The maximum number of containers that used one copy at one time. */
  readonly writers: number;
  /** Like `writers`, but counts only the containers of this service. */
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
  #disks: Disks;
  /** Where the data has been since the observer began. */
  readonly homes: Homes;
  /** By service, the results of `homesFromNow`. */
  readonly #laterHomes = new Map<string, Homes[]>();
  #overlaps: Writers[] = [];
  #conflicts: Writers[] = [];
  /** Counts the new conflicts, and the services that have replaced a removed one. */
  #changes = 0;
  #stranded = new Set<string>();
  /** The last writer of each overlap. */
  #overlapping = new Set<DataAccess | undefined>();
  /** By service, the paths that its program named when its first task started. */
  readonly #described = new Map<string, string>();
  readonly #peaks = new Map<string, Peaks>();
  /** By copy, the accesses whose containers may still run, in the order of their starts. */
  readonly #open = new Map<string, DataAccess[]>();
  /** The same accesses by service and path. */
  readonly #openAtPath = new Map<string, Set<DataAccess>>();
  /** The latest access for each slot and path. */
  readonly #latest = new Map<string, DataAccess>();
  /** How many accesses are older than the observer. */
  #inherited = 0;

  /**
   * Returns the world's shared observer, which covers the whole run.
   * @param history for a new copy of a world, the history of the original. Without it, a new observer starts from the
   * managers' task history.
   */
  static of(world: SwarmWorld, history?: DataHistory): DataObserver {
    const observer =
      observers.get(world) ?? new DataObserver(world, history ? { history } : { hasTaskHistory: true });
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
    this.#disks = new Disks(world);
    this.homes = new Homes(world, () => this.#disks);
    if (options.hasTaskHistory) this.#noteEndedTasks();
    this.continueFrom(options.history ?? this.history);
    world.watch({
      isFirst: true,
      handledKinds: ['agent.container', 'manager.reactor'],
      handled: (event) => this.#handled(event),
      noteKinds: ['container.files'],
      note: (host, note) => {
        if (note.kind === 'container.files')
          this.#disks.noteFiles(host, note, this.homes.accessesOf(note.taskId)[0]?.service);
      },
    });
    watchCommits(world, (commit) => this.#noteNewServices(commit));
  }

  /**
   * Takes over the history of the world of which this one is a copy.
   * @param keeps selects the services whose history continues
   */
  continueFrom(history: DataHistory, keeps?: (service: string) => boolean): void {
    const { overlaps, conflicts, stranded, disks } = history;
    this.#overlaps = [...overlaps];
    this.#conflicts = [...conflicts];
    this.#stranded = new Set(stranded);
    this.#disks = new Disks(this.#world, disks);
    this.homes.continueFrom(history, keeps);
    this.#open.clear();
    this.#openAtPath.clear();
    this.#latest.clear();
    this.#overlapping = new Set(overlaps.map((all) => all.at(-1)));
    for (const access of this.homes.history.accesses) this.#index(access);
    // Restore the peaks from the overlaps. Count each slot once, because a slot that returns is not a new writer.
    for (const all of overlaps) {
      const slots = distinctBy(all, ({ slot }) => slot);
      for (const access of distinctBy(all, keyOf)) this.#raisePeaks(access, 0, slots);
    }
    this.#noteRunning();
    this.#inherited = this.homes.history.accesses.length;
  }

  /** An observer of a copy of the world, which knows what has happened so far. */
  fork(copy: SwarmWorld): DataObserver {
    return new DataObserver(copy, { covers: this.#covers, history: this.history });
  }

  get history(): DataHistory {
    const { homes } = this;
    return {
      ...homes.history,
      overlaps: this.#overlaps,
      conflicts: this.#conflicts,
      stranded: this.#stranded,
      disks: this.#disks.history,
    };
  }

  /** A copy of `history` that later events do not change. */
  copyHistory(): DataHistory {
    const { accesses, homes, losses, overlaps, conflicts, stranded, disks } = this.history;
    return {
      accesses: [...accesses],
      homes: [...homes],
      losses: [...losses],
      overlaps: [...overlaps],
      conflicts: [...conflicts],
      stranded: new Set(stranded),
      disks: new Disks(this.#world, disks).history,
    };
  }

  /** Increases whenever data is erased or restored, a conflict begins, or a service replaces a removed one. */
  get version(): number {
    return this.#disks.version + this.#changes;
  }

  /**
   * Returns new homes for a property, which ignores earlier losses: the data is where the containers have it now.
   * @param saved in a copy of a world, the history of the homes that this method returned in the original
   */
  homesFromNow(service: string, saved?: HomesHistory): Homes {
    const homes = new Homes(this.#world, () => this.#disks);
    const running = this.#running().filter(
      ({ task }) => task.serviceAnnotations.name === service && !this.#isOfEarlierService(task),
    );
    // Record the running containers, because the property may just have switched the swarm under test.
    for (const { task, machine, container } of running)
      if (this.#noteStart(task, machine, container.mounts)) this.#count(this.accessesOf(task));
    if (saved !== undefined) homes.continueFrom(saved);
    else
      for (const { task, machine } of running) {
        const own = this.accessesOf(task).map((access) => ({ ...access, event: this.#world.handled }));
        homes.noteStart(task, machine, own);
      }
    addToGroup(this.#laterHomes, service, homes);
    return homes;
  }

  /** Where the slots of a service have their data. */
  homesOf(service: string): readonly DataAccess[] {
    return this.homes.of(service);
  }

  accessesOf({ id }: Task): readonly DataAccess[] {
    return this.homes.accessesOf(id);
  }

  /** The data that a task has started without. */
  lossesOf(task: Task): readonly DataLoss[] {
    return this.homes.lossesOf(task);
  }

  /** The conflicts in which a server of this service has taken part, the oldest first. */
  conflictsOf(service: string): readonly Writers[] {
    return this.#conflicts.filter((servers) =>
      servers.some((each) => each.service === service && !this.#isOfEarlierService(each.task)),
    );
  }

  /** The first home of a service whose data a task has lacked or, if there is none, has shared in a conflict. */
  lostHomeOf(service: string): DataAccess | undefined {
    const loss = this.homes.history.losses.find(({ home }) => home.service === service);
    return (
      loss?.home ??
      this.homesOf(service).find((home) => this.#disks.erasureOf(home) !== undefined) ??
      this.conflictsOf(service)[0]?.find((each) => each.service === service)
    );
  }

  fateOf(access: DataAccess): DataFate {
    return this.#disks.fateOf(access);
  }

  /** Whether the slot of an access still needs its data. A service that is scaled to 0 does. */
  isNeeded({ service, task, needsOwnFiles }: DataAccess): boolean {
    const state = SwarmView.of(this.#world).state();
    const found = state?.findByName('service', service);
    if (state === undefined || found === undefined) return state === undefined;
    const { mode } = found.spec;
    // A global service has its own volume on each machine, and needs none for a machine that it has lost.
    if (mode.kind !== 'replicated') return needsOwnFiles;
    return (
      mode.replicas === 0 ||
      state
        .tasksOfService(found.id)
        .some((each) => each.slot === task.slot && each.desiredState < TaskState.Remove)
    );
  }

  get uses(): readonly DataUse[] {
    const { accesses } = this.homes.history;
    const inherited = new Set(accesses.slice(0, this.#inherited));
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
        if (last !== undefined && isMove && !inherited.has(access)) moves.set(last.machine, machine);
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
      const { daemon, agent } = memoryOf(this.#world, to) ?? {};
      const container = daemon?.containers.get(body.taskId);
      const mayStart = body.what === 'started' || body.what === 'lock';
      if (container?.phase !== 'running' || container.refusal !== undefined || !mayStart) return;
      const task = agent?.tasks.get(container.taskId)?.task;
      if (task !== undefined && this.#noteStart(task, to, container.mounts))
        this.#count(this.accessesOf(task));
    } else if (body.kind === 'manager.reactor' && body.timer.kind === 'expire') {
      // A leader that is cut off misses the heartbeats of every node, but cannot mark any as down.
      const swarm = SwarmView.of(this.#world);
      if (this.#open.size === 0 || swarm.leader() !== to || quorumCause(swarm) !== undefined) return;
      for (const { task } of this.#stillOpen())
        if (task.nodeId === body.timer.nodeId) this.#stranded.add(task.id);
    } else if (body.kind === 'node.write')
      this.#disks.noteCommand(to, body.volume, body.key, body.value === undefined);
    else if (body.kind === 'wipe') this.#disks.noteWipe(body.host);
    else if (body.kind === 'crash') this.#disks.noteCrash(body.host);
    else if (body.kind === 'resume') this.#count(this.#stillOpen());
    else if (body.kind === 'configure' && body.config.role === 'registry') this.#followPrograms();
  }

  /** A new service begins its own history, even if a removed service had its name. */
  #noteNewServices({ host, events }: Commit): void {
    for (const event of events) {
      if (event.kind !== 'service' || event.action !== 'create') continue;
      const { spec } = event.after;
      if (!this.#described.has(spec.name) || isInOtherSwarm(this.#world, host)) continue;
      for (const homes of [this.homes, ...(this.#laterHomes.get(spec.name) ?? [])])
        homes.noteNewService(spec);
      this.#overlaps = this.#overlaps.filter((all) => all.some(({ service }) => service !== spec.name));
      this.#changes += 1;
    }
  }

  /** Whether the task's service was removed, and another service has its name now. */
  #isOfEarlierService({ serviceId, serviceAnnotations }: Task): boolean {
    const current = SwarmView.of(this.#world).state()?.findByName('service', serviceAnnotations.name);
    return current !== undefined && current.id !== serviceId;
  }

  /** Restarts the history of each running service whose data paths `lab program` has changed. */
  #followPrograms(): void {
    const isCurrent = (service: string): boolean =>
      this.#described.get(service) === describedData(this.#world, service).join();
    const changed = new Set([...this.#described.keys()].filter((service) => !isCurrent(service)));
    for (const service of changed)
      for (const homes of this.#laterHomes.get(service) ?? []) homes.continueFrom(homes.history, () => false);
    if (changed.size === 0) this.#noteRunning();
    else this.continueFrom(this.history, (service) => !changed.has(service));
    for (const service of changed) this.#described.set(service, describedData(this.#world, service).join());
  }

  #noteEndedTasks(): void {
    const state = SwarmView.of(this.#world).state();
    // If a task's container was gone after a daemon restart, only its status message shows that it had started.
    const ended = (state?.list('task') ?? []).filter(
      ({ status, spec }) =>
        status.state > TaskState.Running &&
        (status.container !== undefined || status.message === 'started') &&
        !spec.container.mounts.some(({ source }) => source.includes('{{')),
    );
    for (const task of ended.sort((a, b) => a.meta.createdAt - b.meta.createdAt)) {
      const machine = state?.get('node', task.nodeId)?.description?.hostname;
      const daemon = machine === undefined ? undefined : memoryOf(this.#world, machine)?.daemon;
      if (machine !== undefined && daemon !== undefined && !daemon.containers.get(task.id)?.refusal)
        this.#noteStart(task, machine, task.spec.container.mounts);
    }
  }

  #running(): readonly RunningContainer[] {
    return this.#world.hostNames().flatMap((host) => runningContainersOn(this.#world, host));
  }

  #noteRunning(): void {
    for (const { task, machine, container } of this.#running())
      this.#noteStart(task, machine, container.mounts);
    this.#count(this.#stillOpen());
  }

  /** @returns whether the task has data */
  #noteStart(task: Task, machine: string, mounts: readonly Mount[]): boolean {
    const world = this.#world;
    const service = task.serviceAnnotations.name;
    if (this.accessesOf(task).length > 0 || !this.#covers(service)) return false;
    const memory = memoryOf(world, machine);
    const found = dataMountsOf(world, task, mounts, memory);
    if ((found.length === 0 && !this.#described.has(service)) || isInOtherSwarm(world, machine)) return false;
    if (this.#isOfEarlierService(task)) return false;
    const container = memory?.daemon.containers.get(task.id);
    const mode = SwarmView.of(world).state()?.get('service', task.serviceId)?.spec.mode;
    const replicas = mode === undefined ? 0 : 'replicas' in mode ? mode.replicas : Number.POSITIVE_INFINITY;
    const start = { service, slot: taskName(task, machine), task, machine, at: world.now, replicas };
    const own = found.map((each) => ({
      ...each,
      ...start,
      ...this.#disks.find(each, task.id, machine),
      event: world.handled,
      needsOwnFiles: needsOwnFiles(task),
      serverDirectory: container && serverDirectoryOf(task, container, each),
    }));
    for (const homes of [this.homes, ...(this.#laterHomes.get(service) ?? [])])
      homes.noteStart(task, machine, own);
    for (const access of own) this.#index(access);
    return own.length > 0;
  }

  #index(access: DataAccess): void {
    this.#disks.follow(access);
    // Skip the anonymous volume of a cache: it has only one writer, and its copies do not matter.
    if (access.isEssential || access.source !== '') this.#addOpen(access);
    this.#described.set(access.service, describedData(this.#world, access.service).join());
  }

  /** Adds an open access, and closes its ended predecessor, so that a rolling update need not scan all accesses. */
  #addOpen(access: DataAccess): void {
    const [key, place] = [keyOf(access), `${access.slot} ${access.path}`];
    addToGroup(this.#open, access.copy, access);
    this.#openAtPath.set(key, (this.#openAtPath.get(key) ?? new Set<DataAccess>()).add(access));
    const previous = this.#latest.get(place);
    if (previous !== undefined && !this.#mayRun(previous)) this.#close(previous);
    this.#latest.set(place, access);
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

  /** Whether a lost node's task was replaced. It runs again briefly when the node returns, which no setting avoids. */
  #isGivenUp(task: Task): boolean {
    return this.#stranded.has(task.id) && !this.#isWanted(task);
  }

  /** Whether the managers want a task to run. */
  #isWanted({ id }: Task): boolean {
    const task = SwarmView.of(this.#world).state()?.get('task', id);
    return (task?.desiredState ?? TaskState.Shutdown) <= TaskState.Running;
  }

  /**
   * Records the conflicts among the writers of one copy. It leaves out a server that the managers have shut down,
   * because no setting makes Swarm wait for it in every case: its machine may be cut off, or the leader may change.
   */
  #noteConflicts(writers: readonly DataAccess[]): void {
    const wanted = writers.filter((each) => each.serverDirectory !== undefined && this.#isWanted(each.task));
    for (const servers of serversOnOneDirectory(wanted)) {
      if (this.#conflicts.some((known) => lastWriter(known) === lastWriter(servers))) continue;
      this.#conflicts.push(servers);
      this.#changes += 1;
    }
  }

  /** Updates only the overlaps and peaks that these accesses affect, because a service may have thousands of tasks. */
  #count(changed: readonly DataAccess[]): void {
    const countedPaths = new Set<string>();
    for (const access of distinctBy(changed, (each) => [keyOf(each), each.copy])) {
      const onCopy = (this.#open.get(access.copy) ?? []).filter(this.#isWriting);
      const writers = asWriters(onCopy);
      if (writers !== undefined && !this.#overlapping.has(writers.at(-1))) {
        this.#overlaps.push(writers);
        this.#overlapping.add(writers.at(-1));
      }
      if (writers !== undefined) this.#noteConflicts(onCopy);
      const isNewCopy = changed.length > 1 || onCopy.length === 1;
      const copies = isNewCopy && !countedPaths.has(keyOf(access)) ? this.#countCopies(access) : 0;
      if (isNewCopy) countedPaths.add(keyOf(access));
      this.#raisePeaks(access, copies, writers ?? onCopy.slice(0, 1));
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

  /** Whether an access's container runs, or may run again because its engine is only down or frozen. */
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

/** Undefined for fewer than two tasks. A task that mounts one copy at two paths counts once. */
function asWriters(accesses: readonly DataAccess[]): Writers | undefined {
  const [first, second, ...more] = accesses.filter(({ task }, i) => task.id !== accesses[i - 1]?.task.id);
  return first === undefined || second === undefined ? undefined : [first, second, ...more];
}
