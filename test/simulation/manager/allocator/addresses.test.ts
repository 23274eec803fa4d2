// Subnets and addresses (R-A11 to R-A16).

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  claimAddress,
  createAddressSpace,
  freeAddress,
  takeAddress,
} from '../../../../src/simulation/manager/allocator/addresses.ts';
import { formatSubnet, parseSubnet, type Subnet } from '../../../../src/simulation/model/networking/ip.ts';
import { findSubnet, overlap } from '../../../../src/simulation/model/networking/subnets.ts';
import { inBothTiers } from '../../../support/tiers.ts';

function subnet(text: string): Subnet {
  const parsed = parseSubnet(text);
  if (parsed === undefined) throw new Error(`no subnet: ${text}`);
  return parsed;
}

function find(pools: readonly string[], prefix: number, taken: readonly string[]): string | undefined {
  const found = findSubnet(pools, prefix, taken.map(subnet));
  return found && formatSubnet(found);
}

describe('subnets (R-A12)', () => {
  test('picks the lowest free block', () => {
    expect(find(['10.0.0.0/8'], 24, [])).toBe('10.0.0.0/24');
    expect(find(['10.0.0.0/8'], 24, ['10.0.2.0/24', '10.0.0.0/24'])).toBe('10.0.1.0/24');
    expect(find(['10.20.0.0/16'], 26, ['10.20.0.0/26'])).toBe('10.20.0.64/26');
  });

  test('avoids taken subnets of any size', () => {
    expect(find(['10.0.0.0/8'], 24, ['10.0.0.0/16'])).toBe('10.1.0.0/24');
    expect(find(['10.0.0.0/8'], 24, ['10.0.0.128/28', '10.0.1.4/30'])).toBe('10.0.2.0/24');
  });

  test('uses pools in address order, moves on when one is exhausted, and ignores overlapping pools', () => {
    const pools = ['10.2.0.0/24', '10.1.0.0/24', '10.1.0.0/25'];
    expect(find(pools, 24, [])).toBe('10.1.0.0/24');
    expect(find(pools, 24, ['10.1.0.0/24'])).toBe('10.2.0.0/24');
    expect(find(pools, 24, ['10.1.0.0/24', '10.2.0.0/24'])).toBeUndefined();
  });

  test('the result is aligned, inside a pool and free, for any taken subnets', inBothTiers, () => {
    const block = fc
      .tuple(fc.nat(2 ** 16 - 1), fc.integer({ min: 20, max: 30 }))
      .map(([host, prefix]) => subnet(`10.9.${host >>> 8}.${host & 255}/${prefix}`));
    fc.assert(
      fc.property(fc.array(block, { maxLength: 12 }), fc.integer({ min: 22, max: 28 }), (taken, prefix) => {
        const found = findSubnet(['10.9.0.0/16'], prefix, taken);
        if (found === undefined) return;
        expect(found.base % 2 ** (32 - prefix)).toBe(0);
        expect(overlap(found, subnet('10.9.0.0/16'))).toBe(true);
        expect(taken.some((other) => overlap(found, other))).toBe(false);
        for (let base = subnet('10.9.0.0/16').base; base < found.base; base += 2 ** (32 - prefix)) {
          expect(taken.some((other) => overlap({ base, prefix }, other))).toBe(true);
        }
      }),
    );
  });
});

describe('addresses (R-A14, R-A15)', () => {
  test('increase, and freed ones are reused only after wrapping around', () => {
    const space = createAddressSpace(subnet('10.0.1.0/29'));
    expect(takeAddress(space)).toBe('10.0.1.1/29');
    expect(takeAddress(space)).toBe('10.0.1.2/29');
    freeAddress(space, '10.0.1.1/29');
    const rest = Array.from({ length: 6 }, () => takeAddress(space));
    expect(rest).toEqual([
      '10.0.1.3/29',
      '10.0.1.4/29',
      '10.0.1.5/29',
      '10.0.1.6/29',
      '10.0.1.1/29',
      undefined,
    ]);
  });

  // moby/libnetwork/ipams/defaultipam/allocator.go, `getAddress`: any address of the child subnet that is not
  // reserved in its parent.
  test('come from the IP range of a subnet, including its first and last address', () => {
    const space = createAddressSpace(subnet('10.0.1.0/24'), subnet('10.0.1.252/30'));
    expect(claimAddress(space, '10.0.1.1')).toBe('10.0.1.1/24');
    const taken = Array.from({ length: 4 }, () => takeAddress(space));
    expect(taken).toEqual(['10.0.1.252/24', '10.0.1.253/24', '10.0.1.254/24', undefined]);
    expect(takeAddress(createAddressSpace(subnet('10.0.1.0/24'), subnet('10.0.1.0/25')))).toBe('10.0.1.1/24');
  });

  test('a specific address does not move the cursor and is skipped later', () => {
    const space = createAddressSpace(subnet('10.0.1.0/24'));
    expect(claimAddress(space, '10.0.1.2')).toBe('10.0.1.2/24');
    expect(claimAddress(space, '10.0.1.2/24')).toBeUndefined();
    expect(claimAddress(space, '10.0.2.2')).toBeUndefined();
    expect([takeAddress(space), takeAddress(space)]).toEqual(['10.0.1.1/24', '10.0.1.3/24']);
  });

  test('the smallest subnets have no reserved addresses', () => {
    const space = createAddressSpace(subnet('10.0.1.4/31'));
    expect([takeAddress(space), takeAddress(space), takeAddress(space)]).toEqual([
      '10.0.1.4/31',
      '10.0.1.5/31',
      undefined,
    ]);
  });
});
