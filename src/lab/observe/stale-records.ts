// The caveat of a test that has relied on the managers' records while they were out of date.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { hasDaemon } from '../../simulation/faults/actions.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { countReachedMembers, leaderBlocker, reachesManager } from './blockers.ts';
import { shouldRun } from './converged.ts';
import type { NotSimulatedList } from './not-simulated.ts';
import { electableManagers } from './quiescence.ts';
import { runsOn } from './running.ts';
import type { NodeView, TaskView } from './views.ts';

interface Run {
  readonly swarm: Swarm;
  readonly notSimulated: NotSimulatedList;
}

/** A report that is on its way to a leader does not count. */
export function noteStaleTasks(
  { swarm, notSimulated }: Run,
  service: string,
  tasks: readonly TaskView[],
): void {
  const leader = swarm.leader();
  const canReport = (machine: string): boolean =>
    leader !== undefined && hasDaemon(swarm, machine) && !swarm.world.isCut(machine, leader);
  for (const { id, node, state, desired } of tasks) {
    if (state !== 'running' || desired !== 'running' || !isMachine(swarm, node)) continue;
    const isAlive = runsOn(swarm.world, node, id);
    const isEngineStopping = swarm.memoryOf(node)?.shutdown !== undefined;
    if ((isAlive && !isEngineStopping) || canReport(node)) continue;
    if (isAlive) {
      notSimulated.add({
        ...staleRecords,
        subject: service,
        locations: [node],
        what: `the test read the managers' tasks of ${service} while the engine of one was stopping`,
        remedy: `first wait until ${service} has converged`,
      });
      continue;
    }
    notSimulated.add({
      ...staleRecords,
      subject: service,
      locations: [node],
      what: `the test read the managers' tasks of ${service} while they listed a dead one as running`,
      remedy: `count what really runs, with lab.alive('${service}') or the condition ${service}.running`,
    });
  }
}

/** With a quorum, the time until a node is marked down is what a test of its status is about. */
export function noteStaleNodes({ swarm, notSimulated }: Run, nodes: readonly NodeView[]): void {
  if (leaderBlocker(swarm) === undefined) return;
  for (const { name, status } of nodes) {
    if (status !== 'ready' || !isMachine(swarm, name) || hasDaemon(swarm, name)) continue;
    notSimulated.add({
      ...staleRecords,
      locations: [name],
      what: 'the test read the status of nodes without a quorum, when a lost machine stays ready',
      remedy: 'also require `has quorum`',
    });
  }
}

/** For a wait until a node is ready, which ends at once if the managers have not yet noticed its loss. */
export function noteUnnoticedLoss({ swarm, notSimulated }: Run, machine: string): void {
  if (hasDaemon(swarm, machine)) return;
  notSimulated.add({
    ...staleRecords,
    locations: [machine],
    what: 'a wait for a ready node ended while its engine was not running',
    remedy: 'first wait until the node is down',
  });
}

/** For a wait or an assertion that has found a leader. One without a majority takes a while to step down. */
export function noteLostMajority({ swarm, notSimulated }: Run): void {
  const leader = swarm.leader();
  if (leader === undefined) return;
  const members = swarm.managerOf(leader)?.members.size ?? 0;
  if (countReachedMembers(swarm, leader) >= majority(members)) return;
  notSimulated.add({
    ...staleRecords,
    locations: [leader],
    what: 'the test found a leader that had lost its majority and not yet stepped down',
    remedy: 'use the condition `has quorum`',
  });
}

/** For a test that has counted the managers, or found a leader. */
export function noteFrozenManagers({ swarm, notSimulated }: Run): void {
  for (const [host] of swarm.managers()) {
    if (!swarm.world.isPaused(host)) continue;
    notSimulated.add({
      ...staleRecords,
      locations: [host],
      what: 'the test counted a frozen manager as running',
      remedy: 'use the condition `has quorum`, or check the status of its node',
    });
  }
}

/** For a property that has found a leader. A frozen one never steps down, and without a majority no other replaces it. */
export function noteFrozenLeader(run: Run): void {
  const { swarm } = run;
  const leader = swarm.leader();
  if (leader !== undefined && swarm.world.isPaused(leader) && leaderBlocker(swarm) !== undefined)
    noteFrozenManagers(run);
}

/** For a test that has found containers on a machine. */
export function noteFrozenContainers({ swarm, notSimulated }: Run, machine: string): void {
  if (!swarm.world.isPaused(machine)) return;
  notSimulated.add({
    ...staleRecords,
    locations: [machine],
    what: 'the test counted the containers of a frozen machine',
    remedy: 'count what really runs, with lab.alive',
  });
}

/** For a wait or an assertion that has found a service converged. @param service default: all */
export function noteIsolatedTasks({ swarm, notSimulated }: Run, service: string | undefined): void {
  const state = swarm.state();
  if (state === undefined) return;
  for (const { id, description, status } of state.list('node')) {
    const machine = description?.hostname;
    if (machine === undefined || status.state !== 'ready' || !isCutFromManagers(swarm, machine)) continue;
    for (const task of state.tasksOfNode(id)) {
      const { name } = task.serviceAnnotations;
      if ((service ?? name) !== name || !shouldRun(task) || task.status.state !== TaskState.Running) continue;
      notSimulated.add({
        ...staleRecords,
        subject: name,
        locations: [machine],
        what: `${name} counted as converged before the managers noticed that one of its nodes was cut off`,
        remedy: 'first wait until the node is down',
      });
    }
  }
}

function isCutFromManagers(swarm: Swarm, machine: string): boolean {
  const electable = electableManagers(swarm);
  const others = electable.length > 0 ? electable : swarm.managers().filter(([host]) => host !== machine);
  const isConnected = (manager: string): boolean =>
    manager === machine || (reachesManager(swarm, machine, manager) && !swarm.world.isCut(manager, machine));
  return others.length > 0 && !others.some(([host]) => isConnected(host));
}

/** The IDs of the services that have had a failed or rejected task. */
const failedServices = new WeakMap<Swarm, Set<string>>();

export function watchFailedTasks(swarm: Swarm): void {
  const services = new Set<string>();
  failedServices.set(swarm, services);
  swarm.watch({
    noteKinds: ['store.changed'],
    note: (_, note) => {
      if (note.kind !== 'store.changed') return;
      for (const event of note.events) {
        if (event.kind !== 'task' || event.action !== 'update') continue;
        const { serviceId, status } = event.after;
        if (status.state === TaskState.Failed || status.state === TaskState.Rejected) services.add(serviceId);
      }
    },
  });
}

/** For an assertion that has found no failure in the task history. */
export function noteForgottenFailure({ swarm, notSimulated }: Run, service: string): void {
  const id = swarm.state()?.findByName('service', service)?.id;
  if (id === undefined || !failedServices.get(swarm)?.has(id)) return;
  notSimulated.add({
    ...staleRecords,
    subject: service,
    locations: [service],
    what: `the test read the task history after a failed task of ${service} was dropped from it`,
    remedy: `state the property "never failed ${service}"`,
  });
}

const staleRecords = { kind: 'simplification', id: 'stale-records', isIncidental: true } as const;

/** The view of a removed node has its ID as the name. */
function isMachine(swarm: Swarm, name: string): boolean {
  return swarm.machines.some((machine) => machine.name === name);
}
