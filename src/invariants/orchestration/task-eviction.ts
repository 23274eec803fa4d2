// Outside of updates, a task is evicted only if its node is down, drained or removed (R-O37), or is
// active but no longer meets the service's constraints or has room for the task (R-O117).

import type { Task } from '../../model/objects.ts';
import { isTerminal } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { meetsConstraints } from '../scheduling/placement-blockers.ts';
import { isNodeLost, stoppedTasks, updatedTasks } from './slots.ts';

export const taskEviction: Invariant = {
  name: 'a task leaves its node only when the node is lost or no longer fits',
  watch: (assert) => ({
    leadership({ state, fullyObserved }) {
      /** Nodes that were lost at some point since the leader was last idle. */
      const wereLost = new Set<string>();
      const constraintsOf = (task: Task) =>
        (state.get('service', task.serviceId)?.spec.task ?? task.spec).placement.constraints;
      return {
        applied({ actions }) {
          for (const action of actions) {
            if (action.kind === 'node' && action.action === 'update' && isNodeLost(action.before))
              wereLost.add(action.id);
          }
        },
        proposed({ reactor, job, actions, isWholeJob }) {
          if (reactor === 'replicated' && job.kind === 'tick' && fullyObserved) {
            for (const { id, nodeId, status } of stoppedTasks(actions)) {
              assert(
                isTerminal(status.state) || wereLost.has(nodeId) || isNodeLost(state.get('node', nodeId)),
                () => `task ${id} is evicted from node ${nodeId}, which is not lost`,
              );
            }
          }
          if (reactor !== 'enforcer' || !isWholeJob) return;
          for (const { before: task } of updatedTasks(actions)) {
            const node = state.get('node', task.nodeId);
            const { nanoCpus, memoryBytes, generic } = task.spec.reservations;
            const reserves = nanoCpus + memoryBytes + generic.length > 0;
            assert(
              node?.spec.availability === 'active' &&
                (reserves || !meetsConstraints(node, constraintsOf(task))),
              () => `task ${task.id} is rejected, but is allowed to stay on node ${task.nodeId}`,
            );
          }
        },
        settled: () => wereLost.clear(),
      };
    },
  }),
};
