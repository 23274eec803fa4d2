// Allocation of subnets, gateways and VXLAN IDs for networks, and of addresses on them (R-A10 to R-A17).

import { defaultAddressPool, defaultSubnetSize } from '../../model/defaults.ts';
import { lookupLabel } from '../../model/labels.ts';
import {
  formatIp,
  formatSubnet,
  maskIp,
  parseCidr,
  parseSubnet,
  type Subnet,
} from '../../model/networking/ip.ts';
import {
  driverOf,
  isNodeLocal,
  serialOption,
  subnetsOf,
  vxlanOption,
} from '../../model/networking/network.ts';
import { findSubnet, overlap, poolOverlapError } from '../../model/networking/subnets.ts';
import type { AllocatedSubnet, Network } from '../../model/objects.ts';
import type { NetworkSpec } from '../../model/spec.ts';
import type { Reader } from '../../store/reader.ts';
import type { Transaction } from '../../store/transaction.ts';
import { claimAddress, createAddressSpace, freeAddress, isFull, takeAddress } from './addresses.ts';
import { type AllocatorState, firstVxlanId, type HeldAddress, lastVxlanId, spacesOf } from './state.ts';

/**
 * Restores the allocation of a network from the store (R-A7).
 * @returns false when it must still be allocated
 */
export function restoreNetwork(state: AllocatorState, network: Network): boolean {
  if (isNodeLocal(network.spec)) state.networks.set(network.id, { driver: driverOf(network.spec) });
  else if (network.ipam !== undefined) addNetwork(state, network, subnetsOf(network));
  else return false;
  return true;
}

/**
 * Allocates a network unless it is already allocated.
 * @returns the error as SwarmKit logs it; undefined on success
 */
export function allocateNetwork(
  state: AllocatorState,
  network: Network,
  tx: Transaction,
): string | undefined {
  if (state.networks.has(network.id) || (network.spec.ingress && state.ingressId !== '')) return undefined;
  if (restoreNetwork(state, network)) return undefined;
  const pools = choosePools(state, network.spec, tx);
  if (typeof pools === 'string') return pools;
  const subnets = withVxlanIds(state, network.spec, pools);
  if (typeof subnets === 'string') return subnets;
  addNetwork(state, network, subnets);
  const [first, ...others] = subnets;
  tx.assign('network', network.id, first ? { ipam: { ...first, ...(others.length > 0 && { others }) } } : {});
  return undefined;
}

export function freeNetwork(state: AllocatorState, networkId: string): void {
  const { vxlanId, otherVxlanIds = [] } = state.networks.get(networkId) ?? {};
  if (vxlanId !== undefined) for (const id of [vxlanId, ...otherVxlanIds]) state.vxlanIds.delete(id);
  state.networks.delete(networkId);
  if (state.ingressId === networkId) state.ingressId = '';
}

/**
 * Takes an address on an allocated network: a free one, or the one in `wanted`.
 * @returns undefined when there is none or the network is not allocated; an empty address on a node-local
 * network
 */
export function takeAddressOn(
  state: AllocatorState,
  networkId: string,
  wanted: string,
): HeldAddress | undefined {
  const known = state.networks.get(networkId);
  if (known === undefined) return undefined;
  if (known.vxlanId === undefined) return { networkId, addr: '' };
  for (const space of spacesOf(known)) {
    const addr = wanted === '' ? takeAddress(space) : claimAddress(space, wanted);
    if (addr !== undefined) return { networkId, addr };
  }
  return undefined;
}

export function freeAddresses(state: AllocatorState, held: readonly HeldAddress[]): void {
  for (const { networkId, addr } of held) {
    for (const space of spacesOf(state.networks.get(networkId))) freeAddress(space, addr);
  }
}

/** The subnets of an allocated overlay that has no address left, as text; undefined for any other network. */
export function exhaustedSubnets(state: AllocatorState, network: Network): string | undefined {
  const known = state.networks.get(network.id);
  if (known?.vxlanId === undefined || !spacesOf(known).every(isFull)) return undefined;
  return subnetsOf(network)
    .map(({ subnet }) => subnet)
    .join(', ');
}

function addNetwork(state: AllocatorState, { id, spec }: Network, subnets: readonly AllocatedSubnet[]): void {
  const isSerial = (lookupLabel(spec.ipam?.options ?? [], serialOption) ?? 'true') === 'true';
  const [space, ...otherSpaces] = subnets.flatMap(({ subnet, gateway }, index) => {
    const parsed = parseSubnet(subnet);
    if (parsed === undefined) return [];
    const created = createAddressSpace(parsed, parseSubnet(spec.subnets[index]?.range ?? ''));
    claimAddress(created, gateway);
    return isSerial ? created : { ...created, lowestFirst: true as const };
  });
  const [vxlanId = 0, ...otherVxlanIds] = subnets.map((each) => each.vxlanId);
  state.networks.set(id, {
    driver: driverOf(spec),
    ...(space && { space }),
    vxlanId,
    ...(subnets.length > 1 && { otherSpaces, otherVxlanIds }),
  });
  for (const each of subnets) state.vxlanIds.add(each.vxlanId);
  if (spec.ingress) state.ingressId = id;
}

type Pool = Omit<AllocatedSubnet, 'vxlanId'>;

/** The subnets that the spec asks for or else a free one, each with its gateway; or why one is not available. */
function choosePools(state: AllocatorState, spec: NetworkSpec, store: Reader): readonly Pool[] | string {
  const taken = [...state.networks.values()].flatMap(spacesOf).map(({ subnet }) => subnet);
  const pools: Pool[] = [];
  for (const wanted of spec.subnets.length > 0 ? spec.subnets : [{ subnet: '', gateway: '' }]) {
    const ipv6 = wanted.subnet.includes(':') ? parseCidr(wanted.subnet) : undefined;
    if (ipv6 !== undefined) {
      const gateway = maskIp(ipv6).map((byte, index) => (index === 15 ? byte | 1 : byte));
      pools.push({ subnet: wanted.subnet, gateway: wanted.gateway || formatIp(gateway) });
      continue;
    }
    const subnet = chooseSubnet(wanted.subnet, taken, store);
    if (typeof subnet === 'string') return subnet;
    const space = createAddressSpace(subnet, parseSubnet(wanted.range ?? ''));
    const gateway = wanted.gateway === '' ? takeAddress(space) : claimAddress(space, wanted.gateway);
    if (gateway === undefined) return 'could not find an available IP';
    taken.push(subnet);
    pools.push({ subnet: formatSubnet(subnet), gateway: gateway.split('/')[0] ?? '' });
  }
  return pools;
}

function chooseSubnet(wanted: string, taken: readonly Subnet[], store: Reader): Subnet | string {
  if (wanted !== '') {
    const subnet = parseSubnet(wanted);
    if (subnet === undefined) return `invalid subnet ${wanted}`;
    return taken.some((other) => overlap(subnet, other)) ? poolOverlapError : subnet;
  }
  const [cluster] = store.list('cluster');
  const configured = cluster?.defaultAddressPool ?? [];
  const pools = configured.length === 0 ? defaultAddressPool : configured;
  const prefix = cluster?.subnetSize || defaultSubnetSize;
  return findSubnet(pools, prefix, taken) ?? 'all predefined address pools have been fully subnetted';
}

/** Gives each subnet the VXLAN ID that the spec asks for, or else the next free one. */
function withVxlanIds(
  state: AllocatorState,
  { options = [] }: NetworkSpec,
  pools: readonly Pool[],
): readonly AllocatedSubnet[] | string {
  const wanted = lookupLabel(options, vxlanOption)?.split(',') ?? [];
  const invalid = wanted.find((text) => !/^\d+$/.test(text));
  if (invalid !== undefined) return `invalid vxlan id value ${JSON.stringify(invalid)} passed`;
  const subnets: AllocatedSubnet[] = [];
  const isFree = (id: number): boolean =>
    !state.vxlanIds.has(id) && subnets.every(({ vxlanId }) => vxlanId !== id);
  for (const [index, pool] of pools.entries()) {
    const vxlanId = index < wanted.length ? Number(wanted[index]) : nextVxlanId(state, isFree);
    if (vxlanId === undefined) return 'no bit available';
    if (vxlanId > lastVxlanId || !isFree(vxlanId))
      return `could not assign vxlan id ${vxlanId} to pool ${pool.subnet}`;
    if (index >= wanted.length) state.vxlanCursor = vxlanId;
    subnets.push({ ...pool, vxlanId });
  }
  return subnets;
}

/** IDs increase; they are reused only after the whole range has been used. */
function nextVxlanId({ vxlanCursor }: AllocatorState, isFree: (id: number) => boolean): number | undefined {
  for (let id = vxlanCursor + 1; id <= lastVxlanId; id++) if (isFree(id)) return id;
  for (let id = firstVxlanId; id <= vxlanCursor; id++) if (isFree(id)) return id;
  return undefined;
}
