// A terminal for tests that run a command directly.

import type { Terminal } from '../../../src/lab/session/terminal.ts';

/** A terminal with no output, files or input, except for the overrides in `own`. */
export function quietTerminal(own: Partial<Terminal> = {}): Terminal {
  return {
    out: () => {},
    err: () => {},
    stdin: () => '',
    readFile: () => '',
    writeFile: () => {},
    env: new Map(),
    cwd: '/',
    interrupted: () => false,
    ...own,
  };
}
