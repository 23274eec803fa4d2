// An update pauses or rolls back if and only if the share of new tasks that ended while monitored exceeds its
// maximum failure ratio (R-O84 to R-O90). It then starts no further slot. A rollback is never rolled back
// (R-O91, R-O100).

import type { Invariant } from '../harness/invariant.ts';
import { type Rollout, Rollouts } from './rollouts.ts';
import { createdTasks } from './slots.ts';

export const updateFailureAction: Invariant = {
  id: 'orchestration/update-failure-action',
  name: 'an update pauses or rolls back if and only if too many of its tasks have failed',
  watch: (assert) => ({
    leadership(leader) {
      if (!leader.fullyObserved) return {};
      const rollouts = new Rollouts(leader);
      return {
        applied: (write) => rollouts.record(write),
        proposed(write) {
          const rollout = rollouts.forWrite(write);
          if (rollout === undefined) return;
          const { job, actions } = write;
          const { serviceId, hasFailed, isRollback, finalMonitor } = rollout;
          assert(
            !hasFailed || createdTasks(actions).length === 0,
            () => `service ${serviceId} begins another slot after its update has failed`,
          );
          // SwarmKit completes a rollback that it has paused instead of rolling it back (R-O91).
          const mayComplete = !hasFailed || (isRollback && rollout.config.failureAction === 'rollback');
          assert(
            job.kind !== 'complete' || mayComplete,
            () => `the update of service ${serviceId} has failed, but completes`,
          );
          if (job.kind !== 'pause' && job.kind !== 'roll back') return;
          assert(
            exceedsFailureRatio(
              rollout,
              (upAt, endedAt) => !leader.isSteadySince(rollout.began) || endedAt - upAt <= finalMonitor,
            ),
            () => `the update of service ${serviceId} stops, but too few of its tasks have failed`,
          );
          if (job.kind === 'pause') return;
          assert(!isRollback, () => `the rollback of service ${serviceId} is rolled back`);
          assert(
            actions.every(
              (action) =>
                action.kind !== 'service' ||
                action.action !== 'update' ||
                action.after.previousSpec === undefined,
            ),
            () => `service ${serviceId} is rolled back, but keeps a previous spec`,
          );
        },
        settled({ services }) {
          for (const id of services) {
            const rollout = rollouts.running(id);
            if (
              rollout === undefined ||
              rollout.hasFailed ||
              rollout.config.failureAction === 'continue' ||
              !leader.isSteadySince(rollout.began)
            )
              continue;
            // A pause is not written if the same update was submitted again, which resets the status (R-O93).
            if (leader.state.get('service', id)?.updateStatus === undefined) continue;
            // An updater ignores failures while it waits for its last slots (R-O89).
            if (rollout.updater.phase === 'awaiting workers') continue;
            const { isFailureLate, service } = rollout.updater;
            if (isFailureLate && leader.wasHarmed('extra-slot', service.spec.name, rollout.began)) continue;
            assert(
              !exceedsFailureRatio(rollout, (upAt) => leader.now - upAt <= rollout.monitor),
              () => `the update of service ${id} continues, but too many of its tasks have failed`,
            );
          }
        },
      };
    },
  }),
};

/**
 * Whether the failure ratio exceeds the maximum, compared as 32-bit floats (R-O88).
 * @param isFailure whether a task that has ended counts as failed
 */
function exceedsFailureRatio(
  { newTasks, config, updater }: Rollout,
  isFailure: (upAt: number, endedAt: number) => boolean,
): boolean {
  let failed = 0;
  for (const { upAt = 0, endedAt } of newTasks.values())
    if (endedAt !== undefined && isFailure(upAt, endedAt)) failed += 1;
  return Math.fround(failed / updater.slots.length) > Math.fround(config.maxFailureRatio);
}
