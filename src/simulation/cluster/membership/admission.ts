// Keeps swarms apart (R-R260). Every message to another machine carries the ID of its sender's swarm, which stands
// for the sender's certificate and gossip keys. A node checks it here, before any handler sees the message.

import { connectionError } from '../../manager/error-messages.ts';
import type { ManagerCall, ManagerReply } from '../../model/calls.ts';
import type { CallMessage } from '../../model/messages.ts';
import { refuseMessage } from '../daemon/shutdown.ts';
import type { NodeConfig, NodeMemory, SwarmTypes } from '../types.ts';
import { type NodeContext, swarmIdOf } from './identity.ts';
import { refuseConnection } from './join.ts';

/** The root certificates of all swarms have the same name, so Go tries the wrong one, and says so. */
const unknownAuthority = connectionError(
  'authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "swarm-ca")',
);

/** Whether a node may handle an event. */
export function isAdmitted(context: NodeContext, memory: NodeMemory, body: SwarmTypes['body']): boolean {
  const { from } = context;
  if (from === '' || context.credential === swarmIdOf(memory) || from === context.host) return true;
  return !isForMembers(memory, body);
}

/** Whether a node accepts a message only from a machine of its own swarm. */
function isForMembers(memory: NodeMemory, body: SwarmTypes['body']): boolean {
  switch (body.kind) {
    // Forwarded commands, the dispatcher and joins.
    case 'call':
      return !asksForCertificate(body);
    case 'reply':
      return !isError(body.reply) && !awaitsCertificate(memory);
    // Any machine can close or refuse a connection.
    case 'raft.closed':
      return false;
    case 'raft.probed':
      return body.listening;
    case 'raft.healthy':
      return !body.refused;
    // Raft, gossip and the routing mesh.
    default:
      return ['raft', 'gossip', 'overlay'].some((channel) => body.kind.startsWith(channel));
  }
}

/** A joining node has no certificate yet. A manager that forwards its call has one. */
function asksForCertificate({ call: { method }, forwarded }: CallMessage<ManagerCall>): boolean {
  return !forwarded && (method === 'swarm.root' || method === 'swarm.join');
}

function awaitsCertificate({ joining }: NodeMemory): boolean {
  return joining !== undefined && joining.certificate === undefined;
}

function isError({ method }: ManagerReply): boolean {
  return method === 'control.failed' || method === 'dispatcher.error';
}

/** Refuses a message that is not admitted. A caller that reaches a manager fails in the TLS handshake. */
export function refuseStranger(
  context: NodeContext,
  config: NodeConfig,
  { manager }: NodeMemory,
  body: SwarmTypes['body'],
): void {
  if (body.kind === 'call' && manager !== undefined)
    refuseConnection(context, config, body, unknownAuthority);
  else refuseMessage(context, config, body);
}
