// Adds a caveat to a run for each "idle" fault of its script: one that changes nothing, such as the crash of a machine
// that is off. The test fails if all the script's faults are idle. A repair that changes nothing gets no caveat.

import { copyPlain } from '../../simulation/sim/copy.ts';
import { listOf } from '../base/wording.ts';
import type { PropertyCaveat } from '../properties/result.ts';
import type { Feature } from '../session/features.ts';
import type { Session } from '../session/session.ts';

export const idleFaultId = 'fault-hit-nothing';

interface IdleFault {
  /** The name of the fault's `lab` command. */
  readonly command: string;
  /** The machines that the fault names. */
  readonly hosts: readonly string[];
  /** Completes "changed nothing, because". */
  readonly reason: string;
  readonly remedy: string;
}

/** Call it before the fault. It adds no caveat if an injected fault has hit one of the machines first. */
export function noteIdleFault(session: Session, fault: IdleFault): PropertyCaveat | undefined {
  const { command, hosts, reason, remedy } = fault;
  const { faults, properties, commands } = session;
  if (faults.schedule.faults.some(({ targets }) => targets.some((host) => hosts.includes(host))))
    return undefined;
  const location = commands.current?.location;
  const caveat = {
    id: idleFaultId,
    subject: hosts.join(',') || command,
    text: `${location === undefined ? '' : `${location}: `}\`lab ${command}\` changed nothing, because ${reason}`,
    remedy,
    fails: !faults.ownChanges.hasFault,
  };
  properties.assertions.addCaveat(caveat);
  return caveat;
}

/** Such as `worker1 was` or `worker1 and worker2 were`. */
export function were(hosts: readonly string[]): string {
  return `${listOf(hosts, 3)} ${hosts.length === 1 ? 'was' : 'were'}`;
}

/** The calls of `restart` in one session. */
class Restarts implements Feature {
  /** The keys of the calls that have turned a machine on. */
  repairs = new Set<string>();
  /** The caveats of the other calls, by each of their keys. */
  idle = new Map<string, Set<string>>();

  continueFrom(original: Restarts): void {
    this.repairs = copyPlain(original.repairs);
    this.idle = copyPlain(original.idle);
  }
}

/**
 * `restart` only turns machines on, so a test that means to power-cycle a running machine has no fault. But tests also
 * restart every machine in order to repair the few that are off. A call counts as part of such a repair if another
 * call, earlier or later, turns a machine on at the same moment, on the same line or with the same list of machines.
 * @param isDelayed the machines boot later, so a crash may still come first
 */
export function noteRestart(session: Session, hosts: readonly string[], isDelayed: boolean): void {
  const { swarm, commands } = session;
  const { world } = swarm;
  const restarts = session.feature(Restarts);
  const keys = [
    `at ${world.now}`,
    commands.current?.location ?? [],
    hosts.length > 1 ? hosts.join() : [],
  ].flat();
  const isOff = (host: string): boolean =>
    !world.isUp(host) || (isDelayed && swarm.memoryOf(host)?.shutdown !== undefined);
  if (hosts.some(isOff)) {
    for (const key of keys) restarts.repairs.add(key);
    withdraw(session, keys);
    return;
  }
  if (hosts.length === 0 || keys.some((key) => restarts.repairs.has(key))) return;
  const isFrozen = hosts.every((host) => world.isPaused(host));
  const caveat = noteIdleFault(session, {
    command: 'restart',
    hosts,
    reason: `${were(hosts)} ${isFrozen ? 'frozen' : 'on'}, and it only turns machines on`,
    remedy: isFrozen
      ? 'use `lab resume`, or `lab.resume`'
      : 'use `lab reboot`, or call `lab crash` first; in TypeScript, `lab.reboot` or `lab.crash`',
  });
  if (caveat === undefined) return;
  for (const key of [...keys, ...(isDelayed ? hosts.map(bootKey) : [])])
    restarts.idle.set(key, (restarts.idle.get(key) ?? new Set<string>()).add(caveat.text));
}

/** A delayed `restart` of these machines now has something to turn on. */
export function noteCrash(session: Session, hosts: readonly string[]): void {
  if (session.swarm.hasScheduledInputs) withdraw(session, hosts.map(bootKey));
}

function bootKey(host: string): string {
  return `boot of ${host}`;
}

function withdraw(session: Session, keys: readonly string[]): void {
  const { idle } = session.feature(Restarts);
  for (const key of keys)
    for (const text of idle.get(key) ?? []) session.properties.assertions.state.caveats.delete(text);
}
