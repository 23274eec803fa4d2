// Groups machines into classes whose members Swarm cannot tell apart. The fault search saves runs by hitting
// one machine of a class in place of every machine of that class.

import { groupsOf } from '../../lab/base/groups.ts';
import { placementTraits } from '../../lab/properties/placement.ts';
import { layoutOf, type Machine } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';

/**
 * Machines are in one class if they have the same role, hardware, availability and zones, and the same
 * services may run on them. Where tasks happen to run is ignored, so every seed has the same classes.
 * @returns the machine names of each class, in the order of the swarm
 */
export function machineClasses(swarm: Swarm): readonly (readonly string[])[] {
  const { machines, domains } = layoutOf(swarm);
  return groupsOf(machines, machineTraits(swarm, domains)).map((members) => members.map(({ name }) => name));
}

/** @param domains labels such as `zone`. Machines with different values get different traits */
export function machineTraits(swarm: Swarm, domains: readonly string[]): (machine: Machine) => unknown {
  const state = swarm.state();
  const nodes = new Map(state?.list('node').map((node) => [node.description?.hostname, node]));
  const constraints = state?.list('service').map(({ spec }) => spec.task.placement.constraints) ?? [];
  return ({ name, role, labels }) => {
    const node = nodes.get(name);
    const zones = domains.map((label) => lookupLabel(labels, label));
    return [role, node?.spec.availability, zones, placementTraits(node, constraints)];
  };
}
