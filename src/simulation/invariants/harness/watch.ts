// Watches a swarm and passes its events to the invariants. Most events change nothing that an invariant
// checks, so detecting that must be very cheap.

import { isKilled } from '../../cluster/daemon/shutdown.ts';
import { missesSocket } from '../../cluster/ports.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { inSwarm, swarmOfMachine, swarmsOf } from '../../cluster/swarm-under-test.ts';
import type { NodeMemory, SwarmTypes } from '../../cluster/types.ts';
import { isFault, recordOf } from '../../faults/records.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { ControlReply } from '../../model/calls.ts';
import { lastIndex } from '../../raft/index.ts';
import type { DiskContent } from '../../sim/disk.ts';
import type { Delivery, Intervention, SimEvent } from '../../sim/event.ts';
import type { Fault } from '../../sim/fault.ts';
import type { Watcher } from '../../sim/world.ts';
import { allInvariants } from '../all.ts';
import type { Managers } from './convergence.ts';
import { controlCallOf, isFromStranger, isHeartbeat, scopeOf } from './event-scope.ts';
import type { Invariant } from './invariant.ts';
import { RaftIdMap } from './raft-id-map.ts';
import { WatchedCluster } from './watched-cluster.ts';
import { type Output, WatchedManager } from './watched-manager.ts';

/**
 * One in this many messages goes to `sampledMessage`. A prime, so that samples cover every step of a
 * repeating exchange.
 */
const sampleEvery = 61;

const suspendedChecks =
  'the invariants of sessions, replication, names, load balancers and delays while a clock, link, port or disk fault was in effect';

/** Appends a text from `onUnchecked` to `known`, the list of a run's suspended checks, unless it is already there. */
export function withUnchecked(known: string | undefined, text: string): string {
  if (known === undefined) return text;
  return known.includes(text) ? known : `${known}; ${text}`;
}

/**
 * Checks `invariants` after every event of the swarm from now on. The first violation throws a
 * `BrokenInvariant` from the call that is running the swarm.
 * @param onUnchecked called when some checks stop or pause, with a sentence that says which and why
 */
export function watchInvariants(
  swarm: Swarm,
  invariants: readonly Invariant[] = allInvariants,
  onUnchecked: (text: string) => void = () => {},
): void {
  const watch = new Watch(swarm, invariants, onUnchecked);
  watch.begin();
  swarm.watch(watch);
}

/**
 * Groups the managers of a swarm by Raft cluster, the oldest first. There are several only after `--force-new-cluster`:
 * the forcing manager has removed the other managers, which do not know that yet.
 */
function clustersAmong(managers: Managers, wasForced: boolean): readonly Managers[] {
  if (!wasForced) return managers.length === 0 ? [] : [managers];
  const clusters: Managers[number][][] = [];
  for (const entry of managers.toSorted(([, a], [, b]) => a.removed.size - b.removed.size)) {
    const [, { raft, removed }] = entry;
    const own = clusters.find((cluster) =>
      cluster.every(([, other]) => !removed.has(other.raft.id) && !other.removed.has(raft.id)),
    );
    if (own === undefined) clusters.push([entry]);
    else own.push(entry);
  }
  return clusters;
}

class Watch implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #invariants: readonly Invariant[];
  readonly #onUnchecked: (text: string) => void;
  /**
   * The Raft IDs of sole managers that were restored from a backup. Each is checked as a new cluster when it starts.
   */
  readonly #restored = new Set<number>();
  readonly #clusters: WatchedCluster[] = [];
  /** By swarm ID, its newest cluster. */
  readonly #newest = new Map<string | undefined, WatchedCluster>();
  /** The cluster that a manager belongs to, for all managers that ever ran. */
  readonly #clusterOf = new RaftIdMap<WatchedCluster>();
  /** By host. */
  readonly #managers = new Map<string, WatchedManager>();
  /**
   * All faults that changed a setting, such as a clock or a link, even before watching began. Durations depend on them.
   */
  readonly #settings: Fault[] = [];
  /** The manager that is handling a Raft message. Half of all events are Raft messages. */
  #receiving: WatchedManager | undefined;
  /** While a machine handles a message from another swarm, this collects the messages that it sends. */
  #sentToStranger: SwarmTypes['body'][] | undefined;
  #unsampled = 0;
  /** The messages and replies sent while the current event was handled. */
  readonly #output: Output = { messages: [], replies: [] };
  readonly #samples: SwarmTypes['body'][] = [];
  readonly #controlReplies: { readonly host: string; readonly reply: ControlReply }[] = [];

  constructor(swarm: Swarm, invariants: readonly Invariant[], onUnchecked: (text: string) => void) {
    this.#onUnchecked = onUnchecked;
    this.#swarm = swarm;
    this.#invariants = invariants;
  }

  /** Starts watching the running managers, and reads the earlier faults that changed a setting from the journal. */
  begin(): void {
    for (const { input } of this.#swarm.world.journal) {
      if (input.kind === 'fault') this.#recordSetting(input.fault);
    }
    const { world } = this.#swarm;
    const wasForced = world.journal.some(
      ({ input }) =>
        input.kind === 'command' && input.body.kind === 'node.init' && input.body.forceNewCluster,
    );
    for (const swarmId of swarmsOf(world)) {
      const all = inSwarm(world, swarmId, () => this.#swarm.managers());
      for (const managers of clustersAmong(all, wasForced)) {
        const cluster = this.#addCluster(
          swarmId,
          managers.map(([, manager]) => manager),
        );
        for (const [host, manager] of managers) {
          this.#clusterOf.set(manager.raft.id, cluster);
          this.#addManager(host, manager).watchLeadership(false);
        }
      }
    }
  }

  #recordSetting(fault: Intervention<SwarmTypes>): void {
    if (!isFault(fault) || recordOf(fault).setting === undefined) return;
    this.#settings.push(fault);
    // A clock jump takes no time, but a duration that spans it cannot be checked.
    const isJump = fault.kind === 'clock' && fault.offset !== 0;
    if (isJump || recordOf(fault).setting?.disturbs(fault, this.#swarm.world))
      this.#onUnchecked(suspendedChecks);
  }

  #addCluster(swarmId: string | undefined, managers: readonly ManagerState[]): WatchedCluster {
    const { world, machines } = this.#swarm;
    const old = Math.max(...managers.map(({ raft }) => lastIndex(raft.log)));
    const cluster = new WatchedCluster(this.#invariants, world, old, this.#onUnchecked);
    this.#clusters.push(cluster);
    this.#newest.set(swarmId, cluster);
    const faults: Fault[] = [...this.#settings];
    for (const { name: host } of machines) {
      if (world.isPaused(host)) faults.push({ kind: 'pause', host });
      const memory = this.#swarm.memoryOf(host);
      if (memory?.agent !== undefined) for (const check of cluster.machineChecks.existingNode) check(memory);
    }
    for (const fault of faults) for (const check of cluster.machineChecks.fault) check(fault);
    return cluster;
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'answer' && 'reply' in note) this.#controlReplies.push({ host, reply: note.reply });
  }

  event(event: SimEvent<SwarmTypes>): void {
    const { body, to } = event;
    this.#receiving = undefined;
    const isStranger = event.kind === 'message' && isFromStranger(event, this.#swarm.memoryOf(to));
    this.#sentToStranger = isStranger ? [] : undefined;
    if (isStranger) return;
    switch (body.kind) {
      case 'raft':
        this.#receiving = this.#managers.get(to);
        this.#receiving?.arriving(body.message);
        break;
      case 'raft.healthy':
        if (body.purpose === 'vote') this.#managers.get(to)?.beforeVote(body.check);
    }
  }

  sent(_host: string, _to: string, body: SwarmTypes['body']): void {
    this.#sentToStranger?.push(body);
    switch (body.kind) {
      case 'raft':
        this.#output.messages.push(body.message);
        break;
      case 'reply':
        this.#output.replies.push(body.reply);
    }
    this.#unsampled += 1;
    if (this.#unsampled < sampleEvery) return;
    this.#unsampled = 0;
    if (!isHeartbeat(body)) this.#samples.push(body);
  }

  handled(event: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    if (event.kind === 'fault') this.#onFault(event.body);
    else if (state?.role === 'node') this.#onDelivery(event, state);
    // Popping keeps the arrays' capacity for the next event.
    const { messages, replies } = this.#output;
    while (messages.length > 0) messages.pop();
    while (replies.length > 0) replies.pop();
    if (this.#samples.length === 0) return;
    for (const body of this.#samples.splice(0)) {
      for (const check of this.#clusters[0]?.machineChecks.sampledMessage ?? []) check(body, event.to);
    }
  }

  #onFault(fault: Intervention<SwarmTypes>): void {
    if (fault.kind === 'write-files') this.#onRestore(fault.host, fault.files);
    else if (fault.kind === 'rephase' || fault.kind === 'reseed') {
      const managers = this.#swarm.allManagers().map(([, manager]) => manager);
      for (const { machineChecks } of this.#clusters)
        for (const check of machineChecks.rephased) check(managers);
    } else if (isFault(fault)) {
      for (const { machineChecks } of this.#clusters) for (const check of machineChecks.fault) check(fault);
    }
    this.#recordSetting(fault);
    if (!('host' in fault)) return;
    const watched = this.#managers.get(fault.host);
    if (fault.kind === 'clock' || fault.kind === 'pause' || fault.kind === 'resume')
      watched?.watchedLeadership?.onClockChange();
    const manager = this.#swarm.managerOf(fault.host);
    if (manager === undefined) this.#removeManager(fault.host);
    else if (manager === watched?.manager) watched.checkRaftState(undefined);
    else this.#addManager(fault.host, manager);
  }

  /**
   * Handles the restore of a manager's files from a backup. The manager loses entries and votes, which voids Raft's
   * guarantees, so the manager checks of its cluster stop. A manager that was always alone starts a new history
   * instead.
   */
  #onRestore(host: string, files: DiskContent<SwarmTypes['record']>): void {
    for (const [, [first]] of files) {
      if (first?.kind !== 'raft.identity') continue;
      const { raftId } = first.member;
      const cluster = this.#clusterOf.get(raftId);
      if (cluster === undefined) continue;
      const { members, removed } = cluster.history;
      const wasAlwaysAlone = members.size === 1 && removed.size === 0 && members.get(raftId)?.host === host;
      if (wasAlwaysAlone) this.#restored.add(raftId);
      else this.#stopManagerChecks(cluster, `${host} was restored from a backup`);
    }
  }

  #stopManagerChecks(cluster: WatchedCluster, reason: string): void {
    cluster.stopManagerChecks();
    this.#onUnchecked(
      `the invariants of managers after ${reason}, except in a cluster that was created later`,
    );
  }

  #onDelivery(event: Delivery<SwarmTypes>, node: NodeMemory): void {
    const { body, to: host } = event;
    if (missesSocket({ host, from: event.from, addresses: this.#swarm.world.addresses }, node, body)) return;
    if (this.#sentToStranger !== undefined) {
      const hasChanged = this.#managers.get(host)?.hasChanged() === true;
      for (const check of this.#clusters[0]?.machineChecks.stranger ?? [])
        check(event, node, this.#sentToStranger, hasChanged);
      return;
    }
    const watched = this.#receiving;
    if (
      watched !== undefined &&
      watched.manager === node.manager &&
      !watched.manager.expelled &&
      body.kind === 'raft'
    ) {
      const { message } = body;
      watched.received(message, this.#clusterOf.get(message.from) === watched.cluster, this.#output);
      return;
    }
    const scope = scopeOf(body);
    if (scope === 'nothing') return;
    if (scope === 'manager' || scope === 'engine') {
      const { manager } = node;
      if (manager === undefined || manager.expelled) this.#removeManager(host);
      else {
        const watcher = this.#watcherFor(body, host, manager);
        const call = controlCallOf(body, node);
        if (call !== undefined) watcher.receivedControlCall(call, body.kind === 'call' && body.forwarded);
        watcher.handled(body, this.#output);
      }
    }
    // The same rules hold for the agents of all clusters. A killed daemon has no agent, only containers.
    const checks = this.#clusters[0]?.machineChecks;
    if (scope !== 'manager' && node.agent !== undefined && !isKilled(node) && checks !== undefined) {
      for (const check of scope === 'network' ? checks.network : checks.node) check(node, host, body);
    }
    if (this.#controlReplies.length === 0) return;
    // After `--force-new-cluster`, a manager may have received a reply from the leader of the other cluster.
    const cluster = this.#managers.get(event.from === '' ? host : event.from)?.cluster;
    for (const { reply, host: at } of this.#controlReplies.splice(0)) {
      for (const check of cluster?.observers.byHook.controlReply ?? []) check(reply, at);
    }
  }

  /** The watcher for the manager on `host`, which this event may have started. */
  #watcherFor(body: SwarmTypes['body'], host: string, manager: ManagerState): WatchedManager {
    const old = this.#managers.get(host);
    if (old?.manager === manager) return old;
    // An operator has created a new cluster, possibly by force from the remains of another. That
    // intentionally breaks Raft's guarantees: entries are dropped and replaced (R-R150). From here on, each
    // of the two clusters is checked separately.
    if (body.kind === 'node.init') {
      if (old !== undefined)
        for (const check of old.cluster.observers.byHook.forcedNewCluster) check(old.raftSummary, manager);
      this.#clusterOf.set(
        manager.raft.id,
        this.#addCluster(swarmOfMachine(this.#swarm.world, host), [manager]),
      );
    }
    return this.#addManager(host, manager);
  }

  #removeManager(host: string): void {
    const watched = this.#managers.get(host);
    if (watched === undefined) return;
    this.#managers.delete(host);
    watched.cluster.running.delete(watched.manager.raft.id);
  }

  /** Starts watching a manager that has just started. */
  #addManager(host: string, manager: ManagerState): WatchedManager {
    this.#removeManager(host);
    const { id, log } = manager.raft;
    const swarmId = swarmOfMachine(this.#swarm.world, host);
    const cluster = this.#clusterFor(swarmId, manager);
    // A member of the old cluster erases its log when the new cluster says that it was removed. Members of
    // the old cluster that do not know this give it its old Raft ID back (R-R121, R-R151). It has then lost
    // its durable state, as it would in a real swarm, so Raft's guarantees no longer hold for its cluster.
    const lostLog = lastIndex(log) === 0 && cluster.disk(id).saved.lastIndex > 0;
    if (lostLog && cluster !== this.#newest.get(swarmId))
      this.#stopManagerChecks(cluster, `${host} rejoined without its log`);
    const watched = new WatchedManager(host, manager, cluster);
    this.#managers.set(host, watched);
    cluster.running.set(id, manager);
    watched.begin();
    return watched;
  }

  /**
   * Returns the cluster of a manager that has started: the one that made it a member, or else the swarm's newest. In a
   * loaded world, no manager may have run yet, and then a cluster is added.
   */
  #clusterFor(swarmId: string | undefined, manager: ManagerState): WatchedCluster {
    const { id, log } = manager.raft;
    if (this.#restored.delete(id)) this.#clusterOf.set(id, this.#addCluster(swarmId, [manager]));
    const assigned = this.#clusterOf.get(id);
    if (assigned !== undefined) return assigned;
    const known =
      this.#clusters.find(({ history }) => history.members.has(id)) ??
      this.#newest.get(swarmId) ??
      this.#addCluster(swarmId, [manager]);
    this.#clusterOf.set(id, known);
    known.markUnobserved(lastIndex(log));
    return known;
  }
}
