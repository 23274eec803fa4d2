// Runs docker commands inside conditions, where they must be read-only.

import { docker } from '../../simulation/docker/docker.ts';
import type { DockerHost } from '../../simulation/docker/process.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { ReadOnlyViolation } from '../../simulation/engine/node.ts';
import type { Terminal } from '../session/terminal.ts';

/** Runs a docker command. One that would change state is rejected with exit code 1. */
export function* readOnlyDocker(
  words: readonly string[],
  host: DockerHost,
  { rejectWrite }: Terminal,
): Fiber<number> {
  try {
    return yield* docker(words, host);
  } catch (error) {
    if (!(error instanceof ReadOnlyViolation)) throw error;
    rejectWrite?.(`a condition must be read-only, and \`docker ${words.join(' ')}\` is not`);
    return 1;
  }
}
