// The task part of the state invariant in SwarmKit's TLA+ specification: a task belongs to a service, has a
// node from its assignment until it ends, and never has the observed state "remove", which is only a desired
// state. `uniqueNames` checks that no ID is reused. A network attachment has a node in place of a service.

import { TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const wellFormedTasks: Invariant = {
  id: 'orchestration/well-formed-tasks',
  name: 'a task has a service, has a node from its assignment on, and never has the observed state remove',
  watch(assert, { history }) {
    return {
      committed({ index, entry, events }) {
        for (const event of events) {
          if (event.kind !== 'task' || event.action === 'remove') continue;
          const { id, serviceId, nodeId, status, spec } = event.after;
          assert(
            event.action !== 'create' ||
              entry === undefined ||
              (spec.attachment === undefined
                ? history.state.get('service', serviceId) !== undefined
                : nodeId !== ''),
            () => `entry ${index} creates task ${id} for service ${serviceId}, which does not exist`,
          );
          const { state } = status;
          const ran = state >= TaskState.Assigned && state <= TaskState.Complete;
          assert(
            nodeId !== '' || !(ran || state === TaskState.Failed),
            () => `entry ${index} gives task ${id} state ${state} without a node`,
          );
          assert(
            state !== TaskState.Remove,
            () => `entry ${index} gives task ${id} the observed state remove`,
          );
        }
      },
    };
  },
};
