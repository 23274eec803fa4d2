// A node's advertise address.

import { defaultListenPort } from '../../model/defaults.ts';
import type { RecordedPeer } from '../../sim/addresses.ts';
import type { NodeConfig, NodeMemory } from '../types.ts';

type Advertised = { readonly advertised?: string | undefined } | undefined;

/** Returns the node's advertise address as `ip:port`. Default: the machine's own address and the default port. */
export function advertisedAddress({ addr }: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return node?.advertised ?? `${addr}:${defaultListenPort}`;
}

export function advertisedIp(config: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return advertisedAddress(config, node).replace(/:[0-9]+$/, '');
}

/**
 * Returns the agent's record of the manager on `host`, with its address, or only the host if the agent has no record.
 */
export function knownPeer({ daemon }: NodeMemory, host: string): RecordedPeer {
  return daemon.remotes.get(host)?.peer ?? { host };
}
