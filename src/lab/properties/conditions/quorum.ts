// The probe (evaluator) of the condition `has quorum`, which holds while a leader reaches a majority of the managers.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { cachedUntilChange, leaderBlocker, whyNoQuorum } from '../../observe/blockers.ts';
import { ManagerChanges } from '../../observe/manager-changes.ts';
import { electableManagers } from '../../observe/quiescence.ts';
import { inputsOf, type Probe } from './probe.ts';

export function quorumProbe(swarm: Swarm): Probe {
  const read = (): string | undefined => leaderBlocker(swarm) ?? whyNoQuorum(swarm);
  const cached = cachedUntilChange(swarm, () => ({ reason: read(), managers: swarm.managers().length }));
  // Skip the cache if the number of managers differs: a stopping daemon ends its manager before the cache is cleared.
  const reason = () => (cached().managers === swarm.managers().length ? cached().reason : read());
  return {
    inputs: inputsOf(ManagerChanges.of(swarm)),
    holds: () => reason() === undefined,
    found: () => reason() ?? 'the leader reaches a majority',
    isOnItsWay: () => electableManagers(swarm).length > 0,
    stuck: () => leaderBlocker(swarm),
  };
}
