// IP addresses and subnets as text and as numbers. Parsing is as strict as in Go's net package (R-C6).

/** An address as 16 bytes. An IPv4 address is its IPv4-mapped IPv6 form, so that the two compare as equal. */
export type Ip = readonly number[];

export interface Cidr {
  readonly ip: Ip;
  /** The number of leading bits that are compared, of 128. An IPv4 /24 is 120. */
  readonly prefix: number;
}

/** An IPv4 subnet as numbers: its first address as an unsigned 32-bit integer, and its prefix length. */
export interface Subnet {
  readonly base: number;
  readonly prefix: number;
}

const mappedPrefix: readonly number[] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255];

/**
 * Undefined if `text` is not an address. Leading zeros in a decimal part, zones and ports are not allowed.
 */
export function parseIp(text: string): Ip | undefined {
  if (text.includes(':')) return parseIpv6(text);
  const bytes = parseIpv4Bytes(text);
  return bytes && [...mappedPrefix, ...bytes];
}

/** Parses `address/bits`. Host bits may be set. Undefined if the text is not valid. */
export function parseCidr(text: string): Cidr | undefined {
  const slash = text.indexOf('/');
  if (slash < 0) return undefined;
  const address = text.slice(0, slash);
  const bits = text.slice(slash + 1);
  const ip = parseIp(address);
  if (ip === undefined || !/^[0-9]+$/.test(bits)) return undefined;
  const width = address.includes(':') ? 128 : 32;
  const length = Number(bits);
  return length > width ? undefined : { ip, prefix: 128 - width + length };
}

export function sameIp(a: Ip, b: Ip): boolean {
  return a.every((byte, index) => byte === b[index]);
}

/** Whether `ip` lies in `cidr`. A subnet of one family contains no address of the other. */
export function cidrContains({ ip: network, prefix }: Cidr, ip: Ip): boolean {
  if (isIpv4(ip) !== (isIpv4(network) && prefix >= 96)) return false;
  return sameIp(maskIp({ ip: network, prefix }), maskIp({ ip, prefix }));
}

/** The first address of a subnet. */
export function maskIp({ ip, prefix }: Cidr): Ip {
  return ip.map((byte, index) => byte & (256 - 2 ** (8 - Math.min(8, Math.max(0, prefix - 8 * index)))));
}

/** Formats as Go does: the longest run of zeros in an IPv6 address becomes `::`, the first one on a tie. */
export function formatIp(ip: Ip): string {
  if (isIpv4(ip)) return ip.slice(12).join('.');
  const groups = Array.from({ length: 8 }, (_, index) =>
    ((ip[2 * index] ?? 0) * 256 + (ip[2 * index + 1] ?? 0)).toString(16),
  );
  const text = groups.join(':');
  const [longest = ''] = (text.match(/\b0(?::0)+\b/g) ?? []).sort((a, b) => b.length - a.length);
  return longest === '' ? text : text.replace(new RegExp(`(?:^|:)\\b${longest}\\b(?::|$)`), '::');
}

/** Dotted decimal to an unsigned 32-bit integer; undefined when it is not an IPv4 address. */
export function parseIpv4(text: string): number | undefined {
  const bytes = parseIpv4Bytes(text);
  return bytes?.reduce((number, byte) => number * 256 + byte, 0);
}

/** Whether this is a loopback address: 127.0.0.0/8 or ::1. */
export function isLoopback(address: string): boolean {
  return address === '::1' || (address.startsWith('127.') && parseIpv4(address) !== undefined);
}

/** `0` is `0.0.0.0`; `address` is an unsigned 32-bit integer. */
export function formatIpv4(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.');
}

/** An IPv4 subnet with its host bits cleared; undefined when it does not parse as one. */
export function parseSubnet(text: string): Subnet | undefined {
  const [address = '', bits = '', rest] = text.split('/');
  const ip = parseIpv4(address);
  if (ip === undefined || rest !== undefined || !/^[0-9]+$/.test(bits) || Number(bits) > 32) return undefined;
  const prefix = Number(bits);
  const size = 2 ** (32 - prefix);
  return { base: ip - (ip % size), prefix };
}

/** `10.0.1.0/24` */
export function formatSubnet({ base, prefix }: Subnet): string {
  return `${formatIpv4(base)}/${prefix}`;
}

export function isIpv4(ip: Ip): boolean {
  return mappedPrefix.every((byte, index) => byte === ip[index]);
}

function parseIpv4Bytes(text: string): number[] | undefined {
  // Every request asks whether its destination is an address, and most are names.
  if (!text.includes('.')) return undefined;
  const parts = text.split('.');
  if (parts.length !== 4) return undefined;
  const bytes: number[] = [];
  for (const part of parts) {
    if (!/^(0|[1-9][0-9]{0,2})$/.test(part) || Number(part) > 255) return undefined;
    bytes.push(Number(part));
  }
  return bytes;
}

function parseIpv6(text: string): Ip | undefined {
  const halves = text.split('::');
  if (halves.length > 2) return undefined;
  const head = parseGroups(halves[0] ?? '', halves.length === 1);
  const tail = halves.length === 2 ? parseGroups(halves[1] ?? '', true) : [];
  if (head === undefined || tail === undefined) return undefined;
  const missing = 16 - head.length - tail.length;
  // `::` stands for at least one group of zeros.
  if (halves.length === 2 ? missing < 2 : missing !== 0) return undefined;
  return [...head, ...new Array<number>(missing).fill(0), ...tail];
}

/**
 * The bytes of groups separated by colons. If `last` says that the text ends here, the last group may be a
 * dotted IPv4 address.
 */
function parseGroups(text: string, last: boolean): number[] | undefined {
  if (text === '') return [];
  const bytes: number[] = [];
  const groups = text.split(':');
  for (const [index, group] of groups.entries()) {
    if (group.includes('.')) {
      const dotted = last && index === groups.length - 1 ? parseIpv4Bytes(group) : undefined;
      if (dotted === undefined) return undefined;
      bytes.push(...dotted);
    } else {
      if (!/^[0-9a-fA-F]{1,4}$/.test(group)) return undefined;
      const value = Number.parseInt(group, 16);
      bytes.push(value >>> 8, value & 255);
    }
  }
  return bytes.length > 16 ? undefined : bytes;
}

/** Six bytes, separated by colons or hyphens, or in three groups with dots. */
export function isMacAddress(text: string): boolean {
  return /^(?:[\da-f]{2}([:-])(?:[\da-f]{2}\1){4}[\da-f]{2}|(?:[\da-f]{4}\.){2}[\da-f]{4})$/i.test(text);
}
