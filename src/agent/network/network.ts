// Event handlers of a node's data plane: gossip, incoming requests and responses, and requests of local
// containers.

import type { Network, Node } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import type { GossipMessage, PortConnected, TrafficMessage } from '../../model/traffic.ts';
import { unreachable } from '../../sim/assert.ts';
import type { AgentContext, NetworkMoment } from '../context.ts';
import type { AgentState } from '../state.ts';
import { areOwn, ownEndpoints, takesPart, withoutPrefix } from './endpoints.ts';
import { passAnswer, takeOnHostPort, takeOverlay } from './forward.ts';
import { announce, join, passOn } from './gossip.ts';
import { askOthers, giveUp, probe, takeGossip, watchOthers } from './members.ts';
import { askAtStart, askForRequest, queryAnswered, queryWaited } from './needs.ts';
import { endIntroduction, sendOut } from './outgoing.ts';
import { closeEnded, sendConnected, served } from './serve.ts';

/** Announces endpoint changes to peers. Call it after anything that may have changed the containers. */
export function containersChanged(context: AgentContext, state: AgentState): void {
  closeEnded(context, state);
  const own = state.network.nodes.get(context.host);
  if (own === undefined ? !takesPart(state) : areOwn(state, own.endpoints)) return;
  announce(context, state, ownEndpoints(state, own?.endpoints ?? []));
}

/** Applies a manager's update of this node: its addresses (R-A50) and their networks. */
export function nodeChanged(state: AgentState, node: Node, networks: readonly Network[]): void {
  const { addresses, known } = state.network;
  addresses.clear();
  for (const {
    networkId,
    addresses: [address],
  } of node.attachments) {
    if (address !== undefined) addresses.set(networkId, withoutPrefix(address));
  }
  for (const network of networks) known.set(network.id, network);
  for (const id of known.keys()) if (!addresses.has(id) && !isNeeded(state, id)) known.delete(id);
}

/**
 * The swarm networks that exist on this node. Ingress always exists. An overlay network exists from when a
 * task on it is preparing until the last container on it has stopped, even if it was removed from the swarm.
 */
export function networksHere(state: AgentState): readonly Network[] {
  const { addresses, known } = state.network;
  return [...known.values()].filter(({ id, spec }) =>
    spec.ingress ? addresses.has(id) : isNeeded(state, id),
  );
}

function isNeeded(state: AgentState, id: string): boolean {
  return [...state.tasks.values()].some(
    ({ task: { networks, status } }) =>
      status.state >= TaskState.Preparing &&
      !isTerminal(status.state) &&
      networks.some(({ networkId }) => networkId === id),
  );
}

/** Traffic addressed to a node or its containers, as opposed to an external client. */
export type NodeTraffic = Exclude<TrafficMessage, PortConnected>;

export function takeNetworkMessage(
  context: AgentContext,
  state: AgentState,
  from: string,
  message: GossipMessage | NodeTraffic,
): void {
  switch (message.kind) {
    case 'request': {
      if (takeOnHostPort(context, state, message)) return;
      const { id, connection, route, client, port, protocol, confirm } = message;
      sendOut(context, state, { to: 'port', id, connection, route, client, port, protocol, confirm });
      return;
    }
    case 'overlay.request':
      takeOverlay(context, state, message);
      return;
    case 'overlay.connected':
      sendConnected(context, { ...message, overlay: false });
      return;
    case 'overlay.answered':
      passAnswer(context, state, message);
      return;
    case 'request.answered':
      queryAnswered(context, state, message);
      return;
    default:
      takeGossip(context, state, from, message);
      watchOthers(context, state);
      if (message.kind === 'gossip.synced') endIntroduction(context, state);
  }
}

export function networkMoment(context: AgentContext, state: AgentState, moment: NetworkMoment): void {
  switch (moment.what) {
    case 'news':
      passOn(context, state);
      return;
    case 'probe':
      probe(context, state);
      return;
    case 'silence':
      askOthers(context, state);
      return;
    case 'given-up':
      giveUp(context, state, moment.host);
      return;
    case 'join':
      join(context, state);
      return;
    case 'introduction':
      endIntroduction(context, state);
      return;
    case 'served':
      served(context, state, moment.key);
      return;
    case 'start':
      askAtStart(context, state, moment.taskId);
      return;
    case 'asks':
      askForRequest(context, state, moment.key);
      return;
    case 'query':
      queryWaited(context, state, moment.id);
      return;
    default:
      unreachable(moment);
  }
}
