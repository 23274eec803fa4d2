// Bisects a list whose prefixes are costly to test.

import type { StackResult, TrialGroup } from '../result.ts';

/** A search that yields each check that it needs, and gets its result: undefined if docker rejects the fixes. */
export type Checks<Fix, Result> = Generator<
  { readonly fixes: readonly Fix[]; readonly groups: ReadonlySet<TrialGroup> },
  Result,
  StackResult | undefined
>;

/** The shortest prefix that passes a test. The whole list must pass it, and the empty list must not. */
export function* shortestPrefix<Fix>(
  fixes: readonly Fix[],
  passes: (prefix: readonly Fix[]) => Checks<Fix, boolean>,
): Checks<Fix, readonly Fix[]> {
  let [tooShort, enough] = [0, fixes.length];
  while (enough - tooShort > 1) {
    const middle = Math.floor((tooShort + enough) / 2);
    if (yield* passes(fixes.slice(0, middle))) enough = middle;
    else tooShort = middle;
  }
  return fixes.slice(0, enough);
}
