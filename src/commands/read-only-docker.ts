// A docker command in a condition.

import { docker } from '../docker/docker.ts';
import type { DockerHost } from '../docker/process.ts';
import type { Fiber } from '../engine/fiber.ts';
import { ReadOnlyViolation } from '../engine/node.ts';
import type { Terminal } from '../session/terminal.ts';

/** Runs a docker command, and refuses one that would change something. */
export function* dockerLook(
  words: readonly string[],
  host: DockerHost,
  { onlyLooks }: Terminal,
): Fiber<number> {
  try {
    return yield* docker(words, host);
  } catch (error) {
    if (!(error instanceof ReadOnlyViolation)) throw error;
    onlyLooks?.(`a condition may only look, and \`docker ${words.join(' ')}\` does more`);
    return 1;
  }
}
