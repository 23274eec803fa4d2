// Task status reports: for each task, the newest status that no manager has accepted yet (R-R181). A local
// status never goes back, so the newest is the highest. A report that was in flight when a session ended is
// not resent, because every status is reported after each registration.

import { sendCall } from './calls.ts';
import type { AgentContext } from './context.ts';
import type { AgentState } from './state.ts';

/** Queues the status of every task, as after each registration (R-R181). */
export function queueAllReports(state: AgentState): void {
  for (const [taskId, { task }] of state.tasks) state.reports.set(taskId, task.status);
}

/** Sends the queued reports, if a session is open and no report is in flight. */
export function sendReports(context: AgentContext, state: AgentState): void {
  const { session } = state;
  if (session.phase !== 'open' || session.report !== undefined) return;
  if (state.reports.size + state.unpublished.size === 0) return;
  const updates = [...state.reports].map(([taskId, status]) => ({ taskId, status }));
  const unpublished = [...state.unpublished].sort((a, b) => (a < b ? -1 : 1));
  state.reports.clear();
  state.unpublished.clear();
  session.report = sendCall(context, state, session.manager, {
    method: 'dispatcher.report',
    updates,
    ...(unpublished.length > 0 && { unpublished }),
  });
}
