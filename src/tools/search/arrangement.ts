// Computes the arrangement of a quiet swarm: which manager leads, and which machines run the tasks that the
// test's properties need. The fault search uses it to choose the machines that each of its runs hits.

import { compareNames } from '../../lab/base/name-order.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { allowedMachinesOf } from '../../lab/observe/allowed-machines.ts';
import { balancedMachines } from '../../lab/observe/request-routes.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { dependenciesOf, isAboutManagers, serviceDependencies } from '../../lab/properties/dependencies.ts';
import { hiddenTraits } from '../../lab/properties/machine-traits.ts';
import type { OpenTarget } from '../../lab/properties/obligations.ts';
import { fatalSet, rivalsFromElsewhere, takesRoom } from '../../lab/properties/placement.ts';
import { type PropertyResult, reactionTime } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Layout, layoutOf, leadersOf } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { destinationsOf } from './destinations.ts';
import { type FaultOptions, parseDurationRange } from './fault-options.ts';
import { allowedMachines, mayFailTogether } from './fault-targets.ts';
import { machineTraits } from './machine-classes.ts';
import { kindsOf } from './random/rounds.ts';

/** Something that a property needs, such as the tasks of a service or the backends of a load balancer. */
export interface Need {
  readonly service?: string;
  /** One entry for each task or backend. */
  readonly hosts: readonly string[];
  /** How many of those entries the property can do without. */
  readonly spare: number;
  /** The machines on which the service may run. */
  readonly allowed?: readonly string[];
  /** How a replacement task would fare on each of those machines (destinations.ts). */
  readonly destinations?: ReadonlyMap<string, string>;
}

/** Where the tasks run that the properties depend on. */
export interface Placement {
  /** Identifies the run that has led to this placement. */
  readonly digest: string;
  readonly layout: Layout;
  readonly needs: readonly Need[];
  /** The services that reserve resources or host ports, if a needed service does too. */
  readonly occupants: readonly Need[];
  /** For each needed service, the fewest machines whose loss leaves no room for its required tasks. */
  readonly rooms: readonly (readonly string[])[];
  /** The class of each machine. Interchangeable machines have the same string, even in different swarms. */
  readonly classes: ReadonlyMap<string, string>;
}

export interface Arrangement extends Placement {
  readonly options: FaultOptions;
  /** The managers that may be made the leader, beginning with the one that leads. */
  readonly leaders: readonly string[];
  /** The obligations (faults that must be tried before a property counts as held) that are not yet met. */
  readonly obligations: readonly OpenTarget[];
  /** How long a fault lasts, in microseconds: longer than every time limit, unless the options set it. */
  readonly duration: number;
  /** Whether a task uses an overlay network, which its node may be slow to join. */
  readonly hasOverlay: boolean;
}

export function placementOf({ swarm, properties }: Session, losesRegistry = false): Placement {
  const layout = layoutOf(swarm);
  const results = properties.inForce
    .map(({ monitor }) => monitor.result)
    .filter(({ operator }) => operator !== 'sometimes');
  const needs = results.flatMap((result) => needsOf(swarm, result, losesRegistry));
  return {
    digest: swarm.world.digest,
    layout,
    needs,
    occupants: occupantsOf(swarm, needs),
    rooms: needs.flatMap((need) => roomOf(swarm, need)),
    classes: classesOf(swarm, layout, needs),
  };
}

export function arrangementOf(session: Session, options: FaultOptions): Arrangement {
  const { swarm } = session;
  const placement = placementOf(session, kindsOf(options).includes('registry'));
  const { layout } = placement;
  const obligations = openTargets(session, options);
  const mayHitLeader = allowedMachines(layout, options).some(({ name }) => name === layout.leader);
  return {
    ...placement,
    options,
    // If the options spare the leader, the user is not testing elections, so the leader is never changed.
    leaders: leadersOf(layout).slice(0, mayHitLeader ? undefined : 1),
    obligations,
    duration: durationFor(
      session,
      obligations.filter(({ obligation }) => obligation.kind !== 'isolation'),
      options,
    ),
    hasOverlay: (swarm.state()?.list('task') ?? []).some(({ networks }) => networks.length > 0),
  };
}

/**
 * The obligations that still need a fault, each with the machines to hit. The loss of several machines
 * together is included even if `targets` or `spare` rules it out, so that the report lists it as a caveat.
 */
export function openTargets({ swarm, properties }: Session, options: FaultOptions): readonly OpenTarget[] {
  const layout = layoutOf(swarm);
  const targets = options.targets && layout.machines.map(({ name }) => name);
  const anywhere = { ...options, spare: [], ...(targets && { targets }) };
  return properties.exposures.targets((machines) => mayFailTogether(layout, anywhere, machines));
}

/** A fault's duration in microseconds: the option's maximum, or enough for all limits and obligations. */
export function durationFor(
  { faults }: Session,
  obligations: readonly OpenTarget[],
  { duration }: FaultOptions,
): number {
  if (duration !== undefined) return parseDurationRange('duration', duration).max;
  return Math.max(faults.outlastingTime, ...obligations.map(({ outlasts }) => outlasts + reactionTime));
}

export function tasksOn({ hosts }: Need, machines: readonly string[]): number {
  return hosts.filter((host) => machines.includes(host)).length;
}

function needsOf(swarm: Swarm, result: PropertyResult, losesRegistry: boolean): readonly Need[] {
  const { condition } = result;
  const dependencies = dependenciesOf(condition, swarm) ?? [];
  if (condition?.kind === 'node') return [{ hosts: [condition.node], spare: 0 }];
  if (isAboutManagers(condition))
    return dependencies.map(({ hosts }) => ({ hosts, spare: hosts.length - majority(hosts.length) }));
  // A condition that names no service may depend on any service, so all services count. But no service counts
  // if `dependencies` is empty, which means that the named service does not exist.
  const named = dependencies.filter(({ service }) => service !== undefined);
  const direct = named.length > 0 || dependencies.length === 0 ? named : serviceDependencies(swarm);
  const services = withNeeds(
    swarm,
    direct.flatMap(({ service }) => service ?? []),
  );
  const needsAll = condition?.kind === 'converged' || condition?.kind === 'all converged';
  const ofServices = services.map((service): Need => {
    const running = hostsOf(swarm, service);
    const hosts =
      running.length > 0 ? running : (direct.find((each) => each.service === service)?.hosts ?? []);
    const atLeast = service === result.service ? boundsOf(result).atLeast : 1;
    // `atLeast` is 0 for a property about an upper bound or about data. Losing any one task can break those.
    const spare = needsAll || atLeast === 0 ? 0 : Math.max(0, hosts.length - atLeast);
    const allowed = allowedMachinesOf(swarm, service);
    return {
      service,
      hosts,
      spare,
      allowed,
      destinations: destinationsOf(swarm, service, allowed, losesRegistry),
    };
  });
  const backends = condition && isAboutRequests(condition) ? balancedMachines(condition, swarm) : [];
  return [
    ...ofServices,
    ...ofServices.flatMap((need) => rivalsOf(swarm, need)),
    ...(backends.length > 0 ? [{ hosts: backends, spare: backends.length - 1 }] : []),
  ];
}

export function hostsOf(swarm: Swarm, service: string): readonly string[] {
  return ContainerTracker.of(swarm)
    .list(service)
    .map(({ machine }) => machine);
}

/**
 * The tasks of rivals: services that compete with this one for resources or host ports. Losing a rival's task
 * breaks nothing at once, so all are spare, but its replacement may take room that this service needs.
 */
function rivalsOf(swarm: Swarm, { service: name = '', hosts }: Need): readonly Need[] {
  const service = swarm.state()?.findByName('service', name);
  const rivals = service === undefined ? [] : rivalsFromElsewhere(swarm, service, hosts.length);
  return rivals.map((rival) => hostsOf(swarm, rival)).map((each) => ({ hosts: each, spare: each.length }));
}

function occupantsOf(swarm: Swarm, needs: readonly Need[]): readonly Need[] {
  const names = (swarm.state()?.list('service') ?? []).filter(takesRoom).map(({ spec }) => spec.name);
  if (!needs.some(({ service = '' }) => names.includes(service))) return [];
  return names
    .sort(compareNames)
    .map((name) => hostsOf(swarm, name))
    .map((hosts) => ({ hosts, spare: hosts.length }));
}

function roomOf(swarm: Swarm, { service: name = '', hosts, spare }: Need): Arrangement['rooms'] {
  const service = swarm.state()?.findByName('service', name);
  const room =
    service === undefined ? [] : fatalSet(swarm, service, hosts.length - spare, /* countsRivals */ true);
  return room.length > 0 ? [room] : [];
}

/** Machines in different zones are in different classes only if a needed service has a spread preference. */
function classesOf(swarm: Swarm, layout: Layout, needs: readonly Need[]): Arrangement['classes'] {
  const specs = needs.flatMap(
    ({ service = '' }) => swarm.state()?.findByName('service', service)?.spec ?? [],
  );
  const isSpread = specs.some(({ task }) => task.placement.spread.length > 0);
  const traitsOf = machineTraits(swarm, isSpread ? layout.domains : []);
  return new Map(
    layout.machines.map((machine) => [
      machine.name,
      JSON.stringify([traitsOf(machine), specs.map((spec) => hiddenTraits(swarm, machine.name, spec))]),
    ]),
  );
}
