// Parses the short port syntax, `[IP:][PUBLISHED:]TARGET[/PROTOCOL]`. An IP address is accepted but has no
// effect.

import type { PortConfig } from '../../engine/api.ts';
import { ParseFailure } from '../../model/failure.ts';
import { parseIp } from '../../model/networking/ip.ts';
import { parsePublish } from '../service/publish.ts';

export interface Ports {
  readonly ports: readonly PortConfig[];
  /** The IP address without brackets; empty if there is none. */
  readonly address: string;
}

/**
 * Returns one entry per published port.
 * @throws ParseFailure
 */
export function parsePorts(text: string): Ports {
  if (text.includes('=')) throw new ParseFailure(`invalid containerPort: ${text}`);
  const parts = text.split(':');
  const host = parts.slice(0, -2).join(':');
  const address = host.replace(/^\[(.*)\]$/, '$1');
  if (address !== '' && parseIp(address) === undefined) {
    throw new ParseFailure(`invalid IP address: ${address}`);
  }
  return { ports: parsePublish(parts.slice(-2).join(':')), address };
}

/** Formats a port with its address as the CLI does: `127.0.0.1:8001:80/tcp`, `[::1]:8001:80/tcp`. */
export function formatPortWithAddress(
  address: string,
  { PublishedPort, TargetPort, Protocol }: PortConfig,
): string {
  const host = address.includes(':') ? `[${address}]` : address;
  return `${host}:${PublishedPort ?? ''}:${TargetPort ?? 0}/${Protocol}`;
}
