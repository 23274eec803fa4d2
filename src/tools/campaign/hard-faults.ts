// The faults that the loss of a single machine does not stand for. Each is tried once, if the options allow it, after
// the obligations. They are no obligations themselves, because a user who rules them out needs no caveat.

import { compareStrings } from '../../lab/base/wording.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { allowedMachinesOf } from '../../lab/observe/allowed-machines.ts';
import { balancedMachines } from '../../lab/observe/request-routes.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { managersOf, serviceDependencies, servicesBehind } from '../../lab/properties/dependencies.ts';
import { fatalSet, rivalsFromElsewhere } from '../../lab/properties/placement.ts';
import { limitsOutages, type PropertyResult, reactionTime } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { groupsBy, type Layout, layoutOf } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type FaultKind, faultKindRecords, faultKinds } from '../../simulation/faults/kinds.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import type { FaultOptions } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { mayFailTogether, taskCounts } from './fault-targets.ts';

export interface HardFault {
  /** The same wherever the tasks run. */
  readonly key: string;
  readonly kind: FaultKind;
  readonly machines: readonly string[];
}

/** A node stays ready under these, so Swarm moves none of its tasks. */
const unnoticedKinds = faultKinds
  .filter((kind) => faultKindRecords[kind].impact === 'degraded network')
  .sort(compareStrings);

/** Those that the options allow, for the properties in force. */
export function hardFaults(session: Session, options: FaultOptions): readonly HardFault[] {
  const layout = layoutOf(session.swarm);
  const kinds = kindsOf(options);
  const { swarm } = session;
  const results = session.properties.inForce
    .map(({ monitor }) => monitor.result)
    .filter((result) => limitsOutages(result) && boundsOf(result).atLeast > 0);
  const { by } = options;
  const faults =
    by === undefined
      ? [
          ...results.flatMap((result) => [...ofTasks(session, result), ...ofBalancers(swarm, result)]),
          ...results.flatMap((result) => ofPlacement(swarm, result)),
        ]
      : results
          .flatMap((result) => ofBalancers(swarm, result))
          .map((fault) => withWholeGroups(fault, layout, by));
  return faults.filter(
    ({ kind, machines }) => kinds.includes(kind) && mayFailTogether(layout, options, machines),
  );
}

/** With `by`, a fault hits all machines that have a value of the label. */
function withWholeGroups(fault: HardFault, { machines }: Layout, label: string): HardFault {
  const others = [...groupsBy(machines, label).values()]
    .map((group) => group.map(({ name }) => name))
    .filter((group) => group.some((name) => fault.machines.includes(name)));
  return { ...fault, machines: [...new Set([...fault.machines, ...others.flat()])] };
}

function servicesOf(swarm: Swarm, { condition }: PropertyResult): readonly string[] {
  return (
    (condition && servicesBehind(condition, swarm)) ??
    serviceDependencies(swarm).flatMap(({ service }) => service ?? [])
  );
}

/** The losses that depend on where tasks are now, or on a count that we do not know. */
function ofPlacement(swarm: Swarm, result: PropertyResult): readonly HardFault[] {
  // Just after a repair, the managers still list the dead tasks, and the machine as down.
  const hostsOf = (name: string): readonly string[] => [
    ...new Set(
      ContainerTracker.of(swarm)
        .list(name)
        .map(({ machine }) => machine),
    ),
  ];
  return servicesOf(swarm, result).flatMap((name) => {
    const service = swarm.state()?.findByName('service', name);
    if (service?.spec.mode.kind !== 'replicated') return [];
    const { replicas } = service.spec.mode;
    const [host, ...otherHosts] = hostsOf(name);
    if (host === undefined) return [];
    const faults: HardFault[] = [];
    const crash = (key: string, machines: readonly string[]): void => {
      if (machines.length > 0) faults.push({ key: `${name} ${key}`, kind: 'crash', machines });
    };
    // A condition in TypeScript may need any number of the replicas.
    if (result.condition === undefined)
      for (let count = replicas; count > 1; count--) {
        const machines = fatalSet(swarm, service, count);
        if (machines.length > 1) crash(`without ${machines.join()}`, machines);
      }
    // Swarm does not spread replicas again, and this limit leaves no time to replace them all.
    if (replicas > 1 && otherHosts.length === 0 && result.within < reactionTime) crash('crowded', [host]);
    // A rival that has lost its machine takes the spare room, and stays there.
    const eligible = allowedMachinesOf(swarm, name);
    for (const rival of rivalsFromElsewhere(swarm, service, replicas)) {
      const key = `${rival} ${allowedMachinesOf(swarm, rival).includes(host) ? 'blocked' : 'free'}`;
      crash(
        `rival ${key}`,
        hostsOf(rival)
          .filter((each) => !eligible.includes(each))
          .slice(0, 1),
      );
      crash(`after ${key}`, [host]);
    }
    return faults;
  });
}

function ofTasks(session: Session, result: PropertyResult): readonly HardFault[] {
  const { swarm } = session;
  return servicesOf(swarm, result).flatMap((service) =>
    [...taskCounts(session, [service]).keys()].flatMap((host) => [
      ...unnoticedKinds.map((kind) => ({ key: `${service} ${kind}`, kind, machines: [host] })),
      ...lossWith(`${service} quorum`, host, restOfQuorum(swarm, host)),
      ...needsOf(swarm, service).flatMap(({ name, machines }) =>
        lossWith(`${service} needs ${name}`, host, machines),
      ),
    ]),
  );
}

/** A task is lost together with what its replacement needs. */
function lossWith(key: string, host: string, needed: readonly string[]): readonly HardFault[] {
  const others = needed.filter((machine) => machine !== host);
  return others.length === 0 ? [] : [{ key, kind: 'crash', machines: [host, ...others] }];
}

/** The fewest managers whose loss, with that of `host`, costs the quorum. Scripts run on the first, so it comes last. */
function restOfQuorum(swarm: Swarm, host: string): readonly string[] {
  const managers = managersOf(swarm);
  const others = swarm.machines.map(({ name }) => name).filter((name) => name !== host && managers.has(name));
  return others.slice(majority(managers.size) - 1);
}

/** The services that it needs, each with the machines without which that cannot run. */
function needsOf(
  swarm: Swarm,
  service: string,
): readonly { readonly name: string; readonly machines: readonly string[] }[] {
  return withNeeds(swarm, [service]).flatMap((name) => {
    const needed = swarm.state()?.findByName('service', name);
    return name === service || needed === undefined ? [] : { name, machines: fatalSet(swarm, needed, 1) };
  });
}

/** Requests enter through the backends, whether or not those run a task. */
function ofBalancers(swarm: Swarm, { condition, text }: PropertyResult): readonly HardFault[] {
  if (condition === undefined || !isAboutRequests(condition)) return [];
  const machines = balancedMachines(condition, swarm);
  return machines.length === 0 ? [] : [{ key: `${text} backends`, kind: 'crash', machines }];
}
