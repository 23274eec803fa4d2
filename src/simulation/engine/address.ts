// Validates the addresses given to `swarm init` and `swarm join`. Each interface of a machine has one address
// and only eth0's counts as a system address, so the choice is never ambiguous.

import { defaultListenPort } from '../model/defaults.ts';
import { parseIp } from '../model/networking/ip.ts';
import { portOfAddress } from '../model/networking/manager-port.ts';
import { invalid, NotSimulatedRequest } from './failure.ts';

/**
 * The address of the named interface on the machine whose IP is `own`; undefined if there is no such
 * interface.
 */
function interfaceAddress(name: string, own: string): string | undefined {
  switch (name) {
    case 'eth0':
      return own;
    case 'lo':
      return '127.0.0.1';
    case 'docker0':
      return '172.17.0.1';
    default:
      return undefined;
  }
}

/**
 * Normalizes an address to `host:port`, adding the default port.
 * @throws RequestFailure 400 `invalid ListenAddr "": ...`
 */
export function sanitizeAddress(what: string, address: string): string {
  if (address === '') throw invalid(`invalid ${what} ${JSON.stringify(address)}: invalid empty address`);
  const plain = address.replace(/^tcp:\/\//, '');
  return /:[0-9]*$/.test(plain) ? plain : `${plain}:${defaultListenPort}`;
}

/**
 * The `ip:port` at which a manager would listen on the machine whose IP is `own`. Only the manager finds out
 * whether the machine has that address.
 * @throws RequestFailure 400
 */
export function resolveListenAddress(address: string, own: string): string {
  const host = hostOf(address);
  if (host === undefined) throw invalid(`could not parse listen address ${address}`);
  // A socket on the IPv6 wildcard also accepts IPv4.
  const ip = host === '[::]' ? '0.0.0.0' : (interfaceAddress(host, own) ?? host);
  rejectIpv6(ip);
  if (parseIp(ip) === undefined) {
    throw invalid('listen address must be an IP address or network interface (with optional port number)');
  }
  return `${ip}:${portOf(address)}`;
}

/** The addresses of a command for the node. Without a listen address, it would listen on the advertised port. */
export function addressesOf(
  advertised: string | undefined,
  listen: string,
): { readonly advertised?: string; readonly listen?: string } {
  const isDefault =
    listen === `0.0.0.0:${defaultListenPort}` && portOfAddress(advertised) === defaultListenPort;
  return { ...(advertised !== undefined && { advertised }), ...(!isDefault && { listen }) };
}

/**
 * The `ip:port` that a node advertises; undefined if that is its own IP with the default port. Any IP is
 * accepted, because peers may reach the machine at an address that none of its interfaces has.
 * @param listen the listen address; supplies the port if `address` has none
 * @throws RequestFailure 400
 */
export function advertisedAddress(address: string, listen: string, own: string): string | undefined {
  const host = address === '' ? own : (hostOf(address) ?? address);
  const ip = interfaceAddress(host, own) ?? host;
  if (parseIp(ip) === undefined) for (const each of [host, address]) rejectIpv6(each);
  if (parseIp(ip) === undefined || ip === '0.0.0.0') {
    throw invalid(
      'advertise address must be a non-zero IP address or network interface (with optional port number)',
    );
  }
  const port = portOf(hostOf(address) === undefined ? listen : address);
  return ip === own && port === `${defaultListenPort}` ? undefined : `${ip}:${port}`;
}

/** @throws RequestFailure 400 */
export function checkDataPathAddress(address: string, own: string): void {
  if (address === '' || interfaceAddress(address, own) !== undefined) return;
  if (parseIp(address) !== undefined && address !== '0.0.0.0') return;
  throw invalid(
    'data path address must be a non-zero IP address or network interface (without a port number)',
  );
}

/** @throws RequestFailure 501 for an IPv6 address, with or without brackets */
export function rejectIpv6(host: string): void {
  if (host.includes(':') && parseIp(host.replace(/^\[(.*)\]$/, '$1')) !== undefined)
    throw new NotSimulatedRequest('IPv6 is not simulated', `use an IPv4 address in place of ${host}`);
}

/** The host of `host:port`; undefined when there is no port. */
export function hostOf(address: string): string | undefined {
  return /^(.*):[0-9]*$/.exec(address)?.[1];
}

/** The port of `host:port`. */
function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':') + 1);
}
