// Convergence: what must eventually be true once the faults have stopped and a majority is up. The managers
// agree, every node has its desired role, no node stays unknown (I-50), and every task is in its desired
// state (the liveness property of SwarmKit's TLA+ specification). The caller decides how long to wait, as it
// does for an election, whose length depends on random timeouts (I-26).
// Nodes that have left, whose disks were wiped or are locked, whose certificates have expired, or whose managers
// know no members, are ignored: only an operator can fix them.

import type { Swarm } from '../../cluster/swarm.ts';
import { canRemove } from '../../manager/membership/quorum.ts';
import { isConnected } from '../../manager/peers.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { Member } from '../../model/calls.ts';
import type { Node, Task } from '../../model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import type { Reader } from '../../store/reader.ts';
import { hashStore, reader } from '../../store/store.ts';
import { hasOvershot } from '../orchestration/duplicate-job-tasks.ts';
import { isRunnable, lacksAddress, lacksVolume, mayLoseVolume } from './runnable-tasks.ts';

/** Describes the first thing that has not converged, or returns undefined if the swarm has converged. */
export function findUnconverged(swarm: Swarm): string | undefined {
  const managers = swarm.managers();
  const leaders = managers.filter(([, { leadership }]) => leadership !== undefined);
  const [leader] = leaders;
  if (leader === undefined || leaders.length > 1) return `the leaders are [${leaders.map(([host]) => host)}]`;
  const state = reader(leader[1].store);
  return (
    findDisagreement(swarm, leader[1]) ??
    findStalledConnection(swarm) ??
    findWrongRole(swarm, state, leader[1]) ??
    findWrongTask(swarm, state, leader[1])
  );
}

/** Describes a connection between two running managers that waits for its next attempt (R-R232, R-R234). */
export function findStalledConnection(swarm: Swarm): string | undefined {
  for (const [host, manager] of swarm.managers()) {
    for (const { raftId, host: peer } of manager.members.values()) {
      if (!isConnected(manager, raftId) && swarm.managerOf(peer) !== undefined) {
        return `${host} has not reconnected to ${peer}`;
      }
    }
  }
  return undefined;
}

/** Whether so many members are permanently gone that no manager can become leader again. */
export function isQuorumLostForever(swarm: Swarm): boolean {
  if (swarm.leader() !== undefined) return false;
  const newest = swarm
    .managers()
    .map(([, manager]) => manager)
    .reduce<ManagerState | undefined>(
      (best, manager) =>
        best !== undefined && best.raft.log.committed >= manager.raft.log.committed ? best : manager,
      undefined,
    );
  if (newest === undefined) return swarm.machines.every(({ name }) => swarm.world.isUp(name));
  const members = [...newest.members.values()];
  return members.filter((member) => isFormerMember(swarm, member)).length * 2 >= members.length;
}

/**
 * A manager that has learned of its removal has deleted its data (R-R125), even if the others never learn of
 * the removal. A manager that knows no members cannot vote (R-R43).
 */
function isFormerMember(swarm: Swarm, member: Member): boolean {
  const memory = swarm.memoryOf(member.host);
  return (
    memory !== undefined && (memory.manager?.raft.id !== member.raftId || knowsNoMembers(memory.manager))
  );
}

/**
 * A manager that restarted before it received its first entries has no peer to ask for the leader's address. It
 * cannot answer a heartbeat, so the leader sends it no entries (R-R45).
 */
function knowsNoMembers(manager: ManagerState | undefined): boolean {
  return manager?.members.size === 0;
}

/** Whether the machine is up, but only an operator can make it work as this node again. */
function isGone(swarm: Swarm, { host, nodeId }: Pick<Member, 'host' | 'nodeId'>): boolean {
  const memory = swarm.memoryOf(host);
  return (
    memory !== undefined &&
    (memory.identity?.nodeId !== nodeId ||
      memory.locked !== undefined ||
      memory.expiredAt !== undefined ||
      knowsNoMembers(memory.manager))
  );
}

/** Like `isGone`, for a node record. A node that no machine ever described also counts as gone. */
export function isNodeGone(swarm: Swarm, { id, description }: Node): boolean {
  return description === undefined || isGone(swarm, { host: description.hostname, nodeId: id });
}

/**
 * Checks that every member is running with the leader's state and member list, and that no other machine runs
 * a manager.
 */
function findDisagreement(swarm: Swarm, leader: ManagerState): string | undefined {
  const managers = swarm.managers();
  for (const member of leader.members.values()) {
    const { raftId, host } = member;
    const manager = managers.find(([, { raft }]) => raft.id === raftId)?.[1];
    if (manager === undefined) {
      if (isGone(swarm, member)) continue;
      return `member ${raftId} on ${host} is not running`;
    }
    if (knowsNoMembers(manager)) continue;
    if (fingerprint(manager) !== fingerprint(leader)) return `${host} has a different state from the leader`;
  }
  const stray = managers.find(([, { raft }]) => !leader.members.has(raft.id));
  return stray && `${stray[0]} runs a manager but is not a Raft member`;
}

function fingerprint({ store, members }: ManagerState): string {
  const ids = [...members.keys()].sort((a, b) => a - b);
  return `${store.version} ${hashStore(store)} ${ids}`;
}

function findWrongRole(swarm: Swarm, state: Reader, leader: ManagerState): string | undefined {
  const members = [...leader.members.values()];
  const memberNodes = new Set(members.map(({ nodeId }) => nodeId));
  for (const node of state.list('node')) {
    const { id, role, spec, status } = node;
    if (isNodeGone(swarm, node)) {
      if (status.state === 'ready') return `node ${id} is ready, but no machine has its identity`;
      continue;
    }
    if (status.state === 'unknown') return `node ${id} is unknown`;
    // A member is not removed while the others would lose quorum without it (R-R131).
    const others = members.filter(({ nodeId }) => nodeId !== id).map((member) => !isGone(swarm, member));
    if (role !== spec.role && (spec.role === 'manager' || canRemove(others)))
      return `node ${id} is a ${role}, but its desired role is ${spec.role}`;
    if (role === 'worker' && memberNodes.has(id)) return `node ${id} is a worker but still a Raft member`;
    // A machine that is down may have left the swarm. It remains a manager until an operator demotes it.
    if (role === 'manager' && status.state === 'ready' && !memberNodes.has(id)) {
      return `node ${id} is a manager but not a Raft member`;
    }
  }
  return undefined;
}

function findWrongTask(swarm: Swarm, state: Reader, { leadership }: ManagerState): string | undefined {
  // These tasks are waiting for an address, possibly forever.
  const parked = leadership?.reactors?.allocator.parkedTasks;
  // These jobs may start new tasks forever (R-O134).
  const endless = new Set(
    state
      .list('service')
      .filter((service) => hasOvershot(state, service))
      .map(({ id }) => id),
  );
  const late = state
    .list('task')
    .find(
      (task) =>
        parked?.has(task.id) !== true && !endless.has(task.serviceId) && !hasConverged(swarm, state, task),
    );
  return (
    late && `task ${late.id} is ${taskStateName(late.status.state)}, not ${taskStateName(late.desiredState)}`
  );
}

/**
 * A pending task may stay pending forever, even if its desired state is shutdown (R-O9), and a task whose
 * image does not work may never run. The state of a task on a node that is down is unknown.
 */
function hasConverged(swarm: Swarm, state: Reader, task: Task): boolean {
  const { status, desiredState, nodeId } = task;
  const node = state.get('node', nodeId);
  if (nodeId !== '' && node?.status.state !== 'ready') return true;
  if (desiredState === TaskState.Remove) return false;
  if (isTerminal(status.state) || status.state === TaskState.Pending) return true;
  // A job's program may run for any length of time.
  if (desiredState === TaskState.Complete && status.state === TaskState.Running) return true;
  if ((task.slot === 0 && mayLoseVolume(task.spec)) || lacksVolume(state, task)) return true;
  return status.state === desiredState || !isRunnable(swarm, state, task.spec) || lacksAddress(state, task);
}
