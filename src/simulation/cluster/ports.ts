// The port and packet size of each message, for firewall and MTU faults.

import { isEncrypted, isUntrackedEsp } from '../agent/network/encryption.ts';
import { defaultDataPathPort, defaultListenPort } from '../model/defaults.ts';
import { portOfAddress } from '../model/networking/manager-port.ts';
import { vxlanOverhead } from '../model/networking/traffic.ts';
import type { WorldView } from '../sim/world-view.ts';
import type { NodeContext } from './membership/identity.ts';
import { listenPort, listensAt } from './membership/listen.ts';
import type { Identity, Joining, NodeMemory, SwarmTypes } from './types.ts';

const gossipPort = 7946;

/** The port at which a node answers a request for its whole gossip state. */
export const gossipSyncPort = `${gossipPort}/tcp`;

export const defaultOverlayPort = `${defaultDataPathPort}/udp`;

/**
 * The port at which a message arrives. Empty for a reply, which returns on the connection that its recipient
 * opened, and for messages that a manager pushes on a session's streams.
 */
export function portOf(body: SwarmTypes['body'], state: SwarmTypes['state'] | undefined): string {
  switch (body.kind) {
    case 'request':
      return `${body.port}/${body.protocol}`;
    case 'overlay.request':
    case 'overlay.connected':
    case 'overlay.answered':
      return overlayPortOf(state);
    case 'gossip.sync':
    case 'gossip.dial':
      return gossipSyncPort;
    case 'gossip.news':
    case 'gossip.ping':
    case 'gossip.pong':
    case 'gossip.ask':
    case 'gossip.alive':
      return `${gossipPort}/udp`;
    default: {
      const port = dialledPort(body);
      if (port === undefined) return '';
      // NAT translates the advertised port before the machine's firewall sees it.
      return port === portOfAddress(membershipOf(state)?.advertised) ? managerPortOf(state) : `${port}/tcp`;
    }
  }
}

/** The port to which a message for a manager was sent; undefined for any other message. */
function dialledPort(body: SwarmTypes['body']): number | undefined {
  switch (body.kind) {
    case 'raft':
    case 'raft.check':
    case 'raft.probe':
    case 'raft.resolve':
    case 'call':
      return body.port ?? defaultListenPort;
    default:
      return undefined;
  }
}

/** Whether another machine has sent a message for a manager to an address at which the node does not listen. */
export function missesSocket(
  delivery: Pick<NodeContext, 'host' | 'from' | 'addresses'>,
  memory: NodeMemory,
  body: SwarmTypes['body'],
): boolean {
  const { from, host } = delivery;
  const port = from === host ? undefined : dialledPort(body);
  return port !== undefined && !listensAt(delivery.addresses, host, membershipOf(memory), port);
}

/** The port on which a machine's manager listens for other managers, agents and joining nodes. */
export function managerPortOf(state: SwarmTypes['state'] | undefined): string {
  return `${listenPort(membershipOf(state))}/tcp`;
}

function membershipOf(state: SwarmTypes['state'] | undefined): Identity | Joining | undefined {
  return state?.role === 'node' ? (state.identity ?? state.joining) : undefined;
}

/** The protocol ESP, in the form of a port. */
export const espPort = '0/esp';

/** The outer protocol that a firewall must admit to see a message's port. @param now the receiver's clock time */
export function outerPortOf(
  body: SwarmTypes['body'],
  state: SwarmTypes['state'] | undefined,
  now: number,
): string | undefined {
  if (body.kind !== 'overlay.request' || state?.role !== 'node') return undefined;
  return isUntrackedEsp(state.daemon.network, body, now) ? espPort : undefined;
}

/** Whether a machine is on an encrypted overlay network. */
export function receivesEsp(state: SwarmTypes['state'] | undefined): boolean {
  if (state?.role !== 'node') return false;
  const { network } = state.daemon;
  return [...network.known.keys()].some((id) => isEncrypted(network, id));
}

/** The port at which a machine receives VXLAN packets. */
export function overlayPortOf(state: SwarmTypes['state'] | undefined): string {
  const port = state?.role === 'node' ? state.agent?.network.dataPathPort : undefined;
  return port === undefined ? defaultOverlayPort : `${port}/udp`;
}

/**
 * Whether a message gets past `ufw`. Docker forwards published ports before ufw's rules apply, and connection
 * tracking admits the responses to probes (R-N19).
 */
export function bypassesFirewall({ kind }: SwarmTypes['body']): boolean {
  return kind === 'request' || kind === 'gossip.pong' || kind === 'gossip.alive';
}

/**
 * The largest packet of a message, in bytes. Only container responses can be large, and only on overlay
 * networks are they dropped: elsewhere path MTU discovery makes the sender use smaller packets.
 */
export function packetOf(body: SwarmTypes['body']): number {
  if (body.kind !== 'overlay.answered' || body.answer.kind !== 'response') return 0;
  return body.answer.packet + vxlanOverhead;
}

/**
 * Whether the calls of `host` reach `manager` on the management port, and its replies return. A machine can always
 * reach itself.
 */
export function canCall(world: WorldView<SwarmTypes>, host: string, manager: string): boolean {
  if (host === manager) return true;
  return (
    !world.isCut(host, manager) &&
    !world.isCut(manager, host) &&
    !world.isClosed(manager, managerPortOf(world.stateOf(manager)), host)
  );
}
