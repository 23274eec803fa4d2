// A terminal for tests that type a command themselves.

import type { Terminal } from '../../src/session/terminal.ts';

/** Nobody sits at it: it shows nothing, has no files and types nothing, but for what `own` says. */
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
