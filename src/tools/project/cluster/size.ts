// Derives the number of managers and workers of a generated swarm from the placement of its services.

import { groupsOf } from '../../../lab/base/groups.ts';
import { defaultCluster } from '../../../lab/setup/cluster.ts';
import { type Constraint, usableConstraints } from '../../../simulation/model/constraint.ts';
import type { NodeRole } from '../../../simulation/model/state.ts';
import type { Settings } from '../load/settings.ts';
import { hasHostPort, type StackService } from '../services/services.ts';
import { isManagerName, namesMachine, type Placement, type Size } from './machines.ts';

type Demand = Pick<Placement, 'constraints' | 'replicas' | 'maxPerMachine'>;
type StatedSize = Pick<Settings, 'managers' | 'workers' | 'labels'>;

/** A file that needs more workers than this probably has a mistake, which the check then shows. */
const maxWorkers = 20;

/**
 * The size of a generated swarm. Numbers in the settings take precedence.
 * @param stacks the number of stacks. A single stack says nothing about the machines that other stacks use
 */
export function sizeFor(placed: readonly Demand[], stacks: number, settings: StatedSize): Size {
  const isOnManager = placed.every(isOnAnyManager) || placed.every(isOnNamedManager);
  if (stacks > 1 && isOnManager && isOneMachine(smallestSize(placed, settings)))
    return { managers: 1, workers: 0 };
  const { managers = defaultCluster.managers } = settings;
  const { workers = Math.max(defaultCluster.workers, workersNeeded(placed, managers)) } = settings;
  return { managers, workers };
}

export function isOneMachine({ managers, workers }: Size): boolean {
  return managers + workers === 1;
}

/** Whether a service needs only the manager role. A further label or host name implies several managers. */
function isOnAnyManager({ constraints }: Demand): boolean {
  const choices = constraints.filter(({ field }) => field !== 'os' && field !== 'architecture');
  return choices.length > 0 && choices.every((each) => roleOf(each) === 'manager');
}

function isOnNamedManager(demand: Demand): boolean {
  const names = demand.constraints.filter(isHostPin).map(({ value }) => value);
  return names.length > 0 && (needsRole(demand, 'manager') || names.some(isManagerName));
}

function roleOf({ field, operator, value }: Constraint): NodeRole | undefined {
  if (field !== 'role') return undefined;
  return (value.toLowerCase() === 'manager') === (operator === '==') ? 'manager' : 'worker';
}

/** The number of workers that the file implies: by its hostnames, label values and replicas per machine. */
function workersNeeded(placed: readonly Demand[], managers: number): number {
  const anywhere = placed.filter(({ constraints }) => constraints.length === 0);
  const elsewhere = placed.filter((each) => !anywhere.includes(each) && !needsRole(each, 'manager'));
  return Math.min(maxWorkers, Math.max(machinesNeeded(anywhere) - managers, machinesNeeded(elsewhere)));
}

export function needsRole({ constraints }: Pick<Demand, 'constraints'>, role: NodeRole): boolean {
  return constraints.some((each) => roleOf(each) === role);
}

/** Each value of a label or host name needs a machine, and so do replicas that cannot share one. */
function machinesNeeded(placed: readonly Demand[]): number {
  const required = placed
    .flatMap(({ constraints }) => constraints)
    .filter(({ field, operator }) => operator === '==' && field !== 'role');
  const values = groupsOf(required, ({ key }) => key).map(
    (alike) => new Set(alike.map(({ value }) => value.toLowerCase())).size,
  );
  const spread = placed
    .filter(({ constraints }) => !constraints.some(isHostPin))
    .map(({ replicas = 1, maxPerMachine = replicas || 1 }) => Math.ceil(replicas / maxPerMachine));
  return Math.max(0, ...values, ...spread);
}

function isHostPin({ field, operator }: Constraint): boolean {
  return namesMachine(field) && operator === '==';
}

function smallestSize(placed: readonly Demand[], settings: StatedSize): Size {
  const avoidsHost = placed.some(({ constraints }) =>
    constraints.some(({ field, operator }) => namesMachine(field) && operator === '!='),
  );
  const machines = Math.max(avoidsHost ? 2 : 1, machinesNeeded(placed), ...settings.labels.values());
  const onManagers = placed.filter((each) => needsRole(each, 'manager') || isOnNamedManager(each));
  const onWorkers = placed.filter((each) => needsRole(each, 'worker'));
  const leastManagers = Math.max(1, machinesNeeded(onManagers), machines - (settings.workers ?? machines));
  // Two managers survive no more failures than one, so a swarm with several has an odd number.
  const { managers = leastManagers + (leastManagers % 2 === 0 ? 1 : 0) } = settings;
  const { workers = Math.max(machines - managers, machinesNeeded(onWorkers)) } = settings;
  return { managers, workers };
}

/** The fewest machines on which these services can all run, and which agree with the settings. */
export function smallestSwarm(services: readonly StackService[], settings: StatedSize): Size {
  return smallestSize(services.map(demandOf), settings);
}

function demandOf(service: StackService): Demand {
  const { spec, replicas, port } = service;
  const { constraints, maxReplicas } = spec.task.placement;
  return {
    constraints: usableConstraints(constraints),
    replicas: spec.mode.kind === 'replicated' ? replicas : undefined,
    maxPerMachine: hasHostPort(service) && port !== undefined ? 1 : maxReplicas || undefined,
  };
}
