// Where a node's manager listens, and whether it can (R-R211). A worker opens no socket, so a wrong listen address
// shows only when the node is promoted.

import { isPortBound } from '../../agent/ports.ts';
import { defaultListenPort } from '../../model/defaults.ts';
import { isLoopback } from '../../model/networking/ip.ts';
import { portOfAddress } from '../../model/networking/manager-port.ts';
import type { AddressBook } from '../../sim/addresses.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';

/** The advertised and the listen address of an identity, a join or a command. */
type Addresses =
  | { readonly advertised?: string | undefined; readonly listen?: string | undefined }
  | undefined;

const anyAddress = '0.0.0.0';
const defaultAddress = `${anyAddress}:${defaultListenPort}`;
/** The address of `docker0`, which every machine has. */
const bridgeAddress = '172.17.0.1';

export function listenPort(node: Addresses): number {
  return portOfAddress(node?.listen ?? node?.advertised);
}

/** Undefined if the node listens on all addresses of its machine. */
export function listenIp(node: Addresses): string | undefined {
  // This runs for every Raft message, so the usual case builds no string.
  if (node?.listen === undefined || node.listen === defaultAddress) return undefined;
  const ip = node.listen.replace(/:[0-9]*$/, '');
  return ip === anyAddress ? undefined : ip;
}

/** `ip:port` */
export function listenAddress(node: Addresses): string {
  return `${listenIp(node) ?? anyAddress}:${listenPort(node)}`;
}

/** Whether a connection from another machine to `port` arrives at the socket of the manager on `host`. */
export function listensAt(addresses: AddressBook, host: string, node: Addresses, port: number): boolean {
  const ip = listenIp(node);
  if (ip !== undefined && ip !== addresses.current(host)) return false;
  if (port === listenPort(node)) return true;
  // An address that no machine has ever had works as if through NAT, which translates the port too.
  const [advertisedIp] = node?.advertised?.split(':') ?? [];
  return (
    port === portOfAddress(node?.advertised) && advertisedIp !== undefined && !addresses.isKnown(advertisedIp)
  );
}

const cannotListen = 'manager stopped: failed to listen on remote API address';

/** The error with which a manager stops because it cannot open its socket; undefined if it can. */
export function listenError(
  { addr }: NodeConfig,
  { daemon }: NodeMemory,
  node: Addresses,
): string | undefined {
  const ip = listenIp(node);
  const failure = (reason: string): string =>
    `${cannotListen}: listen tcp ${listenAddress(node)}: bind: ${reason}`;
  if (ip !== undefined && ip !== addr && ip !== bridgeAddress && !isLoopback(ip))
    return failure('cannot assign requested address');
  return isPortBound(daemon, ip, listenPort(node)) ? failure('address already in use') : undefined;
}

/** Whether the swarm node has stopped with that error. */
export function hasFailedToListen({ failure }: NodeMemory): boolean {
  return failure?.error.startsWith(cannotListen) === true;
}
