// Parsers for the IP addresses and names of `--dns`, `--dns-search` and `--host`.

import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { formatIpv4, type Ip, parseIp } from '../../model/networking/ip.ts';

const domainLengthLimit = 255;
/** The address that stands for the node itself. */
const hostGateway = 'host-gateway';

/**
 * @returns the address as Go formats it
 * @throws ParseFailure for an invalid address
 */
export function parseNameServer(text: string): string {
  const ip = parseIp(text.trim());
  if (ip === undefined) throw new ParseFailure(`IP address is not correctly formatted: ${text}`);
  return formatIp(ip);
}

/**
 * @returns the domain without a trailing dot
 * @throws ParseFailure for an invalid domain
 */
export function parseSearchDomain(text: string): string {
  const domain = text.trim();
  if (domain === '.') return domain;
  const label = ':?(?:[a-zA-Z0-9]|:?[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])';
  const [, name] = new RegExp(`^(:?${label}(?::?\\.${label})*)\\.?$`).exec(domain) ?? [];
  if (name === undefined || !/[a-zA-Z]/.test(domain) || name.length >= domainLengthLimit) {
    throw new ParseFailure(`${domain} is not a valid domain`);
  }
  return name;
}

/**
 * Parses `name:ip` or `name=ip`. Accepts `host-gateway` as the address, and strips brackets around it.
 * @returns a hosts file line: `ip name`
 * @throws ParseFailure for any other format
 */
export function parseExtraHost(text: string): string {
  const { name, address } = splitHost(text);
  if (name === '' || address === undefined) {
    throw new ParseFailure(`bad format for add-host: ${quote(text)}`);
  }
  const bare = /^\[.+\]$/.test(address) ? address.slice(1, -1) : address;
  if (bare !== hostGateway && parseIp(bare) === undefined) {
    throw new ParseFailure(`invalid IP address in add-host: ${quote(address)}`);
  }
  // Docker splits the pair again at its first colon, which `splitHost` does not allow in a name.
  return `${bare} ${name}`;
}

function splitHost(text: string): { readonly name: string; readonly address: string | undefined } {
  const at = text.includes('=') ? text.indexOf('=') : text.indexOf(':');
  if (at < 0) return { name: text, address: undefined };
  const name = text.slice(0, at);
  // A name that contains a colon is invalid.
  return { name: name.includes(':') ? '' : name, address: text.slice(at + 1) };
}

/**
 * Dotted decimal for IPv4, including mapped addresses. Otherwise hexadecimal groups, with the first longest
 * run of two or more zeros compressed to `::`.
 */
function formatIp(ip: Ip): string {
  const mapped = ip.slice(0, 12).every((byte, index) => byte === (index < 10 ? 0 : 255));
  if (mapped) return formatIpv4(ip.slice(12).reduce((number, byte) => number * 256 + byte, 0));
  const groups = Array.from({ length: 8 }, (_, i) => (ip[2 * i] ?? 0) * 256 + (ip[2 * i + 1] ?? 0));
  let longest = { start: 0, length: 1 };
  for (let start = 0; start < groups.length; start++) {
    const end = groups.findIndex((group, index) => index >= start && group !== 0);
    const length = (end < 0 ? groups.length : end) - start;
    if (length > longest.length) longest = { start, length };
  }
  const words = groups.map((group) => group.toString(16));
  if (longest.length < 2) return words.join(':');
  const after = longest.start + longest.length;
  return `${words.slice(0, longest.start).join(':')}::${words.slice(after).join(':')}`;
}
