// A scheduler pass starts 50 ms after the last commit, or after one second of commits without such a gap
// (R-S5). A decision never overwrites a change that the scheduler has not read (R-S27).

import { millisecond, second } from '../../model/duration.ts';
import type { Invariant } from '../harness/invariant.ts';
import { updatedTasks } from '../orchestration/slots.ts';

const quietPeriod = 50 * millisecond;
const maxBurst = second;

export const schedulerDebounce: Invariant = {
  id: 'scheduling/scheduler-debounce',
  name: 'the scheduler waits up to one second for a burst of commits to end, and overwrites none of them',
  watch: (assert) => ({
    leadership(leader) {
      const { host } = leader;
      const { scheduler } = leader.components;
      /**
       * The times of the first and last commit of the latest burst. A leader's first pass does not wait
       * (R-S4).
       */
      let first = Number.NEGATIVE_INFINITY;
      let last = leader.now;
      return {
        applied() {
          const { now } = leader;
          if (now - last > quietPeriod) first = now;
          last = now;
          const waited =
            scheduler.debounce === undefined ? 0 : leader.clockReading - scheduler.debounce.since;
          assert(
            !leader.isSteadySince(now - waited) || waited <= maxBurst,
            () => `${host} has delayed a pass for ${waited} us`,
          );
        },
        proposed({ reactor, actions }) {
          if (reactor !== 'scheduler') return;
          if (scheduler.inbox.length === 0) {
            const waited = leader.now - last;
            assert(
              !leader.isSteadySince(first - maxBurst) || waited >= quietPeriod || last - first > maxBurst,
              () => `${host} begins a pass ${waited} us after a commit`,
            );
            return;
          }
          const read = new Map(scheduler.pass?.decisions?.map(({ task }) => [task.id, task.meta.version]));
          for (const { before } of updatedTasks(actions)) {
            const { id, meta } = before;
            assert(
              read.get(id) === meta.version,
              () =>
                `${host} scheduled task ${id} at version ${read.get(id)}, but its version is ${meta.version}`,
            );
          }
        },
      };
    },
  }),
};
