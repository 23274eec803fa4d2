// Two tasks on a node never hold the same host-mode port at the same time (R-S31).

import type { Invariant } from '../harness/invariant.ts';
import { newlyAssigned, tasksOccupying } from './assigned-tasks.ts';
import { hostPorts } from './placement-blockers.ts';

export const hostPortConflicts: Invariant = {
  id: 'scheduling/host-port-conflicts',
  name: 'no two tasks on a node publish the same host port',
  watch(assert, { history }) {
    return {
      committed({ index, events }) {
        for (const task of newlyAssigned(events)) {
          const wanted = hostPorts(task);
          if (wanted.length === 0) continue;
          for (const other of tasksOccupying(history.state, task.nodeId)) {
            if (other.id === task.id) continue;
            const shared = hostPorts(other).find((port) => wanted.includes(port));
            assert(
              shared === undefined,
              () =>
                `entry ${index} puts task ${task.id} on the node of task ${other.id}, but both publish ${shared}`,
            );
          }
        }
      },
    };
  },
};
