// Operations that inject and repair the faults of links and firewalls.

import { recordOf } from '../../simulation/faults/records.ts';
import { equalData } from '../../simulation/model/equal.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { failureWith, ScenarioFailure, unlikeExample } from '../base/failure.ts';
import { list, text } from '../base/validate.ts';
import { addedLinks } from '../session/added-machines.ts';
import type { Session } from '../session/session.ts';
import { checkFaultSize } from '../setup/limits.ts';
import type { LinkOptions } from '../setup/link.ts';
import { linkSettings } from '../setup/link.ts';
import { noteIdleFault } from './idle-faults.ts';

type Group = readonly string[];

export function isolate(session: Session, targets: Group): void {
  const hosts = session.hosts(targets);
  const sides = hosts.map((host) => [[host], othersThan(session, [host])]);
  cutLinks(
    session,
    'isolate',
    hosts,
    sides.map((groups) => ({ kind: 'partition', groups })),
  );
}

export function partition(session: Session, given: readonly Group[]): void {
  const groups = given.map((group) => [...new Set(machinesOf(session, group))]);
  if (groups.length < 2)
    throw new ScenarioFailure(
      'a partition needs at least two groups of machines: name the other side too, or use isolate',
    );
  const twice = groups.flat().find((host, index, all) => all.indexOf(host) !== index);
  if (twice !== undefined)
    throw failureWith({ kind: 'named twice', name: twice }, `${twice} is in two groups: list it in only one`);
  if (hasLinks(session, 'partition', groups))
    cutLinks(session, 'partition', groups.flat(), [{ kind: 'partition', groups }]);
}

export function cut(session: Session, senders: Group, receivers: Group): void {
  const [from, to] = [machinesOf(session, senders), machinesOf(session, receivers)];
  if (hasLinks(session, 'cut', [from, to]))
    cutLinks(session, 'cut', [...from, ...to], [{ kind: 'cut', from, to }]);
}

function cutLinks(session: Session, command: string, hosts: Group, faults: readonly Fault[]): void {
  if (!faults.some((fault) => hasEffect(session, fault))) {
    const [reason, remedy] =
      hosts.length === 0
        ? ['its list of machines was empty', 'name at least one']
        : ['those links were already cut', 'name other machines, or call `lab heal`, or `lab.heal()`, first'];
    noteIdleFault(session, { command, hosts, reason, remedy });
  }
  for (const fault of faults) inject(session, fault);
}

function hasEffect({ swarm }: Session, fault: Fault): boolean {
  return recordOf(fault).count?.hits(fault, swarm.world) !== undefined;
}

/**
 * @param between one side of the links to restore. Default: every link is restored
 * @param and the other side. Default: all other machines
 */
export function heal(session: Session, between?: Group, and?: Group): void {
  if (between === undefined) {
    inject(session, { kind: 'heal' });
    return;
  }
  const one = machinesOf(session, between);
  const other = machinesOf(session, and ?? othersThan(session, one));
  inject(session, { kind: 'mend', from: one, to: other });
  inject(session, { kind: 'mend', from: other, to: one });
}

/** @returns the extra faults that it injected for the links of machines that a setting has added */
export function link(session: Session, between: Group, and: Group, given: LinkOptions): readonly Fault[] {
  const [one, other] = [machinesOf(session, between), machinesOf(session, and)];
  const settings = linkSettings(given);
  if (Object.keys(settings).length === 0)
    throw failureWith(
      { kind: 'no link setting' },
      'specify at least one setting of the link, such as its latency',
    );
  if (!hasLinks(session, 'link', [one, other])) return [];
  const fault = { kind: 'link', from: one, to: other, settings } as const;
  const isSet = (from: string, to: string): boolean => {
    const current = session.swarm.world.linkOf(from, to);
    return from === to || equalData({ ...current, ...settings }, current);
  };
  // Settings that degrade nothing are a repair, and so get no caveat.
  if (hasEffect(session, fault) && one.every((a) => other.every((b) => isSet(a, b) && isSet(b, a))))
    noteIdleFault(session, {
      command: 'link',
      hosts: [...one, ...other],
      reason: 'those links already had these settings',
      remedy: 'name other machines, or give other settings',
    });
  const added = addedLinks(session, [one, other], isSet).map((ends) => ({ ...fault, ...ends }));
  for (const each of [...added, fault]) {
    inject(session, each);
    inject(session, { ...each, from: each.to, to: each.from });
  }
  return added;
}

/** @param port such as `4789/udp`; without a protocol, both TCP and UDP */
export function setPort(session: Session, target: string, port: string, kind: 'close' | 'open'): void {
  const host = session.host(target);
  checkPort(port);
  const faults = firewallPorts(port).map((each): Fault => ({ kind, host, port: each }));
  if (kind === 'close' && !faults.some((fault) => hasEffect(session, fault)))
    noteIdleFault(session, {
      command: 'close-port',
      hosts: [host],
      reason: `the port ${port} of ${host} was already closed`,
      remedy: 'name another port, or open it first',
    });
  for (const fault of faults) inject(session, fault);
}

/**
 * @param address a string that ends in a port, such as `worker1:8080` or `4789/udp`
 * @throws ScenarioFailure if the port is out of range
 */
export function checkPort(address: string): void {
  const [, port] = /(?:^|:)(\d+)(?:\/\w+)?$/.exec(address) ?? [];
  if (port !== undefined && (Number(port) < 1 || Number(port) > 65_535))
    throw failureWith(
      { kind: 'invalid value', value: port, expected: { min: '1', max: '65535' } },
      `a port must be a number from 1 to 65535, not ${port}`,
    );
}

function machinesOf(session: Session, group: Group): Group {
  list(text)('a group of machines', group);
  return session.hosts(group);
}

/** Whether the groups have links between them. If not, as with an empty group, adds a story line and a caveat. */
function hasLinks(session: Session, command: string, groups: readonly Group[]): boolean {
  const isLinked = groups.filter(({ length }) => length > 0).length > 1 && new Set(groups.flat()).size > 1;
  if (isLinked) return true;
  session.addStoryLine('say', '', 'no link is affected: the fault has machines on one side only');
  noteIdleFault(session, {
    command,
    hosts: groups.flat(),
    reason: 'it had machines on one side only',
    remedy: 'name a machine on each side',
  });
  return false;
}

function othersThan({ swarm }: Session, hosts: Group): Group {
  return swarm.world.hostNames().filter((name) => !hosts.includes(name));
}

function inject({ swarm }: Session, fault: Fault): void {
  checkFaultSize(fault);
  swarm.fault(fault);
}

/** Expands a port without a protocol, such as `7946`, to TCP and UDP. `4789/udp` is returned unchanged. */
function firewallPorts(text: string): readonly string[] {
  const [, port, protocol] = /^(\d+)(?:\/(tcp|udp|sctp))?$/.exec(text) ?? [];
  if (port === undefined) {
    throw unlikeExample('a port', '4789/udp or 7946', text);
  }
  return protocol === undefined ? [`${port}/tcp`, `${port}/udp`] : [`${port}/${protocol}`];
}
