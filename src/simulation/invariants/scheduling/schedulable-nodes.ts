// A task is assigned only to a node that is ready and active in the state that the scheduler sees (I-47;
// R-S16). The scheduler reads no events while it computes and writes a pass, so a node that is lost in the
// meantime may still be assigned tasks (R-S27).

import type { Invariant } from '../harness/invariant.ts';
import { newlyAssigned } from './assigned-tasks.ts';
import { isSchedulable } from './placement-blockers.ts';

export const schedulableNodes: Invariant = {
  id: 'scheduling/schedulable-nodes',
  name: 'a task is assigned only to a node that is ready and active in the state that the scheduler sees',
  watch(assert, { history }) {
    /** By node, the index of the entry that made it unavailable. */
    const unavailableSince = new Map<string, number>();
    /**
     * By the leader's term: the applied index when its scheduler started the current pass, and the nodes with
     * events that the scheduler had not read.
     */
    const passes = new Map<number, { readonly seen: number; readonly unread: ReadonlySet<string> }>();
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          if (event.kind !== 'node') continue;
          if (event.action === 'remove') unavailableSince.set(event.id, index);
          else if (isSchedulable(event.after)) unavailableSince.delete(event.id);
          else if (event.action === 'create' || isSchedulable(event.before))
            unavailableSince.set(event.id, index);
        }
        if (entry?.kind !== 'normal' || entry.data === null) return;
        // A later leader may commit what an earlier one proposed. The entry keeps the earlier term.
        const pass = passes.get(entry.term);
        if (pass === undefined) return;
        for (const { id, nodeId } of newlyAssigned(events)) {
          if (pass.unread.has(nodeId)) continue;
          const node = history.state.get('node', nodeId);
          const unavailableAt =
            node === undefined ? (unavailableSince.get(nodeId) ?? 0) : unavailableSince.get(nodeId);
          assert(
            unavailableAt === undefined || unavailableAt > pass.seen,
            () =>
              `entry ${index} assigns task ${id} to node ${nodeId}, ${node?.status.state} and ${node?.spec.availability} since entry ${unavailableAt}`,
          );
        }
      },
      leaderEvent({ raft, store, leadership }) {
        const scheduler = leadership?.reactors?.scheduler;
        const { term } = raft;
        if (scheduler?.pass === undefined) {
          if (passes.size > 0) passes.delete(term);
        } else if (!passes.has(term)) {
          const unread = scheduler.inbox.flatMap((item) =>
            item.kind === 'event' && item.event.kind === 'node' ? [item.event.id] : [],
          );
          passes.set(term, { seen: store.version, unread: new Set(unread) });
        }
      },
    };
  },
};
