// Validates the IPAM config of a network create request (moby: api/types/network/ipam.go).

import {
  cidrContains,
  formatIp,
  type Ip,
  maskIp,
  parseCidr,
  parseIp,
  sameIp,
} from '../../model/networking/ip.ts';
import type { IpamConfig } from '../api/network.ts';
import type * as api from '../api.ts';
import { invalid } from '../failure.ts';

interface Block {
  readonly family: 'IPv4' | 'IPv6';
  readonly ip: Ip;
  /** Prefix length out of 128 bits, as in `Cidr`. */
  readonly prefix: number;
  readonly bits: number;
}

/** @throws RequestFailure 400 listing every error */
export function checkIpamConfig({ IPAM, EnableIPv6 }: api.NetworkCreateRequest): void {
  const errors = (IPAM?.Config ?? []).flatMap((config) => configErrors(config, EnableIPv6 === true));
  if (errors.length === 0) return;
  const list = errors.length === 1 ? errors.join() : errors.map((each) => `* ${each}`).join('\n');
  throw invalid(`invalid network config:\n${list}`);
}

function configErrors(config: IpamConfig, ipv6: boolean): readonly string[] {
  const { Subnet = '', IPRange = '', Gateway = '', AuxiliaryAddresses } = config;
  const subnet = parseBlock(Subnet);
  if (subnet === undefined) return [`invalid subnet ${Subnet}: invalid CIDR block notation`];
  if (!ipv6 && subnet.family === 'IPv6') return [];
  const gateway = addressError(Gateway, subnet);
  const auxiliary = Object.entries(AuxiliaryAddresses ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    ...hostBitErrors('subnet', subnet),
    ...(IPRange === '' ? [] : rangeErrors(IPRange, subnet)),
    ...(gateway === undefined ? [] : [`invalid gateway ${Gateway}: ${gateway}`]),
    ...auxiliary.flatMap(([name, address]) => {
      const error = addressError(address, subnet);
      return error === undefined ? [] : [`invalid auxiliary address ${name}: ${error}`];
    }),
  ];
}

function rangeErrors(text: string, subnet: Block): readonly string[] {
  const range = parseBlock(text);
  if (range === undefined) return [`invalid ip-range ${text}: invalid CIDR block notation`];
  if (range.family !== subnet.family) {
    return [`invalid ip-range ${text}: parent subnet is an ${subnet.family} block`];
  }
  const parent = formatBlock(subnet);
  const overlaps = cidrContains(subnet, range.ip) || cidrContains(range, subnet.ip);
  return [
    ...(range.bits < subnet.bits
      ? [`invalid ip-range ${text}: CIDR block is bigger than its parent subnet ${parent}`]
      : []),
    ...hostBitErrors('ip-range', range),
    ...(overlaps ? [] : [`invalid ip-range ${text}: parent subnet ${parent} doesn't contain ip-range`]),
  ];
}

function hostBitErrors(what: string, block: Block): readonly string[] {
  const masked = { ...block, ip: maskIp(block) };
  return sameIp(masked.ip, block.ip)
    ? []
    : [`invalid ${what} ${formatBlock(block)}: it should be ${formatBlock(masked)}`];
}

function addressError(text: string, subnet: Block): string | undefined {
  if (text === '') return undefined;
  const ip = parseIp(text);
  if (ip === undefined) return 'invalid address';
  if (familyOf(text) !== subnet.family) return `parent subnet is an ${subnet.family} block`;
  return cidrContains(subnet, ip)
    ? undefined
    : `parent subnet ${formatBlock(subnet)} doesn't contain this address`;
}

function parseBlock(text: string): Block | undefined {
  const cidr = parseCidr(text);
  const [, bits = ''] = text.split('/');
  if (cidr === undefined || !/^(0|[1-9][0-9]*)$/.test(bits)) return undefined;
  return { ...cidr, family: familyOf(text), bits: Number(bits) };
}

function familyOf(text: string): Block['family'] {
  return text.includes(':') ? 'IPv6' : 'IPv4';
}

function formatBlock({ ip, bits }: Block): string {
  return `${formatIp(ip)}/${bits}`;
}
