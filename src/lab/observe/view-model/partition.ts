// What cut links mean for the machines of a swarm: who is cut off, and the sides of a partition.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { areLinked } from '../blockers.ts';
import { majorityOf, type RaftGroup, reachableFrom } from '../raft/groups.ts';

/** The managers that reach a quorum. */
export function managersWithQuorum(swarm: Swarm, { source, managers }: RaftGroup): readonly string[] {
  return [...managers.keys()].filter((host) => reachableFrom(swarm, host, source) >= majorityOf(source));
}

/** Returns a test of whether a machine reaches no manager with a quorum or, if none has one, no other manager. */
export function cutOffTest(swarm: Swarm, group: RaftGroup): (machine: string) => boolean {
  const { world } = swarm;
  const able = managersWithQuorum(swarm, group);
  const running = [...group.managers.keys()].filter((host) => world.isUp(host));
  return (machine) => {
    const wanted = able.length > 0 ? able : running.filter((host) => host !== machine);
    return wanted.length > 0 && !wanted.some((host) => host === machine || areLinked(world, machine, host));
  };
}

/** Groups machines so that no message passes between two groups, in either direction. Their order is kept. */
export function sidesOf(world: SwarmWorld, machines: readonly string[]): readonly (readonly string[])[] {
  const sides: (readonly string[])[] = [];
  let rest = machines;
  while (rest.length > 0) {
    const side = new Set(rest.slice(0, 1));
    for (const member of side) {
      for (const other of rest)
        if (!world.isCut(member, other) || !world.isCut(other, member)) side.add(other);
    }
    sides.push(rest.filter((name) => side.has(name)));
    rest = rest.filter((name) => !side.has(name));
  }
  return sides;
}
