// An update works towards the newest spec (R-O104), in its order (R-O79), and spares tasks that meet changed constraints (R-O14). It rests for its
// delay after each slot (R-O78), and watches the last tasks before it is complete (R-O94).

import { equalData } from '../model/equal.ts';
import type { Task } from '../model/objects.ts';
import type { Reader } from '../store/reader.ts';
import type { Invariant } from './invariant.ts';
import { meets } from './obstacles.ts';
import { created, isWanted, stopped } from './places.ts';
import { type Rollout, Rollouts } from './rollouts.ts';

export const updatesKeepTheirPace: Invariant = {
  name: 'an update replaces what is out of date, in its order and with its delay, and watches before it completes',
  watch: (hold) => ({
    office(office) {
      if (!office.fresh) return {};
      const { state, parts } = office;
      const rollouts = new Rollouts(office);

      function replaces(
        { serviceId, config, busy }: Rollout,
        task: Task,
        slot: readonly Task[],
        stops: readonly Task[],
      ): void {
        hold(
          config.order === 'stop-first' || stops.length === 0,
          () => `task ${stops[0]?.id} is stopped before task ${task.id} runs`,
        );
        const spared = slot.find((old) => isWanted(old) && maySpare(state, old, task));
        hold(spared === undefined, () => `task ${spared?.id} is replaced, and meets the new constraints`);
        if (config.parallelism === 0 || !office.steady || busy.size < config.parallelism) return;
        for (const made of busy)
          if (made.upAt !== undefined && office.now >= made.upAt + config.delay) busy.delete(made);
        hold(
          busy.size < config.parallelism,
          () => `service ${serviceId} begins another slot while ${busy.size} come up or rest`,
        );
      }

      function completes({ serviceId, config, lastWatch, made }: Rollout): void {
        for (const [id, { upAt = office.now, endedAt, old }] of made) {
          const watched = office.now - upAt - config.delay;
          hold(
            !office.steady || watched >= lastWatch,
            () => `the update of service ${serviceId} is complete ${watched} us after its last slot`,
          );
          const stays = old.flatMap((task) => state.get('task', task.id) ?? []).find(isWanted);
          hold(
            stays === undefined || endedAt !== undefined,
            () => `task ${stays?.id} stays beside task ${id}, which has replaced it`,
          );
        }
      }

      return {
        applied: (write) => rollouts.follow(write),
        proposed(write) {
          const rollout = rollouts.of(write);
          if (rollout === undefined) return;
          const { job, actions } = write;
          if (job.kind === 'complete' && !rollout.hasFailed) completes(rollout);
          if (job.kind !== 'update slot') return;
          const slot = rollout.updater.slots[job.lane] ?? [];
          for (const task of created(actions)) replaces(rollout, task, slot, stopped(actions));
        },
        settled() {
          for (const [id, { service }] of parts.replicated.updates.active) {
            hold(
              equalData(service.spec, state.get('service', id)?.spec),
              () => `service ${id} is updated to a spec that it no longer has`,
            );
          }
        },
      };
    },
  }),
};

/** Whether a task differs from its replacement in nothing but the placement, and has a node that fits. */
function maySpare(state: Reader, old: Task, { spec }: Task): boolean {
  const node = state.get('node', old.nodeId);
  return (
    node !== undefined &&
    !equalData(old.spec.placement, spec.placement) &&
    equalData({ ...old.spec, placement: spec.placement }, spec) &&
    meets(node, spec.placement.constraints)
  );
}
