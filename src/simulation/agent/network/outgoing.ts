// Outgoing requests to a service, from a published port of the node or from a local container.

import { millisecond, second } from '../../model/duration.ts';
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
import { announce } from './gossip.ts';
import { networkOfAddress, resolveName } from './names.ts';
import { peersOf, sampleHosts } from './peers.ts';
import { depthOf } from './query-ids.ts';
import { largeSwarm, type Waiting } from './state.ts';

/** How long requests wait for the initial gossip sync of a node that has not joined yet. */
const initialSyncTimeout = second;
/** How long of that it waits for the managers alone. */
const managersTimeout = 100 * millisecond;

/**
 * Sends a request to a service. A node that knows no peer's endpoints joins the gossip first and waits for
 * the sync. A real node would have joined when its engine started.
 */
export function sendToService(context: AgentContext, state: AgentState, waiting: Waiting): void {
  const { network } = state;
  if (!network.members.has(context.host)) beginInitialSync(context, state);
  if (network.introduction === undefined) balance(context, state, waiting);
  else network.introduction.waiting.push(waiting);
}

/** Joins the gossip without endpoints. */
export function beginInitialSync(context: AgentContext, state: AgentState): void {
  const { network } = state;
  const alone = network.members.size === 0 && peersOf(context, state).length > 0;
  announce(context, state, []);
  if (!alone) return;
  const timer = context.later(managersTimeout, { kind: 'agent.network', what: 'recall' });
  network.introduction = { timer, waiting: [] };
}

/**
 * Asks the other machines what the managers have not told. A real node has known them since its first session, and
 * routes requests without any manager (R-N1).
 */
export function recallPeers(context: AgentContext, state: AgentState): void {
  const { network, remotes, sessionId } = state;
  if (network.introduction === undefined) return;
  const timer = context.later(initialSyncTimeout - managersTimeout, {
    kind: 'agent.network',
    what: 'introduction',
  });
  network.introduction = { ...network.introduction, timer };
  if (sessionId === '') return;
  const others = context.hosts().filter((host) => host !== context.host && !remotes.has(host));
  for (const host of sampleHosts(context, others, largeSwarm))
    context.send(host, { kind: 'gossip.recall', managers: [...remotes.keys()] });
}

export function endInitialSync(context: AgentContext, state: AgentState): void {
  const { introduction } = state.network;
  if (introduction === undefined) return;
  state.network.introduction = undefined;
  context.cancel(introduction.timer);
  for (const waiting of introduction.waiting) balance(context, state, waiting);
}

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
  const fixed = fixedAddressOf(container, to);
  const found = fixed !== undefined || context.isDaemonKilled() ? undefined : resolveName(state, task, to);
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
  if (fixed === undefined && found === undefined) {
    noteSent(undefined, undefined);
    return undefined;
  }
  const addresses = found?.addresses ?? [fixed ?? to];
  const address = (probe ? probedAmong(addresses, probe, depthOf(id)) : firstOf(context, addresses)) ?? to;
  const networkId = found?.networkId ?? networkOfAddress(state, task, address);
  const machine = networkId === undefined ? machineAt(context, state, container, address) : undefined;
  noteSent(address, networkId, machine);
  if (machine !== undefined) sendToMachine(context, machine, { id, connection, port, http, confirm, probe });
  // If no machine has the address either, the request is lost.
  if (networkId === undefined) return address;
  const attached = container.networks.find((each) => each.networkId === networkId);
  const client = withoutPrefix(attached?.addresses[0] ?? '');
  if (isVirtualIp(state.network, networkId, address)) {
    sendToService(context, state, {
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

/** The address of a destination that needs no DNS. */
export function fixedAddressOf({ config: { extraHosts } }: Container, to: string): string | undefined {
  return parseIpv4(to) === undefined ? extraHosts && addressInHosts(extraHosts, to) : to;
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
