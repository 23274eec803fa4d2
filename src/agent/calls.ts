// Calls from an agent to a manager. Each has an ID and a timeout.

import { second } from '../model/duration.ts';
import type { AgentRequest } from '../model/messages.ts';
import { extended } from '../sim/extended.ts';
import type { AgentContext } from './context.ts';
import { type AgentState, nextCallId, type PendingCall } from './state.ts';

/** The timeout for the reply to a call, and for the first message of a stream (R-R167, R-R186). */
export const callTimeout = 5 * second;

/** Sends a call to a manager and starts its timeout. */
export function sendCall(
  context: AgentContext,
  state: AgentState,
  manager: string,
  request: AgentRequest,
): PendingCall {
  const id = nextCallId(state);
  const timer = context.later(callTimeout, { kind: 'agent.limit', call: id });
  context.call(manager, extended(request, { id, nodeId: context.nodeId, sessionId: state.sessionId }));
  return { call: id, timer };
}
