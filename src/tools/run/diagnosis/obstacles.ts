// What keeps Swarm from replacing a task: the managers have no quorum, or no machine can take it.

import { groupsOf } from '../../../lab/base/groups.ts';
import { compareStrings, count, listOf } from '../../../lab/base/wording.ts';
import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { desiredTaskCount, shouldRun } from '../../../lab/observe/converged.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { quorumProbe } from '../../../lab/properties/conditions/quorum.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { formatBytes } from '../../../simulation/model/encoding/size.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type Diagnosis, remedies } from './diagnosis.ts';
import { isUpdating } from './updates.ts';

/** Undefined while the managers have a quorum. */
export function lostQuorum(swarm: Swarm): Diagnosis | undefined {
  const quorum = quorumProbe(swarm);
  if (quorum.holds()) return undefined;
  const title = 'The managers have no quorum.';
  const why = `Swarm accepts no change and replaces no task while ${quorum.found()}.`;
  const locked = swarm.machines
    .map(({ name }) => name)
    .filter((name) => swarm.memoryOf(name)?.locked !== undefined);
  if (locked.length > 0)
    return {
      title,
      key: 'locked managers',
      why: `${why} Autolock keeps ${listOf(locked)} locked after a restart.`,
      fix: 'Run docker swarm unlock on each manager after it restarts, before the next one does.',
    };
  return {
    title,
    why,
    fix: `${remedies['no quorum']} No zone may hold half of them or more. Even then, electing a new leader takes 10 to 20 s.`,
  };
}

/** Undefined unless the scheduler has found no machine for a task of the service. */
export function pendingTask(swarm: Swarm, service: Service): Diagnosis | undefined {
  const tasks = swarm.state()?.tasksOfService(service.id).filter(shouldRun) ?? [];
  const pending = tasks.find(({ status }) => status.state === TaskState.Pending && status.err !== '');
  // A global service gets no task for a machine that cannot take it.
  const hasNoMachine = service.spec.mode.kind === 'global' && wantedReplicas(swarm, service) === 0;
  if (pending === undefined && !hasNoMachine) return undefined;
  const { name, task, update } = service.spec;
  const { constraints } = task.placement;
  const allowed = allowedMachinesOf(swarm, name);
  const missing = unavailableMachines(swarm).filter(({ machine }) => allowed.includes(machine));
  const isFull = missing.length < allowed.length;
  const demands = isFull ? demandsOf(service) : [];
  const why = demands.map(({ text }) => text);
  if (constraints.length > 0)
    why.unshift(`Its placement (${constraints.join(', ')}) allows ${allowedText(allowed)}.`);
  if (pending !== undefined && (isFull || why.length === 0))
    why.push(`A task is pending: ${pending.status.err}.`);
  const key = `no machine for ${name}`;
  const fix = placementRemedy(allowed, missing, demands);
  const isBesideOldTask = tasks.length > wantedReplicas(swarm, service) && update?.order === 'start-first';
  if (isUpdating(service) && isBesideOldTask && demands.length > 0)
    return {
      title: `The start-first update of ${name} has no room for a new task beside the old one.`,
      why: why.join(' '),
      fix: 'Set its update order to stop-first, or make room for one more task.',
      key,
    };
  return {
    title: `${replicasText(swarm, service)}, because ${missingText(missing)}.`,
    why: why.join(' '),
    fix,
    key,
  };
}

/** A setting that limits how many tasks fit on a machine. */
interface Demand {
  readonly text: string;
  /** A clause. */
  readonly remedy: string;
}

function demandsOf({ spec: { task, endpoint } }: Service): readonly Demand[] {
  const demands: Demand[] = [];
  const { maxReplicas } = task.placement;
  if (maxReplicas > 0)
    demands.push({
      text: `It may have at most ${count(maxReplicas, 'replica')} per node.`,
      remedy: 'allow more replicas per node',
    });
  const { memoryBytes, nanoCpus, generic } = task.reservations;
  const reserved = generic.map(({ kind }) => `the resource ${kind}`);
  if (memoryBytes > 0) reserved.push(`${formatBytes(memoryBytes)} of memory`);
  if (nanoCpus > 0) reserved.push(count(nanoCpus / 1e9, 'CPU'));
  if (reserved.length > 0)
    demands.push({ text: `Each task reserves ${listOf(reserved)}.`, remedy: 'reserve less' });
  const port = endpoint?.ports.find((each) => each.publishMode === 'host' && each.publishedPort > 0);
  if (port !== undefined)
    demands.push({
      text: `Only one task per machine can have host port ${port.publishedPort}.`,
      remedy: 'publish the port in ingress mode',
    });
  return demands;
}

export function wantedReplicas(swarm: Swarm, service: Service): number {
  const state = swarm.state();
  return state === undefined ? 0 : desiredTaskCount(state, service);
}

/** Such as `web runs 2 of 3 replicas`. */
export function replicasText(swarm: Swarm, service: Service): string {
  const { name } = service.spec;
  const { total } = ContainerTracker.of(swarm).count(name);
  const wanted = wantedReplicas(swarm, service);
  if (total + wanted === 0) return `${name} runs no replica`;
  return `${name} runs ${total} of ${count(wanted, 'replica')}`;
}

/** Empty until the task is assigned. */
export function machineOf(swarm: Swarm, { nodeId }: Task): string {
  return swarm.state()?.get('node', nodeId)?.description?.hostname ?? '';
}

interface UnavailableMachine {
  readonly machine: string;
  readonly state: 'down' | 'drained' | 'paused';
}

/** As the managers see them. */
export function unavailableMachines(swarm: Swarm): readonly UnavailableMachine[] {
  const nodes = swarm.state()?.list('node') ?? [];
  return nodes.flatMap(({ description, spec, status }): readonly UnavailableMachine[] => {
    const machine = description?.hostname ?? '';
    if (status.state !== 'ready') return [{ machine, state: 'down' }];
    if (spec.availability === 'active') return [];
    return [{ machine, state: spec.availability === 'drain' ? 'drained' : 'paused' }];
  });
}

function allowedText(allowed: readonly string[]): string {
  return allowed.length === 0 ? 'no machine' : `only ${listOf(allowed)}`;
}

function missingText(missing: readonly UnavailableMachine[]): string {
  if (missing.length === 0) return 'no machine can take its task';
  const parts = groupsOf(missing, ({ state }) => state).map((alike) => {
    const names = listOf(alike.map(({ machine }) => machine).sort(compareStrings));
    return `${names} ${alike.length === 1 ? 'is' : 'are'} ${alike[0].state}`;
  });
  return listOf(parts);
}

function placementRemedy(
  allowed: readonly string[],
  missing: readonly UnavailableMachine[],
  demands: readonly Demand[],
): string {
  if (allowed.length === 0) return 'Correct the constraint, or give a node the label that it asks for.';
  const isFull = missing.length < allowed.length;
  const ways = ['Add a machine that can take the task', ...demands.map(({ remedy }) => remedy)];
  const lasting = isFull ? `${ways.join(', or ')}.` : remedies['no node'];
  const inactive = missing.filter(({ state }) => state !== 'down').map(({ machine }) => machine);
  if (inactive.length === 0) return lasting;
  return `Make ${listOf(inactive)} active again. To do without it: ${lasting}`;
}
