// Why a name has not resolved or a message has not arrived, as the world shows it at that moment.

import { hasGateway } from '../../../../simulation/agent/commands/addresses.ts';
import type { Container } from '../../../../simulation/agent/container.ts';
import { ingressOf } from '../../../../simulation/agent/network/endpoints.ts';
import type { AgentState } from '../../../../simulation/agent/state.ts';
import { bypassesFirewall, outerPortOf, packetOf, portOf } from '../../../../simulation/cluster/ports.ts';
import type { SwarmWorld } from '../../../../simulation/cluster/types.ts';
import type { TrafficMessage } from '../../../../simulation/model/networking/traffic.ts';
import { readClock } from '../../../../simulation/sim/clock.ts';
import { isInBlock } from '../../../../simulation/sim/firewall.ts';
import type { ContainerStop, PathFailure } from './network-view.ts';
import { daemonOf } from './stops.ts';

export interface SentMessage {
  readonly from: string;
  readonly to: string;
  readonly body: TrafficMessage;
  /** Undefined if the link has dropped it at once. */
  readonly due: number | undefined;
}

/** Call it when the message is dropped by its link, or before the first event after it was due. */
export function lossOf(world: SwarmWorld, { from, to, body, due }: SentMessage): PathFailure {
  if (world.isCut(from, to)) return { why: 'cut' };
  if (due === undefined)
    return { why: packetOf(body) > (world.linkOf(from, to).mtu ?? Infinity) ? 'too large' : 'dropped' };
  if (!world.isUp(to) && !world.hasExited(to)) return { why: 'off' };
  const outer = outerPortOf(body, world.stateOf(to), readClock(world.hostOf(to).clock, world.now));
  if (outer !== undefined && world.isClosed(to, outer, from)) return { why: 'closed port', port: 'ESP' };
  const port = portOf(body, world.stateOf(to));
  const isClosed = bypassesFirewall(body)
    ? world.hostOf(to).closed.has(port)
    : world.isClosed(to, port, from);
  if (port !== '' && from !== to && isClosed) return { why: 'closed port', port };
  return { why: world.isPaused(to) ? 'frozen' : 'dropped' };
}

export function nameFailure(world: SwarmWorld, client: ContainerStop, name: string): PathFailure {
  const wanted = name.toLowerCase().replace(/^tasks\./, '');
  const found = world.hostNames().flatMap((host) => {
    const daemon = daemonOf(world, host);
    if (daemon === undefined) return [];
    return [...daemon.containers.values()]
      .filter(({ phase }) => phase === 'running')
      .map((container) => ({ container, daemon }));
  });
  const servers = found.filter((each) => namesOf(each).some((own) => own.toLowerCase() === wanted));
  const own = networksWithDns(found.filter(({ container }) => container.key === client.id));
  const theirs = networksWithDns(servers);
  return servers.length === 0 || own.some((network) => theirs.includes(network))
    ? { why: 'unresolved', name }
    : { why: 'no shared network', name, own, theirs };
}

interface Located {
  readonly container: Container;
  readonly daemon: AgentState;
}

function namesOf({ container: { key, config, networks }, daemon }: Located): readonly string[] {
  const name = daemon.tasks.get(key)?.task.serviceAnnotations.name ?? config.name;
  return [name, ...networks.flatMap(({ aliases }) => aliases)];
}

function networksWithDns(all: readonly Located[]): readonly string[] {
  const names = all.flatMap(({ container, daemon }) => {
    const task = daemon.tasks.get(container.key)?.task;
    return container.networks.flatMap(({ networkId, name = networkId }) =>
      networkId === (task && ingressOf(task)) || ['bridge', 'host', 'none'].includes(name) ? [] : [name],
    );
  });
  return [...new Set(names)];
}

/** For an address that the client's node does not know. */
export function addressFailure(world: SwarmWorld, { host, id }: ContainerStop, address: string): PathFailure {
  const daemon = daemonOf(world, host);
  const container = daemon?.containers.get(id);
  if (daemon === undefined || container === undefined) return { why: 'other network', address };
  if (container.networks.some(({ addresses }) => addresses.some((own) => isInBlock(address, own))))
    return { why: 'unknown address', address };
  return { why: hasGateway(daemon, container) ? 'no machine' : 'other network', address };
}
