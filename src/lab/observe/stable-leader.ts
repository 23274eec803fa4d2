// Whether a swarm has a leader that is not about to change.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { hasDaemon, isRestarting } from '../../simulation/faults/actions.ts';
import { isConnected, isMemberReachable } from '../../simulation/manager/peers.ts';
import { hour } from '../../simulation/model/duration.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { countReachedMembers, hasPendingRole, reachedMembers, whyNoQuorum } from './blockers.ts';
import { isImpaired } from './impairment.ts';

/**
 * The leader, if it has a quorum and knows the state of every node, every manager that it reaches follows it, and no
 * manager is joining, leaving or restarting. Otherwise undefined.
 */
export function stableLeader(swarm: Swarm): string | undefined {
  const name = swarm.leader();
  const leader = name === undefined ? undefined : swarm.managerOf(name);
  if (name === undefined || leader === undefined || !hasDaemon(swarm, name)) return undefined;
  // A new leader first marks all nodes unknown, and only then starts its dispatcher (R-R156).
  if (leader.leadership?.reactors?.dispatcher.running !== true) return undefined;
  if (
    swarm
      .state()
      ?.list('node')
      .some(({ status }) => status.state === 'unknown')
  )
    return undefined;
  const members = [...leader.members.values()];
  if (members.some(({ host }) => isRestarting(swarm, host))) return undefined;
  const inReach = reachedMembers(swarm, name);
  const allFollow = inReach.every(({ host, raftId }) => {
    const manager = swarm.managerOf(host);
    return (
      manager?.raft.term === leader.raft.term &&
      manager.store.version === leader.store.version &&
      isMemberReachable(leader, raftId)
    );
  });
  return allFollow && inReach.length > members.length / 2 && !hasPendingRole(swarm) ? name : undefined;
}

/**
 * Says why no leader acts yet. Undefined if a leader acts, and also if no manager reaches a majority, because waiting
 * cannot bring a leader then.
 */
export function pendingElection(swarm: Swarm): string | undefined {
  const noQuorum = whyNoQuorum(swarm);
  if (noQuorum === undefined)
    return swarm.leadership()?.reactors?.dispatcher.running
      ? undefined
      : 'the new leader is still taking over';
  const canElect = swarm
    .managers()
    .some(([host, { members }]) => countReachedMembers(swarm, host) >= majority(members.size));
  return canElect ? noQuorum : undefined;
}

/** An election that takes longer than this counts as one that never ends. */
const longestElection = hour;

/**
 * The virtual time by which a pending election will have ended, if nothing intervenes; Infinity if never. Packet loss,
 * latency, a slow disk or a wrong clock can prevent a leader or merely delay it. With such a fault, the function runs a
 * copy of the world to find out.
 */
export function electionEnd(swarm: Swarm): number {
  const horizon = swarm.world.now + longestElection;
  if (
    !isImpaired(
      swarm.world,
      swarm.managers().map(([host]) => host),
    )
  )
    return horizon;
  const copy = swarm.at(swarm.world.fork());
  while (copy.world.step(horizon))
    if (copy.leader() !== undefined && pendingElection(copy) === undefined) return copy.world.now;
  return Number.POSITIVE_INFINITY;
}

/**
 * Finds a manager that the leader could reach, but that has a later term or no connection to the leader yet. Such a
 * manager raises its term, and then deposes the leader.
 */
export function strayManager(swarm: Swarm): string | undefined {
  const name = swarm.leader();
  const leader = name === undefined ? undefined : swarm.managerOf(name);
  if (name === undefined || leader === undefined) return undefined;
  return reachedMembers(swarm, name).find(
    ({ host, raftId }) =>
      (swarm.managerOf(host)?.raft.term ?? 0) > leader.raft.term || !isConnected(leader, raftId),
  )?.host;
}
