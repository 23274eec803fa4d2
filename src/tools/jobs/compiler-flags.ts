// A search reaches so much code that V8 never stops optimizing it, which takes a third of the CPU time. With these
// flags, V8 makes smaller units of optimized code, and a search ends sooner.

import process from 'node:process';
import { setFlagsFromString } from 'node:v8';

export const searchFlags: readonly string[] = [
  '--max-inlined-bytecode-size-cumulative=200',
  '--no-flush-bytecode',
  // These two passes cost more than they save. A later Node.js may lack them, and would then refuse to start.
  ...(process.versions.node.startsWith('20.') ? ['--no-turbo-splitting', '--no-turbo-loop-peeling'] : []),
];

/** Only for swarmlab's own processes: the flags would also apply to a user's code. */
export function useSearchFlags(): void {
  for (const flag of searchFlags) setFlagsFromString(flag);
}
