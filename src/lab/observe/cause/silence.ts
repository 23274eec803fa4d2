// Finds "silent" managers, whose agents cannot report their tasks. A report that was forwarded to a lost leader has no
// timeout, and blocks all later reports (R-R243). The managers' records do not show this, so this file compares them
// with the state of the machines.

import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState } from '../../../simulation/model/state.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { Silence, UnreportedTask } from './cause.ts';
import { machineOutage } from './outages.ts';
import { machineOf, type ServiceScope } from './slots.ts';

/**
 * Returns the machine and its old leader if a stuck report keeps the machine silent. Undefined if the machine is also
 * unavailable or has no session, because the report is then not the only reason.
 */
export function silenceOf(swarm: SwarmState, machine: string): Silence | undefined {
  const agent = swarm.world.hasHost(machine) ? swarm.memoryOf(machine)?.agent : undefined;
  if (agent?.stuckReport === undefined || agent.session.phase !== 'open') return undefined;
  if (machineOutage(swarm, machine) !== undefined) return undefined;
  return { machine, oldLeader: agent.stuckReport.leader.host };
}

/** The first of the tasks that has started or ended on a silent manager, without the managers knowing. */
export function findUnreported(scope: ServiceScope, tasks: readonly Task[]): UnreportedTask | undefined {
  const { swarm, state } = scope;
  for (const task of tasks.flatMap(({ id }) => state.get('task', id) ?? [])) {
    const silence = silenceOf(swarm, machineOf(scope, task));
    if (silence === undefined) continue;
    const local = swarm.memoryOf(silence.machine)?.agent?.tasks.get(task.id)?.task.status.state;
    if (local === undefined || local < TaskState.Running || local <= task.status.state) continue;
    const name = taskName(task, silence.machine);
    return { kind: 'silent manager', ...silence, task, name, hasEnded: isTerminal(local) };
  }
  return undefined;
}
