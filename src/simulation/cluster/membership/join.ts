// `docker swarm join`: the node fetches the root certificate, requests its own certificate with its token,
// joins the Raft group if it is a manager, and then starts its agent (R-R116, R-R119 to R-R123).

import { connectionError, connectionRefused } from '../../manager/error-messages.ts';
import { joinManager } from '../../manager/manager.ts';
import { sendToAddress } from '../../manager/peers.ts';
import { reject } from '../../manager/router.ts';
import type { ControlReply, ControlResult, ManagerCall } from '../../model/calls.ts';
import { defaultListenPort } from '../../model/defaults.ts';
import { second } from '../../model/duration.ts';
import { digestInHex, parseJoinToken } from '../../model/ids.ts';
import { type CallError, type CallMessage, callFrom } from '../../model/messages.ts';
import { portOfAddress } from '../../model/networking/manager-port.ts';
import { races } from '../../model/races.ts';
import { defaultTicks, raftRequestTimeout } from '../../model/raft-ticks.ts';
import { assert } from '../../sim/assert.ts';
import type { Certificate, Identity, Joining, NodeCommand, NodeConfig, NodeMemory } from '../types.ts';
import { advertisedAddress, knownPeer } from './address.ts';
import { isValidAt, ownCertificateError, rootValidity, validityFrom, x509Error } from './certificate.ts';
import {
  alreadyInSwarm,
  answerError,
  deleteSwarmState,
  enterSwarm,
  managerOptions,
  type NodeContext,
  nextCallId,
} from './identity.ts';
import { listenError } from './listen.ts';
import { isStoppedLocked, lockedError } from './lock.ts';
import { clearFailure, failSwarmNode } from './restart.ts';

/** The number of attempts for each certificate, and the delay after each rejection (R-R116). */
const certificateAttempts = 5;
const certificateRetryDelay = 2 * second;
/** The timeouts of the calls that precede the join of the Raft group. */
const phaseTimeouts = { root: 5 * second, certificate: 25 * second };
/** The range of the time between two packets that open a connection, an approximation of TCP's backoff. */
const minRedial = second;
const maxRedial = 4 * second;
/** How long the daemon blocks the client. The join then continues in the background (R-R123). */
const joinTimeout = 20 * second;

export const joinTimeoutMessage =
  'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.';

export function beginJoin(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  {
    command,
    manager,
    port,
    token,
    availability,
    advertised,
    listen,
  }: Extract<NodeCommand, { readonly kind: 'node.join' }>,
): void {
  if (memory.identity !== undefined || memory.joining !== undefined) {
    answerError(context, command, alreadyInSwarm);
    return;
  }
  if (isStoppedLocked(memory)) {
    answerError(context, command, lockedError);
    deleteSwarmState(context, memory);
    return;
  }
  // An empty token is sent anyway, and the manager rejects it.
  if (token !== '' && parseJoinToken(token) === undefined) {
    answerError(context, command, { code: 'InvalidArgument', message: 'invalid join token' });
    return;
  }
  context.later(joinTimeout, { kind: 'node.join-limit', command });
  begin(context, config, memory, {
    command,
    manager,
    managerAddr: `${context.addresses.current(manager)}:${port ?? defaultListenPort}`,
    token,
    availability,
    advertised,
    listen,
    certificate: undefined,
  });
}

/**
 * Asks a manager to add this node to the Raft group. The node already has the manager role (R-R120, R-R128).
 * @param known the manager to ask, unless the node remembers the address that it joined through
 */
export function joinManagers(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  known: string,
  certificate: Certificate,
): void {
  const { host: manager, addr: managerAddr } = memory.joinedThrough ?? knownPeer(memory, known);
  begin(context, config, memory, {
    command: undefined,
    manager,
    managerAddr,
    token: '',
    availability: 'active',
    advertised: memory.identity?.advertised,
    listen: memory.identity?.listen,
    certificate,
  });
}

type Beginning = Omit<Joining, 'phase' | 'tries' | 'call' | 'timer' | 'refusal'>;

function begin(context: NodeContext, config: NodeConfig, memory: NodeMemory, start: Beginning): void {
  const phase = start.certificate === undefined ? 'root' : 'membership';
  const joining: Joining = { ...start, phase, tries: 0, call: 0, timer: 0, refusal: undefined };
  memory.joining = joining;
  sendRequest(context, config, memory, joining);
}

function sendRequest(context: NodeContext, config: NodeConfig, memory: NodeMemory, joining: Joining): void {
  // A manager opens its socket before it asks to join the Raft group.
  const message = joining.phase === 'membership' ? listenError(config, memory, joining) : undefined;
  if (message !== undefined) {
    failManager(context, config, memory, joining, { code: 'Unknown', message }, message);
    return;
  }
  joining.call = nextCallId(memory);
  joining.tries += 1;
  joining.refusal = undefined;
  const timeouts = { ...phaseTimeouts, membership: raftRequestTimeout(config.raft.ticks ?? defaultTicks) };
  transmit(context, config, joining, timeouts[joining.phase]);
}

/**
 * Sends the pending request. A node that joins the Raft group by itself may be cut off, so it dials again until the
 * timeout. When a demoted node is reconnected, this request competes with its agent, which learns of the new role.
 */
function transmit(context: NodeContext, config: NodeConfig, joining: Joining, timeout: number): void {
  const wait =
    joining.command === undefined
      ? Math.min(timeout, minRedial + context.random(`redial/${context.host}`, maxRedial - minRedial))
      : timeout;
  joining.timeLeft = timeout - wait;
  joining.timer = context.later(wait, { kind: 'node.join-retry' });
  const call = request(context, config, joining, joining.call);
  sendToAddress(context, { host: joining.manager, addr: joining.managerAddr }, callFrom(context.host, call));
}

function request(context: NodeContext, config: NodeConfig, joining: Joining, id: number): ManagerCall {
  const { token, availability, certificate } = joining;
  if (joining.phase === 'root') return { method: 'swarm.root', id };
  if (certificate === undefined) {
    const { hostname } = config.description;
    return { method: 'swarm.join', id, token, hostname, addr: config.addr, availability };
  }
  const addr = advertisedAddress(config, joining);
  return { method: 'raft.join', id, nodeId: certificate.nodeId, host: context.host, addr };
}

/** Continues a join after the delay that follows a rejection, or after a call has timed out. */
export function joinRetry(context: NodeContext, config: NodeConfig, memory: NodeMemory): void {
  const { joining } = memory;
  if (joining === undefined) return;
  if (joining.timeLeft) transmit(context, config, joining, joining.timeLeft);
  else if (joining.refusal === undefined) {
    handleRejection(context, config, memory, joining, {
      code: 'DeadlineExceeded',
      message: 'context deadline exceeded',
    });
  } else if (joining.phase !== 'membership' && joining.tries >= certificateAttempts) {
    failJoin(context, memory, joining, joining.refusal);
  } else sendRequest(context, config, memory, joining);
}

/** Handles the reply to the last request of a join. */
export function joinAnswered(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  reply: ControlReply,
): void {
  const { joining } = memory;
  if (joining === undefined || joining.call !== reply.id || joining.refusal !== undefined) return;
  context.cancel(joining.timer);
  if (reply.method === 'control.failed') handleRejection(context, config, memory, joining, reply.error);
  else proceed(context, config, memory, joining, reply.result);
}

/** Starts the next step of a join. */
function proceed(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  joining: Joining,
  result: ControlResult,
): void {
  switch (result.kind) {
    case 'root': {
      const error = trustError(joining, result, context.now());
      if (error === undefined) enterPhase(context, config, memory, joining, 'certificate');
      else handleRejection(context, config, memory, joining, error);
      return;
    }
    case 'certificate': {
      const { nodeId, role, managers, expiry, issuedAt = context.now() } = result;
      const validity = validityFrom(issuedAt, expiry);
      if (!isValidAt(validity, context.now())) {
        const message = ownCertificateError(nodeId, validity, context.now());
        failJoin(context, memory, joining, { code: 'Unknown', message });
        return;
      }
      // A certificate belongs to the swarm that has issued it.
      assert(context.credential !== undefined, 'a manager is in a swarm');
      joining.certificate = { swarmId: context.credential, nodeId, role, managers, validity };
      if (role === 'manager') enterPhase(context, config, memory, joining, 'membership');
      else joined(context, config, memory, joining, joining.certificate);
      return;
    }
    case 'member': {
      const { raftId, members } = result;
      const self = members.find((member) => member.raftId === raftId);
      if (self === undefined || joining.certificate === undefined) return;
      memory.manager = joinManager(context, self, members, managerOptions(config, memory));
      joined(context, config, memory, joining, joining.certificate);
      return;
    }
    default:
      return;
  }
}

/** Why a joining node does not trust the root certificate or the manager's own, if it does not. */
function trustError(
  { token }: Joining,
  { caDigest, createdAt, presented }: Extract<ControlResult, { readonly kind: 'root' }>,
  now: number,
): CallError | undefined {
  const expected = parseJoinToken(token)?.caDigest ?? caDigest;
  if (caDigest !== expected) {
    return {
      code: 'Unknown',
      message: `remote CA does not match fingerprint. Expected: ${digestInHex(expected)}`,
    };
  }
  const root = createdAt === undefined ? undefined : rootValidity(createdAt);
  if (root !== undefined && !isValidAt(root, now)) {
    return {
      code: 'Unknown',
      message: `error while validating Root CA Certificate: ${x509Error(root, now)}`,
    };
  }
  if (presented === undefined || isValidAt(presented, now)) return undefined;
  return connectionError(
    `authentication handshake failed: tls: failed to verify certificate: ${x509Error(presented, now)}`,
  );
}

/** Adds to a joining node's first call what it learns in the TLS handshake with this manager. */
export function withPresentedCertificate(
  { identity }: NodeMemory,
  message: CallMessage<ManagerCall>,
): CallMessage<ManagerCall> {
  const { call, forwarded } = message;
  if (call.method !== 'swarm.root' || forwarded || identity?.validity === undefined) return message;
  return { ...message, call: { ...call, presented: identity.validity } };
}

function enterPhase(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  joining: Joining,
  phase: Joining['phase'],
): void {
  joining.phase = phase;
  joining.tries = 0;
  sendRequest(context, config, memory, joining);
}

/**
 * Handles a rejection. Certificate requests are tried up to five times. A rejected Raft join stops the manager, and
 * with it the swarm node. That ends a `docker swarm join` (R-R123). A node that was promoted is restarted (R-R154).
 */
function handleRejection(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  joining: Joining,
  error: CallError,
): void {
  if (joining.phase !== 'membership') {
    joining.refusal = error;
    joining.timer = context.later(certificateRetryDelay, { kind: 'node.join-retry' });
    return;
  }
  const message = `manager stopped: can't initialize raft node: rpc error: code = ${error.code} desc = ${error.message}`;
  failManager(context, config, memory, joining, error, message);
}

/** @param message the error of the swarm node, which `error` has caused */
function failManager(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  joining: Joining,
  error: CallError,
  message: string,
): void {
  // The agent needs the certificate, which the node loses when the join fails.
  if (joining.command !== undefined) registerBriefly(context, config, memory, joining, error);
  failJoin(context, memory, joining, { code: 'Unknown', message });
  if (joining.command === undefined) failSwarmNode(context, config, memory, message);
}

/**
 * A real node starts its agent beside its manager. If the agent registers before the Raft join fails, the swarm
 * lists the node by name, as ready and then as down. Otherwise the node stays unknown and nameless (R-R120).
 * The agent is always faster than a timeout, and races with a refusal.
 */
function registerBriefly(
  context: NodeContext,
  { description, addr }: NodeConfig,
  memory: NodeMemory,
  { certificate, manager, managerAddr }: Joining,
  { code }: CallError,
): void {
  const race = { ...races['early-agent'], stream: `agent-start/${context.host}` };
  const isAgentFaster = code === 'DeadlineExceeded' || context.race(race, context.host);
  if (certificate === undefined || !isAgentFaster) return;
  const session = { id: nextCallId(memory), nodeId: certificate.nodeId, sessionId: '' };
  const call = { method: 'dispatcher.session', description, addr, ...session } as const;
  sendToAddress(context, { host: manager, addr: managerAddr }, callFrom(context.host, call));
}

function failJoin(context: NodeContext, memory: NodeMemory, { command }: Joining, error: CallError): void {
  memory.joining = undefined;
  if (command !== undefined) answerError(context, command, error);
}

function joined(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  { command, advertised, listen, manager, managerAddr }: Joining,
  { managers, ...certificate }: Certificate,
): void {
  memory.joining = undefined;
  clearFailure(memory);
  // A promoted node is in the swarm already and has an agent.
  if (command === undefined) return;
  const identity: Identity = {
    ...certificate,
    ...(advertised !== undefined && { advertised }),
    ...(listen !== undefined && { listen }),
  };
  const dialled = { host: manager, ...(managerAddr !== undefined && { addr: managerAddr }) };
  memory.joinedThrough = dialled;
  // The certificate names machines. Until the first session lists their addresses, only unchanged ones are known.
  const isUnchanged =
    portOfAddress(managerAddr) === defaultListenPort &&
    managers.includes(manager) &&
    managers.every((host) => context.addresses.reach({ host }) === host);
  enterSwarm(context, config, memory, identity, isUnchanged ? managers.map((host) => ({ host })) : [dialled]);
  context.note({ kind: 'answer', command, joined: identity });
}

/**
 * Refuses the connection of a joining node or an agent, because only managers listen. Other calls are dropped and
 * time out.
 */
export function refuseConnection(
  context: NodeContext,
  { addr }: NodeConfig,
  message: CallMessage<ManagerCall>,
  error?: CallError,
): void {
  const { call } = message;
  if (!['swarm.root', 'swarm.join', 'raft.join', 'dispatcher.session'].includes(call.method)) return;
  reject(context, message, error ?? connectionRefused(`${addr}:${message.port ?? defaultListenPort}`));
}

/** Reports the timeout to the client. The join continues. */
export function joinTimedOut(context: NodeContext, memory: NodeMemory, command: number): void {
  if (memory.joining?.command !== command) return;
  answerError(context, command, { code: 'Unavailable', message: joinTimeoutMessage });
}
