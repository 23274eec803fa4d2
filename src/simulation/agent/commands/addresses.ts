// The addresses of a container, and what it can reach from them.

import { bridgeAddress } from '../../model/networking/link-addresses.ts';
import type { Container } from '../container.ts';
import { withoutPrefix } from '../network/endpoints.ts';
import { defaultBridgeSubnet } from '../network/local-network.ts';
import type { AgentState } from '../state.ts';

export function isOnDefaultBridge({ networks }: Container): boolean {
  return networks.length === 0 || networks.some(({ name }) => name === 'bridge');
}

export function isOnNetwork({ networks }: Container, name: 'host' | 'none'): boolean {
  return networks.some((network) => network.name === name);
}

/** Whether the daemon's DNS server answers the container, as on every user-defined network. */
export function hasEmbeddedDns({ networks }: Container): boolean {
  return networks.some(({ name = '' }) => !['bridge', 'host', 'none'].includes(name));
}

export function addressesOf(container: Container): readonly string[] {
  const { networks, bridgeNumber } = container;
  const attached = networks.flatMap(({ addresses }) => addresses.map(withoutPrefix));
  const onBridge = isOnDefaultBridge(container) && bridgeNumber !== undefined;
  return onBridge ? [...attached, bridgeAddress(defaultBridgeSubnet, bridgeNumber)] : attached;
}

/** Whether a container has a default route. */
export function hasGateway({ network: { known } }: AgentState, container: Container): boolean {
  if (isOnNetwork(container, 'none')) return false;
  const { networks } = container;
  return (
    networks.length === 0 || networks.some(({ networkId }) => known.get(networkId)?.spec.internal !== true)
  );
}
