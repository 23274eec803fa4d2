// The faults that the loss of a single machine does not stand for. Each is tried once, if the options allow it, after
// the obligations. They are no obligations themselves, because a user who rules them out needs no caveat.

import { compareStrings } from '../../lab/base/wording.ts';
import { withNeeds } from '../../lab/observe/addresses.ts';
import { balancedMachines } from '../../lab/observe/request-routes.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import { isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { managersOf, serviceDependencies, servicesBehind } from '../../lab/properties/dependencies.ts';
import { fatalSet } from '../../lab/properties/placement.ts';
import { limitsOutages, type PropertyResult } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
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
  // The machines of such a fault are all those with one value of the label.
  if (options.by !== undefined) return [];
  return session.properties.inForce
    .map(({ monitor }) => monitor.result)
    .filter((result) => limitsOutages(result) && boundsOf(result).atLeast > 0)
    .flatMap((result) => [...ofTasks(session, result), ...ofBalancers(session.swarm, result)])
    .filter(({ kind, machines }) => kinds.includes(kind) && mayFailTogether(layout, options, machines));
}

function ofTasks(session: Session, { condition }: PropertyResult): readonly HardFault[] {
  const { swarm } = session;
  const services =
    (condition && servicesBehind(condition, swarm)) ??
    serviceDependencies(swarm).flatMap(({ service }) => service ?? []);
  return services.flatMap((service) =>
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
