// Looks for the shortest plan that breaks the same promise. Part of the rim: waits for runs, and for no longer than it may.

import { isSameFailure } from '../session/properties/failure.ts';
import type { Result } from './result.ts';
import { passes } from './shrink-passes.ts';

/**
 * @param run runs a plan as the broken one was run
 * @param mayGoOn asked before each run; once it is false, the shortest so far is it
 */
export async function shorten(
  found: Result,
  run: (plan: Result['plan'], limit: { readonly mostEvents: number }) => Promise<Result>,
  mayGoOn: () => boolean,
): Promise<Result> {
  // A plan with fewer words may run far longer: without `-d` and an end, a command waits a day for a service that fails all the time.
  const limit = { mostEvents: 2 * found.events + 5_000 };
  // One pass halves a time and another rounds it up again: no plan is tried twice, so that this ends.
  const seen = new Set([JSON.stringify(found.plan)]);
  let shortest = found;
  for (let isShorter = true; isShorter; ) {
    isShorter = false;
    for (const pass of passes) {
      for (let next: Result | undefined = shortest; next !== undefined; ) {
        shortest = next;
        next = undefined;
        for (const plan of pass(shortest.plan)) {
          const text = JSON.stringify(plan);
          if (seen.has(text)) continue;
          seen.add(text);
          if (!mayGoOn()) return shortest;
          const tried = await run(plan, limit);
          if (found.broken === undefined || !isSameFailure(tried.broken, found.broken)) continue;
          next = tried;
          isShorter = true;
          break;
        }
      }
    }
  }
  return shortest;
}
