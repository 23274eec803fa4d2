// A cluster volume is used as its availability, access mode and topology allow (R-S42), stays published on a
// node while a task needs it there (R-S30), and loses its tasks only when drained (R-O120). As in SwarmKit,
// tasks of global services do not count as its users (R-S44).

import { lookupLabel } from '../../model/labels.ts';
import type { Task, Volume } from '../../model/objects.ts';
import type { Mount } from '../../model/spec.ts';
import type { StoreEvent } from '../../store/event.ts';
import type { Reader } from '../../store/reader.ts';
import type { Invariant } from '../harness/invariant.ts';
import { updatedTasks } from '../orchestration/slots.ts';
import { tasksOccupying } from './assigned-tasks.ts';

export const clusterVolumes: Invariant = {
  id: 'scheduling/cluster-volumes',
  name: 'a cluster volume is used as its access mode allows, and stays published while it is needed',
  watch: (assert) => ({
    leadership({ state, manager, fullyObserved, components: { scheduler } }) {
      const drained = new Set(
        state
          .list('volume')
          .filter(isDrained)
          .map(({ id }) => id),
      );

      function checkSchedulerAction(action: StoreEvent): void {
        if (action.action !== 'update') return;
        if (action.kind === 'volume') {
          for (const [i, { nodeId, state: now }] of action.after.publish.entries()) {
            if (now === 'published' || action.before.publish[i]?.state !== 'published') continue;
            assert(
              usersOf(state, action.after).every((task) => task.nodeId !== nodeId),
              () => `volume ${action.id} is unpublished from node ${nodeId}, which uses it`,
            );
          }
        }
        if (action.kind !== 'task') return;
        const task = action.after;
        for (const volume of (task.volumes ?? []).flatMap(
          ({ volumeId }) => state.get('volume', volumeId) ?? [],
        )) {
          const violation = findViolation(state, volume, task);
          assert(
            violation === undefined,
            () => `task ${task.id} gets volume ${volume.id}, which ${violation}`,
          );
        }
      }

      return {
        proposed({ reactor, actions }) {
          if (reactor !== 'scheduler' || scheduler.volumes.size === 0) return;
          for (const { after: task } of updatedTasks(actions)) {
            if (!task.status.err.includes('CSI volume')) continue;
            const available = [...scheduler.volumes.values()].find(
              ({ volume }) => manager.store.tables.volume.has(volume.id) && isAlwaysAvailableTo(volume, task),
            );
            assert(
              available === undefined,
              () => `task ${task.id} waits for volume ${available?.volume.id}, which any task may read`,
            );
          }
        },
        applied({ reactor, actions }) {
          if (manager.store.tables.volume.size === 0) return;
          for (const action of actions) {
            if (action.kind === 'volume' && action.action !== 'remove' && isDrained(action.after))
              drained.add(action.id);
            if (reactor === 'scheduler') checkSchedulerAction(action);
          }
          if (reactor !== 'volumeEnforcer' || !fullyObserved) return;
          for (const { before } of updatedTasks(actions)) {
            const { id, volumes = [] } = before;
            assert(
              volumes.some(({ volumeId }) => drained.has(volumeId)),
              () => `task ${id} is rejected, but none of its volumes was drained`,
            );
          }
        },
      };
    },
  }),
};

function isDrained({ spec }: Volume): boolean {
  return spec.availability === 'drain';
}

function usersOf(state: Reader, { id, publish }: Volume): readonly Task[] {
  return publish
    .flatMap(({ nodeId }) => tasksOccupying(state, nodeId))
    .filter(({ slot, volumes = [] }) => slot > 0 && volumes.some(({ volumeId }) => volumeId === id));
}

function findViolation(state: Reader, volume: Volume, task: Task): string | undefined {
  const { availability, scope, sharing, driver } = volume.spec;
  if (availability !== 'active') return `has the availability ${availability}`;
  const others = usersOf(state, volume).filter(({ id }) => id !== task.id);
  if (scope === 'single' && others.some(({ nodeId }) => nodeId !== task.nodeId))
    return 'is in use on another node';
  if (sharing === 'none' && others.length > 0) return 'is in use by another task';
  const writes = (each: Task): boolean => mountOf(each, volume)?.readOnly === false;
  if (writes(task) && (sharing === 'readonly' || (sharing === 'onewriter' && others.some(writes))))
    return 'it may not write to';
  const topology = state
    .get('node', task.nodeId)
    ?.description?.csi?.find(({ plugin }) => plugin === driver)?.topology;
  const isAccessible =
    topology === undefined ||
    volume.accessible?.some((segments) =>
      segments.every(([key, value]) => lookupLabel(topology, key) === value),
    );
  return isAccessible === false ? 'its node cannot reach' : undefined;
}

/** Whether the task can use the volume regardless of what other tasks do. */
function isAlwaysAvailableTo(volume: Volume, task: Task): boolean {
  const { availability, scope, sharing } = volume.spec;
  const isEverywhere = availability === 'active' && scope === 'multi' && volume.accessible === undefined;
  return isEverywhere && sharing !== 'none' && mountOf(task, volume)?.readOnly === true;
}

function mountOf({ spec }: Task, volume: Volume): Mount | undefined {
  return spec.container.mounts.findLast(
    ({ type, source }) => type === 'cluster' && source === volume.spec.name,
  );
}
