// Confirmation prompts of commands that remove objects.

import type { Fiber } from '../engine/fiber.ts';
import type { DockerHost } from './process.ts';

/** Prompts the user. Only `y` or `Y` confirms. */
export function* confirm(question: string, host: DockerHost): Fiber<boolean> {
  host.out(`${question}\nAre you sure you want to continue? [y/N] `);
  return (yield* readInputLine(host)).trim().toLowerCase() === 'y';
}

/** Reads one line of standard input, waiting for the user on a terminal. */
export function* readInputLine({ ask, stdin }: DockerHost): Fiber<string> {
  const [line = ''] = (ask === undefined ? stdin() : yield* ask()).split('\n');
  return line;
}
