// Determines which machines are unavailable to the swarm right now.
// It reads the state of the simulated machines and links, because the managers notice an outage only later.

import { isKilled } from '../../../simulation/cluster/daemon/shutdown.ts';
import { canCall } from '../../../simulation/cluster/ports.ts';
import type { SwarmState } from '../../../simulation/cluster/swarm-view.ts';
import type { Node } from '../../../simulation/model/objects.ts';
import { groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import type { Cause, Loss, MachineState, Outage } from './cause.ts';

/** Why a machine is unavailable. Undefined if it runs and can reach the leader. */
export function machineOutage(swarm: SwarmState, host: string): MachineState | undefined {
  const { world } = swarm;
  const memory = swarm.memoryOf(host);
  if (world.hasExited(host) || (memory !== undefined && isKilled(memory))) return 'stopped';
  if (!world.isUp(host)) return 'off';
  if (world.isPaused(host)) return 'frozen';
  if (memory?.locked !== undefined) return 'locked';
  if (memory?.failure !== undefined && memory.failure.error !== '') return 'failing';
  return reachesLeader(swarm, host) ? undefined : 'cut off';
}

/** The machine of a node; empty if it has none. */
export function hostOf({ world }: SwarmState, node: Node | undefined): string {
  const host = node?.description?.hostname ?? '';
  return world.hasHost(host) ? host : '';
}

/**
 * Returns the nodes that cannot take a task, grouped by the reason.
 * @param isForNewTask whether the task is not placed yet. A paused node keeps its tasks, but takes no new one.
 */
export function outagesOf(
  swarm: SwarmState,
  nodes: readonly Node[],
  isForNewTask = false,
): readonly Outage[] {
  const unavailable = [...new Set(nodes)].flatMap((node) => {
    const host = hostOf(swarm, node);
    const isInactive = isForNewTask && node.spec.availability !== 'active';
    const states = isInactive
      ? [
          availabilityOutage(node),
          hasSecondObstacle(swarm, node, nodes) ? machineOutage(swarm, host) : undefined,
        ]
      : [nodeOutage(swarm, node)];
    return states.flatMap((state) =>
      state === undefined
        ? []
        : {
            state,
            isBooting: state === 'off' && swarm.world.willRestart(host),
            machine: node.description?.hostname ?? node.id,
          },
    );
  });
  return groupsOf(unavailable, ({ state, isBooting }) => [state, isBooting]).map((group) => ({
    state: group[0].state,
    machines: group.map(({ machine }) => machine).sort(compareStrings),
    ...(group[0].isBooting && { isBooting: true }),
  }));
}

/**
 * Whether a drained or paused node's machine is also unavailable, and will not restart by itself. False if any allowed
 * node is active, because repairing that node's machine would be enough.
 * @param allowed the nodes that meet the constraints
 */
export function hasSecondObstacle(swarm: SwarmState, node: Node, allowed: readonly Node[]): boolean {
  const host = hostOf(swarm, node);
  return (
    host !== '' &&
    allowed.every(({ spec }) => spec.availability !== 'active') &&
    machineOutage(swarm, host) !== undefined &&
    !swarm.world.willRestart(host)
  );
}

function nodeOutage(swarm: SwarmState, node: Node): Outage['state'] | undefined {
  const host = hostOf(swarm, node);
  const isOutside = hasLeft(swarm, host, node.id) && swarm.memoryOf(host)?.identity === undefined;
  const down = isOutside ? 'left' : 'down';
  const recorded = node.status.state === 'down' ? down : availabilityOutage(node);
  // A drained node has lost its tasks, whatever has happened to its machine since.
  return host === '' || recorded === 'drained' ? recorded : (machineOutage(swarm, host) ?? recorded);
}

function availabilityOutage({ spec }: Node): Outage['state'] | undefined {
  if (spec.availability === 'active') return undefined;
  return spec.availability === 'drain' ? 'drained' : 'paused';
}

/** The distinct machines of the outages. */
export function machinesIn(outages: readonly Outage[]): readonly string[] {
  return [...new Set(outages.flatMap(({ machines }) => machines))];
}

/** Whether a machine can reach the leader, directly or through another manager. True if there is no leader. */
function reachesLeader(swarm: SwarmState, host: string): boolean {
  const { world } = swarm;
  const leader = swarm.leader();
  if (leader === undefined || host === leader) return true;
  // The agent on a manager uses the local manager, which needs a link to the leader in both directions.
  if (swarm.managerOf(host) !== undefined)
    return canCall(world, host, leader) && canCall(world, leader, host);
  return swarm
    .managers()
    .some(
      ([manager]) =>
        !world.isPaused(manager) && canCall(world, host, manager) && canCall(world, manager, leader),
    );
}

/** Whether a running machine no longer has this node ID. A locked machine cannot show its ID. */
export function hasLeft(swarm: SwarmState, host: string, nodeId: string): boolean {
  const memory = swarm.world.hasHost(host) ? swarm.memoryOf(host) : undefined;
  return memory !== undefined && memory.locked === undefined && memory.identity?.nodeId !== nodeId;
}

/** Marks the machines of an earlier cause that are back by now, so that they are named in the past tense. */
export function withPastLoss(swarm: SwarmState, cause: Cause): Cause {
  if (cause.kind !== 'shortfall') return cause;
  const present = outagesOf(swarm, swarm.state()?.list('node') ?? []);
  const lasts = ({ state, machines }: Outage): boolean =>
    present.some((each) => each.state === state && machines.every((name) => each.machines.includes(name)));
  const marked = (loss: Loss): Loss =>
    loss.kind === 'machine'
      ? { ...loss, outages: loss.outages.map((each) => (lasts(each) ? each : { ...each, isOver: true })) }
      : loss;
  const { loss, other } = cause;
  return {
    ...cause,
    ...(loss && { loss: marked(loss) }),
    other: other && { ...other, loss: marked(other.loss) },
  };
}
