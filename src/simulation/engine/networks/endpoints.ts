// The endpoints on a swarm network: this node's containers and, with `verbose`, the swarm's services.

import type { AgentState } from '../../agent/agent.ts';
import { swarmNetworksOnNode } from '../../agent/network/network.ts';
import { recordsOf } from '../../agent/network/state.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { macOf } from '../../model/networking/link-addresses.ts';
import { subnetsOf } from '../../model/networking/network.ts';
import type { Task } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import { fullTaskName } from '../../model/task-name.ts';
import { isInBlock } from '../../sim/firewall.ts';
import type * as api from '../api.ts';
import { requestedMac } from '../containers/endpoint-settings.ts';
import { configOf, type Engine, type Tables, volatileStateOf } from '../node.ts';
import { toNetwork } from '../wire/network.ts';

/** The swarm networks present on this node, each with its load balancer and local containers. */
export function inspectSwarmNetworks(engine: Engine): readonly api.Network[] {
  const { agent } = volatileStateOf(engine);
  if (agent === undefined) return [];
  return swarmNetworksOnNode(agent).map((network) => {
    const { id, spec } = network;
    const ip = agent.network.addresses.get(id) ?? '';
    const address = `${ip}/${
      subnetsOf(network)
        .find(({ subnet }) => isInBlock(ip, subnet))
        ?.subnet.split('/')[1]
    }`;
    // Named as libnetwork does (moby, libnetwork/network.go, lbSandboxName).
    const balancer: api.EndpointResource = {
      Name: `${spec.name}-endpoint`,
      EndpointID: hexOf(`${engine.host}/${id}`, 64),
      MacAddress: macOf(address),
      IPv4Address: address,
      IPv6Address: '',
    };
    const key = spec.ingress ? 'ingress-sbox' : `lb-${spec.name}`;
    return {
      ...toNetwork(network, engine.view),
      Containers: { ...containersOn(engine, id), [key]: balancer },
      Peers: peersOn(engine, agent, id),
    };
  });
}

/** This node, plus the nodes it knows to have endpoints on the network. */
function peersOn(engine: Engine, { network }: AgentState, networkId: string): api.Network['Peers'] {
  const others = recordsOf(network).filter(
    ({ state, endpoints }) =>
      state !== 'failed' && endpoints.some((endpoint) => endpoint.networkId === networkId),
  );
  return [...new Set([engine.host, ...others.map((node) => node.host)])].map((peer) => ({
    Name: hexOf(peer, 16).slice(0, 12),
    IP: configOf({ ...engine, host: peer }).addr,
  }));
}

/** This node's containers on a network. */
function containersOn(engine: Engine, networkId: string): Record<string, api.EndpointResource> {
  const found = [...volatileStateOf(engine).daemon.containers.values()].flatMap((container) => {
    const attachment = container.networks.find((each) => each.networkId === networkId);
    if (container.phase !== 'running' || attachment === undefined) return [];
    const [address = ''] = attachment.addresses;
    const endpoint: api.EndpointResource = {
      Name: container.config.name,
      EndpointID: hexOf(`${container.id}/${networkId}`, 64),
      MacAddress: requestedMac(attachment) || macOf(address),
      IPv4Address: address,
      IPv6Address: '',
    };
    return [[container.id, endpoint] as const];
  });
  return Object.fromEntries(found);
}

/** Adds the `verbose` details to a network: its services, their tasks and the tasks' host IPs. */
export function withVerboseDetails(network: api.Network, { service, task, node }: Tables): api.Network {
  const attached = task.filter(
    ({ networks, status }) =>
      networks.some(({ networkId }) => networkId === network.Id) && !isTerminal(status.state),
  );
  const nodes = node.filter(({ id }) => attached.some(({ nodeId }) => nodeId === id));
  const services = service.flatMap(({ id, spec, endpoint }) => {
    const serviceTasks = attached.filter(({ serviceId }) => serviceId === id);
    if (serviceTasks.length === 0) return [];
    const virtualIp = endpoint?.virtualIps.find(({ networkId }) => networkId === network.Id)?.addr ?? '';
    const info: api.NetworkServiceInfo = {
      VIP: virtualIp.split('/')[0] ?? '',
      Ports: [],
      LocalLBIndex: 256,
      Tasks: serviceTasks.map((each) => ({
        Name: fullTaskName(each),
        EndpointID: hexOf(`${each.id}/${network.Id}`, 64),
        EndpointIP: addressOn(each, network.Id),
        Info: { 'Host IP': nodes.find((host) => host.id === each.nodeId)?.status.addr ?? '' },
      })),
    };
    return [[spec.name, info] as const];
  });
  return {
    ...network,
    Services: Object.fromEntries(services),
  };
}

function addressOn({ networks }: Task, networkId: string): string {
  const [address = ''] = networks.find((each) => each.networkId === networkId)?.addresses ?? [];
  return address.split('/')[0] ?? '';
}
