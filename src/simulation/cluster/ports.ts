// The port and packet size of each message, for firewall and MTU faults.

import { defaultDataPathPort, defaultListenPort } from '../model/defaults.ts';
import { vxlanOverhead } from '../model/networking/traffic.ts';
import type { SwarmTypes } from './types.ts';

const gossipPort = 7946;

/** The port on which managers listen for each other, for agents and for joining nodes. */
export const managersPort = `${defaultListenPort}/tcp`;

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
      return `${gossipPort}/tcp`;
    case 'gossip.news':
    case 'gossip.ping':
    case 'gossip.pong':
    case 'gossip.ask':
    case 'gossip.alive':
      return `${gossipPort}/udp`;
    case 'raft':
    case 'raft.check':
    case 'raft.probe':
    case 'raft.resolve':
    case 'call':
      return managersPort;
    default:
      return '';
  }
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
