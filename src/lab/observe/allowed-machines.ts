// Where a service may run.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { compareStrings } from '../base/wording.ts';

/** The machines that meet the constraints of a service, sorted, whether or not they are available. */
export function allowedMachinesOf(swarm: Pick<Swarm, 'state'>, service: string): readonly string[] {
  const state = swarm.state();
  const constraints = state?.findByName('service', service)?.spec.task.placement.constraints ?? [];
  return (state?.list('node') ?? [])
    .filter((node) => meetsConstraints(constraints, node))
    .flatMap(({ description }) => description?.hostname ?? [])
    .sort(compareStrings);
}
