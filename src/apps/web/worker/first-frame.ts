// The first frame of the first world. The build computes it, so that the page has a picture while the simulation is
// still loading. It calls the manager directly, because loading the shell would double the time of the build.

import { ViewModelBuilder } from '../../../lab/observe/view-model/build-view-model.ts';
import { clusterShape } from '../../../lab/setup/cluster.ts';
import { assembleSwarm } from '../../../simulation/cluster/bootstrap.ts';
import { Swarm } from '../../../simulation/cluster/swarm.ts';
import { containerSpec, defaultEndpointSpec, taskSpec } from '../../../simulation/model/defaults.ts';
import { parseDuration } from '../../../simulation/model/duration.ts';
import type { ServiceSpec } from '../../../simulation/model/spec.ts';
import { firstCommand, firstMoment, firstPlan, firstService } from '../first-plan.ts';
import type { Frame, TimelineEvent } from '../protocol.ts';

const machine = 'manager1';

export function firstFrame(): Frame {
  const swarm = Swarm.create(firstPlan.seed, clusterShape(firstPlan.cluster));
  assembleSwarm(swarm);
  const typed: TimelineEvent = {
    at: swarm.world.now,
    what: 'line',
    machine,
    line: firstCommand,
    clicked: false,
  };
  swarm.call(machine, { method: 'service.create', spec: firstSpec() });
  swarm.world.runUntil(parseDuration(firstMoment));
  const { machines, ...picture } = new ViewModelBuilder().take(swarm);
  return {
    now: picture.now,
    end: picture.now,
    speed: 0,
    behind: false,
    picture,
    machines: machines.map((each, place) => [place, each] as const),
    machineCount: machines.length,
    flights: [],
    marks: { terms: [], timelineEvents: [typed], busy: [], missing: [] },
  };
}

function firstSpec(): ServiceSpec {
  const { name, replicas, port, image } = firstService;
  return {
    name,
    labels: [],
    task: taskSpec({ container: containerSpec({ image }) }),
    mode: { kind: 'replicated', replicas },
    endpoint: {
      ...defaultEndpointSpec,
      ports: [{ name: '', protocol: 'tcp', targetPort: 80, publishedPort: port, publishMode: 'ingress' }],
    },
  };
}
