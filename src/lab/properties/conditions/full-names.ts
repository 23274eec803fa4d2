// Expands short service names in conditions: a project's services are named STACK_SERVICE, but users may omit STACK.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { stackOf } from '../../../simulation/model/images/service-profile.ts';
import { servicePrograms } from '../../observe/programs.ts';
import { type Condition, serviceOf } from './condition.ts';

/** Replaces the names of the services in a condition. */
export function withServicesRenamed(condition: Condition, rename: (service: string) => string): Condition {
  const service = serviceOf(condition);
  if (service === undefined || !('service' in condition)) return condition;
  const from = 'from' in condition && condition.from !== undefined && { from: rename(condition.from) };
  return { ...condition, service: rename(service), ...from };
}

/**
 * Replaces each unknown service name with the full name of the one project service that it matches. The candidates are
 * the services that have a `lab program`, because a replayed plan defines those programs too.
 */
export function withFullNames(condition: Condition, swarm: Swarm): Condition {
  const programs = servicePrograms(swarm.world);
  if (programs.size === 0) return condition;
  const specOf = (name: string) => swarm.state()?.findByName('service', name)?.spec;
  return withServicesRenamed(condition, (name) => {
    if (programs.has(name) || specOf(name) !== undefined) return name;
    const [only, other] = [...programs.keys()].filter((fullName) => {
      const spec = specOf(fullName);
      return spec === undefined ? fullName.endsWith(`_${name}`) : fullName === `${stackOf(spec)}_${name}`;
    });
    return only !== undefined && other === undefined ? only : name;
  });
}
