// Task states are a Lamport clock: neither the observed nor the desired state of a task ever decreases (I-42,
// R-O1, R-O2).

import { taskStateName } from '../../model/state.ts';
import type { Invariant } from '../harness/invariant.ts';

export const monotonicTaskStates: Invariant = {
  name: 'the observed and the desired state of a task only go forward',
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
