// Operations that inject and repair the faults of links and firewalls.

import type { Fault } from '../../simulation/sim/fault.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { list, text } from '../base/validate.ts';
import { firewallPorts } from '../observe/traffic.ts';
import type { Session } from '../session/session.ts';
import { checkFaultSize } from '../setup/limits.ts';
import type { LinkOptions } from '../setup/link.ts';
import { linkSettings } from '../setup/link.ts';

type Group = readonly string[];

export function isolate(session: Session, hosts: Group): void {
  for (const host of session.hosts(hosts)) partition(session, [[host], othersThan(session, [host])]);
}

export function partition(session: Session, given: readonly Group[]): void {
  const groups = given.map((group) => [...new Set(machinesOf(session, group))]);
  if (groups.length < 2)
    throw new ScenarioFailure(
      'a partition needs at least two groups of machines: name the other side too, or use isolate',
    );
  const twice = groups.flat().find((host, index, all) => all.indexOf(host) !== index);
  if (twice !== undefined) throw new ScenarioFailure(`${twice} is in two groups: list it in only one`);
  if (hasLinks(session, groups)) inject(session, { kind: 'partition', groups });
}

export function cut(session: Session, senders: Group, receivers: Group): void {
  const [from, to] = [machinesOf(session, senders), machinesOf(session, receivers)];
  if (hasLinks(session, [from, to])) inject(session, { kind: 'cut', from, to });
}

/**
 * @param between default: every link is restored
 * @param and default: all other machines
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

export function link(session: Session, between: Group, and: Group, given: LinkOptions): void {
  const [one, other] = [machinesOf(session, between), machinesOf(session, and)];
  const settings = linkSettings(given);
  if (Object.keys(settings).length === 0)
    throw new ScenarioFailure('specify at least one setting of the link, such as its latency');
  if (!hasLinks(session, [one, other])) return;
  inject(session, { kind: 'link', from: one, to: other, settings });
  inject(session, { kind: 'link', from: other, to: one, settings });
}

/** @param port such as `4789/udp`; without a protocol, both TCP and UDP */
export function setPort(session: Session, host: string, port: string, kind: 'close' | 'open'): void {
  session.host(host);
  checkPort(port);
  for (const each of firewallPorts(port)) inject(session, { kind, host, port: each });
}

/**
 * @param address a string that ends in a port, such as `worker1:8080` or `4789/udp`
 * @throws ScenarioFailure if the port is out of range
 */
export function checkPort(address: string): void {
  const [, port] = /(?:^|:)(\d+)(?:\/\w+)?$/.exec(address) ?? [];
  if (port !== undefined && (Number(port) < 1 || Number(port) > 65_535))
    throw new ScenarioFailure(`a port must be a number from 1 to 65535, not ${port}`);
}

function machinesOf(session: Session, group: Group): Group {
  list(text)('a group of machines', group);
  return session.hosts(group);
}

/** A computed group may be empty. The story then says so, in place of a fault that did not happen. */
function hasLinks(session: Session, groups: readonly Group[]): boolean {
  const isLinked = groups.filter(({ length }) => length > 0).length > 1 && new Set(groups.flat()).size > 1;
  if (!isLinked)
    session.addStoryLine('say', '', 'no link is affected: the fault has machines on one side only');
  return isLinked;
}

function othersThan({ swarm }: Session, hosts: Group): Group {
  return swarm.world.hostNames().filter((name) => !hosts.includes(name));
}

function inject({ swarm }: Session, fault: Fault): void {
  checkFaultSize(fault);
  swarm.fault(fault);
}
