// The network interfaces of a container, with the addresses that `docker inspect` shows.

import type { NetworkInterface } from '../../container/host.ts';
import { NotSimulated } from '../../container/not-simulated.ts';
import { bridgeAddress, macOf, randomMac } from '../../model/networking/link-addresses.ts';
import { defaultMtu, vxlanOverhead } from '../../model/networking/traffic.ts';
import { bridgeOf } from '../bridge.ts';
import { isOnMachine } from '../config.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { defaultBridgeSubnet, gatewayBridgeSubnet } from '../network/local-network.ts';
import type { AgentState } from '../state.ts';
import { hasGateway, isOnNetwork } from './addresses.ts';

type Link = Omit<NetworkInterface, 'name' | 'index'>;

/** @throws NotSimulated */
export function interfacesOf(
  context: AgentContext,
  state: AgentState,
  container: Container,
): readonly NetworkInterface[] {
  const { id, networks, bridgeNumber = 0 } = container;
  if (isOnNetwork(container, 'host')) throw new NotSimulated("the list of a machine's interfaces");
  const links = networks.flatMap((network): Link[] => {
    const {
      networkId,
      addresses: [address],
      subnet,
      mtu = defaultMtu,
    } = network;
    if (address === undefined) return [];
    if (isOnMachine(network))
      return [{ mac: randomMac(`${id}/${networkId}`), address, mtu, gateway: subnet?.reserved[0] }];
    return [{ mac: macOf(address), address, mtu: mtu - vxlanOverhead, gateway: undefined }];
  });
  const onBridge = (subnet: string, key: string): Link => ({
    mac: randomMac(key),
    address: `${bridgeAddress(subnet, bridgeNumber)}/${subnet.split('/')[1]}`,
    mtu: defaultMtu,
    gateway: bridgeAddress(subnet, 1),
  });
  const bridge = bridgeOf(container);
  if (bridge === 'bridge') links.unshift(onBridge(defaultBridgeSubnet, id));
  // The daemon adds the gateway when the container has joined its first network.
  else if (bridge !== undefined && hasGateway(state, container))
    links.splice(
      1,
      0,
      onBridge(gatewayBridgeSubnet(context.localNetworks()), `${context.host}/${id}/gateway`),
    );
  return links.map((link, at) => ({
    ...link,
    name: `eth${at}`,
    index: 2 * (4 + bridgeNumber * links.length + at),
  }));
}
