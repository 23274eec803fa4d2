// The states in which SwarmKit itself stays short of the desired state. The self-test accepts them. They never
// make a user's `all settled` hold: they only give the reason why it was not tested.
// Each has a plan that needs it, `test/tools/self-test/exemptions/NAME.json`. See docs/dev/self-test.md.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Difference, LedSwarm, Managers } from '../../../simulation/invariants/harness/convergence.ts';
import { hasOvershot } from '../../../simulation/invariants/orchestration/duplicate-job-tasks.ts';
import type { Update } from '../../../simulation/manager/orchestrator/update.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import { type CsiOperation, csiFails } from '../../../simulation/model/csi.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { behaviourOf } from '../../../simulation/model/images/image-behaviour.ts';
import type { Service, Task, Volume } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { eligibleNodesOf, shouldRun } from '../../observe/converged.ts';
import { isNeverPushed } from '../../observe/unpushed.ts';
import { mayFail } from './failing-tasks.ts';

export interface Exemption {
  readonly name: string;
  /** The rule in docs/rules from which the state follows. */
  readonly rule: string;
  /** Why the swarm stays as it is, for a user. */
  readonly reason: string;
  readonly allows: (difference: Difference) => boolean;
}

/** The first that allows a difference applies. */
export const exemptions: readonly Exemption[] = [
  {
    name: 'quorum-lost',
    rule: 'R-R143',
    reason: 'too few managers are left for a quorum, so the swarm cannot act until an operator restores it',
    allows: (it) => it.kind === 'leader' && isQuorumLost(it.swarm, it.managers),
  },
  {
    name: 'forced-split',
    rule: 'R-R150',
    reason: 'a manager has stayed in the cluster that --force-new-cluster replaced',
    allows: ({ swarm, managers }) => isSplitByForce(swarm, managers),
  },
  {
    name: 'manager-without-members',
    rule: 'R-R45',
    reason: 'the manager restarted before it received its first entries, and cannot answer the leader',
    allows: (it) =>
      (it.kind === 'manager' && knowsNoMembers(it.manager)) ||
      (it.kind === 'node' && knowsNoMembers(it.swarm.managerOf(it.node.description?.hostname ?? ''))),
  },
  {
    name: 'demoted-member',
    rule: 'R-R134',
    reason: 'a demoted manager has rejoined Raft with its old certificate, and stays an unreachable member',
    allows: (it) =>
      it.kind === 'node' &&
      it.node.status.state === 'ready' &&
      it.node.role === 'worker' &&
      it.node.spec.role === 'worker' &&
      [...it.leader.members.values()].some(({ nodeId }) => nodeId === it.node.id),
  },
  {
    name: 'stranded-worker',
    rule: 'R-R187',
    reason: 'none of the managers that the worker knows is a manager any more',
    allows: (it) => it.kind === 'node' && isStranded(it.swarm, it.node.description?.hostname ?? ''),
  },
  {
    name: 'swarm-node-stopped',
    rule: 'R-R154',
    reason: 'the node could not join the managers when its engine started, and Docker does not try again',
    allows: (it) =>
      it.kind === 'node' && it.swarm.memoryOf(it.node.description?.hostname ?? '')?.failure?.isFinal === true,
  },
  {
    name: 'endless-job',
    rule: 'R-O134',
    reason: 'the job has more tasks than completions, and Swarm starts new ones without end',
    allows: (it) => {
      if (it.kind === 'surplus tasks') return hasOvershot(it.state, it.service);
      if (it.kind !== 'task') return false;
      const job = it.state.get('service', it.task.serviceId);
      return job !== undefined && hasOvershot(it.state, job);
    },
  },
  {
    name: 'failures-not-kept',
    rule: 'R-O26',
    reason: 'the task may keep failing, but the task history limit is too low to show it',
    allows: (it) => it.kind === 'task' && historyLimitOf(it) < 3 && mayFail(it, it.task.spec),
  },
  {
    name: 'node-without-address',
    rule: 'R-A53',
    reason: 'a network ran out of addresses before the node of a task got one',
    allows: blockedTask(({ state }, { nodeId, networks }) => {
      const attachments = state.get('node', nodeId)?.attachments;
      return networks.some(({ networkId }) => attachments?.every((on) => on.networkId !== networkId));
    }),
  },
  {
    name: 'volume-not-published',
    rule: 'R-S44',
    reason: 'the scheduler has unpublished or deleted a cluster volume that a task needs',
    allows: blockedByVolume(
      (volume, { nodeId }) =>
        !volume?.publish.some((on) => on.nodeId === nodeId && !on.state.endsWith('unpublish')),
    ),
  },
  {
    name: 'volume-plugin-fails',
    rule: 'R-S46',
    reason: 'a task waits for a cluster volume whose plugin keeps failing',
    allows: blockedByVolume((volume) =>
      blockingOperations.some((name) => volume && csiFails(volume.spec, name)),
    ),
  },
  {
    name: 'stale-volume-availability',
    rule: 'R-S41',
    reason: 'the scheduler uses the availability that a cluster volume had when it first saw it',
    allows: (it) =>
      it.kind === 'unscheduled task' &&
      it.task.spec.container.mounts.some(({ type }) => type === 'cluster') &&
      [...(it.leader.leadership?.reactors?.scheduler.volumes.values() ?? [])].some(
        ({ volume }) => volume.spec.availability !== 'active',
      ),
  },
  {
    name: 'outdated-pending-task',
    rule: 'R-S38',
    reason: "the scheduler drops a pending task that is older than its service's spec, until the next leader",
    allows: (it) => {
      if (it.kind !== 'unscheduled task' || it.task.nodeId !== '') return false;
      const service = it.state.get('service', it.task.serviceId);
      // A rollback restores the task's spec, but the scheduler has already dropped the task.
      return (
        service?.specVersion !== it.task.specVersion ||
        service?.updateStatus?.state.startsWith('rollback') === true
      );
    },
  },
  {
    name: 'global-task-reaped',
    rule: 'R-O54',
    reason:
      'the reaper deleted a failed task before its restart, and the global orchestrator ignores deletions',
    allows: (it) =>
      it.kind === 'missing tasks' &&
      it.service.spec.mode.kind === 'global' &&
      (historyLimitOf(it) === 0 || (historyLimitOf(it) === 1 && hasLostRejectedTasks(it, it.service))),
  },
  {
    name: 'duplicates-stopped',
    rule: 'R-O135',
    reason:
      'both tasks of a node were stopped as duplicates, in an update that was sent twice and never ends',
    allows: (it) =>
      it.kind === 'missing tasks' && isUpdateRepeated(it.service) && hasLostDuplicates(it, it.service),
  },
  {
    name: 'repeated-update',
    rule: 'R-O105',
    reason: 'an update that was sent twice never ends, and leaves the old task beside the new one',
    allows: (it) => it.kind === 'surplus tasks' && isUpdateRepeated(it.service),
  },
  {
    name: 'empty-rollback',
    rule: 'R-O56',
    reason: 'a rollback that finds no task to update never ends',
    allows: (it) => {
      if (it.kind !== 'update') return false;
      const { id, spec, updateStatus } = it.service;
      // Nodes that join later get a global service's tasks without the updater (O-E66).
      const isIdle = spec.mode.kind === 'global' && updaterOf(it, it.service) === undefined;
      return (
        !it.state.tasksOfService(id).some(shouldRun) || (isIdle && updateStatus?.state === 'rollback_started')
      );
    },
  },
  {
    name: 'leftover-tasks',
    rule: 'R-O96',
    reason: 'the updater exited too late for a second update to stop the extra tasks',
    allows: (it) => {
      if (it.kind !== 'surplus tasks') return false;
      const harm = it.swarm.world.races.lastHarm('leftover-tasks', it.service.spec.name);
      return (
        harm !== undefined && it.service.updateStatus !== undefined && updaterOf(it, it.service) === undefined
      );
    },
  },
  {
    name: 'updated-task-lost',
    rule: 'R-O80',
    reason: 'the updater waits for a task that was deleted or stopped, or lost its node, before it ran',
    allows: (it) =>
      // A second, short update has no status of its own (R-O96). With start-first, the old task shows that it waits.
      (it.kind === 'update' || it.kind === 'surplus tasks') &&
      [...(updaterOf(it, it.service)?.lanes.values() ?? [])].some(({ phase, taskId }) => {
        const task = it.state.get('task', taskId);
        const isLost =
          task === undefined ||
          task.status.state <= TaskState.Pending ||
          it.state.get('node', task.nodeId)?.status.state !== 'ready';
        return phase === 'starting' && isLost;
      }),
  },
];

/** Allows a task that cannot start, and the update that waits for it. */
function blockedTask(isBlocked: (led: LedSwarm, task: Task) => boolean): Exemption['allows'] {
  return (it) => {
    const waits = (task: Task): boolean =>
      it.kind !== 'leader' && task.status.state < TaskState.Running && isBlocked(it, task);
    if (it.kind === 'update') return it.state.tasksOfService(it.service.id).some(waits);
    return (it.kind === 'task' || it.kind === 'unscheduled task') && waits(it.task);
  };
}

function blockedByVolume(blocks: (volume: Volume | undefined, task: Task) => boolean): Exemption['allows'] {
  return blockedTask(({ state }, task) =>
    (task.volumes ?? []).some(({ volumeId }) => blocks(state.get('volume', volumeId), task)),
  );
}

/** An unpublish that fails also holds up the volume's other nodes. */
const blockingOperations: readonly CsiOperation[] = ['publish', 'stage', 'unpublish'];

/** Whether so many members are permanently gone that none of these managers can become leader again. */
function isQuorumLost(swarm: Swarm, managers: Managers): boolean {
  const all = managers.map(([, manager]) => manager);
  if (all.some(({ leadership }) => leadership !== undefined)) return false;
  const [newest] = all.toSorted((a, b) => b.raft.log.committed - a.raft.log.committed);
  if (newest === undefined) return swarm.machines.every(({ name }) => swarm.world.isUp(name));
  // A manager that has learned of its removal has deleted its data, even if the others never learn of it.
  const gone = [...newest.members.values()].filter(({ host, raftId }) => {
    const memory = swarm.memoryOf(host);
    return memory !== undefined && (memory.manager?.raft.id !== raftId || knowsNoMembers(memory.manager));
  });
  return gone.length * 2 >= newest.members.size;
}

/** Such a manager has no peer to ask for the leader's address, and cannot vote (R-R43). */
function knowsNoMembers(manager: ManagerState | undefined): boolean {
  return manager?.members.size === 0;
}

/**
 * `--force-new-cluster` removes only the members that it knows. One that has just joined stays in the old cluster.
 * So does one that has already removed the leader, or has no log yet: it sends the leader nothing, and never learns of its own removal.
 */
function isSplitByForce(swarm: Swarm, managers: Managers): boolean {
  const leader = managers.find(([, { leadership }]) => leadership !== undefined)?.[1];
  return (
    leader !== undefined &&
    managers.some(
      ([, { raft, removed }]) =>
        !leader.members.has(raft.id) &&
        (!leader.removed.has(raft.id) ||
          removed.has(leader.raft.id) ||
          raft.configuration.voters.length === 0),
    ) &&
    swarm.world.journal.some(
      ({ input }) =>
        input.kind === 'command' && input.body.kind === 'node.init' && input.body.forceNewCluster,
    )
  );
}

/** A worker knows only the managers of its last session. */
function isStranded(swarm: Swarm, host: string): boolean {
  const memory = swarm.memoryOf(host);
  if (memory?.agent === undefined || memory.manager !== undefined) return false;
  return [...memory.agent.remotes.keys()].every((remote) => swarm.testedManagerOf(remote) === undefined);
}

/** Infinity if all tasks are kept. */
function historyLimitOf({ state }: LedSwarm): number {
  const limit = state.list('cluster')[0]?.spec.taskHistoryLimit ?? -1;
  return limit < 0 ? Number.POSITIVE_INFINITY : limit;
}

/** Whether each node without a task of a global service cannot pull its image, and has kept an earlier task (O-E119). */
function hasLostRejectedTasks({ swarm, state }: LedSwarm, service: Service): boolean {
  const tasks = state.tasksOfService(service.id);
  const cannotPull = (host: string): boolean => {
    const config = swarm.world.configOf(host);
    if (config.role !== 'node') return false;
    const { image } = service.spec.task.container;
    const { pull } = behaviourOf(config.images, host, image);
    return (pull !== undefined && pull.kind !== 'time') || isNeverPushed(swarm.world, image);
  };
  return eligibleNodesOf(state, service).every(({ id, spec, description }) => {
    const own = tasks.filter(({ nodeId }) => nodeId === id);
    if (spec.availability === 'pause' || own.some(shouldRun)) return true;
    return (
      own.length > 0 && swarm.machines.some(({ name }) => name === description?.hostname && cannotPull(name))
    );
  });
}

/** The second update resets the status of the first (R-O93). */
function isUpdateRepeated({ updateStatus, spec, previousSpec }: Service): boolean {
  return updateStatus === undefined && equalData(spec, previousSpec);
}

/** Whether each node without a task of a global service has one of the current spec that was stopped. */
function hasLostDuplicates({ state }: LedSwarm, service: Service): boolean {
  const isStopped = ({ status, spec }: Task): boolean =>
    status.state === TaskState.Shutdown && equalData(spec, service.spec.task);
  const tasks = state.tasksOfService(service.id).filter((task) => shouldRun(task) || isStopped(task));
  return (
    service.spec.mode.kind === 'global' &&
    eligibleNodesOf(state, service).every(
      ({ id, spec }) => tasks.some(({ nodeId }) => nodeId === id) || spec.availability === 'pause',
    )
  );
}

function updaterOf({ leader }: LedSwarm, { id, spec }: Service): Update | undefined {
  return leader.leadership?.reactors?.[
    spec.mode.kind === 'global' ? 'global' : 'replicated'
  ].updates.active.get(id);
}
