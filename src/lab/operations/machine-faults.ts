// Operations that inject and repair the faults of machines. If one of the machines is rejected, none is changed.

import { machineNameServer } from '../../simulation/agent/network-files.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { hasDaemon, killContainer, restartInOrder } from '../../simulation/faults/actions.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { vxlanDeviceOf } from '../../simulation/model/networking/network.ts';
import { defaultSyncLatency } from '../../simulation/sim/host.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { duration, nonNegativeDuration, number, oneOf, options, text, time } from '../base/validate.ts';
import { parseRace } from '../session/races.ts';
import type { Session } from '../session/session.ts';
import { noteCrash, noteIdleFault, noteRestart, were } from './idle-faults.ts';
import type { WaitLimit } from './wait.ts';
import { waitFor } from './wait.ts';

export function crash(session: Session, targets: readonly string[]): void {
  const hosts = session.hosts(targets);
  // A crash also keeps a rebooting machine off.
  const staysOff = (host: string): boolean => isOff(session, host) && !session.swarm.world.willRestart(host);
  noteIfAll(session, 'crash', hosts, staysOff, 'already off');
  noteCrash(session, hosts);
  injectOnEach(session, 'crash', hosts);
}

/** @param boot how long the machines take to boot. Default: they are on at once */
export function restart(session: Session, targets: readonly string[], boot?: string): void {
  const hosts = session.hosts(targets);
  const delay = boot === undefined ? undefined : nonNegativeDuration('the boot time', boot);
  noteRestart(session, hosts, /* isDelayed */ delay !== undefined);
  if (delay === undefined) injectOnEach(session, 'restart', hosts);
  else for (const host of hosts) session.swarm.faultLater({ kind: 'restart', host }, delay);
}

/** A machine that is off causes a caveat and not an error, because scenarios pick machines at random. */
export function pause(session: Session, targets: readonly string[]): void {
  const hosts = session.hosts(targets);
  const { world } = session.swarm;
  const state = hosts.every((host) => isOff(session, host)) ? 'off' : 'frozen or stopped';
  noteIfAll(session, 'pause', hosts, (host) => !world.isUp(host) || world.isPaused(host), state);
  injectOnEach(
    session,
    'pause',
    hosts.filter((host) => !isOff(session, host)),
  );
}

/** Adds a caveat if a fault changes none of its machines. `state` describes them, such as `already off`. */
function noteIfAll(
  session: Session,
  command: string,
  hosts: readonly string[],
  isUnchanged: (host: string) => boolean,
  state: string,
): void {
  if (!hosts.every(isUnchanged)) return;
  const [reason, remedy] =
    hosts.length === 0
      ? ['its list of machines was empty', 'name at least one']
      : [`${were(hosts)} ${state}`, 'name another machine, or repair the earlier fault first'];
  noteIdleFault(session, { command, hosts, reason, remedy });
}

export function resume(session: Session, hosts: readonly string[]): void {
  const on = session.hosts(hosts).filter((host) => !isOff(session, host));
  injectOnEach(session, 'resume', on);
}

function isOff({ swarm: { world } }: Session, host: string): boolean {
  return !world.isUp(host) && !world.hasExited(host);
}

export function wipe(session: Session, targets: readonly string[]): void {
  const hosts = session.hosts(targets);
  const on = hosts.find((host) => session.swarm.world.isUp(host));
  if (on !== undefined)
    throw failureWith(
      { kind: 'machine on', name: on },
      `${on} is on: \`lab crash ${on}\` turns it off first`,
    );
  noteIfAll(session, 'wipe', hosts, (host) => session.swarm.world.diskOf(host).length === 0, 'already empty');
  injectOnEach(session, 'wipe', hosts);
}

function injectOnEach(
  session: Session,
  kind: 'crash' | 'restart' | 'pause' | 'resume' | 'wipe',
  hosts: readonly string[],
): void {
  for (const host of hosts) session.swarm.fault({ kind, host });
}

export function requireOn(session: Session, hosts: readonly string[]): void {
  const off = session.hosts(hosts).find((host) => !session.swarm.world.isUp(host));
  if (off !== undefined)
    throw failureWith(
      { kind: 'machine down', name: off },
      `${off} is off: \`lab restart ${off}\` turns it on`,
    );
}

export function requireNotFrozen(session: Session, hosts: readonly string[]): void {
  const frozen = session.hosts(hosts).find((host) => session.swarm.world.isPaused(host));
  if (frozen !== undefined)
    throw failureWith(
      { kind: 'machine frozen', name: frozen },
      `${frozen} is frozen: \`lab resume ${frozen}\` resumes it`,
    );
}

/** Begins `reboot`, or `systemctl restart docker`. */
export function restartGracefully(
  session: Session,
  names: readonly string[],
  what: 'machine' | 'daemon',
): void {
  if (names.length === 0) throw new ScenarioFailure('name at least one machine to restart');
  const machines = session.hosts(names).map((name) => session.machine(name));
  const silent = machines.find((machine) => !hasDaemon(session.swarm, machine));
  if (silent !== undefined)
    throw failureWith(
      { kind: 'no engine', name: silent },
      `the engine of ${silent} is not running: \`lab repair\` brings it back`,
    );
  for (const machine of machines) restartInOrder(session.swarm, machine, what);
}

/** Restarts an engine, which exits in the middle of removing an overlay (R-N25). */
export function leaveVxlan(session: Session, target: string, name: string): void {
  const machine = session.machine(session.targetName(target));
  text('the name of a network', name);
  const networks = session.swarm.state()?.list('network') ?? [];
  const network = networks.find(({ spec }) => spec.name === name && !spec.ingress);
  const device = network && vxlanDeviceOf(network);
  if (device === undefined)
    throw failureWith(
      { kind: 'no overlay', name },
      `${name} is no overlay network for services: name one from \`docker network ls\`, other than ingress`,
    );
  restartGracefully(session, [machine], 'daemon');
  session.swarm.fault({ kind: 'leave-device', host: machine, device });
}

export function kill(session: Session, service: string, target: string): void {
  text('the name of a service', service);
  if (target === undefined)
    throw new ScenarioFailure(
      "lab.kill takes a service and a machine, as in lab.kill('web', 'worker1'). To turn a machine off, use lab.crash",
    );
  const machine = session.machine(session.targetName(target));
  if (!killContainer(session.swarm, machine, service))
    throw failureWith(
      { kind: 'no container', host: machine, service },
      `no container of ${service} runs on ${machine}: \`docker service ps ${service}\` shows where they do`,
    );
}

export function slowDisk(session: Session, targets: readonly string[], latency: string): void {
  const hosts = session.hosts(targets);
  const syncLatency = nonNegativeDuration('the latency of a disk', latency);
  const isAsSlow = (host: string): boolean =>
    session.swarm.world.diskStateOf(host).syncLatency === syncLatency;
  if (syncLatency !== defaultSyncLatency)
    noteIfAll(session, 'slow-disk', hosts, isAsSlow, 'already that slow');
  for (const host of hosts) session.swarm.fault({ kind: 'slow-disk', host, syncLatency });
}

export function race(session: Session, name: string, mode: string): void {
  const setting = parseRace(name, mode);
  session.swarm.setRace(setting.name, setting.mode);
}

/** Waits until a machine writes to its disk, and cuts the power in the middle of that write. */
export function* tearWrite(session: Session, target: string, limit: WaitLimit): Fiber<void> {
  const { swarm } = session;
  const host = session.host(target);
  // A machine that is booting, or that a fault schedule will repair, may still write.
  if (!swarm.hasScheduledInputs && !session.faults.isRunning) requireOn(session, [host]);
  if (yield* waitFor(session, `${host} to write to its disk`, () => swarm.world.isWriting(host), limit))
    swarm.fault({ kind: 'crash', host, torn: true });
}

export interface ClockOptions {
  /** The rate of the clock; 200 is twice the normal rate. Default: 100. */
  readonly percent?: number;
  /** A one-time jump, such as `30s` or `-1h`. Default: none. */
  readonly offset?: string;
}

const checkClock = options<ClockOptions>({ percent: number, offset: time });

export function clock(session: Session, target: string, given: ClockOptions): void {
  const host = session.host(target);
  checkClock('clock', given);
  const { percent = 100, offset = '0s' } = given;
  if (!(percent > 0)) throw new ScenarioFailure(`clock.percent must be more than 0, not ${percent}`);
  const ratePpm = Math.round(percent * 10_000);
  const jump = duration('clock.offset', offset);
  const hasRate = (): boolean => session.swarm.world.hostOf(host).clock.ratePpm === ratePpm;
  if (percent !== 100 && jump === 0) noteIfAll(session, 'clock', [host], hasRate, `already at ${percent} %`);
  session.swarm.fault({ kind: 'clock', host, ratePpm, offset: jump });
}

export function registry(session: Session, state: string): void {
  oneOf('up', 'down')('the registry state', state);
  if (state === 'down' && session.swarm.isRegistryDown)
    noteIdleFault(session, {
      command: 'registry down',
      hosts: [registryHost],
      reason: 'the registry was already down',
      remedy: 'bring it up first',
    });
  session.faults.ownChanges.setRegistryDown(state === 'down');
}

/** Clears all faults, those of the network too. */
export function repair(session: Session): void {
  if (session.secrets.isPastConcealed)
    throw failureWith(
      { kind: 'exercise' },
      'this swarm is an exercise: find the fault, and repair only that',
    );
  const off = session.swarm.machines.flatMap(({ name }) => (session.swarm.world.isUp(name) ? [] : name));
  noteRestart(session, off, /* isDelayed */ false);
  clearFaults(session.swarm);
}

/** @throws ScenarioFailure if no machine can have the address, or another one has it */
export function changeAddress(session: Session, machine: string, address: string): void {
  const host = session.host(machine);
  const { world } = session.swarm;
  if (world.configOf(host).role !== 'node')
    throw new ScenarioFailure(`${host} runs no engine: name a machine of the swarm`);
  const octets = String(address).split('.').map(Number);
  const [first = 0, , , last = 0] = octets;
  const isIpv4 = octets.length === 4 && octets.map((each) => each & 255).join('.') === address;
  if (!isIpv4 || first === 0 || first === 127 || first >= 224 || last === 0 || last === 255)
    throw failureWith(
      { kind: 'invalid value', value: address, expected: { example: '192.168.99.200' } },
      `a machine cannot have the address ${JSON.stringify(address)}: give one such as 192.168.99.200`,
    );
  const owner = address === machineNameServer ? 'the gateway' : world.addresses.hostAt(address);
  if (owner === host) {
    const isRepair =
      address === world.addresses.first(host) && world.hostOf(host).formerAddresses !== undefined;
    const reason = `${host} already had the address ${address}`;
    if (!isRepair)
      noteIdleFault(session, {
        command: 'change-address',
        hosts: [host],
        reason,
        remedy: 'choose a free one',
      });
    return;
  }
  if (owner !== undefined)
    throw new ScenarioFailure(`${owner} has the address ${address}: choose a free one`);
  session.swarm.fault({ kind: 'address', host, ...(address !== world.addresses.first(host) && { address }) });
}
