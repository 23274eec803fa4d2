// Finds the largest group of managers that can reach each other at the end of a run, and why the others are outside it.

import { canCall } from '../../../simulation/cluster/ports.ts';
import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import { isConnected } from '../../../simulation/manager/peers.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import type { Member } from '../../../simulation/model/calls.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { knownMembers, type Votes, votesOf } from '../../observe/cause/votes.ts';
import { currentOutage } from '../origins/availability.ts';
import { type Disruption, lastDisruption } from '../origins/disruptions.ts';
import { managerOn, type RunRecord } from '../record.ts';

export interface ManagerReach extends Votes {
  /** The hosts of all Raft members. */
  readonly members: readonly string[];
  /** The votes that a leader needs. */
  readonly needed: number;
  readonly hasQuorum: boolean;
  /** The members outside the group whose silence has a known cause, in the order in which they fell silent. */
  readonly silent: readonly SilentManager[];
}

export interface SilentManager {
  readonly host: string;
  readonly disruption: Disruption;
}

export function managerReach(record: RunRecord): ManagerReach {
  const all = membersOf(record);
  const members = all.map(({ host }) => host);
  const needed = majority(members.length);
  const { group, absent } = votesOf(record.swarm, all);
  const silent = absent
    .flatMap(({ host }) => {
      const disruption = lastDisruption(record, host, record.last.seq) ?? currentOutage(record, host)?.cause;
      return disruption === undefined ? [] : [{ host, disruption }];
    })
    .sort((a, b) => a.disruption.event.at - b.disruption.event.at);
  return { members, needed, group, absent, hasQuorum: group.length >= needed, silent };
}

/** The members as a running manager knows them. If none runs, as they were at the last committed change. */
function membersOf(record: RunRecord): readonly Member[] {
  const known = knownMembers(record.swarm);
  const last = known.length > 0 ? undefined : record.changes.at(-1);
  return last === undefined ? known : knownMembers(SwarmView.of(record.worldAfter(last.seq)));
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

/** Whether there is a leader that a majority follows. Without one, no write is committed. */
export function hasQuorumLeader(record: RunRecord): boolean {
  const [host, manager] = record.leader() ?? [];
  if (host === undefined || manager === undefined || currentOutage(record, host) !== undefined) return false;
  return 2 * followersOf(record, host, manager) > manager.members.size;
}

/** How many managers follow the leader and have a working link to it in both directions, itself included. */
export function followersOf(record: RunRecord, leader: string, { members, raft }: ManagerState): number {
  return [...members.values()].filter(
    ({ host, raftId }) =>
      raftId === raft.id ||
      // After a wipe, the machine of a member may run another member.
      (managerOn(record.world, host)?.raft.id === raftId &&
        managerOn(record.world, host)?.raft.leader === raft.id &&
        !record.world.isPaused(host) &&
        canCall(record.world, host, leader) &&
        canCall(record.world, leader, host)),
  ).length;
}
