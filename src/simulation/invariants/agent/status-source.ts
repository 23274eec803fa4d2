// Every task status that the dispatcher writes was reported by the agent of the task's own node, in a session
// that the dispatcher had issued to it (I-43; R-R182).

import type { TaskStatus } from '../../model/objects.ts';
import type { Invariant } from '../harness/invariant.ts';

export const statusSource: Invariant = {
  id: 'agent/status-source',
  name: "a reported status comes from the task's node, in a session of that node",
  watch(assert) {
    /** By task, the reports that were accepted. */
    const reports = new Map<string, { readonly status: TaskStatus; readonly nodeId: string }[]>();

    function isReported(taskId: string, { state, timestamp }: TaskStatus, by: string): boolean {
      return (reports.get(taskId) ?? []).some(
        ({ status, nodeId }) => status.state === state && status.timestamp === timestamp && nodeId === by,
      );
    }

    function recordReport(taskId: string, status: TaskStatus, nodeId: string): void {
      const accepted = reports.get(taskId);
      if (accepted === undefined) reports.set(taskId, [{ status, nodeId }]);
      else if (!isReported(taskId, status, nodeId)) accepted.push({ status, nodeId });
    }

    return {
      only: { called: ['dispatcher.report'], manager: [] },
      committed({ index, events, fullyObserved }) {
        for (const event of events) {
          if (event.kind !== 'task' || event.action === 'create') continue;
          if (event.action === 'remove') {
            reports.delete(event.id);
            continue;
          }
          const { status, nodeId, id } = event.after;
          if (!fullyObserved || status.appliedAt === undefined || status === event.before.status) continue;
          if (status.appliedAt === event.before.status.appliedAt) continue;
          assert(
            isReported(id, status, nodeId),
            () => `entry ${index} gives task ${id} a status that node ${nodeId} has not reported`,
          );
        }
      },
      /** Reports that a leader accepted before watching began are trusted. */
      manager({ manager }) {
        const batch = manager.leadership?.reactors?.dispatcher.batch;
        for (const updates of [batch?.queued, batch?.writing]) {
          for (const [taskId, status] of updates?.tasks ?? []) {
            recordReport(taskId, status, manager.store.tables.task.get(taskId)?.nodeId ?? '');
          }
        }
      },
      called(call, { leadership }) {
        if (call.method !== 'dispatcher.report') return;
        const { nodeId, sessionId } = call;
        if (leadership?.reactors?.dispatcher.nodes.get(nodeId)?.session?.id !== sessionId) return;
        for (const { taskId, status } of call.updates) recordReport(taskId, status, nodeId);
      },
    };
  },
};
