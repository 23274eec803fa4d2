// Creates the networks of a task on its node (moby: daemon/cluster/executor/container/adapter.go). The node gives
// out each subnet once, to a local network or to one of the swarm. The managers know nothing of local ones.

import { parseSubnet, type Subnet } from '../../model/networking/ip.ts';
import { joinedNetworks, subnetsOf, vxlanDeviceOf } from '../../model/networking/network.ts';
import { overlap, poolOverlapError } from '../../model/networking/subnets.ts';
import type { Network, Task } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import type { ContainerNetwork } from '../config.ts';
import type { AgentContext } from '../context.ts';
import type { AgentState } from '../state.ts';
import { containerOfTask } from './endpoints.ts';
import {
  addressingOf,
  defaultBridgeSubnet,
  gatewayBridgeSubnet,
  type LocalNetwork,
  type NetworkError,
  subnetsTakenBy,
  withConfiguration,
  withSubnets,
} from './local-network.ts';
import { swarmNetworksOnNode } from './network.ts';

/** A swarm network with a node-local driver, and what this node has made of it. */
export interface NodeLocalNetwork {
  readonly network: Network;
  readonly instance: LocalNetwork;
}

/** The node-local networks that exist on this node: those of tasks that are prepared and have not ended. */
export function nodeLocalNetworks(state: AgentState): readonly NodeLocalNetwork[] {
  const found = new Map<string, NodeLocalNetwork>();
  for (const { task } of state.tasks.values()) {
    if (isTerminal(task.status.state) || !task.networks.some(({ nodeLocal }) => nodeLocal)) continue;
    for (const { nodeLocal: network, instance } of containerOfTask(state, task)?.networks ?? []) {
      if (network !== undefined && instance !== undefined) found.set(network.id, { network, instance });
    }
  }
  return [...found.values()];
}

/**
 * The subnets that are in use on a machine.
 * @param agent undefined outside a swarm
 */
export function takenSubnets(
  userNetworks: readonly LocalNetwork[],
  agent: AgentState | undefined,
): readonly Subnet[] {
  const overlays = agent === undefined ? [] : swarmNetworksOnNode(agent);
  return [...bridgeSubnets(userNetworks, agent), ...overlays.flatMap(ipv4Subnets)];
}

/** The subnets of all networks but overlays. */
function bridgeSubnets(
  userNetworks: readonly LocalNetwork[],
  agent: AgentState | undefined,
): readonly Subnet[] {
  const builtIn = [defaultBridgeSubnet, ...(agent === undefined ? [] : [gatewayBridgeSubnet(userNetworks)])];
  const instances = agent === undefined ? [] : nodeLocalNetworks(agent).map(({ instance }) => instance);
  return [
    ...builtIn.flatMap((each) => parseSubnet(each) ?? []),
    ...subnetsTakenBy([...userNetworks, ...instances]),
  ];
}

function ipv4Subnets(network: Network): readonly Subnet[] {
  return subnetsOf(network).flatMap(({ subnet }) => parseSubnet(subnet) ?? []);
}

/** R-R241. */
const swarmNotActiveError = 'cannot create a swarm scoped network when swarm is not active';

/** R-N25. */
function deviceExistsError({ ipam }: Network): string {
  return `network sandbox join failed: subnet sandbox join failed for "${ipam?.subnet}": error creating vxlan interface: file exists`;
}

/** The connections of a task's container; or why one of its networks cannot be created on this node. */
export function createNetworks(
  context: AgentContext,
  state: AgentState,
  { networks }: Task,
): readonly ContainerNetwork[] | string {
  if (networks.length === 0) return networks;
  const userNetworks = context.localNetworks();
  const connections: ContainerNetwork[] = [];
  for (const attachment of joinedNetworks({ networks })) {
    const created = subnetsTakenBy(connections.flatMap(({ instance }) => instance ?? []));
    const { networkId, nodeLocal } = attachment;
    const isPredefined = nodeLocal === undefined && attachment.addresses.length === 0;
    if (!isPredefined && context.isManagerStarting()) return swarmNotActiveError;
    if (nodeLocal === undefined) {
      const overlay = state.network.known.get(networkId);
      const taken = [...bridgeSubnets(userNetworks, state), ...created];
      if (overlay && ipv4Subnets(overlay).some((own) => taken.some((other) => overlap(own, other))))
        return poolOverlapError;
      if (overlay && context.hasDevice(vxlanDeviceOf(overlay) ?? '')) return deviceExistsError(overlay);
      connections.push(attachment);
      continue;
    }
    const instance =
      nodeLocalNetworks(state).find(({ network }) => network.id === networkId)?.instance ??
      instantiate(context, nodeLocal, [...takenSubnets(userNetworks, state), ...created]);
    if ('error' in instance) return instance.error;
    connections.push({ ...attachment, instance, subnet: addressingOf(instance) });
  }
  return connections;
}

/** The allocator drops the options and subnets of a node-local network, so only a configuration network sets them. */
function instantiate(
  context: AgentContext,
  { spec }: Network,
  taken: readonly Subnet[],
): LocalNetwork | NetworkError {
  const { name, driver, labels, internal, attachable, configFrom } = spec;
  const configured = withConfiguration(
    {
      name,
      driver,
      labels,
      internal,
      attachable,
      createdAt: context.now(),
      options: [],
      subnet: '',
      gateway: '',
      ...(configFrom !== undefined && { configFrom }),
    },
    context.localNetworks(),
  );
  return 'error' in configured ? configured : withSubnets(configured, taken);
}
