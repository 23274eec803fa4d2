// Watches a swarm and tells the invariants what happens in it. Most events change nothing that an invariant is about, so finding that out
// must cost next to nothing.

import type { Swarm } from '../cluster/swarm.ts';
import type { NodeMemory, SwarmTypes } from '../cluster/types.ts';
import type { ManagerState } from '../manager/state.ts';
import type { ControlReply } from '../model/calls.ts';
import { lastIndex } from '../raft/index.ts';
import type { Delivery, Intervention, SimEvent } from '../sim/event.ts';
import type { Fault } from '../sim/fault.ts';
import type { Watcher } from '../sim/world.ts';
import { allInvariants } from './all.ts';
import { ByRaftId } from './by-raft-id.ts';
import { Epoch } from './epoch.ts';
import type { Invariant } from './invariant.ts';
import { isHeartbeat, reachOf } from './reach.ts';
import { type Output, WatchedManager } from './watched-manager.ts';

/** One in so many messages is told to `handed`. A prime, so that the samples fall on all parts of an exchange that repeats. */
const sampleEvery = 61;

/**
 * Checks `invariants` after every event of the swarm from now on. The first one that does not hold throws a `BrokenInvariant` out of
 * whatever runs the swarm.
 */
export function watchInvariants(swarm: Swarm, invariants: readonly Invariant[] = allInvariants): void {
  const watch = new Watch(swarm, invariants);
  watch.begin();
  swarm.watch(watch);
}

class Watch implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #invariants: readonly Invariant[];
  readonly #epochs: Epoch[] = [];
  /** The cluster that a manager belongs to, for all managers that ever ran. */
  readonly #epochOf = new ByRaftId<Epoch>();
  /** By host. */
  readonly #seen = new Map<string, WatchedManager>();
  /** How clocks and links were set, also before the watch began: durations depend on it. */
  readonly #settings: Fault[] = [];
  /** The manager that is handling a Raft message. Half of all events are such. */
  #receiving: WatchedManager | undefined;
  #unsampled = 0;
  /** What was sent and answered while the current event was handled. */
  readonly #output: Output = { messages: [], replies: [] };
  readonly #samples: SwarmTypes['body'][] = [];
  readonly #answers: { readonly host: string; readonly reply: ControlReply }[] = [];

  constructor(swarm: Swarm, invariants: readonly Invariant[]) {
    this.#swarm = swarm;
    this.#invariants = invariants;
  }

  /** Records the present state of the swarm, and of what came before only how its clocks and links were set. */
  begin(): void {
    for (const { input } of this.#swarm.world.journal) {
      if (input.kind === 'fault') this.#noteSetting(input.fault);
    }
    const managers = this.#swarm.managers();
    if (managers.length === 0) return;
    const epoch = this.#newEpoch(managers.map(([, manager]) => manager));
    for (const [host, manager] of managers) {
      this.#epochOf.set(manager.raft.id, epoch);
      this.#meet(host, manager).takeOffice(false);
    }
  }

  #noteSetting(fault: Intervention<SwarmTypes>): void {
    if (fault.kind === 'clock' || fault.kind === 'link') this.#settings.push(fault);
  }

  #newEpoch(managers: readonly ManagerState[]): Epoch {
    const { world, machines } = this.#swarm;
    const old = Math.max(...managers.map(({ raft }) => lastIndex(raft.log)));
    const epoch = new Epoch(this.#invariants, world, old);
    this.#epochs.push(epoch);
    const faults: Fault[] = [...this.#settings];
    for (const { name: host } of machines) {
      if (world.isPaused(host)) faults.push({ kind: 'pause', host });
      const memory = this.#swarm.memoryOf(host);
      if (memory?.agent !== undefined) for (const check of epoch.ofMachines.found) check(memory);
    }
    for (const fault of faults) for (const check of epoch.ofMachines.fault) check(fault);
    return epoch;
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind === 'answer' && 'reply' in note) this.#answers.push({ host, reply: note.reply });
  }

  event({ body, to }: SimEvent<SwarmTypes>): void {
    this.#receiving = undefined;
    switch (body.kind) {
      case 'raft':
        this.#receiving = this.#seen.get(to);
        this.#receiving?.arriving(body.message);
        break;
      case 'raft.healthy':
        if (body.purpose === 'vote') this.#seen.get(to)?.judging(body.check);
    }
  }

  sent(_host: string, _to: string, body: SwarmTypes['body']): void {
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
    if (event.kind === 'fault') this.#tellFault(event.body);
    else if (state?.role === 'node') this.#tellDelivery(event, state);
    // Emptied in this way, the lists keep their room for the next event.
    const { messages, replies } = this.#output;
    while (messages.length > 0) messages.pop();
    while (replies.length > 0) replies.pop();
    if (this.#samples.length === 0) return;
    for (const body of this.#samples.splice(0)) {
      for (const check of this.#epochs[0]?.ofMachines.handed ?? []) check(body, event.to);
    }
  }

  #tellFault(fault: Intervention<SwarmTypes>): void {
    if (fault.kind !== 'add' && fault.kind !== 'configure') {
      for (const { ofMachines } of this.#epochs) for (const check of ofMachines.fault) check(fault);
    }
    this.#noteSetting(fault);
    if (!('host' in fault)) return;
    const seen = this.#seen.get(fault.host);
    if (seen?.office !== undefined && (fault.kind === 'clock' || fault.kind === 'pause'))
      seen.office.steady = false;
    const manager = this.#swarm.managerOf(fault.host);
    if (manager === undefined) this.#forget(fault.host);
    else if (manager === seen?.manager) seen.look(undefined);
    else this.#meet(fault.host, manager);
  }

  #tellDelivery(event: Delivery<SwarmTypes>, node: NodeMemory): void {
    const { body, to: host } = event;
    const seen = this.#receiving;
    if (
      seen !== undefined &&
      seen.manager === node.manager &&
      !seen.manager.expelled &&
      body.kind === 'raft'
    ) {
      const { message } = body;
      seen.received(message, this.#epochOf.get(message.from) === seen.epoch, this.#output);
      return;
    }
    const reach = reachOf(body);
    if (reach === 'nothing') return;
    if (reach === 'manager' || reach === 'engine') {
      const { manager } = node;
      if (manager === undefined || manager.expelled) this.#forget(host);
      else this.#watched(body, host, manager).handled(body, this.#output);
    }
    // The same rules hold for the agents of all clusters.
    const checks = this.#epochs[0]?.ofMachines;
    if (reach !== 'manager' && node.agent !== undefined && checks !== undefined) {
      for (const check of reach === 'network' ? checks.network : checks.node) check(node, host, body);
    }
    if (this.#answers.length === 0) return;
    // A manager may have asked the leader of a cluster other than its own, and received an answer.
    const epoch = this.#seen.get(event.from === '' ? host : event.from)?.epoch;
    for (const { reply, host: at } of this.#answers.splice(0)) {
      for (const check of epoch?.observers.of.answered ?? []) check(reply, at);
    }
  }

  /** The manager of a host, which this event may have started. */
  #watched(body: SwarmTypes['body'], host: string, manager: ManagerState): WatchedManager {
    const old = this.#seen.get(host);
    if (old?.manager === manager) return old;
    // An operator has made a new cluster, perhaps by force from what was left of another one. That intentionally breaks what Raft promises:
    // entries are dropped and replaced (R-R150). From here on each of the two clusters must keep its own promises.
    if (body.kind === 'node.init') {
      if (old !== undefined) for (const check of old.epoch.observers.of.forced) check(old.course, manager);
      this.#epochOf.set(manager.raft.id, this.#newEpoch([manager]));
    }
    return this.#meet(host, manager);
  }

  #forget(host: string): void {
    const seen = this.#seen.get(host);
    if (seen === undefined) return;
    this.#seen.delete(host);
    seen.epoch.running.delete(seen.manager.raft.id);
  }

  /** A manager has come up. */
  #meet(host: string, manager: ManagerState): WatchedManager {
    this.#forget(host);
    const { id, log } = manager.raft;
    const epoch = this.#epochFor(manager);
    // A member of the old cluster erases its log when the new cluster tells it that it is removed. Members of the old cluster that do not
    // know this give it its old Raft ID back (R-R121, R-R151). It has then forgotten its promises, as it would in reality, so nothing
    // more can be asked of its cluster.
    const forgot = lastIndex(log) === 0 && epoch.disk(id).saved.lastIndex > 0;
    if (forgot && epoch !== this.#epochs.at(-1)) epoch.giveUp();
    const seen = new WatchedManager(host, manager, epoch, () => this.#isSteady(host));
    this.#seen.set(host, seen);
    epoch.running.set(id, manager);
    seen.begin();
    return seen;
  }

  #isSteady(host: string): boolean {
    const isSet = this.#settings.some((fault) => fault.kind === 'clock' && fault.host === host);
    return !isSet && !this.#swarm.world.isPaused(host);
  }

  /** A newcomer belongs to the cluster that has made it a member. In a loaded world the first manager may only now come up from its disk. */
  #epochFor(manager: ManagerState): Epoch {
    const { id, log } = manager.raft;
    const itsOwn = this.#epochOf.get(id);
    if (itsOwn !== undefined) return itsOwn;
    const known =
      this.#epochs.find(({ history }) => history.members.has(id)) ??
      this.#epochs[this.#epochs.length - 1] ??
      this.#newEpoch([manager]);
    this.#epochOf.set(id, known);
    known.foundLog(lastIndex(log));
    return known;
  }
}
