// A node's advertise address.

import { defaultListenPort } from '../../model/defaults.ts';
import type { RecordedPeer } from '../../sim/addresses.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';

type Advertised = { readonly advertised?: string | undefined } | undefined;

/** `ip:port` */
export function advertisedAddress({ addr }: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return node?.advertised ?? `${addr}:${defaultListenPort}`;
}

export function advertisedIp(config: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return advertisedAddress(config, node).replace(/:[0-9]+$/, '');
}

/** A manager with the address that the node's agent has for it. */
export function knownPeer({ daemon }: NodeMemory, host: string): RecordedPeer {
  return daemon.remotes.get(host)?.peer ?? { host };
}
