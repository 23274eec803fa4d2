// Classifies the harm that a fault does to a service. The reports of all commands use the same names for the classes.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isUnusable, meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { shouldRun } from './converged.ts';

/** Worst first. A service that waits for its machine is down, and has kept its data. */
export const harms = ['data is lost', 'stays down', 'waits for its machine', 'down for a time'] as const;
export type Harm = (typeof harms)[number];

export function worstHarm(some: readonly (Harm | undefined)[]): Harm | undefined {
  return harms.find((harm) => some.includes(harm));
}

/** Predicts the harm to a service that is down now, assuming that no fault is repaired. */
export function outageHarm(swarm: Swarm, service: string): Harm {
  if (awaitedMachines(swarm, service).length > 0) return 'waits for its machine';
  const state = swarm.state();
  const tasks = state?.tasksOfService(state.findByName('service', service)?.id ?? '') ?? [];
  const failures = tasks.filter(
    ({ status }) => status.state === TaskState.Failed || status.state === TaskState.Rejected,
  );
  const isComing = tasks.some((task) => shouldRun(task) && task.nodeId !== '');
  return isComing && failures.length < restartLoop && swarm.leader() !== undefined
    ? 'down for a time'
    : 'stays down';
}

/** A service with this many failed tasks in its history is in a restart loop. */
const restartLoop = 3;

/** The machines that a service's constraints allow, if all of them are off, down or drained. Otherwise empty. */
export function awaitedMachines(swarm: Swarm, service: string): readonly string[] {
  const state = swarm.state();
  const constraints = state?.findByName('service', service)?.spec.task.placement.constraints ?? [];
  if (state === undefined || constraints.length === 0) return [];
  const allowed = state.list('node').filter((node) => meetsConstraints(constraints, node));
  const isOff = (host: string | undefined): boolean =>
    swarm.machines.some(({ name }) => name === host && !swarm.world.isUp(name));
  const areAway = allowed.every((node) => isUnusable(node) || isOff(node.description?.hostname));
  return areAway ? allowed.flatMap(({ description }) => description?.hostname ?? []) : [];
}
