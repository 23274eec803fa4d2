// Local-scope networks, created on one machine outside the swarm. Only standalone containers attach to
// them.

import { gatewayOf, type LocalNetwork } from '../../agent/network/local-network.ts';
import type { Context } from '../../sim/context.ts';
import type { NodeCommand, NodeMemory, SwarmTypes } from '../types.ts';
import { recordsUnder, syncSoon } from './volumes.ts';

/** The record of one network on the disk. */
export interface LocalNetworkRecord {
  readonly kind: 'network';
  readonly network: LocalNetwork;
}

const prefix = 'network/';

/** The networks that the disk holds, by name. */
export function readLocalNetworks(context: Context<SwarmTypes>): Map<string, LocalNetwork> {
  const networks = new Map<string, LocalNetwork>();
  for (const record of recordsUnder(context, prefix)) {
    if (record.kind === 'network') networks.set(record.network.name, record.network);
  }
  return networks;
}

/**
 * `docker network create` with a driver that is local to the machine. The caller has checked that the name is
 * free.
 */
export function createLocalNetwork(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  { network }: Extract<NodeCommand, { readonly kind: 'node.make-network' }>,
): void {
  const created: LocalNetwork = { ...network, createdAt: context.now() };
  memory.localNetworks.set(created.name, created);
  const gateway = created.configOnly ? created.gateway : gatewayOf(created);
  context.replace(prefix + created.name, [{ kind: 'network', network: { ...created, gateway } }]);
  syncSoon(context, memory);
}

export function removeLocalNetwork(context: Context<SwarmTypes>, memory: NodeMemory, name: string): void {
  memory.localNetworks.delete(name);
  context.replace(prefix + name, []);
  syncSoon(context, memory);
}
