// Implements the operations behind a program's context: messages, timers, syncs, random numbers and notes.

import { addressBook } from './addresses.ts';
import { worldTime } from './clock.ts';
import type { Program, SharedStorage, WorldOperations } from './context.ts';
import type { Digest } from './digest.ts';
import { beginSync } from './disk.ts';
import type { WorldTypes } from './event.ts';
import type { Host } from './host.ts';
import { epochOf, type HostCache, type HostEntry } from './host-cache.ts';
import type { PendingEvents } from './pending-events.ts';
import type { Race, Races } from './races.ts';
import type { Streams } from './random.ts';
import { plainSeed } from './seed.ts';
import type { Watchers } from './watcher.ts';

/** The part of a world that programs can reach. */
interface ProgramReach<T extends WorldTypes> {
  readonly world: { readonly now: number; readonly currentSeed: string; readonly races: Races } & Pick<
    WorldOperations<T>,
    'peek'
  >;
  readonly program: Program<T>;
  readonly hosts: ReadonlyMap<string, Host<T>>;
  readonly hostCache: HostCache<T>;
  readonly pendingEvents: PendingEvents<T>;
  readonly streams: Streams;
  readonly digest: Digest;
  readonly watchers: Watchers<T>;
  readonly shared: SharedStorage;
}

export function createOperations<T extends WorldTypes>(reach: ProgramReach<T>): WorldOperations<T> {
  const { world, program, hosts, hostCache, pendingEvents, streams, digest, watchers, shared } = reach;

  function random(stream: string, bound: number, cause: number): number {
    const drawn = streams.stream(stream).draw(bound);
    for (const watcher of watchers.draw) watcher.draw?.(stream, bound, drawn, cause);
    return drawn;
  }

  function race(details: Race, subject: string, event: number): boolean {
    const { name, odds, stream, harmlessSeed, isHarmlessHere } = details;
    // Draw in every mode, so that a fixed side shifts no later number.
    const isDrawn = odds.num > 0 && random(stream ?? `race/${name}`, odds.den, event) < odds.num;
    const isByChance = isDrawn && plainSeed(world.currentSeed) !== harmlessSeed;
    if (!isHarmlessHere) return world.races.meet({ name, subject, odds, at: world.now, event }, isByChance);
    const isTaken = world.races.sideOf(name, isByChance);
    if (isTaken) world.races.noteChance(name);
    return isTaken;
  }

  function send(site: HostEntry<T>, to: string, cause: number, body: T['body']): void {
    const due = dispatch(site, to, cause, body);
    for (const watcher of watchers.sent) watcher.sent?.(site.host.name, to, body, due);
  }

  /**
   * Queues a message for delivery.
   * @returns its arrival time; undefined if it is lost
   */
  function dispatch(site: HostEntry<T>, to: string, cause: number, body: T['body']): number | undefined {
    const { host } = site;
    const from = host.name;
    if (to === from) {
      pendingEvents.add(world.now, cause, to, from, 'message', host.boots, body);
      return world.now;
    }
    const route = hostCache.outgoing(site, to);
    if (route === undefined) return undefined;
    const link = program.isProbe?.(body) ? route.link.forProbes : route.link;
    const { mtu } = link.state.settings;
    if (mtu !== undefined && (program.packetOf?.(body) ?? 0) > mtu) return undefined;
    const at = link.arrival(world.now);
    if (at === undefined) return undefined;
    const epoch = epochOf(route);
    const credential = program.credentialOf?.(host.state, host.disk);
    pendingEvents.add(at, cause, to, from, 'message', epoch, body, credential);
    const duplicateAt = link.duplicate(world.now);
    if (duplicateAt !== undefined)
      pendingEvents.add(duplicateAt, cause, to, from, 'message', epoch, body, credential);
    return at;
  }

  function later(host: Host<T>, delay: number, cause: number, body: T['body']): number {
    // Not an assert, which would build the message for every timer.
    if (!Number.isSafeInteger(delay) || delay < 0) {
      throw new Error(`a delay is a whole number of microseconds, got ${delay}`);
    }
    const at = world.now + worldTime(host.clock, delay);
    return pendingEvents.add(at, cause, host.name, '', 'timer', host.boots, body);
  }

  function sync(host: Host<T>, cause: number, body: T['body']): void {
    const { disk } = host;
    beginSync(disk);
    const at = Math.max(world.now, disk.busyUntil) + disk.syncLatency;
    disk.busyUntil = at;
    pendingEvents.add(at, cause, host.name, '', 'sync', host.boots, body);
  }

  return {
    shared,
    send,
    later,
    sync,
    random,
    randomNow: (name, bound) => streams.drawAt(name, world.now, bound),
    race,
    addresses: addressBook(program, hosts),
    hosts: () => [...hosts.keys()],
    indexOf: (host) => [...hosts.keys()].indexOf(host),
    peek: (from, host, port) => world.peek(from, host, port),
    cancel: (timerId) => pendingEvents.cancel(timerId),
    exit: (host, { powerOff, ...rest }) =>
      pendingEvents.addFault(world.now, { kind: 'stop', host, ...(!powerOff && { exited: true }), ...rest }),
    mix: (value) => digest.mix(value),
    note(host, note, cause) {
      for (const watcher of watchers.ofNote(note.kind)) watcher.note?.(host, note, cause);
    },
  };
}
