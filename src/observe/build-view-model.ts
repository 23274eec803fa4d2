// Builds the view model of a world. Building changes nothing and takes no virtual time. A machine that has not
// changed since the last view model is the same object in the next one, so that a renderer can skip it.

import type { Swarm } from '../cluster/swarm.ts';
import type { NodeMemory, SwarmWorld } from '../cluster/types.ts';
import type { EntryData } from '../manager/peer.ts';
import type { Node, Service } from '../model/objects.ts';
import { isTerminal } from '../model/state.ts';
import type { Entry } from '../raft/index.ts';
import type { Reader } from '../store/reader.ts';
import { summarizeEntry } from './entry-summary.ts';
import { type MachineFacts, machineKey, machineView } from './machine-view.ts';
import { quorumOf, type RaftGroup, raftGroups } from './raft-groups.ts';
import { managerViews } from './raft-view.ts';
import { type StoredService, serviceView, storedService } from './service-view.ts';
import { type StoppedMachine, StoppedMachines } from './stopped-machines.ts';
import { shouldRun, taskView } from './task-view.ts';
import type { LogEntryPicture, MachinePicture, Picture, SwarmView } from './view-model.ts';

/** The number of log entries in a view model. */
const shownEntries = 6;

const noSwarm: SwarmView = {
  leader: undefined,
  managers: [],
  quorum: { reachable: 0, needed: 0 },
  log: [],
  services: [],
  waiting: [],
};

/** A machine's place in a swarm. */
interface Membership {
  readonly group: RaftGroup;
  readonly node: Node;
}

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

export class Photographer {
  readonly #machines = new Memo<MachinePicture>();
  readonly #services = new Memo<StoredService>();
  readonly #stopped = new StoppedMachines();
  readonly #summaries = new WeakMap<object, string>();

  take(swarm: Swarm): Picture {
    const { world } = swarm;
    const stopped = this.#stopped.of(swarm);
    const onDisk = [...stopped].flatMap(([host, { memory }]) =>
      memory?.manager ? [[host, memory.manager] as const] : [],
    );
    const unsorted = raftGroups(swarm, onDisk);
    const memories = swarm.machines.map(({ name }) => swarm.memoryOf(name) ?? stopped.get(name)?.memory);
    const byHostname = new HostnameIndex(unsorted);
    const memberships = swarm.machines.map(({ name }, i) =>
      membershipOf(name, memories[i], unsorted, byHostname),
    );
    const sizeOf = (group: RaftGroup) => memberships.filter((each) => each?.group === group).length;
    const groups = unsorted.toSorted((a, b) => sizeOf(b) - sizeOf(a));
    const peers = groups.map(({ managers }) => [...managers.keys()].filter((host) => world.isUp(host)));
    const machines = swarm.machines.map(({ name }, i) => {
      const membership = memberships[i];
      const index = membership && groups.indexOf(membership.group);
      const facts: MachineFacts = {
        name,
        swarm: index,
        leads: membership?.group.leader === name,
        truth: truthOf(world, name, peers[index ?? -1] ?? []),
        node: membership?.node,
        stored: membership?.group.state.tasksOfNode(membership.node.id) ?? [],
        memory: memories[i],
      };
      return this.#machines.get(name, machineKey(facts, world.now), () => machineView(world, facts));
    });
    const [main = noSwarm, ...otherSwarms] = groups.map((group, i) => {
      const nodes = memberships.flatMap((each) => (each?.group === group ? each.node : []));
      return this.#swarm(
        swarm,
        group,
        stopped,
        nodes,
        machines.filter((machine) => machine.swarm === i),
      );
    });
    return { ...main, now: world.now, events: world.handled, otherSwarms, machines };
  }

  /** @param nodes the node records of `machines` */
  #swarm(
    swarm: Swarm,
    group: RaftGroup,
    stopped: ReadonlyMap<string, StoppedMachine>,
    nodes: readonly Node[],
    machines: readonly MachinePicture[],
  ): SwarmView {
    const { source, state, leader } = group;
    const entries = source.raft.log.entries.slice(-shownEntries);
    const running = new Map(state.list('service').map(({ id }): [string, string[]] => [id, []]));
    for (const { tasks } of machines) {
      for (const task of tasks)
        if (task.state === 'running' && task.wanted === 'run') running.get(task.service)?.push(task.id);
    }
    const present = nodes.length === state.list('node').length ? undefined : new Set(nodes);
    const departed = present === undefined ? [] : state.list('node').filter((node) => !present.has(node));
    const stranded = departed
      .flatMap(({ id }) => state.tasksOfNode(id))
      .filter((task) => shouldRun(task) && !isTerminal(task.status.state));
    const services = state.list('service').map((service) => this.#service(state, service));
    const tokens = state.list('cluster')[0]?.joinTokens;
    return {
      leader,
      managers: managerViews(swarm, group, stopped, entries),
      quorum: quorumOf(swarm, group),
      log: entries.map((entry) => this.#entry(entry, state)),
      services: services.map((stored) => serviceView(stored, running.get(stored.view.id) ?? [])),
      waiting: [
        ...services.flatMap(({ unscheduled }) => unscheduled),
        ...stranded.map((task) => taskView(task, 'none')),
      ],
      ...(leader !== undefined && tokens && { join: { address: source.self.addr, ...tokens } }),
    };
  }

  #service(state: Reader, service: Service): StoredService {
    const key = [service, state.tasksOfService(service.id), state.list('node')];
    return this.#services.get(service.id, key, () => storedService(state, service));
  }

  #entry(entry: Entry<EntryData>, state: Reader): LogEntryPicture {
    let text = this.#summaries.get(entry);
    if (text === undefined) {
      text = summarizeEntry(entry, (id) => state.get('node', id)?.description?.hostname ?? 'node');
      this.#summaries.set(entry, text);
    }
    return { index: entry.index, text };
  }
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
  // After `--force-new-cluster` two swarms can have a record of the same node.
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

/** @param managers the running managers of its swarm */
function truthOf(world: SwarmWorld, name: string, managers: readonly string[]): MachinePicture['truth'] {
  if (!world.isUp(name)) return 'off';
  if (world.isPaused(name)) return 'frozen';
  const isCut = (host: string) => host === name || world.isCut(name, host) || world.isCut(host, name);
  return managers.every(isCut) && managers.some((host) => host !== name) ? 'cut' : 'on';
}
