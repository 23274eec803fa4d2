// A replicated service fills its lowest free slots (R-O38). When it scales down, the higher slot of two
// replicas on a node is removed first (R-O40).

import type { Task } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';
import { createdTasks, isMeantToRun, stoppedTasks, tasksInSlot } from './slots.ts';

export const slotOrder: Invariant = {
  id: 'orchestration/slot-order',
  name: 'a service scales up into its lowest free slots, and scales down from the highest slot on a node',
  watch: (assert) => ({
    leadership: ({ state }) => ({
      proposed({ reactor, job, actions, isWholeJob }) {
        if (reactor !== 'replicated' || job.kind !== 'tick' || !isWholeJob) return;
        for (const { serviceId, slot, desiredState } of createdTasks(actions)) {
          const mode = state.get('service', serviceId)?.spec.mode;
          if (desiredState !== TaskState.Running || mode?.kind !== 'replicated') continue;
          assert(
            slot <= mode.replicas,
            () => `service ${serviceId} has ${mode.replicas} replicas, but gets slot ${slot}`,
          );
        }
        const runsAlone = (task: Task): boolean =>
          task.status.state === TaskState.Running &&
          tasksInSlot(state, task).every((other) => isMeantToRun(other) === (other === task));
        for (const removed of stoppedTasks(actions, TaskState.Remove).filter(runsAlone)) {
          const kept = state
            .tasksOfNode(removed.nodeId)
            .find(
              (task) =>
                task.serviceId === removed.serviceId &&
                task.slot > removed.slot &&
                runsAlone(task) &&
                !actions.some(({ id }) => id === task.id),
            );
          assert(
            kept === undefined,
            () =>
              `service ${removed.serviceId} loses slot ${removed.slot}, but keeps slot ${kept?.slot} on the same node`,
          );
        }
      },
    }),
  }),
};
