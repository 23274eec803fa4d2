// The addresses that drivers give to the interfaces of containers.

import { hexOf } from '../encoding/hex.ts';
import { formatIpv4, parseSubnet } from './ip.ts';

/** Derives a MAC address from an IP address. */
export function macOf(address: string): string {
  const bytes = (address.split('/')[0] ?? '')
    .split('.')
    .map((part) => Number(part).toString(16).padStart(2, '0'));
  return `02:42:${bytes.join(':')}`;
}

/** The address with this host number: `172.17.0.2` for the first container in `172.17.0.0/16`. */
export function bridgeAddress(subnet: string, number: number): string {
  return formatIpv4((parseSubnet(subnet)?.base ?? 0) + number);
}

/** Bridges assign random MAC addresses, with the first byte marked unicast and locally administered. */
export function randomMac(containerId: string): string {
  const bytes = hexOf(`${containerId}/mac`, 16).match(/../g) ?? [];
  const first = (Number.parseInt(bytes[0] ?? '0', 16) & 0xfe) | 0x02;
  return [first.toString(16).padStart(2, '0'), ...bytes.slice(1, 6)].join(':');
}
