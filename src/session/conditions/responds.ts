// The probe of `SERVICE responds`: a client outside the swarm sends one request per second, each to the next machine that is on.

import type { Swarm } from '../../cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../engine/fiber.ts';
import { second } from '../../model/duration.ts';
import type { PortConfig } from '../../model/spec.ts';
import type { Session } from '../session.ts';
import type { Probe } from './probe.ts';
import { RunningContainers } from './running-containers.ts';

export function respondsProbe(service: string, { swarm, outside }: Session): Probe {
  const containers = RunningContainers.of(swarm, service);
  let last = { struck: -1, error: 'no request has ended yet' };
  function* run(onSample: () => void): Fiber<void> {
    // A service responds without managers, and a client still knows its ports.
    let ports = containers.list[0]?.ports ?? [];
    for (let turn = 0; ; turn++) {
      const { now: sentAt, struck } = swarm.world;
      const state = swarm.state();
      if (state !== undefined) ports = state.findByName('service', service)?.endpoint?.ports ?? [];
      const target = targetOf(ports, containers, turn, swarm);
      if (target === undefined) last = { struck, error: `${service} publishes no TCP port` };
      else {
        const reply = outside.send(target, {});
        yield { until: () => reply() !== undefined, deadline: Number.POSITIVE_INFINITY };
        last = { struck, error: reply()?.error ?? '' };
      }
      onSample();
      yield* sleepUntil(sentAt + second);
    }
  }
  return {
    holds: () => last.error === '',
    found: () => last.error || `${service} responds`,
    sampler: { run, isCurrent: () => last.struck === swarm.world.struck },
  };
}

/** An ingress port is open on every machine, a host-mode port only where a container runs. */
function targetOf(
  ports: readonly PortConfig[],
  containers: RunningContainers,
  turn: number,
  { machines, world }: Swarm,
): string | undefined {
  const port = ports.find(({ protocol, publishedPort }) => protocol === 'tcp' && publishedPort > 0);
  if (port === undefined) return undefined;
  const hosts =
    port.publishMode === 'host'
      ? containers.list.map(({ machine }) => machine)
      : machines.map(({ name }) => name);
  const alive = hosts.filter((host) => world.isUp(host) && !world.isPaused(host));
  const host = alive[turn % Math.max(1, alive.length)] ?? machines[0]?.name;
  return host === undefined ? undefined : `${host}:${port.publishedPort}`;
}
