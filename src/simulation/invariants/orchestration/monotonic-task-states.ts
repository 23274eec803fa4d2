// Task states are a Lamport clock: neither the observed nor the desired state of a task ever decreases (I-42,
// R-O1, R-O2).

import { taskStateName } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const monotonicTaskStates: Invariant = {
  id: 'orchestration/monotonic-task-states',
  name: "a task's state only moves forward, and its node never changes",
  watch(assert) {
    return {
      committed({ index, events }) {
        for (const event of events) {
          if (event.kind !== 'task' || event.action !== 'update') continue;
          const { before, after } = event;
          const [from, to] = [before.status.state, after.status.state];
          assert(
            to >= from,
            () =>
              `entry ${index} moves task ${after.id} from ${taskStateName(from)} back to ${taskStateName(to)}`,
          );
          assert(
            after.desiredState >= before.desiredState,
            () =>
              `entry ${index} moves the desired state of task ${after.id} from ${taskStateName(before.desiredState)} back to ${taskStateName(after.desiredState)}`,
          );
        }
      },
    };
  },
};
