// The probe of `has quorum`.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { cachedUntilChange, leaderBlocker, whyNoQuorum } from '../../observe/blockers.ts';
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
