// Whether containers run at this moment, which the managers learn only from later reports.

import type { SwarmWorld } from '../cluster/types.ts';

/** Whether a task's container runs on a machine. On a frozen machine nothing runs. */
export function runsOn(world: SwarmWorld, host: string, taskId: string): boolean {
  const state = world.stateOf(host);
  if (state?.role !== 'node' || world.isPaused(host)) return false;
  return state.agent?.containers.get(taskId)?.phase === 'running';
}

/** The number of tasks whose container runs, on all machines. */
export function countRunningTasks(world: SwarmWorld): number {
  let count = 0;
  for (const host of world.hostNames()) {
    const state = world.stateOf(host);
    if (state?.role !== 'node' || world.isPaused(host)) continue;
    for (const { taskId, phase } of state.daemon.containers.values()) {
      if (taskId !== '' && phase === 'running') count += 1;
    }
  }
  return count;
}
