// Determines which Raft members can vote together, and why each of the others cannot.

import { isLockedOut } from '../../../simulation/cluster/membership/certificate.ts';
import { managerPortOf } from '../../../simulation/cluster/ports.ts';
import { isInOtherSwarm } from '../../../simulation/cluster/swarm-under-test.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { Member } from '../../../simulation/model/calls.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { byDescending } from '../../base/order.ts';
import {
  areInTouch,
  countReachedMembers,
  isAbleToVote,
  isAtItsAddress,
  machineOfMember,
} from '../blockers.ts';
import type { Outage, QuorumCause } from './cause.ts';
import { hasLeft, machineOutage } from './outages.ts';

export interface AbsentMember {
  readonly host: string;
  readonly nodeId: string;
  readonly why: Outage['state'] | 'firewalled' | 'misaddressed' | 'uncertified';
}

export interface Votes {
  /** The machines of the largest group of members that one member can talk to, including that member. */
  readonly group: readonly string[];
  readonly absent: readonly AbsentMember[];
}

/** The Raft members that the leader knows. Without a leader, those that the most up-to-date running manager knows. */
export function knownMembers(swarm: SwarmState): readonly Member[] {
  const leader = swarm.leader();
  const [[, manager] = []] = swarm.managers().toSorted(
    byDescending(
      ([host]) => host === leader,
      ([, { store }]) => store.version,
    ),
  );
  return [...(manager?.members.values() ?? [])];
}

/** Whether the other managers refuse the TLS handshakes of a member's machine (R-R237). */
function isUncertified(swarm: SwarmState, member: Member): boolean {
  const memory = swarm.memoryOf(machineOfMember(swarm, member));
  return memory !== undefined && isLockedOut(memory);
}

export function votesOf(swarm: SwarmState, members: readonly Member[]): Votes {
  const { world } = swarm;
  const running = members.filter((member) => isAbleToVote(swarm, member) && !isUncertified(swarm, member));
  const isFirewalled = ({ host }: Member): boolean =>
    running.some(
      (other) => other.host !== host && world.isClosed(host, managerPortOf(world.stateOf(host)), other.host),
    );
  // Among groups of equal size, prefer the group of a member that others can dial. A member with a closed port or a
  // wrong address is then reported as the absent one.
  const [group = []] = running
    .toSorted(byDescending((member) => !isFirewalled(member) && isAtItsAddress(swarm, member)))
    .map((member) => running.filter((other) => areInTouch(swarm, member, other)))
    .sort(byDescending(({ length }) => length));
  const whyAbsent = (member: Member): AbsentMember['why'] => {
    if (isUncertified(swarm, member)) return 'uncertified';
    if (running.includes(member) && !isAtItsAddress(swarm, member)) return 'misaddressed';
    if (running.includes(member)) return isFirewalled(member) ? 'firewalled' : 'cut off';
    const { shutdown, startup } = swarm.memoryOf(member.host) ?? {};
    return hasLeft(swarm, member.host, member.nodeId)
      ? 'left'
      : (machineOutage(swarm, member.host) ?? ((shutdown ?? startup) === undefined ? 'failing' : 'stopped'));
  };
  return {
    group: group.map((member) => machineOfMember(swarm, member)),
    absent: members
      .filter((member) => !group.includes(member))
      .map((member) => ({ host: member.host, nodeId: member.nodeId, why: whyAbsent(member) })),
  };
}

/**
 * Why nothing can be committed. Undefined if a leader reaches a majority, or if there is no swarm yet. A
 * leader that is cut off or frozen loses the ability to commit long before it steps down.
 */
export function quorumCause(swarm: SwarmState): QuorumCause | undefined {
  const leader = swarm.leader();
  const isUpWithoutSwarm = (host: string): boolean =>
    swarm.world.isUp(host) && (swarm.memoryOf(host)?.identity ?? swarm.memoryOf(host)?.locked) === undefined;
  if (swarm.world.hostNames().every(isUpWithoutSwarm)) return undefined;
  const members = knownMembers(swarm);
  const running = members.filter(
    (member) => isAbleToVote(swarm, member) && !isUncertified(swarm, member),
  ).length;
  const needed = majority(members.length);
  const reached =
    leader === undefined || swarm.world.isPaused(leader) ? 0 : countReachedMembers(swarm, leader);
  if (reached >= needed) return undefined;
  const locked = swarm.world
    .hostNames()
    .filter((host) => swarm.memoryOf(host)?.locked !== undefined && !isInOtherSwarm(swarm.world, host));
  const of = members.length;
  const { group, absent } = votesOf(swarm, members);
  if (of > 0 && group.length >= needed) return { kind: 'election', locked, absent };
  const isSplit = running >= needed;
  const votes = { has: isSplit ? group.length : running, of, isSplit };
  return { kind: 'no quorum', locked, absent, ...(of === 0 ? { hasNoManager: true } : { votes }) };
}
