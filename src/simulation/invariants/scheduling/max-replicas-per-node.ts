// `--replicas-max-per-node` is respected. Like the scheduler, the check counts only tasks that are meant to
// run (R-S17).

import { TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { newlyAssigned, tasksOccupying } from './assigned-tasks.ts';

export const maxReplicasPerNode: Invariant = {
  id: 'scheduling/max-replicas-per-node',
  name: 'a node has no more tasks of a service than --replicas-max-per-node allows',
  watch(assert, { history }) {
    return {
      committed({ index, events }) {
        for (const { nodeId, serviceId, spec } of newlyAssigned(events)) {
          const { maxReplicas } = spec.placement;
          if (maxReplicas === 0) continue;
          const active = tasksOccupying(history.state, nodeId).filter(
            (task) => task.serviceId === serviceId && task.desiredState <= TaskState.Complete,
          ).length;
          assert(
            active <= maxReplicas,
            () =>
              `after entry ${index} node ${nodeId} has ${active} tasks of service ${serviceId}, limit ${maxReplicas}`,
          );
        }
      },
    };
  },
};
