// Why requests fail, although a service runs all its replicas.

import { ContainerTracker } from '../../../lab/observe/running.ts';
import { hangs } from '../../../simulation/agent/network/serve.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import type { Diagnosis } from './diagnosis.ts';

export function failingRequests(swarm: Swarm, { spec }: Service): Omit<Diagnosis, 'title'> {
  const running = ContainerTracker.of(swarm).list(spec.name);
  const containers = running.map(({ container }) => container);
  if (containers.some(({ behaviour }) => behaviour.serves?.loopback))
    return { why: 'Its program listens only on 127.0.0.1.', fix: 'Make it listen on 0.0.0.0.' };
  if (containers.some((container) => hangs(swarm.world.now, container)))
    return {
      why: 'Its program accepts connections, and does not respond.',
      fix: 'Give it a health check that soon fails then, so that Swarm replaces the task.',
    };
  if (containers.some(({ behaviour }) => behaviour.serves?.fails?.num))
    return { why: 'Its program answers some requests with an error.', fix: 'Deploy an image that works.' };
  const hasHostPort = spec.endpoint?.ports.some(({ publishMode }) => publishMode === 'host');
  if (hasHostPort && running.length < swarm.machines.length)
    return {
      fix: 'A host-mode port is open only where a task runs. Use ingress mode, or a load balancer with health checks.',
    };
  return { fix: 'Look at the way to its tasks: networks, ports, proxy labels and health checks.' };
}
