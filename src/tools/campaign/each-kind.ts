// A crash does not stand for a fault that leaves containers running, or stops them slowly. A few random plans can miss
// any kind, so each is tried once on a machine of each service.

import { isAboutRequests } from '../../lab/properties/conditions/condition.ts';
import { serviceDependencies, servicesBehind } from '../../lab/properties/dependencies.ts';
import { limitsOutages, type PropertyResult } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import type { FaultOptions } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { firstTargets, taskCounts } from './fault-targets.ts';
import type { HardFault } from './hard-faults.ts';

export function faultsOfEachKind(
  session: Session,
  options: FaultOptions,
): readonly (HardFault & { readonly service: string })[] {
  const { swarm, properties } = session;
  const { singles } = firstTargets(layoutOf(swarm), options);
  const results = properties.inForce.map(({ monitor }) => monitor.result).filter(limitsOutages);
  return results.flatMap((result) => {
    const services =
      (result.condition && servicesBehind(result.condition, swarm)) ??
      serviceDependencies(swarm).flatMap(({ service }) => service ?? []);
    return services.flatMap((service) => {
      // Scripts run on the first machine, so it comes last.
      const hosts = taskCounts(session, [service]);
      const host = singles.findLast((machine) => hosts.has(machine));
      if (host === undefined) return [];
      return kindsFor(result, options).map((kind) => ({
        key: `${service} ${kind}`,
        kind,
        machines: [host],
        service,
      }));
    });
  });
}

/**
 * All that the user has listed. Of the default kinds, those that fail requests while a container still
 * runs.
 */
function kindsFor({ condition }: PropertyResult, options: FaultOptions): readonly FaultKind[] {
  if (options.kinds !== undefined)
    return kindsOf(options).filter((kind) => kind !== 'crash' && kind !== 'registry');
  return condition === undefined || isAboutRequests(condition) ? ['cut', 'one-way', 'drain'] : [];
}
