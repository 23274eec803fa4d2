// An update converges on the newest spec (R-O104), follows its update order (R-O79), and skips tasks that
// already meet changed constraints (R-O14). It waits for its delay after each slot (R-O78), and monitors the
// last tasks before it completes (R-O94).

import { equalData } from '../model/equal.ts';
import type { Task } from '../model/objects.ts';
import type { Reader } from '../store/reader.ts';
import type { Invariant } from './invariant.ts';
import { meets } from './obstacles.ts';
import { created, isWanted, stopped } from './places.ts';
import { type Rollout, Rollouts } from './rollouts.ts';

export const updatesKeepTheirPace: Invariant = {
  name: 'an update replaces what is out of date, in its order and with its delay, and watches before it completes',
  watch: (assert) => ({
    office(leader) {
      if (!leader.fresh) return {};
      const { state, parts } = leader;
      const rollouts = new Rollouts(leader);

      function checkReplacement(
        { serviceId, config, busy }: Rollout,
        task: Task,
        slot: readonly Task[],
        stops: readonly Task[],
      ): void {
        assert(
          config.order === 'stop-first' || stops.length === 0,
          () => `task ${stops[0]?.id} is stopped before task ${task.id} runs`,
        );
        const keepable = slot.find((old) => isWanted(old) && canKeep(state, old, task));
        assert(
          keepable === undefined,
          () => `task ${keepable?.id} is replaced, but already meets the new constraints`,
        );
        if (config.parallelism === 0 || !leader.steady || busy.size < config.parallelism) return;
        for (const newTask of busy)
          if (newTask.upAt !== undefined && leader.now >= newTask.upAt + config.delay) busy.delete(newTask);
        assert(
          busy.size < config.parallelism,
          () =>
            `service ${serviceId} begins another slot while ${busy.size} are starting or in their update delay`,
        );
      }

      function checkCompletion({ serviceId, config, lastWatch, made }: Rollout): void {
        for (const [id, { upAt = leader.now, endedAt, old }] of made) {
          const monitored = leader.now - upAt - config.delay;
          assert(
            !leader.steady || monitored >= lastWatch,
            () => `the update of service ${serviceId} is complete ${monitored} us after its last slot`,
          );
          const leftover = old.flatMap((task) => state.get('task', task.id) ?? []).find(isWanted);
          assert(
            leftover === undefined || endedAt !== undefined,
            () => `task ${leftover?.id} is still meant to run after task ${id} replaced it`,
          );
        }
      }

      return {
        applied: (write) => rollouts.follow(write),
        proposed(write) {
          const rollout = rollouts.of(write);
          if (rollout === undefined) return;
          const { job, actions } = write;
          if (job.kind === 'complete' && !rollout.hasFailed) checkCompletion(rollout);
          if (job.kind !== 'update slot') return;
          const slot = rollout.updater.slots[job.lane] ?? [];
          for (const task of created(actions)) checkReplacement(rollout, task, slot, stopped(actions));
        },
        settled() {
          for (const [id, { service }] of parts.replicated.updates.active) {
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
    meets(node, spec.placement.constraints)
  );
}
