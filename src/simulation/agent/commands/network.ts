// The requests of commands: name resolution, routing and the delivery of replies.

import { echoPort } from '../../container/host.ts';
import { NotSimulated } from '../../container/not-simulated.ts';
import { deliver } from '../../container/sessions.ts';
import type { Reply } from '../../container/state.ts';
import { hexOf } from '../../model/encoding/hex.ts';
import { isLoopback } from '../../model/networking/ip.ts';
import { type Answer, bodyOf, type HttpRequest, type PortAnswer } from '../../model/networking/traffic.ts';
import { isInBlock } from '../../sim/firewall.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { isVirtualIp } from '../network/balancers.ts';
import { resolveName } from '../network/names.ts';
import { machineAt, requestFrom, sendToMachine } from '../network/outgoing.ts';
import { sendAnswer, serve } from '../network/serve.ts';
import { wakeCommands } from '../program.ts';
import type { AgentState } from '../state.ts';
import { addressesOf, hasGateway, isOnDefaultBridge, isOnNetwork } from './addresses.ts';
import { hasPort, maxCommandRequests, runsSimulatedCommand } from './listening.ts';

/** Names under these domains are taken to be on the internet. Any other is a mistake, or a service that is not up. */
const publicName = /^(?!tasks\.).+\.(?:com|org|net|io|dev|edu|gov|info|cn|de|fr|uk|jp|ru|br|nl)\.?$/i;
const privateAddress = /^(?:10|127|0|172\.(?:1[6-9]|2\d|3[01])|192\.168|169\.254)\./;

/** The addresses of a name, in the random order of a DNS answer. */
export function resolve(
  context: AgentContext,
  state: AgentState,
  container: Container,
  name: string,
): readonly string[] {
  const member = state.tasks.get(container.key)?.task ?? container;
  const addresses =
    (context.isDaemonKilled() ? undefined : resolveName(state, member, name))?.addresses ?? [];
  if (addresses.length > 1) {
    const first = context.random(`names/${context.host}`, addresses.length);
    return [...addresses.slice(first), ...addresses.slice(0, first)];
  }
  if (addresses.length > 0 || !publicName.test(name) || !hasGateway(state, container)) return addresses;
  // A stand-in from the block that RFC 5737 reserves for documentation.
  return [`203.0.113.${1 + (Number.parseInt(hexOf(name, 2), 16) % 254)}`];
}

export function hasRoute(state: AgentState, container: Container, address: string): boolean {
  if (isLoopback(address) || hasGateway(state, container)) return true;
  return !isOnNetwork(container, 'none') && privateAddress.test(address);
}

/** Sends a command's request. See `Host.send`. */
export function sendRequest(
  context: AgentContext,
  state: AgentState,
  container: Container,
  {
    address,
    port,
    http,
  }: { readonly address: string; readonly port: number; readonly http: HttpRequest | undefined },
  id = -1 - context.random(`commands/${context.host}`, maxCommandRequests),
): number {
  const isLocalhost = isLoopback(address) || address === '0.0.0.0';
  const [client = '127.0.0.1'] = isLocalhost ? [] : addressesOf(container);
  const request = { id, route: [context.host], overlay: false, client, mtu: undefined, http };
  const isOwn = isLocalhost || addressesOf(container).includes(address);
  const local = isOwn ? container : findOnDefaultBridge(state, container, address);
  const isHostPort = isOwn && isOnNetwork(container, 'host') && runsSimulatedCommand(container);
  const machine = isHostPort ? context.host : machineAt(context, state, container, address);
  // A node answers pings for its virtual IPs itself, and a stand-in answers for the internet.
  const isPublic = !privateAddress.test(address) && !isOverlayAddress(container, address);
  const isEchoed =
    isPublic || container.networks.some(({ networkId }) => isVirtualIp(state.network, networkId, address));
  if (machine === undefined && local === undefined && isPublic && port === echoPort) {
    context.note({ kind: 'container.internet', address });
  }
  if (machine !== undefined) sendToMachine(context, machine, { id, port, http });
  else if (local !== undefined) {
    serve(context, state, local, request, false, hasPort(state, local, port) ? undefined : port);
  } else if (port === echoPort && isEchoed) sendAnswer(context, request, { kind: 'refused' });
  else if (isPublic) throw new NotSimulated('a connection to the internet');
  else requestFrom(context, state, { id, http }, { taskId: container.key, to: address, port });
  return id;
}

/** Whether an address is in the subnet of one of the container's networks, which need not be a private one. */
function isOverlayAddress({ networks }: Container, address: string): boolean {
  return networks.some(({ addresses }) => addresses.some((own) => isInBlock(address, own)));
}

function findOnDefaultBridge(state: AgentState, from: Container, address: string): Container | undefined {
  if (!isOnDefaultBridge(from) || !address.startsWith('172.17.')) return undefined;
  return [...state.containers.values()].find(
    (other) => other.phase === 'running' && addressesOf(other).includes(address),
  );
}

/** Gives an answer to the process that waits for it, if any. */
export function handleCommandAnswer(
  context: AgentContext,
  state: AgentState,
  { id, answer }: PortAnswer,
): void {
  const reply = replyOf(answer);
  for (const container of state.containers.values()) {
    if (container.commands === undefined || !deliver(container.commands.table, id, reply)) continue;
    wakeCommands(context, container);
    return;
  }
}

function replyOf(answer: Answer): Reply {
  if (answer.kind !== 'response') return answer;
  return {
    kind: 'response',
    status: answer.status,
    body: bodyOf(answer),
    isReal: answer.body !== undefined,
    by: answer.by.name,
  };
}
