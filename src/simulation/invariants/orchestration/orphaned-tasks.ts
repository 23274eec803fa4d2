// A task becomes orphaned only if its node was deleted, or if one leader has seen the node down for 24 hours
// (I-44; R-R140, R-R172).

import { hour, minute } from '../../model/duration.ts';
import { TaskState } from '../../model/state.ts';
import { Clocks } from '../harness/clocks.ts';
import type { Invariant } from '../harness/invariant.ts';

const orphanTimeout = 24 * hour;
/**
 * The 24 hours start when the leader detects that the node is down. The check sees only the resulting commit,
 * which comes at most this much later.
 */
const slack = minute;

export const orphanedTasks: Invariant = {
  id: 'orchestration/orphaned-tasks',
  name: 'a task becomes orphaned only if its node is deleted, or was down for 24 hours under one leader',
  watch(assert, { history, world }) {
    const clocks = new Clocks(world);
    /** By node, when it went down. */
    const down = new Map<string, number>();
    let term = 0;
    let termBegan = 0;
    return {
      fault(fault) {
        clocks.recordFault(fault);
      },
      committed({ index, entry, events, at, fullyObserved }) {
        if (entry !== undefined && entry.term !== term) {
          term = entry.term;
          termBegan = at;
        }
        for (const event of events) {
          if (event.kind === 'node' && event.action !== 'remove') {
            if (event.after.status.state !== 'down') down.delete(event.id);
            else if (!down.has(event.id)) down.set(event.id, at);
          }
          if (!fullyObserved || event.kind !== 'task' || event.action !== 'update') continue;
          const { before, after } = event;
          if (after.status.state !== TaskState.Orphaned) continue;
          if (before.status.state === TaskState.Orphaned) continue;
          const since = Math.max(down.get(after.nodeId) ?? at, termBegan);
          assert(
            history.state.get('node', after.nodeId) === undefined ||
              at - since >= clocks.minDuration(orphanTimeout - slack, since),
            () =>
              `entry ${index} orphans task ${after.id} of node ${after.nodeId}, which exists and has not been down for 24 hours`,
          );
        }
      },
    };
  },
};
