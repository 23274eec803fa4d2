// A task is one attempt to run in one slot. A different service, slot, node or spec requires a new task
// (R-O10, I-42).

import { hashRecord } from '../../store/hash.ts';
import type { Invariant } from '../harness/invariant.ts';

export const immutableTaskFields: Invariant = {
  id: 'orchestration/immutable-task-fields',
  name: 'the service, slot and spec of a task never change',
  watch(assert) {
    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.kind !== 'task' || event.action !== 'update') continue;
          const { before, after } = event;
          assert(
            after.serviceId === before.serviceId && after.slot === before.slot,
            () => `entry ${index} moves task ${after.id} to slot ${after.slot} of service ${after.serviceId}`,
          );
          assert(
            before.nodeId === '' || after.nodeId === before.nodeId,
            () =>
              `entry ${index} moves task ${after.id} from node ${before.nodeId} to ${after.nodeId || 'none'}`,
          );
          assert(
            after.spec === before.spec || hashRecord(after.spec) === hashRecord(before.spec),
            () => `entry ${index} changes the spec of task ${after.id}`,
          );
        }
      },
    };
  },
};
