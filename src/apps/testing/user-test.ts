// Describes a test of `holds` to the search for a fix, which repeats the test with each candidate fix (see
// tools/diagnosis/user-test.ts). A plan is one of the runs that the test generates.

import { fromSaved } from '../../tools/campaign/saved.ts';
import { passTogether, type Replay, replayOf, type UserTest } from '../../tools/diagnosis/user-test.ts';
import { type CheckedRun, checkDefinition } from '../../tools/run/check-test.ts';
import { withPlacementSeeds } from '../../tools/search/plan.ts';
import { outcomeOf, type RunOutcome } from '../../tools/sweep/outcome.ts';
import type { CaveatOptions } from '../../tools/sweep/review.ts';
import { hasGeneratedFaults, withFaultsBeside } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { type Expectations, subjectOf } from './plan-subject.ts';
import { testPlan } from './plan-test.ts';
import { SetupKeys } from './setup-key.ts';
import { SystemSearch, Systems } from './systems.ts';

/**
 * @param failed the plan that has failed
 * @param generate returns all plans of the test. Absent if the user calls the predicate, which sees one plan at a time
 */
export function propertyTest(
  failed: TestPlan,
  expectations: Expectations,
  caveats: CaveatOptions,
  generate?: () => Promise<readonly TestPlan[]>,
): UserTest {
  // Only the option `replay` gives a plan a fixed schedule, and the test then has just that run.
  const isOneRun = failed.schedule !== undefined;
  return {
    name: isOneRun ? 'this run only' : generate ? 'the same test' : 'this plan and its search only',
    isPart: !isOneRun && generate === undefined,
    faults: withFaultsBeside(failed).faults?.options,
    mayContinue: () => expectations.progress.mayRefine('looking for a fix'),
    repeat: async (change, onRun) => {
      const plans = isOneRun || generate === undefined ? [failed] : await generate();
      const changed = { ...expectations, change };
      const outcomes: RunOutcome[] = [];
      const report = async (plan: TestPlan, checked: CheckedRun): Promise<RunOutcome> => {
        const outcome = outcomeOf(String(outcomes.length), checked);
        const { schedule } = checked.run.session.faults;
        const replay: Replay = async (each) =>
          replayOf(await subjectOf(plan, expectations), plan.seed, schedule)(each);
        outcomes.push(outcome);
        await onRun(outcome, replay);
        return outcome;
      };
      for (const [plan, saved] of expectations.regressions.savedPlans(withFaultsBeside(failed))) {
        const run = { seed: saved.seed, faults: fromSaved(saved) };
        await report(plan, await checkDefinition(await subjectOf(plan, changed), run));
      }
      // Run the search with chosen faults (systems.ts) before the random faults, because it rejects a weak fix sooner.
      const [systems, search] = [new Systems(new SetupKeys()), new SystemSearch()];
      for (const plan of plans) systems.add(plan);
      for (const system of systems.all)
        await search.run(
          { ...system, seeds: [...withPlacementSeeds(system.seeds)] },
          changed,
          ({ plan, checked }) => report(plan, checked),
        );
      for (const given of plans) {
        const { plan, checked, describe } = await testPlan(given, changed);
        await report(plan, checked);
        // Reject the fix if a command of the plan has failed, and no fault explains that.
        if (describe !== undefined && checked.broken === undefined) return false;
      }
      return passTogether(outcomes, plans.some(hasGeneratedFaults), caveats);
    },
  };
}
