// The memory that the program of a service uses: what the settings state, or else the initial heap that the file sets.

import { type MemoryKill, memoryKillsSince } from '../../../lab/observe/memory.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { parseBytes } from '../../../simulation/model/encoding/size.ts';
import { initialHeap } from '../../../simulation/model/images/heap.ts';
import type { ContainerSpec } from '../../../simulation/model/spec.ts';
import { type ImageProfile, rowOf } from './images.ts';
import type { StackService } from './services.ts';

export interface MemoryUse {
  readonly bytes: number;
  /** A heap takes memory only as it is touched, and few programs touch all of it at startup. */
  readonly isGuessed: boolean;
}

/** Undefined without a figure. */
export function memoryUse(
  profile: ImageProfile,
  { env, command, args }: Pick<ContainerSpec, 'env' | 'command' | 'args'>,
): MemoryUse | undefined {
  const { memory } = profile.stated;
  if (memory !== undefined) return { bytes: parseBytes(memory), isGuessed: false };
  const bytes = initialHeap(env, [...command, ...args]);
  const [, sign] = /-XX:([+-])AlwaysPreTouch/.exec([...env, ...command, ...args].join(' ')) ?? [];
  const touchesHeap = sign === undefined ? rowOf(profile).touchesHeap === true : sign === '+';
  return bytes === undefined ? undefined : { bytes, isGuessed: !touchesHeap };
}

/** A job has no figure: it often shares the image and the variables of a server without running that. */
export function memoryOf({ role, profile, spec }: StackService): MemoryUse | undefined {
  return role === 'job' ? undefined : memoryUse(profile, spec.task.container);
}

/** @param since a virtual time */
export function memoryKillOf(service: StackService, swarm: Swarm, since = 0): MemoryKill | undefined {
  return memoryOf(service) && memoryKillsSince(swarm, since).find(({ owner }) => owner === service.fullName);
}
