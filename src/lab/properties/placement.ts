// Computes which machines have room for the tasks of a service, and which machines are interchangeable for it. A
// *rival* is a service that competes for the same room, through reservations or host ports.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import type { Node, Service, Task } from '../../simulation/model/objects.ts';
import { groupsOf } from '../base/groups.ts';
import { compareNames } from '../base/name-order.ts';
import { allowedMachinesOf } from '../observe/allowed-machines.ts';
import { eligibleNodesOf, shouldRun } from '../observe/converged.ts';

interface Room {
  readonly machine: string;
  /** How many tasks of the service fit there. */
  readonly tasks: number;
}

/** The machines that could take a new task of a service. */
export function eligibleMachines(swarm: Swarm, name: string): readonly string[] {
  const service = swarm.state()?.findByName('service', name);
  return service === undefined ? [] : roomFor(swarm, service).map(({ machine }) => machine);
}

/**
 * Returns the fewest machines whose loss leaves no room for `count` tasks of the service.
 * @param countsRivals whether to subtract the room that the current tasks of other services take
 */
export function fatalSet(
  swarm: Swarm,
  service: Service,
  count: number,
  countsRivals = false,
): readonly string[] {
  const lost: string[] = [];
  let room = 0;
  for (const { machine, tasks } of roomFor(swarm, service, countsRivals)) {
    room += tasks;
    if (room >= count) lost.push(machine);
  }
  return lost;
}

/** The machines with room for a task of the service, those with the least room first. */
function roomFor(swarm: Swarm, service: Service, countsRivals = false): readonly Room[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const rivalsOn = ({ id }: Node): readonly Task[] =>
    countsRivals
      ? state.tasksOfNode(id).filter((task) => shouldRun(task) && task.serviceId !== service.id)
      : [];
  return eligibleNodesOf(state, service)
    .filter(({ spec }) => spec.availability === 'active')
    .map((node) => ({
      machine: node.description?.hostname ?? '',
      tasks: tasksThatFit(node, service, rivalsOn(node)),
    }))
    .filter(({ tasks }) => tasks > 0)
    .sort((one, other) => one.tasks - other.tasks || compareNames(one.machine, other.machine));
}

function tasksThatFit(
  { description }: Node,
  { spec: { mode, task, endpoint } }: Service,
  rivals: readonly Task[],
): number {
  if (description === undefined) return 0;
  const limits = [mode.kind === 'replicated' ? mode.replicas : 1];
  if (task.placement.maxReplicas > 0) limits.push(task.placement.maxReplicas);
  if (endpoint?.ports.some(({ publishMode, publishedPort }) => publishMode === 'host' && publishedPort > 0))
    limits.push(1);
  for (const resource of ['nanoCpus', 'memoryBytes'] as const) {
    if (task.reservations[resource] === 0) continue;
    const taken = rivals.reduce((sum, { spec }) => sum + spec.reservations[resource], 0);
    limits.push(Math.floor((description.resources[resource] - taken) / task.reservations[resource]));
  }
  return Math.min(...limits);
}

/** Returns a value that is equal for nodes with the same resources and platform, and the same matching constraints. */
export function placementTraits(
  node: Node | undefined,
  constraints: readonly (readonly string[])[],
): unknown {
  const { resources, platform } = node?.description ?? {};
  return [resources, platform, node && constraints.map((each) => meetsConstraints(each, node))];
}

/** Whether a service reserves resources or publishes host ports, so that it can crowd out another such service. */
export function takesRoom({ spec: { task, endpoint } }: Service): boolean {
  const { nanoCpus, memoryBytes, generic } = task.reservations;
  const hasHostPort = endpoint?.ports.some(({ publishMode }) => publishMode === 'host') === true;
  return nanoCpus > 0 || memoryBytes > 0 || generic.length > 0 || hasHostPort;
}

/** Returns the rivals that could fill all spare machines of `service` after losing a machine that it may not use. */
export function rivalsFromElsewhere(swarm: Swarm, service: Service, replicas: number): readonly string[] {
  if (!takesRoom(service)) return [];
  const own = allowedMachinesOf(swarm, service.spec.name);
  const isRival = ({ spec: { name, mode } }: Service): boolean => {
    if (mode.kind !== 'replicated') return false;
    const machines = allowedMachinesOf(swarm, name);
    const shared = machines.filter((machine) => own.includes(machine)).length;
    return shared > 0 && shared < machines.length && own.length <= replicas + Math.min(shared, mode.replicas);
  };
  const rivals = (swarm.state()?.list('service') ?? []).filter(takesRoom).filter(isRival);
  return rivals.map(({ spec }) => spec.name).sort(compareNames);
}

type Classes = readonly (readonly string[])[];

interface KnownClasses {
  readonly nodes: readonly Node[];
  readonly services: readonly Service[];
  readonly machineCount: number;
  readonly byService: Map<string | undefined, Classes>;
}

/** A cache, as each fault needs the classes once per property. A store returns the same list until a record changes. */
const knownClasses = new WeakMap<Swarm, KnownClasses>();

/**
 * Groups the machines into classes that are interchangeable for a service, or for all services if it is undefined. It
 * is enough to test the loss of one machine of each class.
 */
export function classesOf(swarm: Swarm, service: string | undefined): Classes {
  const state = swarm.state();
  const [nodes, services] = [state?.list('node') ?? [], state?.list('service') ?? []];
  const machineCount = swarm.machines.length;
  let known = knownClasses.get(swarm);
  if (known?.nodes !== nodes || known.services !== services || known.machineCount !== machineCount) {
    known = { nodes, services, machineCount, byService: new Map() };
    knownClasses.set(swarm, known);
  }
  const classes = known.byService.get(service) ?? findClasses(swarm, service);
  known.byService.set(service, classes);
  return classes;
}

function findClasses(swarm: Swarm, service: string | undefined): Classes {
  const state = swarm.state();
  const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
  const all = state?.list('service') ?? [];
  const own = service === undefined ? all : all.filter(({ spec }) => spec.name === service);
  const rivals = own.some(takesRoom) ? all.filter(takesRoom) : [];
  const constraints = [...own, ...rivals].map(({ spec }) => spec.task.placement.constraints);
  return groupsOf(swarm.machines, ({ name, role }) => {
    const node = nodes.get(name);
    return [node?.role ?? role, placementTraits(node, constraints)];
  }).map((members) => members.map(({ name }) => name));
}
