// The option `regressions` of `plans`: a JSON file in which `holds` saves each counterexample (a seed, a
// swarm size and a fault schedule), so that later tests replay it before their random faults.

import { scheduleText } from '../../lab/session/faults/schedule.ts';
import { withMeaning } from '../../tools/campaign/counterexample.ts';
import { Regressions } from '../../tools/campaign/regressions.ts';
import { type SavedCounterexample, withSelectors } from '../../tools/campaign/saved.ts';
import type { TestPlan } from './plan-options.ts';
import type { PlanCounterexample } from './shrink.ts';

/** Returns the saved counterexamples, each with a copy of `plan` that has the saved swarm size and seed. */
export function savedPlans(plan: TestPlan): readonly (readonly [TestPlan, SavedCounterexample])[] {
  return (fileOf(plan)?.own ?? []).map((saved) => {
    const swarm = plan.swarms?.find(
      ({ cluster: { managers, workers = 0 } }) => managers === saved.managers && workers === saved.workers,
    );
    return [{ ...plan, ...swarm, seed: saved.seed }, saved];
  });
}

/** @returns whether the file contains the counterexample afterwards */
export async function saveCounterexample(counterexample: PlanCounterexample): Promise<boolean> {
  const { plan, subject, failure, schedule, checked, isFlaky } = counterexample;
  const file = fileOf(plan);
  if (file === undefined || plan.faults === undefined || isFlaky || failure.verdict === 'not tested')
    return false;
  const { managers, workers = 0 } = plan.cluster;
  const saved = {
    property: failure.property,
    seed: plan.seed,
    faults: scheduleText(schedule),
    managers,
    workers,
  };
  file.add([
    withSelectors(await withMeaning(subject, saved), checked.run.session.faults.zones, subject.scope),
  ]);
  return true;
}

function fileOf({ regressions, file, project }: TestPlan): Regressions | undefined {
  if (regressions === undefined) return undefined;
  return new Regressions(regressions, file ?? project ?? regressions, 'plans.regressions');
}
