// Groups the managers by the swarm that they belong to. A world can hold several swarms: after `docker swarm leave` and
// `init`, or when `--force-new-cluster` splits one.

import { managerPortOf } from '../../../simulation/cluster/ports.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { reader } from '../../../simulation/store/store.ts';
import { isAtItsAddress } from '../blockers.ts';

export interface RaftGroup {
  /** The leader, or else the manager with the newest state. */
  readonly source: ManagerState;
  readonly state: Reader;
  /** The leader's machine. Of two managers that believe they lead, it is the one with the higher term. */
  readonly leader: string | undefined;
  /** Its managers, by machine. */
  readonly managers: ReadonlyMap<string, ManagerState>;
}

type HostedManager = readonly [host: string, manager: ManagerState];

/** @param stopped the managers of powered-off machines, as read from their disks */
export function raftGroups(swarm: Swarm, stopped: readonly HostedManager[] = []): readonly RaftGroup[] {
  const groups: (RaftGroup & { readonly managers: Map<string, ManagerState> })[] = [];
  for (const [host, manager] of [
    ...swarm.allManagers().toSorted(newestFirst),
    ...stopped.toSorted(newestFirst),
  ]) {
    // A deposed leader stops its components only after its next write to disk.
    const leads =
      manager.leadership !== undefined && manager.raft.role === 'leader' && swarm.world.isUp(host);
    const { raftId, nodeId } = manager.self;
    // A manager that was removed and does not know it yet stays in its old group, unless it is a leader.
    const group =
      groups.find(({ source }) => source.members.get(raftId)?.nodeId === nodeId) ??
      groups.find(
        ({ source, state }) => !leads && (state.get('node', nodeId) ?? isSameCluster(source, manager)),
      );
    if (group !== undefined) group.managers.set(host, manager);
    else {
      const managers = new Map([[host, manager]]);
      groups.push({
        source: manager,
        state: reader(manager.store),
        leader: leads ? host : undefined,
        managers,
      });
    }
  }
  return groups;
}

function newestFirst([, a]: HostedManager, [, b]: HostedManager): number {
  return (b.leadership?.term ?? -1) - (a.leadership?.term ?? -1) || b.store.version - a.store.version;
}

function isSameCluster(a: ManagerState, b: ManagerState): boolean {
  const [cluster] = reader(a.store).list('cluster');
  return cluster !== undefined && reader(b.store).get('cluster', cluster.id) !== undefined;
}

/** How many members of a manager's Raft group run and are connected to `host`, itself included. */
export function reachableFrom(swarm: Swarm, host: string, manager: ManagerState): number {
  return reachableHosts(swarm, host, manager).length;
}

/** The machines of the members that `reachableFrom` counts. */
export function reachableHosts(swarm: Swarm, host: string, { members }: ManagerState): readonly string[] {
  const { world } = swarm;
  // A manager that was restored on another machine is still recorded with its old one.
  const ownId = swarm.managerOf(host)?.self.nodeId;
  const placed = [...members.values()].map((member) =>
    member.nodeId === ownId ? { ...member, host } : member,
  );
  const able = placed.filter(({ host: other, nodeId }) => {
    // A new member counts as running while it joins, shortly before its manager starts.
    const runs =
      swarm.managerOf(other)?.self.nodeId === nodeId ||
      swarm.memoryOf(other)?.joining?.certificate?.nodeId === nodeId;
    return runs && !world.isPaused(other);
  });
  if (!able.some((member) => member.host === host)) return [];
  const hasMoved = (name: string): boolean =>
    able.some((member) => member.host === name && !isAtItsAddress(swarm, member));
  const reaches = (from: string, to: string): boolean =>
    !world.isCut(from, to) && !world.isClosed(to, managerPortOf(world.stateOf(to)), from) && !hasMoved(to);
  return able
    .map((member) => member.host)
    .filter((other) => other === host || (reaches(host, other) && reaches(other, host)));
}

/** The number of managers that make a quorum in a manager's Raft group. */
export function majorityOf({ members }: ManagerState): number {
  return majority(members.size);
}

export function quorumOf(
  swarm: Swarm,
  { source, managers }: RaftGroup,
): { reachable: number; needed: number } {
  const reachable = Math.max(...[...managers.keys()].map((host) => reachableFrom(swarm, host, source)));
  // The first manager is in its own member list only after its first log entry.
  return { reachable: source.members.size === 0 ? 1 : reachable, needed: majorityOf(source) };
}
