// The world: hosts, network, disks, clocks and one queue of pending events. A run is a loop that takes the
// next event. It is synchronous, in virtual time and from one seed. Everything that can change the future can
// be saved between any two events. A loaded world continues exactly as if it had never been interrupted.

import { assert } from './assert.ts';
import { readClock, worldTime } from './clock.ts';
import { type Program, type SharedStorage, WorldContext } from './context.ts';
import { Digest, hashText } from './digest.ts';
import { endSync, flushDisk } from './disk.ts';
import type {
  Delivery,
  FaultEvent,
  Input,
  JournalEntry,
  PlanStep,
  Sender,
  SimEvent,
  WorldTypes,
} from './event.ts';
import { applyFault, type FaultTarget } from './faults.ts';
import { History } from './history.ts';
import { clearStop, type Host } from './host.ts';
import { epochOf, type Route } from './host-cache.ts';
import { Network } from './network.ts';
import { createOperations } from './operations.ts';
import { PendingEvents } from './pending-events.ts';
import { Races } from './races.ts';
import { Streams } from './random.ts';
import {
  copyWorld,
  decodeWorld,
  encodeWorld,
  type LastingHost,
  type SavedWorld,
  type WorldParts,
} from './saved.ts';
import { isLegacySeed } from './seed.ts';
import { type Watcher, Watchers } from './watcher.ts';
import { WorldView } from './world-view.ts';

export { WorldError } from './history.ts';
export type { SavedWorld } from './saved.ts';
export type { Watcher } from './watcher.ts';

/**
 * How many levels of data the digest covers: few for bodies, which are frequent, and more for faults, which
 * are rare.
 */
const bodyDepth = 2;
const faultDepth = 8;

/** Represents the sender and recipient of a fault in the digest, since a fault has neither. */
const noHostHash = hashText('');

/** Counts the work of simulating: each handled event, and each time that time passes without one. */
export interface EventMeter {
  spent: number;
}

export class World<T extends WorldTypes> extends WorldView<T> {
  /** The seed with which the run began. */
  readonly seed: string;
  readonly races = new Races();
  /**
   * The credential of the hosts that observers report on; undefined for all hosts. Programs cannot read it, so it has
   * no effect on the run. Copies and saved worlds keep it.
   */
  focus: string | undefined;
  /** It has no effect on the run. Copies share it, and saved worlds do not have it. */
  meter: EventMeter | undefined;
  readonly #shared: SharedStorage = new Map();
  readonly #pendingEvents = new PendingEvents<T>();
  readonly #streams: Streams;
  readonly #digest: Digest;
  readonly #watchers = new Watchers<T>();
  readonly #journal: JournalEntry<T>[] = [];
  readonly #context: WorldContext<T>;
  readonly #faultTarget: FaultTarget<T>;
  readonly #history = new History<T>();
  #origin: SavedWorld<T> | undefined;
  #sender: Sender | undefined;
  #now = 0;
  #handled = 0;
  #faultsApplied = 0;

  constructor(program: Program<T>, seed: string) {
    const digest = new Digest();
    const streams = new Streams(seed, (drawn) => digest.mix(drawn));
    super(program, new Network(streams));
    this.seed = seed;
    this.#digest = digest;
    this.#streams = streams;
    const { hostCache, hosts } = this;
    const parts = { pendingEvents: this.#pendingEvents, watchers: this.#watchers, shared: this.#shared };
    this.#context = new WorldContext(
      createOperations({ world: this, program, hosts, hostCache, streams, digest, ...parts }),
    );
    this.#faultTarget = this.#createFaultTarget();
  }

  /** Virtual time, integer microseconds since the start of the run. */
  get now(): number {
    return this.#now;
  }

  /** It differs from `seed` once a `reseed` input was handled. */
  get currentSeed(): string {
    return this.#streams.seed;
  }

  /**
   * Descriptions of the last handled event and of its causes, newest first, as far as the history holds them.
   */
  get lastCauses(): readonly string[] {
    return this.#history.lastCauses();
  }

  /**
   * The host of the latest event; undefined for a fault, and before the first event since the world was
   * created, loaded or forked.
   */
  get lastHost(): string | undefined {
    const { last } = this.#history;
    return last?.kind === 'fault' ? undefined : last?.to;
  }

  /** How many events have been handled. */
  get handled(): number {
    return this.#handled;
  }

  /** How many interventions were applied since the world was created or loaded. A fork inherits the count. */
  get struck(): number {
    return this.#faultsApplied;
  }

  /** How many events are pending, including those that will be dropped. */
  get pending(): number {
    return this.#pendingEvents.size;
  }

  /** When the next event is due; undefined if nothing is pending. */
  get nextAt(): number | undefined {
    return this.#pendingEvents.peek()?.at;
  }

  /** The digest of the run so far: 16 hexadecimal digits. */
  get digest(): string {
    return this.#digest.toString();
  }

  /** Every input so far. Together with the seed it determines the whole run. */
  get journal(): readonly JournalEntry<T>[] {
    return this.#journal;
  }

  /** The saved world that this one was loaded from; undefined if it was not loaded. */
  get origin(): SavedWorld<T> | undefined {
    return this.#origin;
  }

  /** The storage outside all hosts. */
  get shared(): ReadonlyMap<string, ReadonlyMap<string, string>> {
    return this.#shared;
  }

  /**
   * The messages in flight whose bodies pass a test, in the order of their arrival, except those that are
   * already lost.
   */
  messagesInFlight(test: (body: T['body']) => boolean): readonly Readonly<Delivery<T>>[] {
    return this.#pendingEvents.messages(test).filter((message) => {
      const site = this.hostEntry(message.to);
      const route = this.hostCache.incoming(site, message.from);
      return site.host.up && this.#isDeliverable(message, site.host, route);
    });
  }

  /** When a timer fires; undefined if it has fired. It searches all timers. */
  timerDueAt(timerId: number): number | undefined {
    return this.#pendingEvents.timerDueAt(timerId);
  }

  watch(watcher: Watcher<T>): void {
    this.#watchers.add(watcher);
    this.#context.watched = true;
  }

  /** Calls `action`, and records `sender` in the journal with each input that `action` injects. */
  sentBy<R>(sender: Sender, action: () => R): R {
    const outer = this.#sender;
    this.#sender = sender;
    try {
      return action();
    } finally {
      this.#sender = outer;
    }
  }

  /** Injects an input at the current time. It is handled after everything that is already due. */
  inject(input: Input<T>): void {
    this.schedule([{ at: this.#now, input }]);
  }

  /** Puts a plan into the queue. Steps with equal times happen in the order given. */
  schedule(plan: readonly PlanStep<T>[]): void {
    for (const { at, input, sender = this.#sender } of plan) {
      assert(at >= this.#now, 'a scheduled input is not in the past');
      this.#journal.push({ after: this.#handled, given: this.#now, at, input, ...(sender && { sender }) });
      this.#enqueue(at, input);
    }
  }

  #enqueue(at: number, input: Input<T>): void {
    if (input.kind === 'command') this.#pendingEvents.add(at, 0, input.host, '', 'command', 0, input.body);
    else if (input.fault.kind === 'race' && at === this.#now)
      this.races.setMode(input.fault.name, input.fault.mode);
    else this.#pendingEvents.addFault(at, input.fault);
  }

  /** Handles the next event, if there is one not later than `limit`. */
  step(limit: number = Number.MAX_SAFE_INTEGER): boolean {
    for (;;) {
      const wasDeferred = this.#pendingEvents.isNextDeferred;
      const next = this.#pendingEvents.take(limit);
      if (next === undefined) return false;
      // Dropped events let time pass too. Otherwise an input could come before something that was already
      // taken from the queue.
      if (next.at > this.#now) this.#now = next.at;
      if (next.kind === 'fault' ? this.#handleFault(next) : this.#deliver(next, wasDeferred)) return true;
    }
  }

  /** Handles everything that is due up to `time`, and advances virtual time to it. */
  runUntil(time: number): void {
    while (this.step(time)) {}
    if (this.#now >= time) return;
    this.#now = time;
    if (this.meter !== undefined) this.meter.spent += 1;
    for (const watcher of this.#watchers.idle) watcher.idle?.();
  }

  /** Applies a fault. An automatic restart that was called off is dropped. */
  #handleFault(event: FaultEvent<T>): boolean {
    const { body, at } = event;
    if (body.kind === 'restart' && body.automatic && this.hostOf(body.host).restartAt !== at) return false;
    if (body.kind !== 'reseed' && body.kind !== 'rephase') this.#faultsApplied += 1;
    this.#begin(event, noHostHash, noHostHash);
    try {
      applyFault(this.#faultTarget, event);
    } catch (error) {
      throw this.#history.explain(error, event);
    }
    this.#end(event, undefined);
    return true;
  }

  /**
   * Delivers `event` to its host. If the host has restarted or the link was cut since, the event is dropped
   * silently.
   */
  #deliver(event: Delivery<T>, wasDeferred: boolean): boolean {
    const site = this.hostCache.find(event.to);
    if (site === undefined) return false;
    const { host } = site;
    if (!host.up && !(host.exited && event.kind === 'message' && event.from !== event.to)) return false;
    if (event.kind === 'timer' && this.#pendingEvents.takeCancelled(event.seq)) return false;
    const isRemote = event.kind === 'message' && event.from !== event.to;
    const route = isRemote ? this.hostCache.incoming(site, event.from) : undefined;
    if (!wasDeferred) {
      if (!this.#isDeliverable(event, host, route)) return false;
      if (event.kind === 'sync') endSync(host.disk);
      if (host.paused) {
        // The message has arrived, or the sync has ended. From now on only a crash of the host or a cancel
        // can remove the event.
        host.backlog.push(event);
        return false;
      }
    }
    this.#begin(event, site.nameHash, (route?.from ?? site).nameHash);
    this.#context.enter(site, event);
    try {
      if (host.up) this.program.handle(this.#context, host.state, event.body);
      else this.program.refuse?.(this.#context, event.body);
    } catch (error) {
      throw this.#history.explain(error, event);
    }
    this.#end(event, host.state);
    return true;
  }

  /** @param route the route of a message from another host; otherwise undefined */
  #isDeliverable(event: Delivery<T>, host: Host<T>, route: Route<T> | undefined): boolean {
    if (route === undefined) return event.kind === 'command' || event.epoch === host.boots;
    return event.epoch === epochOf(route) && !this.#isFirewalled(event, host);
  }

  #isFirewalled({ body, from }: Delivery<T>, { name, closed, firewall, state, clock }: Host<T>): boolean {
    if (closed.size === 0 && !firewall?.enabled) return false;
    const outer = this.program.outerPortOf?.(body, state, readClock(clock, this.#now));
    if (outer !== undefined && this.isClosed(name, outer, from)) return true;
    const port = this.program.portOf?.(body, state) ?? '';
    if (port === '') return false;
    return this.program.bypassesFirewall?.(body) ? closed.has(port) : this.isClosed(name, port, from);
  }

  #begin(event: SimEvent<T>, toHash: number, fromHash: number): void {
    assert(event.at === this.#now, 'an event is handled at its due time');
    const digest = this.#digest;
    digest.mix(event.at);
    digest.mix(event.seq);
    digest.mix(event.cause);
    digest.mix(toHash);
    if (event.kind === 'message') digest.mix(fromHash);
    digest.mixData(event.body, event.kind === 'fault' ? faultDepth : bodyDepth);
    this.#history.add(event);
    this.#handled += 1;
    if (this.meter !== undefined) this.meter.spent += 1;
    for (const watcher of this.#watchers.event) watcher.event?.(event);
  }

  #end(event: SimEvent<T>, state: T['state'] | undefined): void {
    this.#context.leave();
    for (const watcher of this.#watchers.after(event)) watcher.handled?.(event, state);
  }

  /** The part of this world that faults can change. */
  #createFaultTarget(): FaultTarget<T> {
    const world = this;
    return {
      program: this.program,
      get now() {
        return world.#now;
      },
      hosts: this.hosts,
      network: this.network,
      agenda: this.#pendingEvents,
      streams: this.#streams,
      races: this.races,
      boot: (host, event) => world.#boot(host, event),
      reseed: (seed, event) => {
        world.#streams.reseed(seed);
        for (const { name, state } of world.hosts.values()) {
          if (state === undefined) continue;
          world.#context.enter(world.hostEntry(name), event);
          world.program.redraw?.(world.#context, state, (stream) => world.#streams.rewind(stream));
        }
        if (!isLegacySeed(seed)) world.#drawPhases(/* isIdle */ false);
      },
      rephase: () => world.#drawPhases(/* isIdle */ true),
    };
  }

  #drawPhases(isIdle: boolean): void {
    const random = (stream: string, bound: number): number => this.#streams.stream(stream).draw(bound);
    const move = this.program.drawPhases?.({ world: this, now: this.#now, isIdle, random });
    this.#pendingEvents.moveTimers((timer) => {
      const delay = move?.(timer);
      return delay === undefined ? undefined : this.#now + worldTime(this.hostOf(timer.to).clock, delay);
    });
  }

  #boot(host: Host<T>, event: SimEvent<T>, kept?: T['kept']): void {
    host.up = true;
    clearStop(host);
    host.paused = false;
    host.boots += 1;
    this.#context.enter(this.hostEntry(host.name), event);
    host.state = this.program.boot(this.#context, kept);
  }

  /** Everything that can change the future, as JSON data. Watchers are not part of it. */
  save(): SavedWorld<T> {
    return encodeWorld(this.#parts(), this.program);
  }

  /**
   * Loads a saved world, ready to continue.
   * @param restart restart all programs, because the schema of their volatile state has changed
   */
  static load<T extends WorldTypes>(program: Program<T>, saved: SavedWorld<T>, restart = false): World<T> {
    const { parts, lasting } = decodeWorld(saved, restart);
    const world = World.#fromParts(program, parts);
    if (restart) world.#restartPrograms(lasting);
    world.#origin = restart ? world.save() : saved;
    return world;
  }

  /** An independent copy of this world, without its watchers. */
  fork(): World<T> {
    const fork = World.#fromParts(this.program, copyWorld(this.#parts()));
    fork.#origin = this.#origin;
    fork.meter = this.meter;
    fork.#faultsApplied = this.#faultsApplied;
    return fork;
  }

  #parts(): WorldParts<T> {
    const races = this.races.save();
    return {
      seed: this.seed,
      now: this.#now,
      handled: this.#handled,
      digest: this.#digest.save(),
      agenda: this.#pendingEvents.save(),
      hosts: [...this.hosts.values()],
      links: this.network.save(),
      streams: this.#streams.save(),
      journal: this.#journal,
      ...(this.#shared.size > 0 && { shared: this.#shared }),
      ...(races && { races }),
      ...(this.currentSeed !== this.seed && { currentSeed: this.currentSeed }),
      ...(this.focus !== undefined && { focus: this.focus }),
    };
  }

  /** Builds a world that takes ownership of `parts`. */
  static #fromParts<T extends WorldTypes>(program: Program<T>, parts: WorldParts<T>): World<T> {
    const world = new World<T>(program, parts.seed);
    world.focus = parts.focus;
    world.#now = parts.now;
    world.#handled = parts.handled;
    world.#digest.load(parts.digest);
    world.#pendingEvents.load(parts.agenda);
    for (const host of parts.hosts) world.hosts.set(host.name, host);
    for (const [name, entries] of parts.shared ?? []) world.#shared.set(name, entries);
    if (parts.races) world.races.load(parts.races);
    world.network.load(parts.links);
    world.#streams.reseed(parts.currentSeed ?? parts.seed);
    world.#streams.load(parts.streams);
    for (const entry of parts.journal) world.#journal.push(entry);
    return world;
  }

  /**
   * Restarts every program that was running, as in a process restart. Each new program boots with the state
   * that its predecessor kept for it.
   */
  #restartPrograms(hosts: readonly LastingHost<T>[]): void {
    for (const { kept, ...host } of hosts) {
      this.hosts.set(host.name, { ...host, state: undefined, backlog: [] });
    }
    for (const { name, up, paused, kept } of hosts) {
      if (!up) continue;
      const { host } = this.hostEntry(name);
      flushDisk(host.disk);
      const body = { kind: 'restart', host: name } as const;
      const event = {
        at: this.#now,
        seq: 0,
        cause: 0,
        to: '',
        from: '',
        kind: 'fault',
        epoch: 0,
        body,
      } as const;
      this.#boot(host, event, kept);
      this.#context.leave();
      host.paused = paused;
    }
  }

  /** Replays a run from its seed and its journal, up to the last input. */
  static replay<T extends WorldTypes>(
    program: Program<T>,
    seed: string,
    journal: readonly JournalEntry<T>[],
    watcher?: Watcher<T>,
  ): World<T> {
    const world = new World<T>(program, seed);
    if (watcher) world.watch(watcher);
    for (const entry of journal) world.repeat(entry);
    return world;
  }

  /** Continues a replay of `journal`, whose first entries this world has, until `handled` events are handled. */
  catchUp(journal: readonly JournalEntry<T>[], handled: number): void {
    for (let i = this.#journal.length; i < journal.length; i++) {
      const entry = journal[i];
      if (entry === undefined || entry.after > handled) break;
      this.repeat(entry);
    }
    while (this.#handled < handled && this.step()) {}
  }

  /** Runs the world to the point at which a journal entry was received, and schedules the entry again. */
  repeat(entry: JournalEntry<T>): void {
    while (this.#handled < entry.after && this.step()) {}
    if (this.#now < entry.given) this.#now = entry.given;
    this.schedule([entry]);
  }
}
