// Certificate renewal, and with it the promotion and demotion of a node: it learns its new role from its
// session, renews its certificate, and starts or stops its manager (R-R128, R-R134).

import { awaitManagerStop } from '../../agent/session.ts';
import { callManager } from '../../manager/manager.ts';
import { sendToAddress } from '../../manager/peers.ts';
import { managerFiles } from '../../manager/storage.ts';
import type { ControlReply } from '../../model/calls.ts';
import { hour, millisecond, second } from '../../model/duration.ts';
import { callFrom } from '../../model/messages.ts';
import type { Node } from '../../model/objects.ts';
import { breakStaleStreams } from '../logs.ts';
import type { Identity, NodeConfig, NodeMemory } from '../types.ts';
import { knownPeer } from './address.ts';
import { checkExpiry, isRenewalDue, isValidAt, validityFrom } from './certificate.ts';
import { type NodeContext, nextCallId, setIdentity, stopManager, withAgent } from './identity.ts';
import { joinManagers } from './join.ts';
import { removeLock } from './lock.ts';
import { awaitsRestart, awaitWorkerRole, clearFailure, restartAgent } from './restart.ts';

/** The delay before the first certificate request. */
const renewalDelay = 500 * millisecond;
/** The k-th retry delay is uniform below retryBase * (1 + 2^(k-1)), capped at `retryMax`. */
const retryBase = 5 * second;
const retryMax = hour;
/** The timeout after which a request is repeated. */
const replyTimeout = 5 * second;

/** Starts a certificate renewal if the swarm's record of this node has a different desired role, or asks for one (R-R247). */
export function handleDesiredRole(context: NodeContext, memory: NodeMemory, node: Node): void {
  const { identity, renewal } = memory;
  if (identity === undefined || renewal?.wanted === node.spec.role) return;
  // The role may have changed back before the node got its certificate.
  if (renewal !== undefined) context.cancel(renewal.timer);
  memory.renewal = undefined;
  if (node.spec.role === identity.role && !node.mustRenew) return;
  const timer = context.later(renewalDelay, { kind: 'node.renew' });
  memory.renewal = { wanted: node.spec.role, attempt: 0, call: 0, timer };
}

/** Starts the renewal of the certificate when it is due (R-R236). Call it every few seconds. */
export function checkCertificate(context: NodeContext, memory: NodeMemory): void {
  const { identity, renewal } = memory;
  checkExpiry(context, memory);
  if (identity === undefined || renewal !== undefined || !isRenewalDue(identity, context.now())) return;
  const timer = context.later(0, { kind: 'node.renew' });
  memory.renewal = { wanted: identity.role, attempt: 0, call: 0, timer };
}

/** Requests a certificate, and repeats the request until one with the wanted role comes. */
export function renew(context: NodeContext, memory: NodeMemory): void {
  const { identity, renewal } = memory;
  if (identity === undefined || renewal === undefined) return;
  const hasFailed = renewal.call !== 0;
  const id = nextCallId(memory);
  renewal.call = id;
  renewal.attempt += 1;
  renewal.timer = context.later(replyTimeout, { kind: 'node.renew' });
  const call = { method: 'swarm.renew', id, nodeId: identity.nodeId } as const;
  const message = callFrom(context.host, call);
  // The node's own manager may have been removed without knowing it, and then finds no leader. So after a
  // failure, all known managers are tried in turn.
  const known = hasFailed ? [...(memory.agent?.remotes.keys() ?? [])] : [];
  const next = known[renewal.attempt % known.length];
  if (next === undefined && memory.manager !== undefined) {
    callManager(context, memory.manager, message);
    return;
  }
  const manager = next ?? anyManager(memory);
  if (manager !== undefined) sendToAddress(context, knownPeer(memory, manager), message);
}

/** The host of a manager that the agent knows: the one of its session, else the first. */
function anyManager({ agent }: NodeMemory): string | undefined {
  if (agent === undefined) return undefined;
  const { session } = agent;
  if (session.phase === 'open') return session.manager;
  return agent.remotes.keys().next().value;
}

/** Handles the reply to a certificate request. Returns false if the reply is to another call. */
export function renewalAnswered(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  reply: ControlReply,
): boolean {
  const { renewal, identity } = memory;
  if (identity === undefined || renewal === undefined || renewal.call !== reply.id) return false;
  context.cancel(renewal.timer);
  const issued =
    reply.method === 'control.done' && reply.result.kind === 'certificate' ? reply.result : undefined;
  const validity = validityFrom(issued?.issuedAt ?? context.now(), issued?.expiry);
  const granted = isValidAt(validity, context.now()) ? issued : undefined;
  if (granted?.role !== renewal.wanted) {
    if (granted !== undefined) renewal.call = 0;
    const bound = Math.min(retryBase + retryBase * 2 ** (renewal.attempt - 1), retryMax);
    // Only a change of role or an expired certificate backs off.
    const isRoutine =
      granted === undefined && renewal.wanted === identity.role && memory.expiredAt === undefined;
    const delay = isRoutine ? replyTimeout : context.random(`renewal/${context.host}`, bound);
    renewal.timer = context.later(delay, { kind: 'node.renew' });
    return true;
  }
  const { nodeId, role, managers } = granted;
  memory.renewal = undefined;
  memory.expiredAt = undefined;
  setIdentity(context, memory, { ...identity, nodeId, role, validity });
  if (role === 'worker') {
    dropManager(context, config, memory);
    removeLock(context, memory);
    clearFailure(memory);
  } else {
    const [manager] = managers;
    if (manager !== undefined && memory.manager === undefined && !awaitsRestart(memory)) {
      joinManagers(context, config, memory, manager, { swarmId: identity.swarmId, nodeId, role, managers });
    }
  }
  return true;
}

/** Stops the manager and deletes its Raft data. */
function dropManager(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  keepFirstSession(context, config, memory);
  if (memory.manager !== undefined) withAgent(context, config, memory, awaitManagerStop);
  stopManager(context, memory);
  breakStaleStreams(context, memory);
  if (memory.joining !== undefined) context.cancel(memory.joining.timer);
  memory.joining = undefined;
  for (const file of managerFiles) context.replace(file, []);
  context.sync({ kind: 'node.saved' });
}

/**
 * Lets the first session of a manager that has joined outlast that manager (R-R187). The real session uses the join
 * address from the start. The simulated one uses the node's own manager until now, and the leader already sends its
 * streams straight to the agent.
 */
function keepFirstSession(
  context: NodeContext,
  { addr }: NodeConfig,
  { agent, manager, joinedThrough }: NodeMemory,
): void {
  if (agent?.ownSocket !== 'join address' || agent.session.phase !== 'open') return;
  const peer = joinedThrough && agent.remotes.get(joinedThrough.host)?.peer;
  if (peer === undefined) return;
  manager?.sessionCalls?.delete(context.host);
  agent.session = { ...agent.session, manager: peer.host };
  agent.connection = { peer, source: addr };
  agent.ownSocket = undefined;
}

/**
 * Stops a manager that has learned of its removal from the Raft group. The node then waits for the worker
 * role. Call it after every manager event.
 */
export function handleRemoval(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  if (memory.manager?.expelled !== true || memory.identity === undefined) return;
  dropManager(context, config, memory);
  awaitWorkerRole(context, memory);
}

/**
 * After the first wait, a removed manager requests a worker certificate. After the second, it rejoins the
 * Raft group if it still has the manager role.
 */
export function handleRemovalTimer(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  nodeId: string,
  again: boolean,
): void {
  const { identity, manager } = memory;
  if (identity?.nodeId !== nodeId || identity.role !== 'manager' || manager !== undefined) return;
  if (!again) {
    if (memory.renewal === undefined) {
      memory.renewal = { wanted: 'worker', attempt: 0, call: 0, timer: 0 };
      renew(context, memory);
    }
    awaitWorkerRole(context, memory, /* again */ true);
    return;
  }
  if (memory.renewal !== undefined) context.cancel(memory.renewal.timer);
  memory.renewal = undefined;
  becomeManager(context, config, memory, identity);
}

/** Makes a node with a manager certificate join the Raft group. */
export function becomeManager(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  identity: Identity,
): void {
  const host = anyManager(memory);
  if (host === undefined || memory.joining !== undefined || awaitsRestart(memory)) return;
  const managers = [...(memory.agent?.remotes.keys() ?? [])];
  joinManagers(context, config, memory, host, { ...identity, managers });
}

/** Starts a failed swarm node again. Its manager asks a random one of the known managers to add it (R-R154). */
export function restartSwarmNode(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  if (!restartAgent(context, config, memory) || memory.identity?.role !== 'manager') return;
  const managers = [...memory.daemon.remotes.keys()].filter((host) => host !== context.host);
  const host = managers[context.random(`restart/${context.host}`, Math.max(1, managers.length))];
  if (host !== undefined) joinManagers(context, config, memory, host, { ...memory.identity, managers });
}
