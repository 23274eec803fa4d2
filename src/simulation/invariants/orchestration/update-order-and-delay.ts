// An update converges on the newest spec (R-O104), follows its update order (R-O79), and skips tasks that
// already meet changed constraints (R-O14). It waits for its delay after each slot (R-O78), and monitors the
// last tasks before it completes (R-O94).

import { equalData } from '../../model/equal.ts';
import type { Task } from '../../model/objects.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { meetsConstraints } from '../scheduling/placement-blockers.ts';
import { type Rollout, Rollouts } from './rollouts.ts';
import { createdTasks, isMeantToRun, stoppedTasks } from './slots.ts';

export const updateOrderAndDelay: Invariant = {
  id: 'orchestration/update-order-and-delay',
  name: 'an update replaces outdated tasks in its configured order and with its delay, and monitors them before it completes',
  watch: (assert) => ({
    leadership(leader) {
      if (!leader.fullyObserved) return {};
      const { state, components } = leader;
      const rollouts = new Rollouts(leader);

      function checkReplacement(
        { serviceId, began, config, inProgress }: Rollout,
        task: Task,
        slot: readonly Task[],
        stops: readonly Task[],
      ): void {
        assert(
          config.order === 'stop-first' || stops.length === 0,
          () => `task ${stops[0]?.id} is stopped before task ${task.id} runs`,
        );
        const keepable = slot.find((old) => isMeantToRun(old) && canKeep(state, old, task));
        assert(
          keepable === undefined,
          () => `task ${keepable?.id} is replaced, but already meets the new constraints`,
        );
        if (config.parallelism === 0 || !leader.isSteadySince(began) || inProgress.size < config.parallelism)
          return;
        for (const newTask of inProgress)
          if (newTask.upAt !== undefined && leader.now >= newTask.upAt + config.delay)
            inProgress.delete(newTask);
        assert(
          inProgress.size < config.parallelism,
          () =>
            `service ${serviceId} begins another slot while ${inProgress.size} are starting or in their update delay`,
        );
      }

      function checkCompletion({ serviceId, began, config, finalMonitor, newTasks }: Rollout): void {
        for (const [id, { upAt = leader.now, endedAt, old }] of newTasks) {
          const monitored = leader.now - upAt - config.delay;
          assert(
            !leader.isSteadySince(began) || monitored >= finalMonitor,
            () => `the update of service ${serviceId} is complete ${monitored} us after its last slot`,
          );
          const leftover = old.flatMap((task) => state.get('task', task.id) ?? []).find(isMeantToRun);
          assert(
            leftover === undefined || endedAt !== undefined,
            () => `task ${leftover?.id} is still meant to run after task ${id} replaced it`,
          );
        }
      }

      return {
        applied: (write) => rollouts.record(write),
        proposed(write) {
          const rollout = rollouts.forWrite(write);
          if (rollout === undefined) return;
          const { job, actions } = write;
          if (job.kind === 'complete' && !rollout.hasFailed) checkCompletion(rollout);
          if (job.kind !== 'update slot') return;
          const slot = rollout.updater.slots[job.lane] ?? [];
          for (const task of createdTasks(actions))
            checkReplacement(rollout, task, slot, stoppedTasks(actions));
        },
        settled() {
          for (const [id, { service }] of components.replicated.updates.active) {
            assert(
              equalData(service.spec, state.get('service', id)?.spec),
              () => `service ${id} is updated to a spec that it no longer has`,
            );
          }
        },
      };
    },
  }),
};

/** Whether a task differs from its replacement only in placement, and its node meets the new constraints. */
function canKeep(state: Reader, old: Task, { spec }: Task): boolean {
  const node = state.get('node', old.nodeId);
  return (
    node !== undefined &&
    !equalData(old.spec.placement, spec.placement) &&
    equalData({ ...old.spec, placement: spec.placement }, spec) &&
    meetsConstraints(node, spec.placement.constraints)
  );
}
