// swarmlab/testing: for property tests with fast-check. Generators of swarms and of what befalls them, and the property that promises are
// kept. Part of the rim: waits for runs.

import { promising } from './check/begun.ts';
import { reportOf } from './check/report.ts';
import type { OwnPromise } from './check/result.ts';
import { tryPlan } from './check/try.ts';
import type { Lab } from './lab/lab.ts';
import type { Plan } from './lab/plan/plan.ts';

export type { ClusterOptions, PlanOptions, TroubleOptions } from './check/generators.ts';
export { clusters, faults, planOf, plans, services } from './check/generators.ts';
export type { TroubleKind } from './check/trouble.ts';
export type { ClusterRequest } from './lab/cluster.ts';
export type { Lab } from './lab/lab.ts';
export type { Plan, PlanLine } from './lab/plan/plan.ts';

/** A promise in TypeScript. A line such as `web.running >= 1` says the usual ones. */
export type LabPromise = OwnPromise<Lab>;

/**
 * The property that a swarm keeps its promises and all invariants, whatever the plan does to it, for `fc.asyncProperty`. It fails with the
 * script that breaks a promise, what happened, why, and the command that runs it again.
 * @param promises lines such as `web.running >= 1` and `in the end all back`, or conditions in TypeScript
 */
export function keeps(...promises: readonly (string | LabPromise)[]): (plan: Plan) => Promise<void> {
  const lines = promises.filter((promise) => typeof promise === 'string');
  const own = promises.filter((promise) => typeof promise !== 'string');
  return async (plan) => {
    const whole = promising(plan, lines);
    let typed = 0;
    const { broken } = await tryPlan(whole, {
      promises: own,
      over: (session) => {
        typed = session.typed?.until(session.swarm.world.now).length ?? 0;
      },
    });
    if (broken === undefined) return;
    // What was to be typed later is left out, unless it matters.
    const short = { ...whole, lines: whole.lines.slice(0, typed) };
    const tell = (shown: Plan) => reportOf(shown, broken.promise, 'npx swarmlab run', own);
    throw new Error((await tell(short)) ?? (await tell(whole)) ?? broken.found);
  };
}
