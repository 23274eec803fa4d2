// Task status reports: for each task, the newest status that no manager has accepted yet (R-R181). A local
// status never goes back, so the newest is the highest. A report that was in flight when a session ended is
// not resent, because every status is reported after each registration.
//
// On a manager, such a report can block all later ones (R-R243). For example, the leader loses power, and 2 s later
// a container on manager2 exits. manager2 forwards the report to the dead leader. Its agent soon has a session with
// the new leader and stays ready, but reports nothing until the connection to the old leader ends.

import { races } from '../model/races.ts';
import { sendCall } from './calls.ts';
import type { AgentContext } from './context.ts';
import type { AgentState, PendingReport } from './state.ts';

/** Queues the status of every task, as after each registration (R-R181). */
export function queueAllReports(state: AgentState): void {
  for (const [taskId, { task }] of state.tasks) state.reports.set(taskId, task.status);
}

/** Sends the queued reports, if a session is open and no report is in flight. */
export function sendReports(context: AgentContext, state: AgentState): void {
  const { session } = state;
  if (session.phase !== 'open' || session.report !== undefined) return;
  if (state.reports.size + state.unpublished.size === 0 || isBlocked(context, state)) return;
  const updates = [...state.reports].map(([taskId, status]) => ({ taskId, status }));
  const unpublished = [...state.unpublished].sort((a, b) => (a < b ? -1 : 1));
  state.reports.clear();
  state.unpublished.clear();
  const call = sendCall(context, state, session.manager, {
    method: 'dispatcher.report',
    updates,
    ...(unpublished.length > 0 && { unpublished }),
  });
  const leader = state.ownSocket && context.remoteLeader();
  session.report = leader === undefined ? call : { ...call, leader };
}

/**
 * Cancels the timeout of a report whose session has ended. If the report waits in a stalled connection to the leader,
 * it is recorded as stuck.
 */
export function abandonReport(
  context: AgentContext,
  state: AgentState,
  { timer, leader }: PendingReport,
): void {
  context.cancel(timer);
  const socket = state.ownSocket;
  if (leader !== undefined && socket !== undefined && context.holdsCallsTo(leader))
    state.stuckReport = { leader, socket };
}

/** Forgets a stuck report once its connection has recovered or ended, and sends the reports that have waited. */
export function resumeReports(context: AgentContext, state: AgentState): void {
  if (state.stuckReport === undefined || context.holdsCallsTo(state.stuckReport.leader)) return;
  state.stuckReport = undefined;
  sendReports(context, state);
}

/**
 * Whether a stuck report blocks further reports. If it does not, the stuck report is forgotten.
 *
 * A report blocks only if the agent has sent it through its own manager's local socket. A connection to the join
 * address is closed with its session, which cancels the report. But an earlier election would have moved the agent to
 * the local socket, so in that case the race `silent-manager` decides whether to assume such an election.
 */
function isBlocked(context: AgentContext, state: AgentState): boolean {
  const { stuckReport } = state;
  if (stuckReport === undefined) return false;
  const isStuck =
    context.holdsCallsTo(stuckReport.leader) &&
    (stuckReport.socket === 'local' || context.race(races['silent-manager'], context.host));
  state.stuckReport = isStuck ? { ...stuckReport, socket: 'local' } : undefined;
  return isStuck;
}
