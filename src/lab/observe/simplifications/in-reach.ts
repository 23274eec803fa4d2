// Lists the simplifications (known differences from real Docker) that random faults of the given kinds could
// trigger in a swarm. A test reports them even if none of its seeds triggers them.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type FaultKind, faultKindRecords } from '../../../simulation/faults/kinds.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import { runningContainersOn } from '../running.ts';
import { isolatedFileServer, mountsShare } from './containers.ts';

export function simplificationsInReach(swarm: Swarm, kinds: readonly FaultKind[]): readonly Simplification[] {
  if (!kinds.some((kind) => faultKindRecords[kind].links === 'cuts')) return [];
  const hasShare = swarm.machines.some(({ name }) => {
    const memory = swarm.memoryOf(name);
    return (
      memory &&
      runningContainersOn(swarm.world, name).some(({ container }) => mountsShare({ memory, container }))
    );
  });
  return hasShare ? [isolatedFileServer] : [];
}
