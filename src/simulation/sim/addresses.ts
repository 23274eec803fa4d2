// Finds the machine behind an address that a program has recorded. Machines can change their addresses.

import type { Program } from './context.ts';
import type { WorldTypes } from './event.ts';
import type { Host } from './host.ts';

/** A peer as a program remembers it. */
export interface RecordedPeer {
  /** The machine that the address was given for. */
  readonly host: string;
  /** `ip` or `ip:port`. Default: the first address that the machine had. */
  readonly addr?: string | undefined;
}

export interface AddressBook {
  current(host: string): string;
  first(host: string): string;
  /** The machine that has an IP address now. */
  hostAt(ip: string): string | undefined;
  /**
   * The machine that a client reaches at an IP address: the one that has it now. An address that no machine has ever
   * had reaches the machine that advertises it, as if through NAT.
   */
  hostBehind(ip: string): string | undefined;
  /** Whether any machine has or had the IP address. */
  isKnown(ip: string): boolean;
  /**
   * The machine that a connection to the peer reaches. Undefined if the address has been given up. An address that
   * no machine has ever had reaches the peer's machine, as if through NAT.
   */
  reach(peer: RecordedPeer): string | undefined;
}

export function addressBook<T extends WorldTypes>(
  program: Program<T>,
  hosts: ReadonlyMap<string, Host<T>>,
): AddressBook {
  const current = (name: string): string => {
    const host = hosts.get(name);
    return (host && program.addressOf?.(host.config)) ?? '';
  };
  // A host without an address, such as the registry, is at none.
  const hostAt = (ip: string) => [...hosts.keys()].find((name) => ip !== '' && current(name) === ip);
  const isKnown = (ip: string): boolean =>
    [...hosts.values()].some(
      ({ config, formerAddresses }) => program.addressOf?.(config) === ip || formerAddresses?.includes(ip),
    );
  return {
    current,
    first: (name) => hosts.get(name)?.formerAddresses?.[0] ?? current(name),
    hostAt,
    hostBehind: (ip) =>
      isKnown(ip)
        ? hostAt(ip)
        : [...hosts.values()].find(({ disk }) => program.advertisedBy?.(disk) === ip)?.name,
    isKnown,
    reach({ host, addr = hosts.get(host)?.formerAddresses?.[0] }) {
      if (addr === undefined) return host;
      const own = current(host);
      // This runs for every Raft message, so the usual case builds no string.
      if (addr.startsWith(own) && (addr[own.length] ?? ':') === ':') return host;
      const [ip = ''] = addr.split(':');
      return isKnown(ip) ? hostAt(ip) : host;
    },
  };
}
