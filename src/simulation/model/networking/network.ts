// Facts about swarm networks that managers, agents and engines share.

import type { AllocatedSubnet, Network, Task } from '../objects.ts';
import type { NetworkSpec } from '../spec.ts';

/** The driver option with the VXLAN IDs of an overlay's subnets, separated by commas. */
export const vxlanOption = 'com.docker.network.driver.overlay.vxlanid_list';

/** The IPAM option that makes addresses count up, instead of reusing the lowest free one (R-A15). */
export const serialOption = 'com.docker.network.ipam.serial';

export function driverOf({ driver }: NetworkSpec): string {
  return driver === '' ? 'overlay' : driver;
}

/** Whether each node allocates the network's addresses itself (R-A10). */
export function isNodeLocal({ driver }: NetworkSpec): boolean {
  return ['bridge', 'host', 'ipvlan', 'macvlan'].includes(driver);
}

/** In the order of the spec. Empty until the network is allocated. */
export function subnetsOf({ ipam }: Network): readonly AllocatedSubnet[] {
  return ipam === undefined ? [] : [ipam, ...(ipam.others ?? [])];
}

/** The name of the VXLAN device of an overlay's first subnet (moby: libnetwork/drivers/overlay/ov_network.go). */
export function vxlanDeviceOf({ id, ipam }: Network): string | undefined {
  return ipam && `vx-${ipam.vxlanId.toString(16).padStart(6, '0')}-${id.slice(0, 5)}`;
}

/**
 * The attachments that a task's container gets. A task can list a network twice, but the container joins it once, with
 * the last address (moby: `createNetworkingConfig` in daemon/cluster/executor/container/container.go).
 */
export function joinedNetworks({ networks }: Pick<Task, 'networks'>): Task['networks'] {
  if (networks.length < 2) return networks;
  return networks.filter(
    (each) => networks.findLast(({ networkId }) => networkId === each.networkId) === each,
  );
}
