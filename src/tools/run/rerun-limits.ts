// Limits the reruns that a report makes of a failed test.

import { budgetOf, type EventBudget } from '../../lab/base/event-budget.ts';
import type { CheckedRun } from './check-test.ts';

export interface RerunLimits {
  readonly budget: EventBudget;
  /** Under other faults, or with a changed service, a script may wait for a day. Such a rerun is stopped. */
  readonly maxEvents: number;
}

/** @param original the run that is repeated */
export function rerunLimitsOf(original: CheckedRun): RerunLimits {
  const { world } = original.run.session.swarm;
  return { budget: budgetOf(world), maxEvents: 4 * world.handled + 100_000 };
}

export function reportBudgetOf({ run }: CheckedRun): EventBudget {
  return budgetOf(run.session.swarm.world);
}

/** Whether the budget of a run's report has enough events left to repeat that run. */
export function canRepeat(original: CheckedRun): boolean {
  return original.run.session.swarm.world.handled <= reportBudgetOf(original).left;
}
