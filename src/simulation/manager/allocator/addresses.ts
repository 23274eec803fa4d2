// IP address management: the addresses of a subnet (R-A14 to R-A17). Addresses are unsigned 32-bit integers.

import { formatIpv4, parseIpv4, type Subnet } from '../../model/networking/ip.ts';
import { firstUsable, lastAddress, lastUsable } from '../../model/networking/subnets.ts';

/** The addresses of one subnet. Plain data. */
export interface AddressSpace {
  readonly subnet: Subnet;
  /** The part of it from which addresses are chosen (`--ip-range`). Absent: all of it. */
  readonly range?: Subnet;
  readonly taken: Set<number>;
  /**
   * The last address that was chosen automatically; the next search starts after it (R-A15). Not persisted.
   */
  cursor: number;
  /** The cursor does not move, so the lowest free address is chosen. */
  readonly lowestFirst?: true;
}

export function createAddressSpace(subnet: Subnet, range?: Subnet): AddressSpace {
  const parts = range === undefined ? { subnet } : { subnet, range };
  return { ...parts, taken: new Set(), cursor: firstUsable(parts) - 1 };
}

/**
 * Allocates the next free address, as `ip/prefix` like attachments and virtual IPs (R-A16); undefined when
 * all are taken.
 */
export function takeAddress(space: AddressSpace): string | undefined {
  const first = firstUsable(space);
  const last = lastUsable(space);
  if (isExhausted(space, first, last)) return undefined;
  const found =
    firstFree(space, space.cursor + 1, last) ?? firstFree(space, first, Math.min(space.cursor, last));
  if (found === undefined) return undefined;
  space.taken.add(found);
  if (!space.lowestFirst) space.cursor = found;
  return formatWithPrefix(space, found);
}

/**
 * Detects a full subnet without a search, because a node that got no address tries again at each change of its
 * tasks. With a range, addresses outside it may be taken too, so their number tells nothing.
 */
function isExhausted({ range, taken }: AddressSpace, first: number, last: number): boolean {
  if (range !== undefined) return false;
  const reserved = Number(taken.has(first - 1)) + Number(taken.has(last + 1));
  return taken.size - reserved > last - first;
}

/** Whether all addresses are taken. */
export function isFull(space: AddressSpace): boolean {
  return firstFree(space, firstUsable(space), lastUsable(space)) === undefined;
}

/**
 * Reserves a specific address, given with or without a prefix length. The cursor does not move.
 * @returns undefined when the address is taken or outside the subnet
 */
export function claimAddress(space: AddressSpace, text: string): string | undefined {
  const address = addressOf(text);
  if (address === undefined || address < space.subnet.base || address > lastAddress(space.subnet))
    return undefined;
  if (space.taken.has(address)) return undefined;
  space.taken.add(address);
  return formatWithPrefix(space, address);
}

export function freeAddress(space: AddressSpace, text: string): void {
  const address = addressOf(text);
  if (address !== undefined) space.taken.delete(address);
}

function firstFree(space: AddressSpace, from: number, to: number): number | undefined {
  for (let address = from; address <= to; address++) if (!space.taken.has(address)) return address;
  return undefined;
}

function formatWithPrefix({ subnet }: AddressSpace, address: number): string {
  return `${formatIpv4(address)}/${subnet.prefix}`;
}

function addressOf(text: string): number | undefined {
  return parseIpv4(text.split('/')[0] ?? '');
}
