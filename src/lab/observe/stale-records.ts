// Compares what a test has read from the managers' records with what really runs, and adds the caveat
// `stale-records` if they differ. The managers notice a fault only after a delay, and never while they lack a
// quorum.
//
// Each read implies claims about machines, and `differenceFrom` checks each claim against the simulated
// world. For example, a test crashes worker1 and at once asserts that `lab.running('web')` has 3 tasks. That
// read claims that the container of each listed task runs. The container on worker1 does not, so the
// assertion has passed by accident.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isInOtherSwarm } from '../../simulation/cluster/swarm-under-test.ts';
import { hasDaemon } from '../../simulation/faults/actions.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { countReachedMembers, leaderBlocker, reachesManager } from './blockers.ts';
import { shouldRun } from './converged.ts';
import type { NotSimulatedList } from './not-simulated.ts';
import { electableManagers } from './quiescence.ts';
import { runsOn } from './running.ts';
import type { NodeView, TaskView } from './views.ts';

export interface ReadingRun {
  readonly swarm: Swarm;
  readonly notSimulated: NotSimulatedList;
}

/** What a test has read, or has found to be true. */
export type Read = {
  /**
   * Set if the test allows for the time that the managers need to notice a fault, as a property with a limit
   * does. A difference then counts only while they have no quorum, because they cannot correct their records.
   */
  readonly allowsDelay?: boolean;
} & (
  | { readonly kind: 'tasks'; readonly service: string; readonly tasks: readonly TaskView[] }
  | { readonly kind: 'nodes'; readonly nodes: readonly Pick<NodeView, 'name' | 'status'>[] }
  | { readonly kind: 'containers'; readonly machine: string }
  | { readonly kind: 'converged'; readonly service: string | undefined }
  | { readonly kind: 'leader' | 'managers' }
);

/** What must be true of one machine for a read to be up to date. */
type Claim = { readonly machine: string; readonly service?: string } & (
  | { readonly that: 'task runs'; readonly task: string }
  | { readonly that: 'machine runs' | 'engine runs' | 'reaches the managers' | 'has a majority' }
);

export const staleRecords = { kind: 'simplification', id: 'stale-records', isIncidental: true } as const;

export function noteStaleRead({ swarm, notSimulated }: ReadingRun, read: Read): void {
  for (const entry of staleEntries(swarm, read)) notSimulated.add(entry);
}

/** The nodes, of which an outdated status adds the caveat once the test reads it. Their labels are never outdated. */
export function withWatchedStatus(
  { swarm, notSimulated }: ReadingRun,
  nodes: readonly NodeView[],
): readonly NodeView[] {
  const entries = staleEntries(swarm, { kind: 'nodes', nodes, allowsDelay: true });
  return nodes.map((node) => {
    const entry = entries.find(({ locations }) => locations.includes(node.name));
    if (entry === undefined) return node;
    return {
      ...node,
      get status() {
        notSimulated.add(entry);
        return node.status;
      },
    };
  });
}

function staleEntries(swarm: Swarm, read: Read) {
  const entries = claimsOf(swarm, read).flatMap((claim) => {
    const { machine, service } = claim;
    const difference = differenceFrom(swarm, claim);
    if (difference === undefined) return [];
    const [subject, remedy] = wordsOf(read.kind, service);
    const what = `the test relied on ${subject} while ${difference}`;
    return {
      ...staleRecords,
      ...(service !== undefined && { subject: service }),
      locations: [machine],
      what,
      remedy,
    };
  });
  return entries.length > 0 && read.allowsDelay && leaderBlocker(swarm) === undefined ? [] : entries;
}

/** The machines about whose tasks the managers' records can be wrong for more than a moment. */
export function silentMachines(swarm: Swarm): readonly string[] {
  const leader = swarm.leader();
  const isSilent = (machine: string): boolean =>
    !reportsTo(swarm, machine, leader) || swarm.memoryOf(machine)?.agent === undefined;
  return swarm.machines.map(({ name }) => name).filter(isSilent);
}

function reportsTo(swarm: Swarm, machine: string, leader: string | undefined): boolean {
  if (leader === undefined || isInOtherSwarm(swarm.world, machine)) return false;
  return hasDaemon(swarm, machine) && !swarm.world.isCut(machine, leader);
}

function claimsOf(swarm: Swarm, read: Read): readonly Claim[] {
  switch (read.kind) {
    case 'tasks':
      return read.tasks
        .filter(({ state, desired }) => state === 'running' && desired === 'running')
        .map(({ id, node }) => ({ that: 'task runs', machine: node, service: read.service, task: id }));
    case 'nodes':
      return read.nodes
        .filter(({ status }) => status === 'ready')
        .map(({ name }) => ({ that: 'engine runs', machine: name }));
    case 'containers':
      return [{ that: 'machine runs', machine: read.machine }];
    case 'converged':
      return doubtfulPlacements(swarm, read.service).map((placed) => ({
        that: 'reaches the managers',
        ...placed,
      }));
    case 'managers':
      return swarm.managers().map(([machine]) => ({ that: 'machine runs', machine }));
    case 'leader': {
      const machine = swarm.leader();
      // A leader without a majority steps down by itself after a delay. A frozen leader never does.
      return machine === undefined
        ? []
        : [{ that: read.allowsDelay ? 'machine runs' : 'has a majority', machine }];
    }
  }
}

/**
 * Returns the ready nodes on which a service has running tasks, except for the nodes that reach the managers.
 * @param only default: all services
 */
function doubtfulPlacements(
  swarm: Swarm,
  only: string | undefined,
): readonly { machine: string; service: string }[] {
  const state = swarm.state();
  return (state?.list('node') ?? []).flatMap(({ id, description, status }) => {
    if (description === undefined || status.state !== 'ready') return [];
    const machine = description.hostname;
    // A swarm may have thousands of services, and one check covers all that run on this machine.
    if (differenceFrom(swarm, { that: 'reaches the managers', machine }) === undefined) return [];
    const tasks = state
      ?.tasksOfNode(id)
      .filter((task) => shouldRun(task) && task.status.state === TaskState.Running);
    return [...new Set(tasks?.map((task) => task.serviceAnnotations.name))]
      .filter((service) => (only ?? service) === service)
      .map((service) => ({ machine, service }));
  });
}

/** Says how the world differs from a claim. Returns undefined if the claim is true. */
function differenceFrom(swarm: Swarm, claim: Claim): string | undefined {
  const { machine } = claim;
  // The record of a removed node has its ID in place of a machine's name.
  if (!swarm.world.hasHost(machine)) return undefined;
  if (swarm.world.isPaused(machine)) return 'a machine was frozen';
  switch (claim.that) {
    case 'machine runs':
      return undefined;
    case 'engine runs':
      return hasDaemon(swarm, machine) ? undefined : 'the engine of a ready node was not running';
    case 'task runs': {
      // A node that can report the end of a task does so within moments, so that difference does not count.
      if (reportsTo(swarm, machine, swarm.leader())) return undefined;
      if (!runsOn(swarm.world, machine, claim.task)) return 'a dead task was listed as running';
      return swarm.memoryOf(machine)?.shutdown === undefined
        ? undefined
        : 'the engine of a task was stopping';
    }
    case 'reaches the managers':
      return isCutFromManagers(swarm, machine)
        ? 'the managers had not noticed that a node was cut off'
        : undefined;
    case 'has a majority': {
      const members = swarm.managerOf(machine)?.members.size ?? 0;
      return countReachedMembers(swarm, machine) >= majority(members)
        ? undefined
        : 'it had lost its majority';
    }
  }
}

export function isCutFromManagers(swarm: Swarm, machine: string): boolean {
  const electable = electableManagers(swarm);
  const others = electable.length > 0 ? electable : swarm.managers().filter(([host]) => host !== machine);
  const isConnected = (manager: string): boolean =>
    manager === machine || (reachesManager(swarm, machine, manager) && !swarm.world.isCut(manager, machine));
  return others.length > 0 && !others.some(([host]) => isConnected(host));
}

/** Returns what the test has relied on, and what it should do instead. */
function wordsOf(
  kind: Read['kind'],
  service: string | undefined,
): readonly [subject: string, remedy: string] {
  switch (kind) {
    case 'tasks':
      return [
        `the managers' tasks of ${service}`,
        `count what really runs, with lab.alive('${service}') or the condition ${service}.running`,
      ];
    case 'nodes':
      return ['the status of nodes', 'first wait until the node is down, or also require `has quorum`'];
    case 'containers':
      return ['a list of containers', 'count what really runs, with lab.alive'];
    case 'converged':
      return [`${service} having converged`, 'first wait until the node is down'];
    case 'managers':
      return ['the list of managers', 'use the condition `has quorum`'];
    case 'leader':
      return ['the leader', 'use the condition `has quorum`'];
  }
}
