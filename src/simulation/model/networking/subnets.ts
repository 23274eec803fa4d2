// Arithmetic on IPv4 subnets, for the swarm's allocator and for each machine's own (R-A12, R-A14). Addresses are
// unsigned 32-bit integers.

import { parseSubnet, type Subnet } from './ip.ts';

interface AddressRange {
  readonly subnet: Subnet;
  /** The part of it from which addresses are chosen. Absent: all of it. */
  readonly range?: Subnet;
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

export const poolOverlapError = 'invalid pool request: Pool overlaps with other one on this address space';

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

/**
 * The first and the last address of a subnet are reserved, except in the two smallest sizes (R-A14); those of
 * a range are not.
 */
export function firstUsable({ subnet, range = subnet }: AddressRange): number {
  return Math.max(subnet.prefix > 30 ? subnet.base : subnet.base + 1, range.base);
}

export function lastUsable({ subnet, range = subnet }: AddressRange): number {
  return Math.min(subnet.prefix > 30 ? lastAddress(subnet) : lastAddress(subnet) - 1, lastAddress(range));
}

export function lastAddress({ base, prefix }: Subnet): number {
  return base + 2 ** (32 - prefix) - 1;
}
