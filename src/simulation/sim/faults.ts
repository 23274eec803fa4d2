// Applies the faults of fault.ts to hosts, links and pending events.

import { assert, unreachable } from './assert.ts';
import { type HostClock, readClock, setClock, worldTime } from './clock.ts';
import type { Program } from './context.ts';
import { crashDisk, createDisk, flushDisk, replaceFiles } from './disk.ts';
import type { AddHost, FaultEvent, WorldTypes } from './event.ts';
import type { Fault } from './fault.ts';
import { withOpenPort } from './firewall.ts';
import { clearStop, createHost, goDown, type Host } from './host.ts';
import type { Network } from './network.ts';
import type { PendingEvents } from './pending-events.ts';
import type { Races } from './races.ts';
import type { Streams } from './random.ts';

/** The part of a world that a fault can change. */
export interface FaultTarget<T extends WorldTypes> {
  readonly now: number;
  readonly program: Program<T>;
  readonly hosts: Map<string, Host<T>>;
  readonly network: Network;
  readonly agenda: PendingEvents<T>;
  readonly streams: Streams;
  readonly races: Races;
  boot(host: Host<T>, event: FaultEvent<T>): void;
  reseed(seed: string, event: FaultEvent<T>): void;
  rephase(): void;
}

/** Applies the fault of `event`. A redundant fault, such as the crash of a machine that is down, has no effect. */
export function applyFault<T extends WorldTypes>(target: FaultTarget<T>, event: FaultEvent<T>): void {
  const fault = event.body;
  switch (fault.kind) {
    case 'add':
      addHost(target, fault, event);
      return;
    case 'configure':
      hostOf(target, fault.host).config = fault.config;
      return;
    case 'race':
      target.races.setMode(fault.name, fault.mode);
      return;
    case 'reseed':
      target.reseed(fault.seed, event);
      return;
    case 'rephase':
      target.rephase();
      return;
    case 'address': {
      const host = hostOf(target, fault.host);
      const { addressOf, withAddress } = target.program;
      assert(
        addressOf !== undefined && withAddress !== undefined,
        'the machines of this world have addresses',
      );
      const current = addressOf(host.config);
      host.config = withAddress(host.config, fault.address ?? host.formerAddresses?.[0] ?? current);
      host.formerAddresses = [...(host.formerAddresses ?? []), current];
      return;
    }
    case 'crash': {
      const host = hostOf(target, fault.host);
      clearStop(host);
      host.devices?.clear();
      if (!host.up) return;
      const unsynced = host.disk.unsynced.length;
      const torn = fault.torn === true && unsynced > 0;
      crashDisk(host.disk, torn ? target.streams.stream(`torn/${host.name}`).draw(unsynced) : 'none');
      goDown(host);
      return;
    }
    case 'stop':
      stop(target, hostOf(target, fault.host), fault);
      return;
    case 'restart': {
      const host = hostOf(target, fault.host);
      if (host.up) return;
      host.starts = [...((host.exited && host.starts) || []), target.now];
      target.boot(host, event);
      return;
    }
    case 'pause': {
      const host = hostOf(target, fault.host);
      if (host.up) host.paused = true;
      return;
    }
    case 'resume':
      resume(target, hostOf(target, fault.host));
      return;
    case 'wipe': {
      const host = hostOf(target, fault.host);
      assert(!host.up, `${fault.host} must be down before its disk is wiped`);
      host.disk = createDisk(host.disk.syncLatency);
      return;
    }
    case 'write-files':
      replaceFiles(hostOf(target, fault.host).disk, fault.files);
      return;
    case 'clock':
      changeClock(target, hostOf(target, fault.host), fault.ratePpm, fault.offset);
      return;
    case 'slow-disk':
      assertTime(fault.syncLatency, 'a sync latency');
      hostOf(target, fault.host).disk.syncLatency = fault.syncLatency;
      return;
    case 'cut':
      for (const [from, to] of pairs(target, fault.from, fault.to)) target.network.cut(from, to);
      return;
    case 'mend':
      for (const [from, to] of pairs(target, fault.from, fault.to)) target.network.restore(from, to);
      return;
    case 'partition':
      for (const group of fault.groups) {
        for (const other of fault.groups) {
          if (group === other) continue;
          for (const [from, to] of pairs(target, group, other)) target.network.cut(from, to);
        }
      }
      return;
    case 'heal':
      target.network.heal();
      return;
    case 'drop':
      target.agenda.replaceMessage(fault.seq, () => []);
      return;
    case 'delay':
      assertTime(fault.by, 'a delay');
      target.agenda.replaceMessage(fault.seq, (message) => [{ ...message, at: message.at + fault.by }]);
      return;
    case 'close':
      hostOf(target, fault.host).closed.add(fault.port);
      return;
    case 'open': {
      const host = hostOf(target, fault.host);
      const wasClosed = host.closed.delete(fault.port);
      if (!wasClosed && host.firewall?.enabled) host.firewall = withOpenPort(host.firewall, fault.port);
      return;
    }
    case 'leave-device': {
      const host = hostOf(target, fault.host);
      if (host.up || host.exited) host.devices = new Set(host.devices).add(fault.device);
      return;
    }
    case 'delete-device':
      hostOf(target, fault.host).devices?.delete(fault.device);
      return;
    case 'firewall':
      hostOf(target, fault.host).firewall = fault.firewall;
      return;
    case 'link':
      assertTime(fault.settings.latency ?? 0, 'a latency');
      assertTime(fault.settings.jitter ?? 0, 'a jitter');
      for (const [from, to] of pairs(target, fault.from, fault.to)) {
        const { state } = target.network.link(from, to);
        state.settings = { ...state.settings, ...fault.settings };
      }
      return;
    default:
      unreachable(fault);
  }
}

function stop<T extends WorldTypes>(
  target: FaultTarget<T>,
  host: Host<T>,
  { exited, restartAfter }: Extract<Fault, { readonly kind: 'stop' }>,
): void {
  if (!host.up && !host.exited) return;
  flushDisk(host.disk);
  goDown(host);
  clearStop(host);
  if (exited) host.exited = true;
  else host.devices?.clear();
  if (restartAfter === undefined) return;
  host.restartAt = target.now + restartAfter;
  target.agenda.addFault(host.restartAt, { kind: 'restart', host: host.name, automatic: true });
}

function assertTime(microseconds: number, what: string): void {
  assert(
    Number.isSafeInteger(microseconds) && microseconds >= 0,
    `${what} is a whole number of microseconds, got ${microseconds}`,
  );
}

function hostOf<T extends WorldTypes>(target: FaultTarget<T>, name: string): Host<T> {
  const host = target.hosts.get(name);
  if (host === undefined) throw new Error(`there is no host ${name}`);
  return host;
}

function addHost<T extends WorldTypes>(target: FaultTarget<T>, add: AddHost<T>, event: FaultEvent<T>): void {
  assert(add.host !== '', 'a host has a name');
  assert(!target.hosts.has(add.host), `host ${add.host} already exists`);
  const host = createHost<T>(add.host, add.config);
  if (target.program.sharesIsolations?.(add.config))
    target.network.extendIsolations(add.host, [...target.hosts.keys()]);
  target.hosts.set(add.host, host);
  target.boot(host, event);
}

function* pairs<T extends WorldTypes>(
  target: FaultTarget<T>,
  froms: readonly string[],
  tos: readonly string[],
): Generator<readonly [from: string, to: string]> {
  for (const from of froms) {
    for (const to of tos) {
      if (from !== to) yield [hostOf(target, from).name, hostOf(target, to).name];
    }
  }
}

/** Resumes a paused host. Its deferred events become due now, in their original order, before any other event. */
function resume<T extends WorldTypes>(target: FaultTarget<T>, host: Host<T>): void {
  if (!host.paused) return;
  host.paused = false;
  target.agenda.resume(host.backlog, target.now);
  host.backlog = [];
}

/** The fastest clock rate, in parts per million: a thousand times as fast as the world. */
const maxRatePpm = 1_000_000_000;

/** A running timer keeps its remaining time by the host's clock. So a change of the rate moves it in world time. */
function changeClock<T extends WorldTypes>(
  target: FaultTarget<T>,
  host: Host<T>,
  ratePpm: number,
  offset: number,
): void {
  assert(
    Number.isSafeInteger(ratePpm) && ratePpm > 0 && ratePpm <= maxRatePpm,
    `invalid clock rate: ${ratePpm} ppm`,
  );
  assert(Number.isSafeInteger(offset), `a clock is moved by whole microseconds, not ${offset}`);
  const old: HostClock = { ...host.clock };
  setClock(host.clock, target.now, ratePpm, offset);
  const oldReading = readClock(old, target.now);
  target.agenda.moveTimers(({ to, at }) =>
    to === host.name ? target.now + worldTime(host.clock, readClock(old, at) - oldReading) : undefined,
  );
}
