// A search reaches so much code that V8 never stops optimizing it, which takes a third of the CPU time. With these
// flags, V8 makes smaller units of optimized code, and a search ends sooner.

import { setFlagsFromString } from 'node:v8';

export const searchFlags: readonly string[] = [
  '--max-inlined-bytecode-size-cumulative=200',
  '--no-flush-bytecode',
];

/** Only for swarmlab's own processes: the flags would also apply to a user's code. */
export function useSearchFlags(): void {
  for (const flag of searchFlags) setFlagsFromString(flag);
}
