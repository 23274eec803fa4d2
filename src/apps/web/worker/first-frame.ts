// The first frame of a new world. The build computes it for the default world, so that the page has a picture
// while the simulation is still loading.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { clusterShape } from '../../../lab/setup/cluster.ts';
import { assembleSwarm } from '../../../simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Frame } from '../protocol.ts';

export function firstFrame({ seed, cluster, fresh = false }: Plan): Frame {
  const swarm = Swarm.create(seed, clusterShape(cluster));
  if (!fresh) assembleSwarm(swarm);
  const { machines, ...picture } = new ViewModelBuilder().take(swarm);
  return {
    now: picture.now,
    end: picture.now,
    speed: 0,
    behind: false,
    picture,
    machines: machines.map((machine, place) => [place, machine] as const),
    machineCount: machines.length,
    flights: [],
  };
}
