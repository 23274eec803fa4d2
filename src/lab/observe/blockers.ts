// Diagnostics for waits: why a condition cannot become true without another command or fault, and what was
// missing at a timeout. Each function returns a reason, or undefined if it finds none.

import { listensAt } from '../../simulation/cluster/membership/listen.ts';
import { managerPortOf } from '../../simulation/cluster/ports.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import type { SwarmState } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import type { Member } from '../../simulation/model/calls.ts';
import { portOfAddress } from '../../simulation/model/networking/manager-port.ts';
import type { Service } from '../../simulation/model/objects.ts';
import type { NodeState, UpdateState } from '../../simulation/model/state.ts';
import { majority } from '../../simulation/raft/quorum.ts';

/** Caches the result of `compute` until the swarm changes. */
export function cachedUntilChange<R>(swarm: Swarm, compute: () => R): () => R {
  let last: { readonly changes: number; readonly found: R } | undefined;
  return () => {
    if (last?.changes !== swarm.changes) last = { changes: swarm.changes, found: compute() };
    return last.found;
  };
}

/**
 * Whether a member is running or starting. A new member counts for the quorum just before its manager starts.
 * A machine that has left and joined again is another member.
 */
export function isAbleToVote(swarm: SwarmState, member: Member): boolean {
  const host = machineOfMember(swarm, member);
  if (swarm.world.isPaused(host)) return false;
  const manager = swarm.managerOf(host);
  return manager === undefined
    ? swarm.memoryOf(host)?.joining?.certificate?.nodeId === member.nodeId
    : manager.raft.id === member.raftId;
}

/** Whether the link between two machines is cut in neither direction. */
export function areLinked(world: SwarmWorld, one: string, other: string): boolean {
  return !world.isCut(one, other) && !world.isCut(other, one);
}

/** Whether a machine can connect to the manager on another. */
export function reachesManager({ world }: SwarmState, from: string, to: string): boolean {
  return (
    from === to || (!world.isCut(from, to) && !world.isClosed(to, managerPortOf(world.stateOf(to)), from))
  );
}

/** How many members of a manager's Raft group, itself included, run and can exchange messages with it. */
export function countReachedMembers(swarm: SwarmState, host: string): number {
  return reachedMembers(swarm, host).length;
}

export function reachedMembers(swarm: SwarmState, host: string): readonly Member[] {
  const manager = swarm.managerOf(host);
  const self = manager?.members.get(manager.raft.id) ?? manager?.self;
  return [...(manager?.members.values() ?? [])].filter(
    (peer) => self && isAbleToVote(swarm, peer) && areInTouch(swarm, self, peer),
  );
}

/** The machine that runs a member. After a restore, it is not the one on which the member joined. */
export function machineOfMember(swarm: SwarmState, { host, raftId }: Member): string {
  if (swarm.managerOf(host)?.raft.id === raftId) return host;
  return swarm.allManagers().find(([, { raft }]) => raft.id === raftId)?.[0] ?? host;
}

/** Whether the address that Raft has for a member leads to its machine, and to the socket of its manager. */
export function isAtItsAddress(swarm: SwarmState, member: Member): boolean {
  const host = machineOfMember(swarm, member);
  const { addresses } = swarm.world;
  if (addresses.reach(member) !== host) return false;
  const { identity, joining } = swarm.memoryOf(host) ?? {};
  const node = identity ?? joining;
  return node === undefined || listensAt(addresses, host, node, portOfAddress(member.addr));
}

/** Whether two members can connect to each other. */
export function areInTouch(swarm: SwarmState, one: Member, other: Member): boolean {
  const reaches = (from: Member, to: Member): boolean =>
    isAtItsAddress(swarm, to) &&
    reachesManager(swarm, machineOfMember(swarm, from), machineOfMember(swarm, to));
  return one.raftId === other.raftId || (reaches(one, other) && reaches(other, one));
}

/**
 * Returns the blocker unless a fault or restart is scheduled, which may lift it. That test comes last,
 * because it reads every machine and waits call this function after every event.
 */
export function unlessScheduled(swarm: Swarm, blocker: string | undefined): string | undefined {
  return blocker === undefined || swarm.hasScheduledInputs ? undefined : blocker;
}

/** Why `has quorum` is false. A leader that is cut off or frozen cannot commit, long before it steps down. */
export function whyNoQuorum(swarm: SwarmState): string | undefined {
  const { world } = swarm;
  const leader = swarm.leader();
  if (leader === undefined) return 'there is no leader';
  if (world.isPaused(leader)) return `${leader} leads and is frozen`;
  const members = swarm.managerOf(leader)?.members.size ?? 0;
  const reached = countReachedMembers(swarm, leader);
  const needed = majority(members);
  if (reached >= needed) return undefined;
  return `${leader} leads and reaches ${reached} of ${members} managers, and ${needed} are needed`;
}

/** Why no leader can be elected: too few managers are running. */
export function leaderBlocker(swarm: Swarm): string | undefined {
  return unlessScheduled(swarm, managerShortage(swarm));
}

export function managerShortage(swarm: Swarm): string | undefined {
  let shortage: string | undefined;
  for (const [, { members }] of swarm.managers()) {
    let running = 0;
    for (const member of members.values()) if (isAbleToVote(swarm, member)) running += 1;
    const needed = majority(members.size);
    if (running >= needed) return undefined;
    shortage ??= `${running} of ${members.size} managers ${running === 1 ? 'runs' : 'run'}, and ${needed} are needed`;
  }
  return shortage ?? 'no manager runs';
}

/**
 * Whether a manager may still start or stop by itself: a node adopts a new role some time after it is stored
 * (R-R128, R-R134).
 */
export function areRolesChanging(swarm: Swarm): boolean {
  return swarm.hasScheduledInputs || (leaderBlocker(swarm) === undefined && hasPendingRole(swarm));
}

/** Whether a running machine is joining, or has yet to take the role that it was given. */
export function hasPendingRole(swarm: Swarm): boolean {
  const state = swarm.state();
  return swarm.machines.some(({ name }) => {
    const memory = swarm.memoryOf(name);
    if (memory === undefined || memory.locked !== undefined || swarm.world.isPaused(name)) return false;
    if (isInOtherSwarm(swarm.world, name)) return false;
    if (memory.joining !== undefined) return true;
    const node = memory.identity && state?.get('node', memory.identity.nodeId);
    return (node?.spec.role === 'manager') !== (swarm.managerOf(name) !== undefined);
  });
}

/** Why a node cannot reach a state. */
export function nodeBlocker(swarm: Swarm, name: string, wanted: NodeState): string | undefined {
  const { world } = swarm;
  if (wanted === 'ready' && !world.isUp(name)) return unlessScheduled(swarm, `${name} is off`);
  if (wanted === 'ready' && world.isPaused(name)) return unlessScheduled(swarm, `${name} is frozen`);
  return leaderBlocker(swarm);
}

/** Why a paused update cannot reach a state: only a command resumes it. */
export function pausedUpdateBlocker({ updateStatus, spec }: Service, wanted: string): string | undefined {
  const now = updateStatus?.state;
  // If the rollback's failure action is `rollback`, it is paused only until its updater ends (R-O91).
  const paused =
    now === 'paused' || (now === 'rollback_paused' && spec.rollback?.failureAction !== 'rollback');
  return paused && now !== wanted ? `it is ${now}` : undefined;
}

/** Why a finished update cannot reach a state, unless another update starts. */
export function finishedUpdateBlocker(now: UpdateState | undefined, wanted: string): string | undefined {
  const over = now === 'completed' || now === 'rollback_completed';
  return over && now !== wanted ? `it is ${now}` : undefined;
}
