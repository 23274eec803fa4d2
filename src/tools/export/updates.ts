// How far the updates of a swarm have come. runner/updates.sh measures the same on the real swarm.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';

export interface UpdateProgress {
  readonly service: string;
  /** Which of the service's updates since faults began it is, from 1. */
  readonly round: number;
  /** To create a task is one step, and to start it another. */
  readonly step: number;
  /** When it came to that step, in microseconds since faults began. */
  readonly since: number;
  /** The machine of each new task that does not run yet, and of each old one that is to stop. */
  readonly starting: readonly string[];
  readonly stopping: readonly string[];
}

/** @returns a function to call often from now on */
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
