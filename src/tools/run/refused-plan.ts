// Notes in a plan that its run has failed on a refused command. A plan's lines are typed at a prompt, where an error
// fails nothing, so without this note the plan would pass.

import {
  AssertionFailure,
  LimitFailure,
  Rejection,
  ScenarioFailure,
  WaitFailure,
} from '../../lab/base/failure.ts';
import { checkText } from '../../lab/session/checks.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import type { TestRun } from './test.ts';
import type { WorkloadFailure } from './workload.ts';

/** Adds the refusal that has failed the run as `unrecorded`. Without one, it returns the same plan. */
export function withRefusal(plan: Plan, { session, failure, location }: TestRun): Plan {
  const check = session.checks.failed.find(({ kind }) => kind !== 'assertion');
  if (check !== undefined) return { ...plan, unrecorded: checkText(check) };
  if (failure === undefined || location === undefined || !isRefusal(failure)) return plan;
  return { ...plan, unrecorded: `${location}: ${failure.message}` };
}

function isRefusal({ isRefused, isInPlan, cause }: WorkloadFailure): boolean {
  if (isRefused || cause instanceof Rejection) return true;
  const isCheck = [AssertionFailure, WaitFailure, LimitFailure].some((kind) => cause instanceof kind);
  return cause instanceof ScenarioFailure && !isCheck && !isInPlan;
}
