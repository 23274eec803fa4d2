// The interface between a host's program and the world. While it handles an event, a program reaches time,
// randomness, the network and its disk only through its context.

import type { AddressBook } from './addresses.ts';
import { assert } from './assert.ts';
import { readClock } from './clock.ts';
import { type Disk, type DiskFile, fileNames, readFile } from './disk.ts';
import type { Delivery, SimEvent, WorldTypes } from './event.ts';
import type { Host } from './host.ts';
import type { HostEntry } from './host-cache.ts';
import type { Race } from './races.ts';
import type { WorldView } from './world-view.ts';

/** The directories of file servers, by name. Each holds strings by key. No fault affects them. */
export type SharedStorage = Map<string, Map<string, string>>;

export interface Exit {
  /** Microseconds of world time until the program is started again. Default: never. */
  readonly restartAfter?: number;
  /** Whether the machine is off until that restart. */
  readonly powerOff?: true;
}

/** The world as the program of one host sees it. It is valid only during the call to which it is passed. */
export interface Context<T extends WorldTypes> {
  readonly host: string;
  readonly config: T['config'];
  /** The host that sent the message being handled; otherwise empty. */
  readonly from: string;
  /** The credential with which another host sent the message being handled, if it had one. */
  readonly credential: string | undefined;
  readonly addresses: AddressBook;
  /** The names of all hosts, in their order. */
  hosts(): readonly string[];
  /** This host's position among all hosts, from 0. It never changes. */
  hostIndex(): number;
  /** Whether a network device of this name was left behind on the machine. */
  hasDevice(name: string): boolean;
  /** This host's clock, in integer microseconds. */
  now(): number;
  /**
   * Sends `body` over the network. A message to the host itself arrives right after the current event. The
   * sender is not notified if a message is lost.
   */
  send(to: string, body: T['body']): void;
  /**
   * Sets a timer that delivers `body` after `delay` microseconds of this host's clock. A crash deletes the
   * timer. Returns the timer's ID, for `cancel`.
   */
  later(delay: number, body: T['body']): number;
  /**
   * Cancels a timer. It does not fire any more, even if it came due during a pause. Cancelling a timer that
   * has fired has no effect.
   */
  cancel(timerId: number): void;
  /** A random number from the named stream, uniform in [0, bound). */
  random(stream: string, bound: number): number;
  /** Like `random`, for a probe. The number depends only on the seed, the name and the time, and advances no stream. */
  randomNow(name: string, bound: number): number;
  /** Whether the run takes the harmful side of a race. Call it only where both sides are possible. */
  race(race: Race, subject: string): boolean;
  /** Adds a record to a file. It survives a crash only once a later sync has ended. */
  append(file: string, record: T['record']): void;
  /** Replaces a whole file atomically. The new content survives a crash only once a later sync has ended. */
  replace(file: string, records: readonly T['record'][]): void;
  /** Makes all writes so far durable, then delivers `body`. Syncs complete in order. */
  sync(body: T['body']): void;
  /** The durable part of a file. At boot this is the whole file. Later writes appear only once they are synced. */
  read(file: string): DiskFile<T['record']>;
  /** The names of the files on the disk at boot, sorted. */
  files(): readonly string[];
  /**
   * The state of another host, if this one could ask for it at `port` now. It stands in for messages that a real
   * program would have received earlier, and that are left out to save events. Never change or keep it.
   */
  peek(host: string, port: string): T['state'] | undefined;
  /** Storage outside all hosts. Changes are durable and visible to every host at once. */
  readonly shared: SharedStorage;
  /** Ends the program after this event, with its writes flushed. */
  exit(exit: Exit): void;
  /** Whether the run has a watcher. If not, programs can skip building notes. */
  readonly watched: boolean;
  /** Passes a note to the run's watchers. It has no other effect. */
  note(note: T['note']): void;
  /** Mixes a number into the digest of the run, such as a hash of state that the events do not show. */
  mix(value: number): void;
}

/** What a program sees while it draws the phases of its timers. Timers on different hosts may belong together. */
export interface PhaseContext<T extends WorldTypes> {
  readonly world: WorldView<T>;
  /** Virtual time, which a host's own clock may not show. */
  readonly now: number;
  /** Whether to treat everything that has happened so far as long past. */
  readonly isIdle: boolean;
  random(stream: string, bound: number): number;
}

/** Returns the time until a pending timer is due, on the clock of its host; undefined leaves the timer as it is. */
export type TimerMove<T extends WorldTypes> = (timer: Readonly<Delivery<T>>) => number | undefined;

/**
 * The program that runs on every host of a world. It consists of pure functions over plain data. Hosts differ
 * only in their config, disk and memory.
 */
export interface Program<T extends WorldTypes> {
  /**
   * Starts the host: builds its volatile state from its config and its disk.
   * @param kept the result of `keep` of the running program that this one replaces, if any
   */
  boot(context: Context<T>, kept?: T['kept']): T['state'];
  /** The state that a replacement program needs besides the disk. Its schema is stable, like the disk's. */
  keep?(state: T['state']): T['kept'];
  /** Handles an event. Changes the host's state in place. */
  handle(context: Context<T>, state: T['state'], body: T['body']): void;
  /**
   * After a new seed: draws again the numbers that were drawn in advance, and have had no effect yet.
   * @param rewind takes back the last number of a stream
   */
  redraw?(context: Context<T>, state: T['state'], rewind: (stream: string) => void): void;
  /** Draws new phases for the periodic timers of all hosts, and changes their states to match. */
  drawPhases?(context: PhaseContext<T>): TimerMove<T>;
  /** Handles a message to a host whose program has exited. It may only send. */
  refuse?(context: Context<T>, body: T['body']): void;
  /**
   * The port at which a message arrives, such as `2377/tcp`; empty for a message that no closed port can
   * stop. Without this function no message has a port.
   * @param state the state of the receiver
   */
  portOf?(body: T['body'], state: T['state']): string;
  /** The port of a tunnel around the message, which a firewall must admit too. @param now by the receiver's clock */
  outerPortOf?(body: T['body'], state: T['state'], now: number): string | undefined;
  /**
   * What a host proves about itself with each message to another host.
   * @param state undefined while the host boots, and after its program has exited
   */
  credentialOf?(state: T['state'] | undefined, disk: Disk<T['record']>): string | undefined;
  /** Whether a message gets past the rules of the receiver's own firewall. A closed port still stops it. */
  bypassesFirewall?(body: T['body']): boolean;
  /** The IPv4 address of a host, for firewall rules. */
  addressOf?(config: T['config']): string;
  /** An address at which a host's program says that it is reached. It is read from the disk, so it outlasts a crash. */
  advertisedBy?(disk: Disk<T['record']>): string | undefined;
  withAddress?(config: T['config'], address: string): T['config'];
  /** Size in bytes of the largest packet that a message needs. Called only for links with an MTU. */
  packetOf?(body: T['body']): number;
  /** Whether a message only serves an observer. It then has no effect on the fate of other messages. */
  isProbe?(body: T['body']): boolean;
  /** Whether a new host cannot reach the hosts that were isolated before it was added. */
  sharesIsolations?(config: T['config']): boolean;
}

/** The operations of a world that back a context. */
export interface WorldOperations<T extends WorldTypes> {
  readonly shared: SharedStorage;
  readonly addresses: AddressBook;
  hosts(): readonly string[];
  indexOf(host: string): number;
  peek(from: string, host: string, port: string): T['state'] | undefined;
  send(site: HostEntry<T>, to: string, cause: number, body: T['body']): void;
  later(host: Host<T>, delay: number, cause: number, body: T['body']): number;
  cancel(timerId: number): void;
  exit(host: string, exit: Exit): void;
  sync(host: Host<T>, cause: number, body: T['body']): void;
  random(stream: string, bound: number, cause: number): number;
  randomNow(name: string, bound: number): number;
  race(race: Race, subject: string, cause: number): boolean;
  note(host: string, note: T['note'], cause: number): void;
  mix(value: number): void;
}

/** The context implementation. A world has one, which always refers to the host whose event is being handled. */
export class WorldContext<T extends WorldTypes> implements Context<T> {
  readonly #world: WorldOperations<T>;
  #current: HostEntry<T> | undefined;
  #cause = 0;
  #now = 0;
  from = '';
  credential: string | undefined;
  watched = false;

  constructor(world: WorldOperations<T>) {
    this.#world = world;
  }

  enter(site: HostEntry<T>, event: SimEvent<T>): void {
    this.#current = site;
    this.#now = event.at;
    this.#cause = event.seq;
    this.from = event.from;
    this.credential = event.credential;
  }

  leave(): void {
    this.#current = undefined;
  }

  // This and `#host` are methods, because V8 calls a private getter through its slow runtime.
  #site(): HostEntry<T> {
    assert(this.#current !== undefined, 'a context is used only while an event is handled');
    return this.#current;
  }

  #host(): Host<T> {
    return this.#site().host;
  }

  get host(): string {
    return this.#host().name;
  }

  get config(): T['config'] {
    return this.#host().config;
  }

  get shared(): SharedStorage {
    return this.#world.shared;
  }

  get addresses(): AddressBook {
    return this.#world.addresses;
  }

  hosts(): readonly string[] {
    return this.#world.hosts();
  }

  hostIndex(): number {
    return this.#world.indexOf(this.host);
  }

  peek(host: string, port: string): T['state'] | undefined {
    return this.#world.peek(this.host, host, port);
  }

  hasDevice(name: string): boolean {
    return this.#host().devices?.has(name) === true;
  }

  now(): number {
    return readClock(this.#host().clock, this.#now);
  }

  send(to: string, body: T['body']): void {
    this.#world.send(this.#site(), to, this.#cause, body);
  }

  later(delay: number, body: T['body']): number {
    return this.#world.later(this.#host(), delay, this.#cause, body);
  }

  cancel(timerId: number): void {
    this.#world.cancel(timerId);
  }

  random(stream: string, bound: number): number {
    return this.#world.random(stream, bound, this.#cause);
  }

  randomNow(name: string, bound: number): number {
    return this.#world.randomNow(name, bound);
  }

  race(race: Race, subject: string): boolean {
    return this.#world.race(race, subject, this.#cause);
  }

  append(file: string, record: T['record']): void {
    this.#host().disk.unsynced.push({ kind: 'append', file, record });
  }

  replace(file: string, records: readonly T['record'][]): void {
    this.#host().disk.unsynced.push({ kind: 'replace', file, records: [...records] });
  }

  sync(body: T['body']): void {
    this.#world.sync(this.#host(), this.#cause, body);
  }

  read(file: string): DiskFile<T['record']> {
    return readFile(this.#host().disk, file);
  }

  files(): readonly string[] {
    return fileNames(this.#host().disk);
  }

  exit(exit: Exit): void {
    this.#world.exit(this.#host().name, exit);
  }

  note(note: T['note']): void {
    this.#world.note(this.#host().name, note, this.#cause);
  }

  mix(value: number): void {
    this.#world.mix(value);
  }
}
