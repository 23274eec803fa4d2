// Groups the machines that Swarm cannot tell apart. A fault on one of a class stands for that on any other.

import { layoutOf } from '../../lab/session/faults/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';

/**
 * Machines are alike if they have the same role, hardware, availability and zones, and the same services may run on
 * them. Where tasks happen to run makes no difference, so the classes are the same for every seed.
 * @returns machine names, in the order of the swarm
 */
export function machineClasses(swarm: Swarm): readonly (readonly string[])[] {
  const { machines, domains } = layoutOf(swarm);
  const state = swarm.state();
  const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
  const constraints = state?.list('service').map(({ spec }) => spec.task.placement.constraints) ?? [];
  const classes = new Map<string, string[]>();
  for (const { name, role, labels } of machines) {
    const node = nodes.get(name);
    const key = JSON.stringify([
      role,
      node?.spec.availability,
      node?.description?.resources,
      node?.description?.platform,
      domains.map((label) => lookupLabel(labels, label)),
      node && constraints.map((each) => meetsConstraints(each, node)),
    ]);
    const members = classes.get(key) ?? [];
    members.push(name);
    classes.set(key, members);
  }
  return [...classes.values()];
}
