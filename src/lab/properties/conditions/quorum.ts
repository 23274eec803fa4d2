// The probe of `has quorum`.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { cachedUntilChange, countReachedMembers, leaderBlocker } from '../../observe/blockers.ts';
import { ManagerChanges } from '../../observe/manager-changes.ts';
import { electableManagers } from '../../observe/quiescence.ts';
import { inputsOf, type Probe } from './probe.ts';

export function quorumProbe(swarm: Swarm): Probe {
  const read = (): string | undefined => leaderBlocker(swarm) ?? whyNoQuorum(swarm);
  const cached = cachedUntilChange(swarm, () => ({ reason: read(), managers: swarm.managers().length }));
  // A daemon that shuts down stops its manager before the swarm notes any change.
  const reason = () => (cached().managers === swarm.managers().length ? cached().reason : read());
  return {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => reason() === undefined,
    found: () => reason() ?? 'the leader reaches a majority',
    isOnItsWay: () => electableManagers(swarm).length > 0,
    stuck: () => leaderBlocker(swarm),
  };
}

/** A leader that is cut off or frozen cannot commit, long before it steps down. */
function whyNoQuorum(swarm: Swarm): string | undefined {
  const { world } = swarm;
  const leader = swarm.leader();
  if (leader === undefined) return 'there is no leader';
  if (world.isPaused(leader)) return `${leader} leads and is frozen`;
  const members = swarm.managerOf(leader)?.members.size ?? 0;
  const reached = countReachedMembers(swarm, leader);
  const needed = majority(members);
  if (reached >= needed) return undefined;
  return `${leader} leads and reaches ${reached} of ${members} managers, and ${needed} are needed`;
}
