// The control calls that a node makes for its operator, and the replies of managers to all its calls.

import { handleAgent } from '../agent/agent.ts';
import { findPoller, pollAnswered } from '../agent/proxy/poll.ts';
import { callManager } from '../manager/manager.ts';
import type { ManagerReply } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { callFrom } from '../model/messages.ts';
import { attachmentAnswered } from './daemon/containers.ts';
import { logsAnswered, relayLines } from './logs.ts';
import {
  answerError,
  daemonContext,
  type NodeContext,
  nextCallId,
  withAgent,
} from './membership/identity.ts';
import { notManagerError } from './membership/init.ts';
import { joinAnswered } from './membership/join.ts';
import { refuseLeave } from './membership/leave.ts';
import { handleDesiredRole, renewalAnswered } from './membership/role.ts';
import type { NodeCommand, NodeConfig, NodeMemory } from './types.ts';

/** The daemon's timeout for every request that needs a manager (R-R207). */
const requestTimeout = 20 * second;

/** Assigns an ID to a control call and passes it to this node's manager (R-R208). */
export function sendCall(
  context: NodeContext,
  memory: NodeMemory,
  { command, call }: Extract<NodeCommand, { readonly kind: 'node.call' }>,
): void {
  if (memory.manager === undefined) {
    answerError(context, command, notManagerError(memory));
    return;
  }
  const id = nextCallId(memory);
  const limit = context.later(requestTimeout, { kind: 'node.call-limit', call: id });
  memory.calls.set(id, { purpose: 'command', command, limit });
  callManager(context, memory.manager, callFrom(context.host, { ...call, id }));
}

export function handleReply(
  context: NodeContext,
  config: NodeConfig,
  memory: NodeMemory,
  reply: ManagerReply,
): void {
  if (reply.method === 'control.lines') {
    relayLines(context, memory, reply);
    return;
  }
  if (reply.method !== 'control.done' && reply.method !== 'control.failed') {
    withAgent(
      context,
      config,
      memory,
      (agentContext, agent) => handleAgent(agentContext, agent, { kind: 'agent.reply', reply }),
      handleDesiredRole,
    );
    return;
  }
  if (logsAnswered(context, memory, reply) || attachmentAnswered(context, config, memory, reply)) return;
  const waiting = memory.calls.get(reply.id);
  if (waiting === undefined) {
    const poller = findPoller(memory.daemon, reply.id);
    if (poller !== undefined) pollAnswered(daemonContext(context, config, memory), poller, reply);
    else if (!renewalAnswered(context, config, memory, reply)) joinAnswered(context, config, memory, reply);
    return;
  }
  memory.calls.delete(reply.id);
  context.cancel(waiting.limit);
  if (waiting.purpose === 'leave') refuseLeave(context, waiting.command, reply);
  else context.note({ kind: 'answer', command: waiting.command, reply });
}

export function callTimedOut(context: NodeContext, memory: NodeMemory, call: number): void {
  const waiting = memory.calls.get(call);
  if (waiting === undefined) return;
  memory.calls.delete(call);
  if (waiting.purpose === 'leave') refuseLeave(context, waiting.command, undefined);
  else
    answerError(context, waiting.command, { code: 'DeadlineExceeded', message: 'context deadline exceeded' });
}
