// Shrinks a failing plan to the smallest one that violates the same property.

import { isSameFailure } from '../../lab/properties/failure.ts';
import type { Result } from './result.ts';
import { passes } from './shrink-passes.ts';

/**
 * @param run runs a candidate in the same way as the failing plan
 * @param mayContinue awaited before each run; once it returns false, the smallest plan so far is the result
 */
export async function shrink(
  found: Result,
  run: (plan: Result['plan'], limit: { readonly maxEvents: number }) => Promise<Result>,
  mayContinue: () => Promise<boolean> | boolean,
): Promise<Result> {
  // A smaller plan may run far longer: without an end time, a command waits a day for a failing service.
  const limit = { maxEvents: 2 * found.events + 5_000 };
  // One pass halves a time and another rounds it up again, so skipping known plans is needed to terminate.
  const seen = new Set([JSON.stringify(found.plan)]);
  let smallest = found;
  for (let hasShrunk = true; hasShrunk; ) {
    hasShrunk = false;
    for (const pass of passes) {
      for (let next: Result | undefined = smallest; next !== undefined; ) {
        smallest = next;
        next = undefined;
        for (const plan of pass(smallest.plan)) {
          const text = JSON.stringify(plan);
          if (seen.has(text)) continue;
          seen.add(text);
          if (!(await mayContinue())) return smallest;
          const result = await run(plan, limit);
          if (found.broken === undefined || !isSameFailure(result.broken, found.broken)) continue;
          next = result;
          hasShrunk = true;
          break;
        }
      }
    }
  }
  return smallest;
}
