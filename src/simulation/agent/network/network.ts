// Event handlers of a node's data plane: gossip, incoming requests and responses, and requests of local
// containers.

import type { Answer, GossipMessage, PortConnected, TrafficMessage } from '../../model/networking/traffic.ts';
import type { Network, Node } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { unreachable } from '../../sim/assert.ts';
import { isCommandRequest } from '../commands/listening.ts';
import { handleCommandAnswer } from '../commands/network.ts';
import type { AgentContext, NetworkTimer } from '../context.ts';
import { checkAnswered, checkBackend } from '../proxy/health.ts';
import { handlePollTimer } from '../proxy/poll.ts';
import { backendAnswered, passToBackend } from '../proxy/requests.ts';
import type { AgentState } from '../state.ts';
import { callDependenciesAtStart, callDependenciesForRequest, dependencyAnswered } from './dependencies.ts';
import { trackEsp } from './encryption.ts';
import { endpointsAreCurrent, hasNetworkedContainer, localEndpoints, withoutPrefix } from './endpoints.ts';
import { balance, deliver, forwardAnswer, serveOnHostPort } from './forward.ts';
import { announce, gossipRound, join, syncIfUnprobed } from './gossip.ts';
import { declareFailed, handleGossip, probe, probeIndirectly, startProbing } from './members.ts';
import { sendQuery, takeQuery } from './queries.ts';
import { closeRequestsOfExited, finishServing, sendConnected } from './serve.ts';
import { recordOf } from './state.ts';

/** Announces endpoint changes to peers. Call it after anything that may have changed the containers. */
export function containersChanged(context: AgentContext, state: AgentState): void {
  closeRequestsOfExited(context, state);
  syncIfUnprobed(context, state);
  const own = recordOf(state.network, context.host);
  if (own === undefined ? !hasNetworkedContainer(state) : endpointsAreCurrent(state, own.endpoints)) return;
  announce(context, state, localEndpoints(state, own?.endpoints ?? []));
}

/** Applies a manager's update of this node: its addresses (R-A50) and their networks. */
export function nodeChanged(
  state: AgentState,
  node: Node,
  networks: readonly Network[],
  dataPathPort: number | undefined,
): void {
  const { addresses, known } = state.network;
  const ingress = networks.find(({ spec }) => spec.ingress)?.id;
  state.network.ingressAddress = node.attachments.find(
    ({ networkId }) => networkId === ingress,
  )?.addresses[0];
  state.network.dataPathPort = dataPathPort;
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
export function swarmNetworksOnNode(state: AgentState): readonly Network[] {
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

export function handleNetworkMessage(
  context: AgentContext,
  state: AgentState,
  from: string,
  message: GossipMessage | NodeTraffic,
): void {
  switch (message.kind) {
    case 'request': {
      if (serveOnHostPort(context, state, message)) return;
      const { id, connection, route, client, port, protocol, confirm, http, probe } = message;
      balance(context, state, {
        to: 'port',
        id,
        connection,
        route,
        client,
        port,
        protocol,
        confirm,
        http,
        probe,
      });
      return;
    }
    case 'overlay.request':
      trackEsp(state.network, from, message, context.now());
      deliver(context, state, message, true);
      return;
    case 'overlay.connected':
      sendConnected(context, { ...message, overlay: false });
      return;
    case 'overlay.answered':
      forwardAnswer(context, state, message);
      return;
    case 'request.answered':
      if (isCommandRequest(message.id)) handleCommandAnswer(context, state, message);
      else handleQuery(context, state, message.id, message.answer);
      return;
    default:
      handleGossip(context, state, from, message);
      startProbing(context, state);
  }
}

export function handleNetworkTimer(context: AgentContext, state: AgentState, moment: NetworkTimer): void {
  switch (moment.what) {
    case 'news':
      gossipRound(context, state);
      return;
    case 'probe':
      probe(context, state);
      return;
    case 'silence':
      probeIndirectly(context, state);
      return;
    case 'given-up':
      declareFailed(context, state, moment.host);
      return;
    case 'join':
      join(context, state);
      return;
    case 'served':
      finishServing(context, state, moment.key);
      return;
    case 'start':
      callDependenciesAtStart(context, state, moment.taskId);
      return;
    case 'asks':
      if (!passToBackend(context, state, moment.key)) callDependenciesForRequest(context, state, moment.key);
      return;
    case 'poll':
      handlePollTimer(context, state, moment.taskId);
      return;
    case 'check':
      checkBackend(context, state, moment.taskId, moment.to);
      return;
    case 'query':
      handleQuery(context, state, moment.id, undefined);
      return;
    default:
      unreachable(moment);
  }
}

/** @param answer undefined for the timer of the query, which retransmits it until its time is over */
function handleQuery(context: AgentContext, state: AgentState, id: number, answer: Answer | undefined): void {
  const query = takeQuery(context, state, id);
  if (query === undefined || (answer === undefined && sendQuery(context, state, id, query))) return;
  if (query.upstream === undefined) dependencyAnswered(context, state, query, answer);
  else if (query.purpose === 'check') checkAnswered(state, query, answer);
  else backendAnswered(context, state, query, answer);
}
