// IP address management: the addresses of a subnet, and the subnets of the default address pools (R-A11 to
// R-A17). Addresses are unsigned 32-bit integers.

import { formatIpv4, parseIpv4, parseSubnet, type Subnet } from '../../model/ip.ts';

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
  space.cursor = found;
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

/**
 * The lowest free block of `prefix` bits in the pools that overlaps none of the taken ones; undefined when
 * the pools are used up (R-A12).
 */
export function findSubnet(
  pools: readonly string[],
  prefix: number,
  taken: readonly Subnet[],
): Subnet | undefined {
  const inOrder = [...taken].sort((a, b) => a.base - b.base);
  const size = 2 ** (32 - prefix);
  for (const pool of disjointPools(pools)) {
    let base = pool.base;
    for (const other of inOrder) {
      if (overlap({ base, prefix }, other)) base = Math.ceil((lastAddress(other) + 1) / size) * size;
    }
    if (base + size - 1 <= lastAddress(pool)) return { base, prefix };
  }
  return undefined;
}

export function overlap(a: Subnet, b: Subnet): boolean {
  return a.base <= lastAddress(b) && b.base <= lastAddress(a);
}

/** The pools sorted by address, without those that overlap an earlier one. */
function disjointPools(pools: readonly string[]): readonly Subnet[] {
  const subnets = pools.flatMap((pool) => parseSubnet(pool) ?? []);
  const disjoint: Subnet[] = [];
  for (const pool of subnets.sort((a, b) => a.base - b.base)) {
    if (!disjoint.some((earlier) => overlap(earlier, pool))) disjoint.push(pool);
  }
  return disjoint;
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

/**
 * The first and the last address of a subnet are reserved, except in the two smallest sizes (R-A14); those of
 * a range are not.
 */
export function firstUsable({ subnet, range = subnet }: Pick<AddressSpace, 'subnet' | 'range'>): number {
  return Math.max(subnet.prefix > 30 ? subnet.base : subnet.base + 1, range.base);
}

function lastUsable({ subnet, range = subnet }: AddressSpace): number {
  return Math.min(subnet.prefix > 30 ? lastAddress(subnet) : lastAddress(subnet) - 1, lastAddress(range));
}

function lastAddress({ base, prefix }: Subnet): number {
  return base + 2 ** (32 - prefix) - 1;
}
