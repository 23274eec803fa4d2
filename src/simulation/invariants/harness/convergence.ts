// Convergence of the managers and nodes: what must eventually be true once the faults have stopped and a
// majority is up. The managers agree, and every node is ready and has its desired role (I-50). The caller
// decides how long to wait, as it does for an election, whose length depends on random timeouts (I-26).
// Nodes that have left, whose disks were wiped or are locked, or whose certificates have expired are ignored:
// only an operator can fix them.

import { identityFile, identityIn } from '../../cluster/membership/identity.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import { isInOtherSwarm } from '../../cluster/swarm-under-test.ts';
import { canRemove } from '../../manager/membership/quorum.ts';
import { isConnected } from '../../manager/peers.ts';
import { blacklistOf } from '../../manager/router.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { Member } from '../../model/calls.ts';
import type { Node, Service, Task } from '../../model/objects.ts';
import { readFile } from '../../sim/disk.ts';
import type { Reader } from '../../store/reader.ts';
import { hashStore, reader } from '../../store/store.ts';

/** The running managers of one swarm, by host. */
export type Managers = ReturnType<Swarm['managers']>;

/** A swarm with exactly one leader. The machines of a world can form several swarms. */
export interface LedSwarm {
  readonly swarm: Swarm;
  readonly managers: Managers;
  readonly leader: ManagerState;
  /** The leader's store. */
  readonly state: Reader;
}

/** A way in which a swarm differs from its desired state, with the manager, node, task or service concerned. */
export type Difference = { readonly text: string } & (
  | ({ readonly kind: 'leader' } & Pick<LedSwarm, 'swarm' | 'managers'>)
  | (LedSwarm &
      (
        | { readonly kind: 'manager'; readonly manager: ManagerState }
        | { readonly kind: 'node'; readonly node: Node }
        | { readonly kind: 'task' | 'unscheduled task'; readonly task: Task }
        | { readonly kind: 'missing tasks' | 'surplus tasks' | 'update'; readonly service: Service }
        | { readonly kind: 'other' }
      ))
);

/**
 * Yields each way in which the swarm has not converged yet.
 * @param ofWorkload finds the differences in the swarm's services, tasks and containers
 */
export function* differencesOf(
  swarm: Swarm,
  ofWorkload: (led: LedSwarm) => Iterable<Difference>,
): Generator<Difference> {
  const running = swarm.managers();
  // The manager of a removed node does not count, although it may keep running (R-R244).
  const removed = running.flatMap(([, manager]) => blacklistOf(manager));
  const managers = running.filter(([, { self }]) => !removed.includes(self.nodeId));
  const leaders = managers.filter(([, { leadership }]) => leadership !== undefined);
  const leader = leaders[0]?.[1];
  if (leader !== undefined && leaders.length === 1) {
    const led = { swarm, managers, leader, state: reader(leader.store) };
    yield* ofManagers(led);
    yield* ofNodes(led);
    yield* ofWorkload(led);
  } else if (managers.length > 0 || swarm.allManagers().length === running.length) {
    const hosts = leaders.map(([host]) => host).join(' and ');
    yield { kind: 'leader', swarm, managers, text: leader ? `${hosts} lead` : 'there is no leader' };
  }
  const host = findUnmanaged(swarm);
  if (host !== undefined)
    yield { kind: 'leader', swarm, managers: [], text: `no manager runs in the swarm of ${host}` };
}

/** Finds a machine with an identity in this swarm that no running manager lists, either as a node or as removed. */
function findUnmanaged(swarm: Swarm): string | undefined {
  const states = swarm.managers().map(([, { store }]) => reader(store));
  const isKnown = (id: string): boolean =>
    states.some(
      (state) =>
        state.get('node', id) ?? state.list('cluster').some(({ blacklist }) => blacklist.includes(id)),
    );
  return swarm.machines.find(({ name }) => {
    const identity = identityIn(readFile(swarm.world.diskStateOf(name), identityFile));
    return identity !== undefined && !isInOtherSwarm(swarm.world, name) && !isKnown(identity.nodeId);
  })?.name;
}

/** Yields a difference unless every Raft member runs with the leader's state and members, and no other manager runs. */
function* ofManagers(led: LedSwarm): Generator<Difference> {
  const { swarm, managers, leader } = led;
  for (const member of leader.members.values()) {
    const { raftId, host } = member;
    const manager = managers.find(([, { raft }]) => raft.id === raftId)?.[1];
    if (manager === undefined) {
      // `checkNode` reports a member that is a worker.
      if (!isGone(swarm, member) && !isWorker(led.state, member))
        yield { ...led, kind: 'other', text: `member ${raftId} on ${host} is not running` };
    } else if (fingerprint(manager) !== fingerprint(leader))
      yield { ...led, kind: 'manager', manager, text: `${host} has a different state from the leader` };
  }
  const stray = managers.find(([, { raft }]) => !leader.members.has(raft.id));
  const text = stray
    ? `${stray[0]} runs a manager but is not a Raft member`
    : findStalledConnection(managers);
  if (text !== undefined) yield { ...led, kind: 'other', text };
}

function fingerprint({ store, members }: ManagerState): string {
  const ids = [...members.keys()].sort((a, b) => a - b);
  return `${store.version} ${hashStore(store)} ${ids}`;
}

/** Describes a connection between two running managers that waits for its next attempt (R-R232, R-R234). */
function findStalledConnection(managers: Managers): string | undefined {
  for (const [host, manager] of managers) {
    for (const { raftId, host: peer } of manager.members.values()) {
      if (!isConnected(manager, raftId) && managers.some(([other]) => other === peer))
        return `${host} has not reconnected to ${peer}`;
    }
  }
  return undefined;
}

function* ofNodes(led: LedSwarm): Generator<Difference> {
  for (const node of led.state.list('node')) {
    const problem = checkNode(led, node);
    if (problem !== undefined)
      yield { ...led, kind: 'node', node, text: `node ${node.description?.hostname ?? node.id} ${problem}` };
  }
}

function checkNode({ swarm, leader, state }: LedSwarm, node: Node): string | undefined {
  const { id, description, role, spec, status } = node;
  if (description === undefined || isGone(swarm, { host: description.hostname, nodeId: id }))
    return status.state === 'ready' ? 'is ready, but no machine has its identity' : undefined;
  const members = [...leader.members.values()];
  // A member is not removed while the others would lose quorum without it (R-R131).
  const others = members
    .filter(({ nodeId }) => nodeId !== id)
    .map(
      (member) =>
        !isGone(swarm, member) &&
        !isWorker(state, member) &&
        swarm.managerOf(member.host)?.members.size !== 0,
    );
  const isMember = others.length < members.length;
  if (status.state !== 'ready') return `is ${status.state}`;
  if (role !== spec.role && (spec.role === 'manager' || canRemove(others)))
    return `is a ${role}, but its desired role is ${spec.role}`;
  if (role === 'worker' && isMember) return 'is a worker but still a Raft member';
  return role === 'manager' && !isMember ? 'is a manager but not a Raft member' : undefined;
}

/** Whether a Raft member's node is a worker. A demoted node can rejoin Raft, and then stops its manager (R-R134). */
function isWorker(state: Reader, { nodeId }: Member): boolean {
  return state.get('node', nodeId)?.role === 'worker';
}

/** Whether the machine is up, but only an operator can make it work as this node again. */
function isGone(swarm: Swarm, { host, nodeId }: Pick<Member, 'host' | 'nodeId'>): boolean {
  const memory = swarm.memoryOf(host);
  return (
    memory !== undefined &&
    (memory.identity?.nodeId !== nodeId || memory.locked !== undefined || memory.expiredAt !== undefined)
  );
}
