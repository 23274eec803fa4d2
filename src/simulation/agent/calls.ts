// Calls from an agent to a manager. Each has an ID and a timeout.

import { type AgentRequest, agentCallTimeout } from '../model/messages.ts';
import { extended } from '../sim/extended.ts';
import type { AgentContext } from './context.ts';
import { type AgentState, nextCallId, type PendingCall } from './state.ts';

/**
 * Sends a call to a manager and starts its timer.
 * @param id that of an earlier call, to send it again
 */
export function sendCall(
  context: AgentContext,
  state: AgentState,
  manager: string,
  request: AgentRequest,
  timeout = agentCallTimeout,
  id = nextCallId(state),
): PendingCall {
  const timer = context.later(timeout, { kind: 'agent.limit', call: id });
  const { nodeId } = context;
  const { sessionId } = state;
  // Most calls are heartbeats, and a literal is much faster than a general copy.
  context.call(
    manager,
    request.method === 'dispatcher.heartbeat'
      ? { method: request.method, id, nodeId, sessionId }
      : extended(request, { id, nodeId, sessionId }),
  );
  return { call: id, timer };
}
