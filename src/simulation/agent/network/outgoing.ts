// The requests of a local container: to a service, to another container, or to a port of a machine.

import { addressInHosts } from '../../model/networking/hosts-file.ts';
import { parseIpv4 } from '../../model/networking/ip.ts';
import { probedAmong } from '../../model/networking/probe.ts';
import type { PortRequest } from '../../model/networking/traffic.ts';
import { hasGateway } from '../commands/addresses.ts';
import { type Container, isStandalone } from '../container.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { isVirtualIp } from './balancers.ts';
import { withoutPrefix } from './endpoints.ts';
import { balance, sendToContainer } from './forward.ts';
import { type NetworkMember, networkOfAddress, resolveName } from './names.ts';
import { depthOf } from './query-ids.ts';

/** The destination of a local container's request. The response arrives at this host as a `PortAnswer`. */
export interface Destination {
  readonly taskId: string;
  /** A name or an IPv4 address. */
  readonly to: string;
  readonly port: number;
  /** The request that the container is serving, if it makes this one for it. */
  readonly key?: string | undefined;
}

/**
 * Sends a request from a local container.
 * @returns the address that it was sent to; undefined if the name does not resolve or the container is not
 *   running
 */
export function requestFrom(
  context: AgentContext,
  state: AgentState,
  {
    id,
    connection,
    http,
    confirm,
    probe,
  }: Pick<PortRequest, 'id' | 'connection' | 'http' | 'confirm' | 'probe'>,
  { taskId, to, port, key: served }: Destination,
): string | undefined {
  const container = state.containers.get(taskId);
  if (container?.phase !== 'running') return undefined;
  const task = isStandalone(container) ? container : state.tasks.get(taskId)?.task;
  if (task === undefined) return undefined;
  const route = [context.host];
  const noteSent = (address: string | undefined, networkId: string | undefined, machine?: string): void =>
    context.note({
      kind: 'request.path',
      id,
      route,
      step: 'sent',
      container: taskId,
      served,
      to,
      port,
      address,
      networkId,
      machine,
    });

  const found = lookUp(context, state, container, task, to);
  if (found === undefined) {
    noteSent(undefined, undefined);
    return undefined;
  }
  // A probe only measures a property, and must not draw from the swarm's random streams.
  const chosen = probe ? probedAmong(found.addresses, probe, depthOf(id)) : firstOf(context, found.addresses);
  const address = chosen ?? to;
  const networkId = found.networkId ?? networkOfAddress(state, task, address);
  if (networkId === undefined) {
    const machine = machineAt(context, state, container, address);
    noteSent(address, undefined, machine);
    // If no machine has the address either, the request is lost.
    if (machine !== undefined)
      sendToMachine(context, machine, { id, connection, port, http, confirm, probe });
    return address;
  }

  noteSent(address, networkId);
  const attached = container.networks.find((each) => each.networkId === networkId);
  const client = withoutPrefix(attached?.addresses[0] ?? '');
  if (isVirtualIp(state.network, networkId, address)) {
    balance(context, state, {
      to: 'service',
      id,
      connection,
      route,
      client,
      networkId,
      virtualIp: address,
      port,
      http,
      confirm,
      probe,
    });
  } else
    sendToContainer(context, state, { id, route, client, networkId, address, port, http, confirm, probe });
  return address;
}

/** The addresses of a destination. Only DNS says which network they are on. */
function lookUp(
  context: AgentContext,
  state: AgentState,
  container: Container,
  task: NetworkMember,
  to: string,
): { readonly addresses: readonly string[]; readonly networkId?: string } | undefined {
  const fixed = fixedAddressOf(container, to);
  if (fixed !== undefined) return { addresses: [fixed] };
  // The DNS server is a part of the daemon.
  if (context.isDaemonKilled()) return undefined;
  return resolveName(state, task, to);
}

/** The address of a destination that needs no DNS: an address itself, or a name in the container's /etc/hosts. */
export function fixedAddressOf({ config: { extraHosts } }: Container, to: string): string | undefined {
  if (parseIpv4(to) !== undefined) return to;
  return extraHosts && addressInHosts(extraHosts, to);
}

/** A client takes the first address of an answer, and the answer is shuffled. */
function firstOf(context: AgentContext, addresses: readonly string[]): string | undefined {
  return addresses[addresses.length > 1 ? context.random(`names/${context.host}`, addresses.length) : 0];
}

/** The machine that has an address, if the container has a route to it. */
export function machineAt(
  context: AgentContext,
  state: AgentState,
  container: Container,
  address: string,
): string | undefined {
  return hasGateway(state, container) ? context.hostAt(address) : undefined;
}

/** Sends a local container's request to a port of a machine, which sees this machine as the client. */
export function sendToMachine(
  context: AgentContext,
  machine: string,
  {
    id,
    connection,
    port,
    http,
    confirm,
    probe,
  }: Pick<PortRequest, 'id' | 'connection' | 'port' | 'http' | 'confirm' | 'probe'>,
): void {
  context.send(machine, {
    kind: 'request',
    id,
    route: [context.host],
    port,
    protocol: 'tcp',
    client: context.addr,
    ...(http && { http }),
    ...(connection !== undefined && { connection }),
    ...(confirm && { confirm }),
    ...(probe && { probe }),
  });
}
