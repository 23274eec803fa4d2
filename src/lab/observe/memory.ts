// Finds the containers that the kernel has killed because of the memory use that a test has declared for their
// programs. Their tasks report only the exit code, and not this reason.

import { ownerOf } from '../../simulation/agent/container.ts';
import { exceedsMemoryLimit } from '../../simulation/agent/memory.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { readClock } from '../../simulation/sim/clock.ts';

export interface MemoryKill {
  /** The name of the service, or of a standalone container. */
  readonly owner: string;
  readonly machine: string;
  /** True if the container exceeded its own memory limit, and false if the machine ran out of memory. */
  readonly isAtLimit: boolean;
}

/** Returns the kills since the virtual time `since`, except those of containers that have been removed. */
export function memoryKillsSince(swarm: Swarm, since: number): readonly MemoryKill[] {
  const { world } = swarm;
  return swarm.machines.flatMap(({ name: machine }) => {
    const daemon = swarm.memoryOf(machine)?.daemon;
    if (daemon === undefined) return [];
    const earliest = readClock(world.hostOf(machine).clock, world.now) - (world.now - since);
    return [...daemon.containers.values()]
      .filter(
        ({ outOfMemory, finishedAt, behaviour }) =>
          outOfMemory && finishedAt >= earliest && behaviour.run?.kind !== 'out-of-memory',
      )
      .map((container) => ({
        owner: ownerOf(container),
        machine,
        isAtLimit: exceedsMemoryLimit(daemon, container),
      }));
  });
}

export function memoryKillText({ owner, machine, isAtLimit }: MemoryKill): string {
  return isAtLimit
    ? `the kernel killed ${owner} at its memory limit`
    : `${machine} ran out of memory, and the kernel killed ${owner}`;
}
