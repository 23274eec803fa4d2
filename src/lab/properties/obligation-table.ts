// Derives the *obligations* of a property: the faults that it must be tested with, such as the loss of a machine. They
// follow from the property and from the specs of the services, and not from where their tasks happen to run
// (docs/reference/properties.md, "Obligations").

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Service } from '../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { groupsOf } from '../base/groups.ts';
import { compareNames } from '../base/name-order.ts';
import { allowedMachinesOf } from '../observe/allowed-machines.ts';
import { desiredTaskCount, isYetToComplete, jobProgress, shouldRun } from '../observe/converged.ts';
import { balancedMachines } from '../observe/request-routes.ts';
import { layoutOf, zonesOf } from '../setup/layout.ts';
import { type Bounds, boundsOf } from './bounds.ts';
import { isAboutRequests } from './conditions/condition.ts';
import { type Dependency, isAboutManagers, managersOf, serviceDependencies } from './dependencies.ts';
import { hiddenTraits } from './machine-traits.ts';
import { classesOf, eligibleMachines, fatalSet } from './placement.ts';
import { limitsOutages, type Obligation, type PropertyResult, restartsNeeded } from './result.ts';

/** An obligation, and the machines to hit now in order to meet it. */
export interface Target {
  readonly obligation: Obligation;
  readonly hosts: readonly string[];
  /** Whether the service may run on these machines, but has no task there now. */
  readonly isVacant?: boolean;
  /** Only for the kind `move`: the other eligible machines. The scheduler may prefer them for as long as one is up. */
  readonly others?: readonly string[];
}

/** A long-running service that a property depends on, or the job that it waits for. */
interface NeededService {
  readonly swarm: Swarm;
  readonly result: PropertyResult;
  readonly bounds: Bounds;
  readonly service: Service;
  readonly replicas: number;
  /** The machines of its tasks, in the order of their slots. */
  readonly hosts: readonly string[];
  /** The fields that all obligations of this service share. */
  readonly base: Obligation;
}

const serviceRows: readonly ((subject: NeededService) => Target | readonly Target[] | undefined)[] = [
  isolation,
  startFirstUpdate,
  lossOfAllEligible,
  lossOfFreeRoom,
  moves,
  restartAttempts,
  engineRestarts,
];

const unmet = { costsQuorum: false, isMet: false } as const;

export function targetsOf(
  swarm: Swarm,
  result: PropertyResult,
  dependencies: readonly Dependency[],
): readonly Target[] {
  const { atLeast, hasUpperBound } = boundsOf(result);
  const isAboutAll = atLeast > 0 && dependencies.every(({ service }) => service === undefined);
  const unnamed = isAboutAll ? serviceDependencies(swarm) : [];
  const ofServices = [...dependencies, ...unnamed]
    .flatMap((each) => subjectOf(swarm, result, each) ?? [])
    .flatMap((subject) => {
      const rows = isJob(subject.service.spec.mode) ? [restartAttempts] : serviceRows;
      return rows.flatMap((row) => row(subject) ?? []);
    });
  // An upper bound alone is not tested with losses, because the loss of a machine never adds a container.
  if (hasUpperBound && atLeast === 0) return ofServices;
  const lost = limitsOutages(result) ? [...dependencies, ...unnamed] : dependencies;
  return [
    ...lost.flatMap((each) => machineLosses(swarm, each)),
    ...lossOfManagerBackends(swarm, result),
    ...zoneLosses(swarm, dependencies),
    ...lossOfMajority(swarm, result),
    ...ofServices,
  ];
}

function subjectOf(swarm: Swarm, result: PropertyResult, dependency: Dependency): NeededService | undefined {
  const state = swarm.state();
  const service = state?.findByName('service', dependency.service ?? '');
  if (state === undefined || service === undefined) return undefined;
  if (dependency.hosts.length === 0) return undefined;
  const tasks = state.tasksOfService(service.id);
  const job = isJob(service.spec.mode) ? jobProgress(service, tasks) : undefined;
  if (job !== undefined && (job.isDone || result.service !== service.spec.name)) return undefined;
  const hosts = tasks
    .filter(job === undefined ? shouldRun : isYetToComplete)
    .sort((one, other) => one.slot - other.slot)
    .flatMap(({ nodeId }) => state.get('node', nodeId)?.description?.hostname ?? []);
  const base = { service: service.spec.name, machines: [], ...unmet };
  return {
    swarm,
    result,
    bounds: boundsOf(result),
    service,
    replicas: job === undefined ? desiredTaskCount(state, service) : hosts.length,
    hosts,
    base,
  };
}

/** The hosts of a dependency, and the machines to which its service could move. */
function possibleHosts(swarm: Swarm, { service, hosts }: Dependency): ReadonlySet<string> {
  const mayMove = service !== undefined && hosts.length > 0;
  return new Set(mayMove ? [...hosts, ...eligibleMachines(swarm, service)] : hosts);
}

/** Requires the loss of one machine of each class. A class is a group of machines that Swarm cannot tell apart. */
function machineLosses(swarm: Swarm, dependency: Dependency): readonly Target[] {
  const { service, hosts } = dependency;
  const managers = managersOf(swarm);
  const possible = possibleHosts(swarm, dependency);
  return classesOf(swarm, service).flatMap((machines) => {
    const candidates = machines.filter((name) => possible.has(name));
    if (candidates.length === 0) return [];
    const costsQuorum = managers.size < 3 && candidates.every((name) => managers.has(name));
    const obligation = { ...(service !== undefined && { service }), machines, costsQuorum, isMet: false };
    const occupied = candidates.filter((name) => hosts.includes(name));
    return occupied.length > 0
      ? { obligation, hosts: occupied }
      : { obligation, hosts: candidates, isVacant: true };
  });
}

/**
 * Requires the loss of a load balancer's backend if all are managers of a swarm with only one or two. The default
 * faults spare such managers, so the balancer would otherwise never lose a backend.
 */
function lossOfManagerBackends(swarm: Swarm, { condition }: PropertyResult): readonly Target[] {
  if (condition === undefined || !isAboutRequests(condition)) return [];
  const managers = managersOf(swarm);
  const hosts = balancedMachines(condition, swarm);
  if (managers.size >= 3 || !hosts.every((host) => managers.has(host))) return [];
  return machineLosses(swarm, { hosts });
}

/**
 * Requires the loss of each zone that the services could use. Skips a zone with one machine, which `machineLosses`
 * covers, and a zone with all machines, whose loss nothing survives.
 */
function zoneLosses(swarm: Swarm, dependencies: readonly Dependency[]): readonly Target[] {
  const possible = new Set(dependencies.flatMap((each) => [...possibleHosts(swarm, each)]));
  const occupied = new Set(dependencies.flatMap(({ hosts }) => hosts));
  return zonesOf(layoutOf(swarm)).flatMap(([zone, machines]) => {
    if (machines.length === 1 || machines.length === swarm.machines.length) return [];
    if (!machines.some((name) => possible.has(name))) return [];
    const isVacant = !machines.some((name) => occupied.has(name));
    return { obligation: { zone, machines, ...unmet }, hosts: machines, isVacant };
  });
}

function lossOfMajority(swarm: Swarm, { condition }: PropertyResult): readonly Target[] {
  if (!isAboutManagers(condition)) return [];
  const managers = managersOf(swarm);
  const inOrder = swarm.machines.map(({ name }) => name).filter((name) => managers.has(name));
  const machines = inOrder.slice(majority(inOrder.length) - 1);
  return machines.length < 2
    ? []
    : [{ obligation: { kind: 'together', machines, ...unmet }, hosts: machines }];
}

/** For an upper bound, requires cutting a machine off: Swarm replaces its tasks while their containers keep running. */
function isolation({ result, bounds, base, hosts }: NeededService): Target | undefined {
  if (!bounds.hasUpperBound || !limitsOutages(result)) return undefined;
  return { obligation: { ...base, kind: 'isolation' }, hosts };
}

function startFirstUpdate({ result, bounds, base, service: { spec } }: NeededService): Target | undefined {
  if (!bounds.hasUpperBound || !limitsOutages(result)) return undefined;
  if (result.condition === undefined) return undefined;
  if (spec.update?.order !== 'start-first' && spec.rollback?.order !== 'start-first') return undefined;
  return { obligation: { ...base, kind: 'update' }, hosts: [] };
}

function lossOfAllEligible(subject: NeededService): Target | undefined {
  const machines = fatalSetOf(subject, false);
  if (machines.length < 2) return undefined;
  return { obligation: { ...subject.base, kind: 'together', machines }, hosts: machines };
}

/**
 * Like `lossOfAllEligible`, if fewer losses are enough because other services take up room. The obligation names no
 * machines, because the free room changes whenever a task moves.
 */
function lossOfFreeRoom(subject: NeededService): Target | undefined {
  const hosts = fatalSetOf(subject, true);
  if (hosts.length < 2 || hosts.length >= fatalSetOf(subject, false).length) return undefined;
  return { obligation: { ...subject.base, kind: 'together' }, hosts };
}

function fatalSetOf(
  { swarm, result, bounds, service, replicas }: NeededService,
  countsRivals: boolean,
): readonly string[] {
  if (bounds.atLeast === 0 || !limitsOutages(result)) return [];
  const needsAll = result.condition?.kind === 'converged' && service.spec.mode.kind === 'replicated';
  return fatalSet(swarm, service, needsAll ? replicas : bounds.atLeast, countsRivals);
}

/**
 * Requires moving a task to each group of eligible machines, if the groups differ in ways that the scheduler cannot
 * see. A task may work in one group and fail in another.
 */
function moves({ swarm, bounds, base, hosts, service: { spec } }: NeededService): readonly Target[] {
  if (bounds.atLeast === 0 || spec.mode.kind !== 'replicated') return [];
  const eligible = eligibleMachines(swarm, spec.name).toSorted(compareNames);
  const groups = groupsOf(eligible, (machine) => hiddenTraits(swarm, machine, spec));
  if (groups.length < 2) return [];
  return groups.map((machines) => ({
    obligation: { ...base, kind: 'move', machines, needed: eligible.length },
    hosts,
    others: eligible.filter((machine) => !machines.includes(machine)),
  }));
}

/** Requires one failure more than the restart policy allows, in each slot. The condition `none` allows no restart. */
function restartAttempts({
  result,
  bounds,
  base,
  hosts,
  service,
  replicas,
}: NeededService): Target | undefined {
  const { condition, maxAttempts = 0 } = service.spec.task.restart ?? {};
  // `keeps its data` needs a container too, because data that no container reads again counts as lost.
  if (bounds.atLeast === 0 && result.condition?.kind !== 'keeps its data') return undefined;
  if (condition !== 'none' && !canRunOutOfAttempts(service.spec)) return undefined;
  const perSlot = condition === 'none' ? 1 : maxAttempts + 1;
  return { obligation: { ...base, kind: 'attempts', needed: perSlot * replicas }, hosts };
}

/** Whether a slot can use up `maxAttempts`. False if that many restart delays do not fit into the policy's window. */
export function canRunOutOfAttempts({ task }: ServiceSpec): boolean {
  const { maxAttempts = 0, window = 0, delay = defaultRestartDelay } = task.restart ?? {};
  return maxAttempts > 0 && (window === 0 || maxAttempts * delay < window);
}

/**
 * Requires orderly engine restarts for a service with the restart condition `on-failure` on an overlay. An engine that
 * shuts down ends such tasks as if they had finished, so they are not restarted (R-N24).
 */
function engineRestarts({
  swarm,
  bounds,
  base,
  hosts,
  service,
  replicas,
}: NeededService): Target | undefined {
  if (service.spec.task.restart?.condition !== 'on-failure') return undefined;
  if (bounds.hasUpperBound && bounds.atLeast === 0) return undefined;
  const tasks = swarm.state()?.tasksOfService(service.id) ?? [];
  if (tasks.every(({ networks }) => networks.length === 0)) return undefined;
  const machines = allowedMachinesOf(swarm, service.spec.name);
  // Add two restarts for each further machine with a task, because a restart stops only the tasks of one machine.
  const needed = restartsNeeded + 2 * (Math.min(replicas, machines.length) - 1);
  return { obligation: { ...base, machines, restarts: 0, needed }, hosts };
}
