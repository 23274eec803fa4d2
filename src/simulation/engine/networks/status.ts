// How many addresses of a network's IPv4 subnets are in use (moby: libnetwork/ipams/defaultipam, allocationStatus).

import { parseIpv4, parseSubnet, type Subnet } from '../../model/networking/ip.ts';
import { isTerminal } from '../../model/state.ts';
import type * as api from '../api.ts';
import type { Tables } from '../node.ts';

/** @param tables undefined on a worker, which knows only its own endpoints */
export function networkStatus(network: api.Network, tables: Tables | undefined): api.Network['Status'] {
  const taken = [
    ...Object.values(network.Containers ?? {}).map(({ IPv4Address }) => IPv4Address),
    ...(tables === undefined ? [] : allocatedAddresses(network.Id, tables)),
  ];
  const subnets = (network.IPAM.Config ?? []).flatMap((config) => {
    const { Subnet: cidr = '', IPRange = '', Gateway = '', AuxiliaryAddresses = {} } = config;
    const subnet = parseSubnet(cidr);
    if (subnet === undefined) return [];
    const addresses = [...taken, Gateway, ...Object.values(AuxiliaryAddresses)].flatMap(
      (address) => parseIpv4(address.replace(/\/.*/, '')) ?? [],
    );
    const reserved = sizeOf(subnet) > 2 ? [subnet.base, subnet.base + sizeOf(subnet) - 1] : [];
    const used = [...new Set([...addresses, ...reserved])];
    const usedIn = (block: Subnet): number =>
      used.filter((address) => address >= block.base && address < block.base + sizeOf(block)).length;
    const range = parseSubnet(IPRange) ?? subnet;
    return [
      [cidr, { IPsInUse: usedIn(subnet), DynamicIPsAvailable: sizeOf(range) - usedIn(range) }] as const,
    ];
  });
  return { IPAM: { Subnets: Object.fromEntries(subnets) } };
}

function sizeOf({ prefix }: Subnet): number {
  return 2 ** (32 - prefix);
}

function allocatedAddresses(id: string, { service = [], task = [], node = [] }: Tables): readonly string[] {
  const attachments = [
    ...task.filter(({ status }) => !isTerminal(status.state)).flatMap(({ networks }) => networks),
    ...node.flatMap((each) => each.attachments),
  ];
  const virtualIps = service.flatMap(({ endpoint }) => endpoint?.virtualIps ?? []);
  return [
    ...attachments.filter(({ networkId }) => networkId === id).flatMap(({ addresses }) => addresses),
    ...virtualIps.filter(({ networkId }) => networkId === id).map(({ addr }) => addr),
  ];
}
