// The routing mesh and virtual IPs of a node: picks a container for a request from this node's view (IPVS,
// round robin), and forwards the request over the overlay network to the container's node.

import { second } from '../../model/duration.ts';
import type {
  OverlayAnswer,
  OverlayRequest,
  PortRequest,
  Protocol,
  PublishedPort,
} from '../../model/networking/traffic.ts';
import { isTerminal } from '../../model/state.ts';
import { assert } from '../../sim/assert.ts';
import { isInBlock } from '../../sim/firewall.ts';
import { hasPort, isClosedPort, isCommandRequest, servesPort } from '../commands/listening.ts';
import { type ContainerNetwork, isOnMachine } from '../config.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { findByHostPort } from '../ports.ts';
import type { AgentState } from '../state.ts';
import {
  backendsOf,
  balancerOfAddress,
  balancerOfPort,
  nextTask,
  probedTask,
  tableInUse,
} from './balancers.ts';
import { trackEsp } from './encryption.ts';
import { containerOfTask, endpointsOnLocalNetwork, withoutPrefix } from './endpoints.ts';
import { joinGossip } from './initial-sync.ts';
import { networkOfPort } from './mesh-ports.ts';
import type { StopReason } from './path-note.ts';
import { depthOf } from './query-ids.ts';
import { endConnection, requestKey, sendAnswer, serve } from './serve.ts';
import { type Backend, type Balancer, type NetworkState, recordsOf, type ServiceRequest } from './state.ts';

/** The kernel drops a connection that has been idle for this long (R-N7). */
const idleTimeout = 900 * second;
/** The kernel's rate limit for ICMP errors to one address: a burst, then one per interval. */
const icmpBurst = 6;
const icmpInterval = second;

/**
 * Serves a request from the container that has bound its port in host mode (R-N22).
 * @returns false if there is no such container
 */
export function serveOnHostPort(context: AgentContext, state: AgentState, request: PortRequest): boolean {
  const { id, route, client, port, protocol, confirm, http, probe } = request;
  const container = findByHostPort(context, state, port, protocol, route[0] === context.host);
  if (container === undefined) return false;
  const networks = state.tasks.get(container.taskId)?.task.networks ?? [];
  const target = targetPort(container, port, protocol);
  if (networks.some(({ addresses }) => isShadowed(context, request, addresses[0])))
    noteStop(context, request, 'subnet overlap');
  else
    serve(
      context,
      state,
      container,
      { id, route, overlay: false, client, mtu: undefined, http, probe },
      confirm,
      isClosedPort(state, container, target) ? target : undefined,
    );
  return true;
}

function noteStop(
  context: AgentContext,
  { id, route }: Pick<PortRequest, 'id' | 'route'>,
  reason: StopReason,
): void {
  context.note({ kind: 'request.path', id, route, step: 'stopped', reason });
}

/** Picks a container for a request to a service. If the service has none, the connection is refused. */
export function balance(context: AgentContext, state: AgentState, request: ServiceRequest): void {
  const { id, connection = id, route, client, confirm, http, probe } = request;
  const { network } = state;
  expireIdleConnections(context, network);
  const key = requestKey({ id: connection, route });
  const existing = existingSelection(network, key);
  // The kernel has no entry for this packet's connection, so it drops the packet.
  if (existing === undefined && connection !== id) {
    noteStop(context, request, 'unknown connection');
    return;
  }
  const routing = networkOfRequest(context, state, request);
  const chosen = existing ?? (routing && choose(routing, request));
  if (chosen === undefined) {
    const draining =
      routing && request.to === 'port' ? balancerOfPort(routing, request.port, request.protocol) : undefined;
    if (draining !== undefined || request.to === 'service') noteStop(context, request, 'no task');
    // A probe uses no ICMP token, because it shares its address with the workload's client and must not affect it.
    if (draining !== undefined && probe === undefined && !takeIcmpToken(context, draining, client)) return;
    sendAnswer(context, { id, route, probe, overlay: false }, { kind: 'refused' });
    return;
  }
  if (request.to === 'port' && isShadowed(context, request, network.ingressAddress)) {
    noteStop(context, request, 'subnet overlap');
    return;
  }
  const { balancer, taskId, backend } = chosen;
  context.note({ kind: 'request.path', id, route, step: 'balanced', balancer: balancer.key, taskId });
  // Keeps the map in least-recently-used order.
  network.connections.delete(key);
  network.connections.set(key, {
    balancer: balancer.key,
    taskId,
    since: context.now(),
    kept: request.connection !== undefined,
  });
  const { networkId } = balancer;
  const port = request.to === 'port' ? targetPort(balancer, request.port, request.protocol) : request.port;
  // The container sees the address of the node that balances, not the client's.
  const sourceAddress = network.addresses.get(networkId) ?? client;
  const { host, address } = backend;
  forward(context, state, host, {
    id,
    route,
    networkId,
    address,
    port,
    client: sourceAddress,
    confirm,
    http,
    probe,
  });
}

/**
 * Whether the kernel may send this client another ICMP error. That is how IPVS refuses a connection when all
 * backends are draining; over the rate limit, the client gets no reply and retransmits (R-N6).
 */
function takeIcmpToken(context: AgentContext, balancer: Balancer, client: string): boolean {
  const now = context.now();
  const refilledAt = Math.max(now, balancer.icmpRefilledAt?.get(client) ?? now) + icmpInterval;
  if (refilledAt - now > icmpBurst * icmpInterval) return false;
  balancer.icmpRefilledAt ??= new Map();
  balancer.icmpRefilledAt.set(client, refilledAt);
  return true;
}

/**
 * Whether a client on another machine has an address inside an overlay network's subnet. Responses to it are
 * then routed into the overlay and lost, so it cannot connect (R-N20).
 * @param attachment an address on that network, with its prefix length
 */
export function isShadowed(
  { host }: Pick<AgentContext, 'host'>,
  { client, route }: Pick<PortRequest, 'client' | 'route'>,
  attachment: string | undefined,
): boolean {
  // This runs for every request, and the first digits rule out nearly all subnets.
  if (attachment === undefined || attachment[1] !== client[1]) return false;
  return route.at(-1) !== host && isInBlock(client, attachment);
}

interface Selection {
  readonly balancer: Balancer;
  readonly taskId: string;
  readonly backend: Backend;
}

function expireIdleConnections(context: AgentContext, { connections }: NetworkState): void {
  const now = context.now();
  for (const [key, { since }] of connections) {
    if (now - since < idleTimeout) return;
    connections.delete(key);
  }
}

/** The backend of an existing connection; undefined if the connection is unknown or its backend is gone. */
function existingSelection(
  { connections, balancers, tables }: NetworkState,
  key: string,
): Selection | undefined {
  const connection = connections.get(key);
  const balancer = connection && balancers.get(connection.balancer);
  const backend = connection && tables.get(connection.balancer)?.get(connection.taskId);
  return balancer && backend && { balancer, taskId: connection.taskId, backend };
}

function choose(network: NetworkState, request: ServiceRequest): Selection | undefined {
  const balancer =
    request.to === 'port'
      ? balancerOfPort(network, request.port, request.protocol)
      : balancerOfAddress(network, request.networkId, request.virtualIp);
  if (balancer === undefined) return undefined;
  const { id, probe } = request;
  const table = probe ? backendsOf(network, balancer) : tableInUse(network, balancer);
  const taskId = probe ? probedTask(table, probe, depthOf(id)) : nextTask(network, balancer);
  const backend = taskId === undefined ? undefined : table.get(taskId);
  return taskId !== undefined && backend ? { balancer, taskId, backend } : undefined;
}

/**
 * The state that routes a request; undefined if the node refuses it. A request of the workload moves the round robin on,
 * so the node needs a copy of its own. A probe leaves no trace, and only reads the same state.
 */
function networkOfRequest(
  context: AgentContext,
  state: AgentState,
  request: ServiceRequest,
): NetworkState | undefined {
  if (request.to === 'service') return state.network;
  const informed = networkOfPort(context, state, request.port, request.protocol);
  if (informed === undefined || informed === state.network || request.probe !== undefined) return informed;
  joinGossip(context, state, informed);
  return state.network;
}

/** The container port that a published port maps to. */
export function targetPort(
  { ports }: { readonly ports: readonly PublishedPort[] },
  published: number,
  protocol: Protocol,
): number {
  const port = ports.find((each) => each.publishedPort === published && each.protocol === protocol);
  assert(port !== undefined, 'a request goes to a container of the service that publishes the port');
  return port.targetPort;
}

/** Sends a local container's request to a container address. If no container has that address, the request is lost. */
export function sendToContainer(
  context: AgentContext,
  state: AgentState,
  request: Omit<OverlayRequest, 'kind'>,
): void {
  const { networkId, address } = request;
  const host = hostOf(state, networkId, address);
  if (host !== undefined) forward(context, state, host, request);
  else if (endpointsOnLocalNetwork(state, networkId).some((endpoint) => endpoint.address === address)) {
    deliver(context, state, request, false);
  } else noteStop(context, request, 'unknown address');
}

/** The node that has a container with this address. */
export function hostOf({ network }: AgentState, networkId: string, address: string): string | undefined {
  for (const { host, state, endpoints } of recordsOf(network)) {
    if (state === 'failed') continue;
    if (endpoints.some((each) => each.networkId === networkId && each.address === address)) return host;
  }
  return undefined;
}

function forward(
  context: AgentContext,
  state: AgentState,
  host: string,
  request: Omit<OverlayRequest, 'kind'>,
): void {
  if (host === context.host) deliver(context, state, request, false);
  else {
    const { id, route, networkId, address, port, client, confirm, http, probe } = request;
    const passed = [...route, context.host];
    trackEsp(state.network, host, request, context.now());
    context.send(host, {
      kind: 'overlay.request',
      id,
      route: passed,
      networkId,
      address,
      port,
      client,
      confirm,
      ...(http && { http }),
      ...(probe && { probe }),
    });
  }
}

/**
 * Passes a request to the local container that has its address.
 * @param overlay whether it has arrived over the overlay network
 */
export function deliver(
  context: AgentContext,
  state: AgentState,
  { id, route, networkId, address, port, client, confirm, http, probe }: Omit<OverlayRequest, 'kind'>,
  overlay: boolean,
): void {
  const found = findByAddress(state, networkId, address);
  // Any answer to a ping counts as its echo, so a ping can simply be refused like a closed port.
  const accepts = isCommandRequest(id) ? hasPort : servesPort;
  const isOpen = found?.container === undefined || accepts(state, found.container, port);
  serve(
    context,
    state,
    found?.container,
    { id, route, overlay, client, mtu: found?.mtu, http, probe },
    confirm,
    isOpen ? undefined : port,
  );
}

/** Forwards a response from the overlay network towards the client. */
export function forwardAnswer(context: AgentContext, state: AgentState, message: OverlayAnswer): void {
  const { id, route, answer, probe } = message;
  // The client is on this node.
  const back = route.length === 0 ? [context.host] : route;
  endConnection(state, { id, route: back });
  sendAnswer(context, { id, route: back, probe, overlay: false }, answer);
}

/** The container that has an address, and the network's MTU. */
export function findByAddress(
  state: AgentState,
  networkId: string,
  address: string,
): { readonly container: Container | undefined; readonly mtu: number | undefined } | undefined {
  for (const { task } of state.tasks.values()) {
    const attached = attachmentWith(task.networks, networkId, address);
    if (attached !== undefined && !isTerminal(task.status.state)) {
      return { container: containerOfTask(state, task), mtu: attached.mtu };
    }
  }
  // No task holds the address of a container on a local network, or of one that drains after its task is gone.
  for (const container of state.containers.values()) {
    const attached = attachmentWith(container.networks, networkId, address);
    if (attached !== undefined && (container.leaving || isOnMachine(attached)))
      return { container, mtu: attached.mtu };
  }
  return undefined;
}

function attachmentWith<A extends Pick<ContainerNetwork, 'networkId' | 'addresses'>>(
  attachments: readonly A[],
  networkId: string,
  address: string,
): A | undefined {
  for (let i = 0; i < attachments.length; i++) {
    const each = attachments[i];
    if (each?.networkId === networkId && withoutPrefix(each.addresses[0] ?? '') === address) return each;
  }
  return undefined;
}
