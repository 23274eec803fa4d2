// The simplifications that random faults can reach in a swarm. A test lists them whether or not one of its seeds does.

import type { Container } from '../../../simulation/agent/container.ts';
import { leftoverDevice } from '../../../simulation/cluster/daemon/shutdown.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type FaultKind, faultKindRecords } from '../../../simulation/faults/kinds.ts';
import { containerRemovalTime } from '../../../simulation/model/measured.ts';
import type { Simplification } from '../../../simulation/model/not-simulated.ts';
import { runningContainersOn } from '../running.ts';
import { isolatedFileServer, mountsShare } from './containers.ts';

export function simplificationsInReach(swarm: Swarm, kinds: readonly FaultKind[]): readonly Simplification[] {
  const restartsEngines = kinds.includes('daemon-restart');
  const cutsLinks = kinds.some((kind) => faultKindRecords[kind].links === 'cuts');
  const found = new Set<Simplification>();
  for (const { name } of swarm.machines) {
    const memory = swarm.memoryOf(name);
    if (memory === undefined) continue;
    for (const { container, task } of runningContainersOn(swarm.world, name)) {
      if (restartsEngines && task.networks.length > 0 && stopsQuickly(container)) found.add(leftoverDevice);
      if (cutsLinks && mountsShare({ memory, container })) found.add(isolatedFileServer);
    }
  }
  return [...found];
}

function stopsQuickly({ behaviour: { stop }, grace }: Container): boolean {
  if (stop === undefined || grace < containerRemovalTime) return true;
  return stop.kind !== 'ignore' && stop.after < containerRemovalTime;
}
