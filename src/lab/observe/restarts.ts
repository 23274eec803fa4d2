// The reboots, engine restarts and stops that a wait has to sit out. The managers notice them late or never, so by
// their records a node is ready, and a service has converged, while its machine is going down.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import type { Node } from '../../simulation/model/objects.ts';
import type { NodeState } from '../../simulation/model/state.ts';
import { shouldRun } from './converged.ts';

/** Says which restart is still in progress; undefined if none is. Call it after every event of one wait. */
export type PendingRestart = () => string | undefined;

export const noRestart: PendingRestart = () => undefined;

/** For a wait until a node has this state. */
export function restartOfNode(swarm: Swarm, machine: string, wanted: NodeState): PendingRestart {
  if (wanted !== 'ready') return noRestart;
  // The record of a node that is down changes only when it is back.
  const nodes = nodesOn(swarm, machine);
  if (nodes.length > 0 && nodes.every(({ status }) => status.state === 'down')) return noRestart;
  const isBooting = () => !swarm.world.isUp(machine) && swarm.hasScheduledInputs;
  return () =>
    isGoingDown(swarm, machine) || isBooting() || isStarting(swarm, machine)
      ? restartText(machine)
      : undefined;
}

/** For a wait until a service has converged. @param service default: all, which every machine concerns */
export function restartUnder(swarm: Swarm, service: string | undefined): PendingRestart {
  const away = new Set<string>();
  let inputs = -1;
  return () => {
    // Only an input begins a shutdown, so most events need no look at every machine.
    const { journal, now } = swarm.world;
    if (journal.length !== inputs || journal.at(-1)?.at === now)
      for (const { name } of swarm.machines) if (isGoingDown(swarm, name)) away.add(name);
    inputs = journal.length;
    for (const machine of away) {
      if (!isGoingDown(swarm, machine) && !isStarting(swarm, machine)) away.delete(machine);
      else if (service === undefined || shouldRunOn(swarm, service, machine)) return restartText(machine);
    }
    return undefined;
  };
}

function restartText(machine: string): string {
  return `the engine of ${machine} is still stopping or starting`;
}

/** Whether its engine is stopping, or has stopped and will start by itself. A frozen machine does neither. */
function isGoingDown(swarm: Swarm, machine: string): boolean {
  if (swarm.world.isPaused(machine)) return false;
  return swarm.memoryOf(machine)?.shutdown !== undefined || swarm.world.willRestart(machine);
}

/** An engine starts until it has a session with a manager, or gives up waiting for one. */
function isStarting(swarm: Swarm, machine: string): boolean {
  return swarm.memoryOf(machine)?.startup !== undefined && !swarm.world.isPaused(machine);
}

function nodesOn(swarm: Swarm, machine: string): readonly Node[] {
  return (swarm.state()?.list('node') ?? []).filter(({ description }) => description?.hostname === machine);
}

/** A global service returns to a machine. Any other has left it once its tasks are replaced. */
function shouldRunOn(swarm: Swarm, name: string, machine: string): boolean {
  const state = swarm.state();
  const service = state?.findByName('service', name);
  if (state === undefined || service === undefined) return false;
  const { mode, task } = service.spec;
  return nodesOn(swarm, machine).some((node) => {
    if (mode.kind === 'global')
      return node.spec.availability === 'active' && meetsConstraints(task.placement.constraints, node);
    return state.tasksOfService(service.id).some((each) => each.nodeId === node.id && shouldRun(each));
  });
}
