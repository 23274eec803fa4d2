// The memory that the program of a service uses: what the settings state, or else the initial heap that the file sets.

import { type MemoryKill, memoryKillsSince } from '../../../lab/observe/memory.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { type MemoryUse, serviceMemory } from '../../../simulation/model/images/heap.ts';
import type { StackService } from './services.ts';

export function memoryOf({ role, profile, spec }: StackService): MemoryUse | undefined {
  const isStatedJob = role === 'job' && profile.jobSign === undefined;
  return isStatedJob ? undefined : serviceMemory(profile, spec.task.container);
}

/** The first memory kill of a service with a known memory use. @param since a virtual time */
export function memoryKillOf(service: StackService, swarm: Swarm, since = 0): MemoryKill | undefined {
  return memoryOf(service) && memoryKillsSince(swarm, since).find(({ owner }) => owner === service.fullName);
}
