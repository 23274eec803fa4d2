// Measures the progress of rolling updates, so that an exported test can inject a fault at the same step of an update.
// runner/updates.sh measures the same on the real swarm.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';

export interface UpdateProgress {
  readonly service: string;
  /** The number of this update among the service's updates since faults began, from 1. */
  readonly round: number;
  /** How many steps the update has made. Creating a task is one step, and starting it is another. */
  readonly step: number;
  /** When the update reached that step, in microseconds since faults began. */
  readonly since: number;
  /** The machine of each new task that does not run yet, and of each old one that is to stop. */
  readonly starting: readonly string[];
  readonly stopping: readonly string[];
}

/** @returns a function that samples the updates in progress. Call it often, because it dates the steps */
export function followUpdates(swarm: Swarm): () => readonly UpdateProgress[] {
  const began = swarm.world.now;
  const seen = new Map<string, CurrentUpdate & UpdateProgress>();
  return () =>
    updatesIn(swarm).map((update) => {
      const before = seen.get(update.service);
      const isSame = before?.startedAt === update.startedAt;
      const since = isSame && before.step === update.step ? before.since : swarm.world.now - began;
      const progress = { ...update, round: (before?.round ?? 0) + Number(!isSame), since };
      seen.set(update.service, progress);
      return progress;
    });
}

type CurrentUpdate = Omit<UpdateProgress, 'round' | 'since'> & { readonly startedAt: number };

function updatesIn(swarm: Swarm): readonly CurrentUpdate[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const machineOf = ({ nodeId }: Task): string => state.get('node', nodeId)?.description?.hostname ?? '';
  return state.list('service').flatMap(({ id, spec: { name: service }, updateStatus }) => {
    if (updateStatus?.state !== 'updating' && updateStatus?.state !== 'rollback_started') return [];
    const { startedAt = 0 } = updateStatus;
    const tasks = state.tasksOfService(id);
    const created = tasks.filter(({ meta }) => meta.createdAt >= startedAt);
    const starting = created.filter(({ status }) => status.state < TaskState.Running).map(machineOf);
    const stopping = tasks
      .filter(
        ({ desiredState, status }) =>
          desiredState === TaskState.Shutdown && status.state === TaskState.Running,
      )
      .map(machineOf);
    const step = 2 * created.length - starting.length;
    return step === 0 ? [] : { service, step, startedAt, starting, stopping };
  });
}
