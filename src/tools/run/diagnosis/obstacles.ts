// What keeps Swarm from replacing a task: the managers have no quorum, or no machine can take it.

import { groupsOf } from '../../../lab/base/groups.ts';
import { compareStrings, count, listOf } from '../../../lab/base/wording.ts';
import { allowedMachinesOf } from '../../../lab/observe/allowed-machines.ts';
import { desiredTaskCount, shouldRun } from '../../../lab/observe/converged.ts';
import { ContainerTracker } from '../../../lab/observe/running.ts';
import { quorumProbe } from '../../../lab/properties/conditions/quorum.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { type Diagnosis, remedies } from './diagnosis.ts';

/** Undefined while the managers have a quorum. */
export function lostQuorum(swarm: Swarm): Diagnosis | undefined {
  const quorum = quorumProbe(swarm);
  if (quorum.holds()) return undefined;
  return {
    title: 'The managers have no quorum.',
    why: `Swarm accepts no change and replaces no task while ${quorum.found()}.`,
    fix: `${remedies['no quorum']} Even then, electing a new leader takes 10 to 20 s.`,
  };
}

/** Undefined unless the scheduler has found no machine for a task of the service. */
export function pendingTask(swarm: Swarm, service: Service): Diagnosis | undefined {
  const tasks = swarm.state()?.tasksOfService(service.id).filter(shouldRun) ?? [];
  const pending = tasks.find(({ status }) => status.state === TaskState.Pending && status.err !== '');
  if (pending === undefined) return undefined;
  const { name, task } = service.spec;
  const { constraints, maxReplicas } = task.placement;
  const allowed = allowedMachinesOf(swarm, name);
  const missing = unavailableMachines(swarm).filter(({ machine }) => allowed.includes(machine));
  const why = [];
  if (constraints.length > 0)
    why.push(`Its placement (${constraints.join(', ')}) allows ${allowedText(allowed)}.`);
  if (maxReplicas > 0) why.push(`It may have at most ${count(maxReplicas, 'replica')} per node.`);
  if (missing.length < allowed.length || why.length === 0)
    why.push(`A task is pending: ${pending.status.err}.`);
  return {
    title: `${replicasText(swarm, service)}, because ${missingText(missing)}.`,
    why: why.join(' '),
    fix: placementRemedy(service, allowed, missing),
    key: `no machine for ${name}`,
  };
}

export function wantedReplicas(swarm: Swarm, service: Service): number {
  const state = swarm.state();
  return state === undefined ? 0 : desiredTaskCount(state, service);
}

/** Such as `web runs 2 of 3 replicas`. */
export function replicasText(swarm: Swarm, service: Service): string {
  const { name } = service.spec;
  const { total } = ContainerTracker.of(swarm).count(name);
  return `${name} runs ${total} of ${count(wantedReplicas(swarm, service), 'replica')}`;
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
  { spec }: Service,
  allowed: readonly string[],
  missing: readonly UnavailableMachine[],
): string {
  if (allowed.length === 0) return 'Correct the constraint, or give a node the label that it asks for.';
  const isFull = missing.length < allowed.length;
  const lasting = isFull ? `Add a spare machine with room for ${spec.name}.` : remedies['no node'];
  const inactive = missing.filter(({ state }) => state !== 'down').map(({ machine }) => machine);
  if (inactive.length === 0) return lasting;
  return `Make ${listOf(inactive)} active again. To do without it: ${lasting}`;
}
