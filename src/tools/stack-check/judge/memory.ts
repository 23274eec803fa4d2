// A service that the kernel kills, at its memory limit or on a full machine.

import type { MemoryKill } from '../../../lab/observe/memory.ts';
import { memoryOf } from '../../project/services/memory.ts';
import type { StackService } from '../../project/services/services.ts';
import { msg } from '../catalogue/message.ts';
import { heapGuess } from './guesses.ts';
import type { Violation } from './violation.ts';

export function outOfMemory(
  service: StackService,
  { machine, isAtLimit }: MemoryKill,
  all: readonly StackService[],
): Violation {
  const uses = mebibytes(memoryOf(service)?.bytes ?? 0);
  return {
    name: 'out-of-memory',
    concern: 'back',
    breaks: msg('outOfMemory', service.name),
    why: isAtLimit
      ? msg('aboveLimit', uses, mebibytes(service.spec.task.limits.memoryBytes))
      : msg('machineFull', uses, machine),
    cause: ['deploy', 'resources', isAtLimit ? 'limits' : 'reservations'],
    guesses: (isAtLimit ? [service] : all).flatMap(heapGuess),
  };
}

function mebibytes(bytes: number): string {
  return `${Math.ceil(bytes / 1024 ** 2)} MiB`;
}
