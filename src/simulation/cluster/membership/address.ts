// A node's advertise address.

import { defaultListenPort } from '../../model/defaults.ts';
import type { NodeConfig } from '../types.ts';

type Advertised = { readonly advertised?: string | undefined } | undefined;

/** `ip:port` */
export function advertisedAddress({ addr }: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return node?.advertised ?? `${addr}:${defaultListenPort}`;
}

export function advertisedIp(config: Pick<NodeConfig, 'addr'>, node: Advertised): string {
  return advertisedAddress(config, node).replace(/:[0-9]+$/, '');
}
