// How far the updates of a swarm have come. runner/updates.sh measures the same on the real swarm.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';

export interface UpdateProgress {
  readonly service: string;
  /** To create a task is one step, and to start it another. */
  readonly step: number;
  /** When it came to that step, in microseconds since faults began. */
  readonly since: number;
  /** The machine of each new task that does not run yet, and of each old one that is to stop. */
  readonly starting: readonly string[];
  readonly stopping: readonly string[];
}

/** @param before the result of the previous call */
export function updatesIn(
  swarm: Swarm,
  time: number,
  before: readonly UpdateProgress[],
): readonly UpdateProgress[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const machineOf = ({ nodeId }: Task): string => state.get('node', nodeId)?.description?.hostname ?? '';
  return state.list('service').flatMap(({ id, spec: { name: service }, updateStatus }) => {
    if (updateStatus?.state !== 'updating' && updateStatus?.state !== 'rollback_started') return [];
    const tasks = state.tasksOfService(id);
    const created = tasks.filter(({ meta }) => meta.createdAt >= (updateStatus.startedAt ?? 0));
    const starting = created.filter(({ status }) => status.state < TaskState.Running).map(machineOf);
    const stopping = tasks
      .filter(
        ({ desiredState, status }) =>
          desiredState === TaskState.Shutdown && status.state === TaskState.Running,
      )
      .map(machineOf);
    const step = 2 * created.length - starting.length;
    const since = before.find((each) => each.service === service && each.step === step)?.since ?? time;
    return step === 0 ? [] : { service, step, since, starting, stopping };
  });
}
