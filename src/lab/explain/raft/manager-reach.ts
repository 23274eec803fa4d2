// Which managers can reach each other at the end of a run, and what has silenced the others.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import { isConnected } from '../../../simulation/manager/peers.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { currentOutage } from '../causes/availability.ts';
import { type Disruption, lastDisruption } from '../causes/disruptions.ts';
import { managerOn, type RunRecord } from '../record.ts';
import { raftNotes } from './raft-facts.ts';

export interface ManagerReach {
  /** The hosts of all Raft members. */
  readonly members: readonly string[];
  /** The votes that a leader needs. */
  readonly needed: number;
  /** The most running managers that one of them can talk to, itself included. */
  readonly group: readonly string[];
  readonly hasQuorum: boolean;
  /** The members outside the group whose silence has a known cause, in the order in which they fell silent. */
  readonly silent: readonly SilentManager[];
}

export interface SilentManager {
  readonly host: string;
  readonly disruption: Disruption;
}

export function managerReach(record: RunRecord): ManagerReach {
  const running = record.world.hostNames().filter((host) => managerOn(record.world, host) !== undefined);
  const members = memberHosts(record, running[0]);
  const needed = majority(members.length);
  const group = largestGroup(record, running);
  const silent = members
    .filter((host) => !group.includes(host))
    .flatMap((host) => {
      const disruption = lastDisruption(record, host, record.last.seq) ?? currentOutage(record, host)?.cause;
      return disruption === undefined ? [] : [{ host, disruption }];
    })
    .sort((a, b) => a.disruption.event.at - b.disruption.event.at);
  return { members, needed, group, hasQuorum: group.length >= needed, silent };
}

/** The members as a running manager knows them. If none runs, as the last leader did when it was elected. */
function memberHosts(record: RunRecord, running: string | undefined): readonly string[] {
  const hostsKnownTo = (world: RunRecord['world'], manager: string): readonly string[] =>
    Array.from(managerOn(world, manager)?.members.values() ?? [], ({ host }) => host);
  if (running !== undefined) return hostsKnownTo(record.world, running);
  const election = raftNotes(record, 'raft.elected').at(-1);
  if (election === undefined) return [];
  return hostsKnownTo(record.worldAfter(election.seq), election.host);
}

function largestGroup({ world }: RunRecord, running: readonly string[]): readonly string[] {
  const hears = (host: string, other: string): boolean =>
    !world.isCut(other, host) && !world.isClosed(host, managersPort, other);
  const reachableFrom = (host: string): readonly string[] =>
    running.filter(
      (other) => other === host || (hears(host, other) && hears(other, host) && !world.isPaused(other)),
    );
  // Among groups of equal size, prefer one that could elect a leader: a manager whose port is closed counts
  // as silent.
  const isFirewalled = (host: string): number => Number(world.isClosed(host, managersPort));
  const groups = running.toSorted((a, b) => isFirewalled(a) - isFirewalled(b)).map(reachableFrom);
  return groups.sort((a, b) => b.length - a.length)[0] ?? [];
}

/**
 * A connection that has not recovered from an outage, if such connections keep every manager of `group` from
 * getting the `needed` votes.
 */
export function stalledConnection(
  { world }: RunRecord,
  { group, needed }: ManagerReach,
): { readonly host: string; readonly peer: string } | undefined {
  const isStalled = (host: string, peer: string): boolean => {
    const [from, to] = [managerOn(world, host), managerOn(world, peer)];
    return from !== undefined && to !== undefined && !isConnected(from, to.raft.id);
  };
  const votersOf = (host: string) => group.filter((peer) => !isStalled(host, peer) && !isStalled(peer, host));
  if (group.some((host) => votersOf(host).length >= needed)) return undefined;
  return group.flatMap((host) =>
    group.filter((peer) => isStalled(host, peer)).map((peer) => ({ host, peer })),
  )[0];
}
