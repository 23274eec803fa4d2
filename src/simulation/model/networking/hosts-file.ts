// Name resolution in `/etc/hosts`, which a program reads before it asks DNS.

import { parseIpv4 } from './ip.ts';

/** The first IPv4 address of a name. @param lines each with an address and its names */
export function addressInHosts(lines: readonly string[], name: string): string | undefined {
  for (const line of lines) {
    const [address = '', ...names] = line.split(/\s+/);
    if (names.includes(name) && parseIpv4(address) !== undefined) return address;
  }
  return undefined;
}
