// The networks of standalone containers. On a local network the daemon picks an address itself. For an
// attachable overlay it asks the managers, which create an attachment task that holds the address (moby:
// daemon/cluster/networks.go; SwarmKit: manager/resourceapi).

import type { ControlReply } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { formatIpv4, parseIpv4, parseSubnet } from '../model/networking/ip.ts';
import type { Task } from '../model/objects.ts';
import type { ContainerNetwork } from './config.ts';
import { type Container, isUp } from './container.ts';
import type { AgentContext } from './context.ts';
import { type AgentState, nextCallId } from './state.ts';

/** How long the daemon waits for the managers to attach a container. */
export const attachTimeout = 20 * second;
export const attachTimeoutError =
  'attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded';

export const configOnlyError = 'cannot create endpoint on configuration-only network';
export const addressInUseError = 'Address already in use';

/** Whether the container waits for the managers to give it an address on this network. */
export function isPending({ scope, addresses, error }: ContainerNetwork): boolean {
  return scope === 'swarm' && addresses.length === 0 && error === undefined;
}

/**
 * Gives a container that is up or about to start its addresses on local networks, and asks for those on swarm
 * networks. Without a session the request waits for one. A failure is recorded in the network's `error`.
 */
export function connectNetworks(context: AgentContext, state: AgentState, container: Container): void {
  container.networks = container.networks.map((network) => {
    if (network.addresses.length > 0 || network.call !== undefined) return network;
    if (network.scope === 'swarm') return requestAttachment(context, state, container, network);
    if (
      network.scope === 'local' &&
      context.localNetworks().some(({ name, configOnly }) => configOnly && name === network.name)
    )
      return { ...network, error: configOnlyError };
    return network.subnet === undefined ? network : withLocalAddress(state, network, network.subnet);
  });
}

function withLocalAddress(
  state: AgentState,
  network: ContainerNetwork,
  { cidr, range = cidr, reserved }: NonNullable<ContainerNetwork['subnet']>,
): ContainerNetwork {
  const others = [...state.containers.values()].flatMap(({ networks }) =>
    networks.flatMap(({ networkId, addresses }) => (networkId === network.networkId ? addresses : [])),
  );
  const taken = new Set([...reserved, ...others].map((address) => parseIpv4(address.split('/')[0] ?? '')));
  const subnet = parseSubnet(cidr);
  const pool = parseSubnet(range);
  const { fixedAddress } = network;
  if (subnet !== undefined && fixedAddress !== undefined) {
    const offset = (parseIpv4(fixedAddress) ?? 0) - subnet.base;
    const isFree = !taken.has(subnet.base + offset) && offset > 0 && offset < 2 ** (32 - subnet.prefix) - 1;
    return isFree
      ? { ...network, addresses: [`${fixedAddress}/${subnet.prefix}`] }
      : { ...network, error: addressInUseError };
  }
  if (subnet !== undefined && pool !== undefined) {
    // The first and last address of a subnet are not given out.
    const end = Math.min(pool.base + 2 ** (32 - pool.prefix), subnet.base + 2 ** (32 - subnet.prefix) - 1);
    for (let address = Math.max(pool.base, subnet.base + 1); address < end; address++) {
      if (!taken.has(address)) return { ...network, addresses: [`${formatIpv4(address)}/${subnet.prefix}`] };
    }
  }
  const error = `no available IPv4 addresses on this network's address pools: ${network.name} (${network.networkId})`;
  return { ...network, error };
}

function requestAttachment(
  context: AgentContext,
  state: AgentState,
  { id: containerId }: Container,
  network: ContainerNetwork,
): ContainerNetwork {
  const { nodeId } = context;
  if (nodeId === '') return { ...network, error: `network ${network.name} not found` };
  if (state.session.phase !== 'open') return network;
  const id = nextCallId(state);
  const target = network.networkId;
  context.callResourceApi(state.session.manager, {
    method: 'network.attach',
    id,
    nodeId,
    containerId,
    target,
    ...(network.fixedAddress !== undefined && { address: network.fixedAddress }),
  });
  return { ...network, call: id };
}

/** Sends the requests that have waited for a session. */
export function requestPendingAttachments(context: AgentContext, state: AgentState): void {
  for (const container of state.containers.values()) {
    if (isUp(container) && container.networks.some(isPending)) connectNetworks(context, state, container);
  }
}

/** The container whose request for an attachment has this call ID. */
export function findRequester(state: AgentState, call: number): Container | undefined {
  return [...state.containers.values()].find(({ networks }) => networks.some((each) => each.call === call));
}

/** Records the managers' reply to a request for an attachment. */
export function applyAttachReply(container: Container, reply: ControlReply): void {
  container.networks = container.networks.map((network) => {
    if (network.call !== reply.id) return network;
    if (reply.method === 'control.done') {
      return reply.result.kind === 'done' ? { ...network, attachmentId: reply.result.recordId } : network;
    }
    const { code, message } = reply.error;
    const error = `Could not attach to network ${network.name}: rpc error: code = ${code} desc = ${message}`;
    return { ...network, error };
  });
}

/** The container that uses an attachment task; undefined if it has given it up, or never asked for it. */
export function attachedContainer(state: AgentState, task: Task): Container | undefined {
  const container = state.containers.get(task.spec.attachment ?? '');
  return container?.networks.some(({ attachmentId }) => attachmentId === task.id) ? container : undefined;
}

/** Gives a container the address that its attachment task holds or, on a node-local network, a free one. */
export function applyAttachment(
  state: AgentState,
  container: Container,
  taskId: string,
  [allocated]: readonly ContainerNetwork[],
): void {
  container.networks = container.networks.map((network) => {
    if (network.attachmentId !== taskId) return network;
    const attached = { ...network, ...allocated, aliases: network.aliases };
    return attached.subnet === undefined ? attached : withLocalAddress(state, attached, attached.subnet);
  });
  container.networked = true;
}

/** Asks the managers to delete an attachment task. If the call is lost, the task ends and frees its address. */
export function detach(context: AgentContext, state: AgentState, taskId: string): void {
  if (state.session.phase !== 'open') return;
  const { nodeId } = context;
  context.callResourceApi(state.session.manager, {
    method: 'network.detach',
    id: nextCallId(state),
    nodeId,
    taskId,
  });
}

/** Gives up a container's address on a network. An attachment task that the node has detaches itself. */
export function release(
  context: AgentContext,
  state: AgentState,
  network: ContainerNetwork,
): ContainerNetwork {
  const { attachmentId, call: _call, error: _error, instance, ...rest } = network;
  if (attachmentId !== undefined && !state.tasks.has(attachmentId)) detach(context, state, attachmentId);
  // A task's container keeps its network until the task ends.
  return { ...rest, addresses: [], ...(instance && network.scope === undefined && { instance }) };
}
