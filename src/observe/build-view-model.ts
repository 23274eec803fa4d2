// Looks at a swarm for a picture of it. Looking changes nothing and takes no time; what has not changed since the last picture is the same
// object in the next one, so that whoever draws can tell.

import type { Swarm } from '../cluster/swarm.ts';
import { shortImage } from '../docker/tasks.ts';
import type { EntryData } from '../manager/peer.ts';
import type { ManagerState as Manager } from '../manager/state.ts';
import { second } from '../model/duration.ts';
import type { Node, Service, Task } from '../model/objects.ts';
import { countTasks } from '../model/service-counts.ts';
import { isTerminal, TaskState } from '../model/state.ts';
import { type Entry, lastIndex } from '../raft/index.ts';
import { majority } from '../raft/quorum.ts';
import type { Reader } from '../store/reader.ts';
import { entryWords } from './entry-summary.ts';
import { holds, managerOnDisk } from './raft-log.ts';
import type {
  LogCopy,
  LogEntryPicture,
  MachinePicture,
  ManagerPicture,
  Picture,
  ServicePicture,
  TaskPicture,
  TaskStateWord,
} from './view-model.ts';

/** Entries of the log that a picture shows. */
const shownEntries = 6;
/** How long a task is shown after it has ended. */
const afterlife = 30 * second;

export class Photographer {
  readonly #machines = new Map<
    string,
    { readonly key: readonly unknown[]; readonly picture: MachinePicture }
  >();
  readonly #services = new Map<
    string,
    { readonly key: readonly unknown[]; readonly picture: ServicePicture }
  >();
  /** What machines without power have on their disks. */
  readonly #disks = new Map<
    string,
    { readonly since: number | undefined; readonly manager: Manager | undefined }
  >();
  readonly #texts = new WeakMap<object, string>();

  take(swarm: Swarm): Picture {
    const { world } = swarm;
    const state = swarm.state();
    const leader = swarm.leader();
    const managers = swarm.managers().map(([host]) => host);
    const log = newestLog(swarm);
    const entries = log?.raft.log.entries.slice(-shownEntries) ?? [];
    const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
    return {
      now: world.now,
      events: world.handled,
      leader,
      managers: swarm.machines.flatMap(({ name }) => this.#manager(swarm, name, nodes.get(name), entries)),
      log: entries.map((entry) => this.#entry(entry, state)),
      machines: swarm.machines.map(({ name }) =>
        this.#machine(swarm, state, nodes.get(name), name, leader, managers),
      ),
      services: state?.list('service').map((service) => this.#service(state, service)) ?? [],
      waiting:
        state
          ?.tasksOfNode('')
          .filter((task) => isShown(task, world.now))
          .map((task) => taskPicture(task, false)) ?? [],
    };
  }

  #manager(
    swarm: Swarm,
    name: string,
    node: Node | undefined,
    entries: readonly Entry<EntryData>[],
  ): readonly ManagerPicture[] {
    const manager = swarm.managerOf(name);
    if (manager !== undefined) return [runningManager(name, manager, entries)];
    if (node?.role !== 'manager') return [];
    if (swarm.world.isUp(name))
      return [{ name, state: 'locked', term: 0, copies: entries.map(() => 'disk') }];
    const since = powerLostAt(swarm, name);
    let disk = this.#disks.get(name);
    if (disk === undefined || disk.since !== since) {
      disk = { since, manager: managerOnDisk(swarm, name) };
      this.#disks.set(name, disk);
    }
    const { manager: kept } = disk;
    const copies = entries.map(
      (entry): LogCopy => (kept !== undefined && holds(kept, entry) ? 'disk' : 'absent'),
    );
    const term = kept?.raft.term ?? 0;
    return [{ name, state: 'off', term, copies, ...(since !== undefined && { since }) }];
  }

  #entry(entry: Entry<EntryData>, state: Reader | undefined): LogEntryPicture {
    let text = this.#texts.get(entry);
    if (text === undefined) {
      text = entryWords(entry, (id) => state?.get('node', id)?.description?.hostname ?? 'a machine');
      this.#texts.set(entry, text);
    }
    return { index: entry.index, text };
  }

  #machine(
    swarm: Swarm,
    state: Reader | undefined,
    node: Node | undefined,
    name: string,
    leader: string | undefined,
    managers: readonly string[],
  ): MachinePicture {
    const truth = truthOf(swarm, name, managers);
    const tasks = node === undefined ? [] : (state?.tasksOfNode(node.id) ?? []);
    const { now } = swarm.world;
    // Ended tasks go as time passes.
    const ended = tasks.filter((task) => isTerminal(task.status.state) && isShown(task, now)).length;
    const key = [truth, tasks.length === 0 ? 0 : tasks, node, leader === name, ended];
    const known = this.#machines.get(name);
    if (known?.key.every((part, i) => part === key[i])) return known.picture;
    const silent = truth === 'off' || truth === 'cut';
    const picture: MachinePicture = {
      name,
      role: node?.role ?? 'none',
      leads: leader === name,
      truth,
      belief: node?.status.state,
      availability: node?.spec.availability ?? 'active',
      tasks: tasks
        .filter((task) => isShown(task, now))
        .sort((a, b) => a.meta.createdAt - b.meta.createdAt)
        .map((task) => taskPicture(task, silent)),
    };
    this.#machines.set(name, { key, picture });
    return picture;
  }

  #service(state: Reader, service: Service): ServicePicture {
    const tasks = state.tasksOfService(service.id);
    const known = this.#services.get(service.id);
    if (known?.key[0] === service && known.key[1] === tasks) return known.picture;
    const { spec, previousSpec, updateStatus, endpoint } = service;
    const { running, desired } = countTasks(service, tasks);
    const image = shortImage(spec.task.container.image);
    const formerImage = previousSpec && shortImage(previousSpec.task.container.image);
    const isUpdating = updateStatus !== undefined && !updateStatus.state.endsWith('completed');
    const picture: ServicePicture = {
      id: service.id,
      name: spec.name,
      mode: spec.mode.kind,
      running,
      wanted: desired,
      image,
      ...(isUpdating && formerImage !== undefined && formerImage !== image && { formerImage }),
      ports: (endpoint?.ports ?? []).map(({ publishedPort }) => publishedPort),
      ...(updateStatus && { update: updateStatus.state }),
    };
    this.#services.set(service.id, { key: [service, tasks], picture });
    return picture;
  }
}

/** The running manager whose log is longest; the leader, if there is one. */
function newestLog(swarm: Swarm): Manager | undefined {
  const leader = swarm.leader();
  if (leader !== undefined) return swarm.managerOf(leader);
  let newest: Manager | undefined;
  for (const [, manager] of swarm.managers()) {
    if (newest === undefined || lastIndex(manager.raft.log) > lastIndex(newest.raft.log)) newest = manager;
  }
  return newest;
}

function runningManager(
  name: string,
  { raft }: Manager,
  entries: readonly Entry<EntryData>[],
): ManagerPicture {
  const { log, role, term, configuration } = raft;
  const copies = entries.map((entry): LogCopy => {
    if (entry.index > lastIndex(log)) return 'absent';
    return entry.index <= log.committed ? 'agreed' : 'written';
  });
  if (role === 'leader') return { name, state: 'leads', term, copies };
  const of = raft.randomizedElectionTimeout * second;
  const clock = { left: Math.max(0, of - raft.electionElapsed * second), of };
  if (role === 'follower') return { name, state: 'follows', term, clock, copies };
  const got = raft.votes.filter(({ granted }) => granted).length;
  const needed = majority(configuration.voters.length);
  return {
    name,
    state: 'asks',
    term,
    clock,
    votes: { got, refused: raft.votes.length - got, needed },
    copies,
  };
}

/** Microseconds; undefined for a machine that has power. */
function powerLostAt({ world }: Swarm, name: string): number | undefined {
  const isLoss = ({ at, input }: (typeof world.journal)[number]): boolean =>
    at <= world.now && input.kind === 'fault' && input.fault.kind === 'crash' && input.fault.host === name;
  return world.isUp(name) ? undefined : world.journal.findLast(isLoss)?.at;
}

/** @param managers the machines whose managers run */
function truthOf({ world }: Swarm, name: string, managers: readonly string[]): MachinePicture['truth'] {
  if (!world.isUp(name)) return 'off';
  if (world.isPaused(name)) return 'frozen';
  const others = managers.filter((host) => host !== name);
  const isCut =
    others.length > 0 && others.every((host) => world.isCut(name, host) || world.isCut(host, name));
  return isCut ? 'cut' : 'on';
}

/** Tasks that the swarm wants, and those that have ended a short time ago. */
function isShown({ desiredState, status }: Task, now: number): boolean {
  if (!isTerminal(status.state)) return true;
  return desiredState <= TaskState.Running || now - status.timestamp < afterlife;
}

function taskPicture(task: Task, silent: boolean): TaskPicture {
  const { id, serviceAnnotations, slot, serviceId, desiredState, status, spec, meta } = task;
  const wanted = desiredState <= TaskState.Running ? 'run' : 'stop';
  const waits = status.state === TaskState.Ready && desiredState === TaskState.Ready;
  return {
    id,
    name: slot === 0 ? serviceAnnotations.name : `${serviceAnnotations.name}.${slot}`,
    service: serviceId,
    wanted,
    state: stateWord(task, silent, wanted),
    since: status.timestamp,
    image: shortImage(spec.container.image),
    ...(status.err !== '' && { error: status.err }),
    ...(waits && { startsAt: meta.createdAt + (spec.restart?.delay ?? 0) }),
  };
}

function stateWord({ status }: Task, silent: boolean, wanted: TaskPicture['wanted']): TaskStateWord {
  if (status.state !== TaskState.Running) return words[status.state];
  if (silent) return 'silent';
  return wanted === 'stop' ? 'stopping' : 'running';
}

const words: Readonly<Record<TaskState, TaskStateWord>> = {
  [TaskState.New]: 'new',
  [TaskState.Pending]: 'pending',
  [TaskState.Assigned]: 'assigned',
  [TaskState.Accepted]: 'accepted',
  [TaskState.Preparing]: 'preparing',
  [TaskState.Ready]: 'ready',
  [TaskState.Starting]: 'starting',
  [TaskState.Running]: 'running',
  [TaskState.Complete]: 'complete',
  [TaskState.Shutdown]: 'shutdown',
  [TaskState.Failed]: 'failed',
  [TaskState.Rejected]: 'rejected',
  [TaskState.Remove]: 'remove',
  [TaskState.Orphaned]: 'orphaned',
};
