// Tasks are assigned only to nodes that can run them (I-47; R-S16): the node is ready and active in the state that the scheduler sees. The
// scheduler does not read news while it decides and writes a pass, so a node that is lost meanwhile may still be given tasks (R-S27).

import type { Invariant } from './invariant.ts';
import { isOpen } from './obstacles.ts';
import { newlyAssigned } from './placement.ts';

export const tasksGoToOpenNodes: Invariant = {
  name: 'a task is assigned only to a node that is ready and active',
  watch(hold, { history }) {
    /** By node, the index of the entry that made it unavailable. */
    const closed = new Map<string, number>();
    /**
     * By the leader's term: the applied index when its scheduler began its present pass, and the nodes of which there was news that the
     * scheduler had not read.
     */
    const passes = new Map<number, { readonly seen: number; readonly unread: ReadonlySet<string> }>();
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          if (event.kind !== 'node') continue;
          if (event.action === 'remove') closed.set(event.id, index);
          else if (isOpen(event.after)) closed.delete(event.id);
          else if (event.action === 'create' || isOpen(event.before)) closed.set(event.id, index);
        }
        if (entry?.kind !== 'normal' || entry.data === null) return;
        // A later leader may commit what an earlier one had proposed. The entry keeps the term of the earlier one.
        const pass = passes.get(entry.term);
        if (pass === undefined) return;
        for (const { id, nodeId } of newlyAssigned(events)) {
          if (pass.unread.has(nodeId)) continue;
          const node = history.state.get('node', nodeId);
          const closedAt = node === undefined ? (closed.get(nodeId) ?? 0) : closed.get(nodeId);
          hold(
            closedAt === undefined || closedAt > pass.seen,
            () =>
              `entry ${index} assigns task ${id} to node ${nodeId}, ${node?.status.state} and ${node?.spec.availability} since entry ${closedAt}`,
          );
        }
      },
      leads({ raft, store, leadership }) {
        const scheduler = leadership?.reactors?.scheduler;
        const { term } = raft;
        if (scheduler?.pass === undefined) {
          if (passes.size > 0) passes.delete(term);
        } else if (!passes.has(term)) {
          const unread = scheduler.inbox.flatMap((news) =>
            news.kind === 'event' && news.event.kind === 'node' ? [news.event.id] : [],
          );
          passes.set(term, { seen: store.version, unread: new Set(unread) });
        }
      },
    };
  },
};
