// Builds the view model (the data that the web page draws) of a world, without changing the world. An unchanged machine
// is the same object in the next view model, so that a renderer can skip it.
// The parameter `swarm` is the whole simulation. It can hold several Docker swarms, each with its own Raft "group", and
// the field `swarm` of a machine is its group's index. A "side" is a part of a split network.

import type { Container } from '../../../simulation/agent/container.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal } from '../../../simulation/model/state.ts';
import type { Entry } from '../../../simulation/raft/index.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { serviceCause } from '../cause/cause-of.ts';
import { DataObserver } from '../data/observer.ts';
import { commandOfEntry } from '../raft/entry-command.ts';
import { summarizeEntry } from '../raft/entry-summary.ts';
import { quorumOf, type RaftGroup, raftGroups } from '../raft/groups.ts';
import { ContainerTracker } from '../running.ts';
import { currentLacks, type DataStore, dataStoresOf, lackView } from './data-view.ts';
import { machineDetails } from './machine-details.ts';
import { type MachineFacts, machineKey, machineView } from './machine-view.ts';
import { objectViews } from './object-view.ts';
import { balancerViews, registryView } from './outside-view.ts';
import { cutOffTest, managersWithQuorum, sidesOf } from './partition.ts';
import { raftView } from './raft-view.ts';
import { type StoredService, serviceView, storedService } from './service-view.ts';
import { shortageOf } from './shortage.ts';
import { type StoppedMachine, StoppedMachines } from './stopped-machines.ts';
import { taskHistory } from './task-history.ts';
import { shouldRun, startWaits, taskView, wholeSeconds } from './task-view.ts';
import {
  type DataLackView,
  type EntryMeaning,
  isRunning,
  type MachineViewModel,
  maxDetailedMachines,
  type ObjectViewModel,
  type RegistryViewModel,
  type SideViewModel,
  type SwarmView,
  type ViewModel,
} from './view-model.ts';

const noSwarm: SwarmView = {
  leader: undefined,
  managers: [],
  quorum: { reachable: 0, needed: 0 },
  log: [],
  messages: [],
  services: [],
  waiting: [],
};

/** A machine's place in a swarm. */
interface Membership {
  readonly group: RaftGroup;
  readonly node: Node;
}

/** A machine, whether or not it is in a swarm. */
interface Member {
  readonly name: string;
  /** For a machine whose daemon does not run: its state just after a restart. */
  readonly memory: NodeMemory | undefined;
  readonly membership: Membership | undefined;
}

type SwarmContent = Pick<SwarmView, 'services' | 'waiting' | 'history' | 'oldNodes' | 'objects' | 'sides'>;

/** A value for each name, computed again only when a part of its key has changed. */
class Memo<V> {
  readonly #entries = new Map<string, { readonly key: readonly unknown[]; readonly value: V }>();

  get(name: string, key: readonly unknown[], compute: () => V): V {
    const known = this.#entries.get(name);
    if (known?.key.every((part, i) => part === key[i])) return known.value;
    const value = compute();
    this.#entries.set(name, { key, value });
    return value;
  }
}

/** The machines and their places in swarms. */
interface Layout {
  /** Largest first. */
  readonly groups: readonly RaftGroup[];
  readonly machines: readonly MachineViewModel[];
  /** The services, tasks and objects of each swarm, in the order of `groups`. */
  readonly contents: readonly SwarmContent[];
  readonly registry: RegistryViewModel | undefined;
  readonly dataLacks: readonly DataLackView[];
}

export class ViewModelBuilder {
  readonly #layout = new Memo<Layout>();
  readonly #machines = new Memo<MachineViewModel>();
  readonly #services = new Memo<StoredService>();
  readonly #objects = new Memo<readonly ObjectViewModel[]>();
  readonly #dataStores = new Memo<ReadonlyMap<string, readonly DataStore[]>>();
  readonly #outsideHosts = new Memo<readonly string[]>();
  readonly #stopped = new StoppedMachines();
  readonly #meanings = new WeakMap<object, EntryMeaning>();

  take(swarm: Swarm): ViewModel {
    const { world } = swarm;
    const stopped = this.#stopped.of(swarm);
    const onDisk = [...stopped].flatMap(([host, { memory }]) =>
      memory?.manager ? [[host, memory.manager] as const] : [],
    );
    const current = raftGroups(swarm, onDisk);
    // Most frames bring only heartbeats, and rebuilding thousands of machines takes milliseconds.
    const key = [
      swarm,
      isDetailed(swarm) ? world.handled : swarm.changes,
      ContainerTracker.of(swarm).version,
      DataObserver.of(world).version,
      world.journal.length,
      wholeSeconds(world.now),
      current.length,
      ...current.flatMap(({ source, leader, managers }) => [
        source,
        source.store.version,
        leader,
        ...[...managers.values()].map(({ raft }) => raft.role),
      ]),
    ];
    const { groups, machines, contents, registry, dataLacks } = this.#layout.get('', key, () =>
      this.#buildLayout(swarm, current, stopped),
    );
    const [main = noSwarm, ...otherSwarms] = groups.map((group, i): SwarmView => {
      const { source, state, leader } = group;
      const isLeaderStranded = leader !== undefined && !managersWithQuorum(swarm, group).includes(leader);
      const tokens = state.list('cluster')[0]?.joinTokens;
      return {
        leader,
        ...(isLeaderStranded && { isLeaderStranded }),
        ...raftView(swarm, group, stopped, (entry) => this.#meaning(entry, state)),
        quorum: quorumOf(swarm, group),
        ...(contents[i] ?? { services: [], waiting: [] }),
        ...(leader !== undefined && tokens && { join: { address: source.self.addr, ...tokens } }),
      };
    });
    const outsideHosts = this.#outsideHosts.get('', [world, world.hostCount], () =>
      world.hostNames().filter((host) => world.configOf(host).role !== 'node'),
    );
    const balancers = balancerViews(world, outsideHosts);
    return {
      ...main,
      now: world.now,
      events: world.handled,
      otherSwarms,
      machines,
      ...(balancers.length > 0 && { balancers }),
      ...(registry && { registry }),
      ...(dataLacks.length > 0 && { dataLacks }),
    };
  }

  #buildLayout(
    swarm: Swarm,
    unsorted: readonly RaftGroup[],
    stopped: ReadonlyMap<string, StoppedMachine>,
  ): Layout {
    const { world } = swarm;
    const byHostname = new HostnameIndex(unsorted);
    const tracker = ContainerTracker.of(swarm);
    const members = swarm.machines.map(({ name }): Member => {
      const memory = swarm.memoryOf(name) ?? stopped.get(name)?.memory;
      return { name, memory, membership: membershipOf(name, memory, unsorted, byHostname) };
    });
    const membersOf = (group: RaftGroup) => members.filter(({ membership }) => membership?.group === group);
    const groups = unsorted.toSorted((a, b) => membersOf(b).length - membersOf(a).length);
    const cutOffTests = groups.map((group) => cutOffTest(swarm, group));
    const registry = registryView(world);
    const data = DataObserver.of(world);
    // The role of a volume changes only after an input, a fault, the start or end of a container, or an erasure.
    const dataKey = [data, data.version, tracker.version, world.journal.length, world.struck];
    const dataStores = this.#dataStores.get('', dataKey, () => dataStoresOf(data));
    const sides = isDetailed(swarm)
      ? sidesOf(
          world,
          members.map(({ name }) => name),
        )
      : [];
    const machines = members.map((member) => {
      const { name, memory, membership } = member;
      const index = membership && groups.indexOf(membership.group);
      const side = sides
        .find((each) => each.includes(name))
        ?.filter((other) =>
          members.some((each) => each.name === other && each.membership?.group === membership?.group),
        );
      const stored = membership?.group.state.tasksOfNode(membership.node.id) ?? [];
      const facts: MachineFacts = {
        name,
        swarm: index,
        leads: world.isUp(name) && membership?.group.managers.get(name)?.raft.role === 'leader',
        truth: truthOf(world, member, cutOffTests[index ?? -1]),
        node: membership?.node,
        stored,
        waits: startWaits(swarm, stored),
        memory,
        running: tracker.on(name),
        details: side && machineDetails(world, name, side, registry),
        dataStores: dataStores.get(name) ?? [],
      };
      return this.#machines.get(name, machineKey(facts, world), () => machineView(world, facts));
    });
    const contents = groups.map((group, i): SwarmContent => {
      const own = machines.filter((machine) => machine.swarm === i);
      const objects = this.#objects.get(String(i), [group.source, group.source.store.version], () =>
        objectViews(group.state),
      );
      const ownSides = sideViews(sides, own, managersWithQuorum(swarm, group));
      const history = isDetailed(swarm)
        ? taskHistory(group.state, own, (task) => containerOf(task, members))
        : [];
      return {
        ...this.#workload(swarm, group.state, membersOf(group), own),
        ...(history.length > 0 && { history }),
        ...(objects.length > 0 && { objects }),
        ...(ownSides.length > 1 && { sides: ownSides }),
      };
    });
    const dataLacks = currentLacks(world, data).map((lack) => lackView(data, lack));
    return { groups, machines, contents, registry, dataLacks };
  }

  #workload(
    swarm: Swarm,
    state: Reader,
    members: readonly Member[],
    machines: readonly MachineViewModel[],
  ): Pick<SwarmView, 'services' | 'waiting' | 'oldNodes'> {
    const services = state.list('service').map((service) => this.#service(state, service));
    const nodes = members.map(({ membership }) => membership?.node);
    const nodesWithMachine = nodes.length === state.list('node').length ? undefined : new Set(nodes);
    const departed =
      nodesWithMachine === undefined ? [] : state.list('node').filter((node) => !nodesWithMachine.has(node));
    const stranded = departed
      .flatMap(({ id }) => state.tasksOfNode(id))
      .filter((task) => shouldRun(task) && !isTerminal(task.status.state))
      .map((task) => taskView(task));
    const waiting = [...services.flatMap(({ unscheduled }) => unscheduled), ...stranded];
    const running = new Map(services.map(({ view }): [string, string[]] => [view.id, []]));
    for (const machine of machines) {
      for (const task of machine.tasks) if (isRunning(task)) running.get(task.service)?.push(task.id);
    }
    // A node that is still joining has a record without a description.
    const oldNodes = departed.flatMap(({ id, description, role, status }) =>
      description === undefined ? [] : [{ id, name: description.hostname, role, belief: status.state }],
    );
    const findShortage = ({ source: service }: StoredService) =>
      shortageOf(state, serviceCause({ swarm, state, service }), machines);
    return {
      services: services.map((stored) =>
        serviceView(stored, running.get(stored.view.id) ?? [], () => findShortage(stored)),
      ),
      waiting,
      ...(oldNodes.length > 0 && { oldNodes }),
    };
  }

  #service(state: Reader, service: Service): StoredService {
    const key = [service, state.tasksOfService(service.id), state.list('node')];
    return this.#services.get(service.id, key, () => storedService(state, service));
  }

  #meaning(entry: Entry<EntryData>, state: Reader): EntryMeaning {
    let meaning = this.#meanings.get(entry);
    if (meaning === undefined) {
      const summary = summarizeEntry(entry, (id) => state.get('node', id)?.description?.hostname ?? 'node');
      const command = commandOfEntry(entry);
      meaning = { ...summary, ...(command !== undefined && { command }) };
      this.#meanings.set(entry, meaning);
    }
    return meaning;
  }
}

function containerOf({ id, nodeId }: Task, members: readonly Member[]): Container | undefined {
  return members.find(({ membership }) => membership?.node.id === nodeId)?.memory?.daemon.containers.get(id);
}

function isDetailed({ machines }: Swarm): boolean {
  return machines.length <= maxDetailedMachines;
}

/**
 * The sides of a network partition that contain machines of one swarm.
 * @param own the machines of that swarm
 * @param withQuorum the swarm's managers that reach a quorum
 */
function sideViews(
  sides: readonly (readonly string[])[],
  own: readonly MachineViewModel[],
  withQuorum: readonly string[],
): readonly SideViewModel[] {
  return sides
    .map((side) => side.filter((name) => own.some((machine) => machine.name === name)))
    .filter(({ length }) => length > 0)
    .map((machines) => ({ machines, hasQuorum: machines.some((name) => withQuorum.includes(name)) }));
}

function membershipOf(
  name: string,
  memory: NodeMemory | undefined,
  groups: readonly RaftGroup[],
  byHostname: HostnameIndex,
): Membership | undefined {
  // The node ID is not known while the disk is locked or was not read.
  if (memory === undefined || memory.locked !== undefined) return byHostname.get(name);
  const { identity } = memory;
  if (identity === undefined) return undefined;
  // After `--force-new-cluster` two swarms can have a record of the same node. Prefer the swarm that the
  // machine is a manager of, then a swarm that lists the node as ready.
  let found: Membership | undefined;
  for (const group of groups) {
    const node = group.state.get('node', identity.nodeId);
    if (node === undefined) continue;
    if (group.managers.has(name)) return { group, node };
    if (found === undefined || (found.node.status.state !== 'ready' && node.status.state === 'ready'))
      found = { group, node };
  }
  return found;
}

/** The newest node record of each hostname. It is built on first use. */
class HostnameIndex {
  readonly #groups: readonly RaftGroup[];
  #index: Map<string | undefined, Membership> | undefined;

  constructor(groups: readonly RaftGroup[]) {
    this.#groups = groups;
  }

  get(hostname: string): Membership | undefined {
    if (this.#index !== undefined) return this.#index.get(hostname);
    this.#index = new Map();
    for (const group of this.#groups) {
      for (const node of group.state.list('node')) {
        const known = this.#index.get(node.description?.hostname)?.node;
        if (node.meta.createdAt >= (known?.meta.createdAt ?? 0))
          this.#index.set(node.description?.hostname, { group, node });
      }
    }
    return this.#index.get(hostname);
  }
}

/** The real state of a machine, whatever the managers believe. */
function truthOf(
  world: SwarmWorld,
  { name, memory }: Member,
  isCutOff: ((machine: string) => boolean) | undefined,
): MachineViewModel['truth'] {
  if (!world.isUp(name)) return world.hasExited(name) ? 'stopped' : 'off';
  if (world.isPaused(name)) return 'frozen';
  if (memory?.locked !== undefined) return 'locked';
  return isCutOff?.(name) ? 'cut' : 'on';
}
