// Parsers for the IP addresses and names of `--dns`, `--dns-search` and `--host`.

import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';
import { formatIp, parseIp } from '../../model/networking/ip.ts';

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
