// Shrinks a failed plan (one test of `swarmlab/testing`) to the fewest faults in the smallest swarm.
//
// The fault schedule is shrunk first, in the plan's own swarm. Then each smaller swarm is tried, smallest
// first. The schedule is not reused there, because it may exceed what the fault options allow: a crash of two
// managers keeps the quorum with five managers, but not with three. Instead, a smaller swarm runs the plan's
// generated faults, mapped to its own machines, and then the chosen faults of the search (systems.ts),
// limited to the kinds in the shrunk schedule. The first run that fails in the same way is shrunk again.

import { count } from '../../lab/base/wording.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { type Counterexample, counterexampleOf } from '../../tools/campaign/counterexample.ts';
import type { CheckedRun } from '../../tools/run/check-test.ts';
import { optionalStep, type StepErrors } from '../../tools/run/optional-step.ts';
import { planCases } from '../../tools/search/plan.ts';
import { kindsOf } from '../../tools/search/random/rounds.ts';
import { CaseRunner } from '../../tools/search/runner.ts';
import { swarmOf } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import { isPaced, runPlanOnce } from './plan-run.ts';
import { hasClient, type PlanSubject, subjectOf } from './plan-subject.ts';

export interface PlanCounterexample extends Counterexample, StepErrors {
  readonly plan: TestPlan;
  readonly subject: PlanSubject;
  /** The same seed and faults gave another result the second time. */
  readonly isFlaky?: boolean;
}

/**
 * Shrinking is limited by runs, because a time limit would make the report depend on the computer. A paced
 * run follows the wall clock, and so takes real seconds.
 */
const maxRuns = { paced: 6, other: 600 };

export async function shrunk(
  plan: TestPlan,
  subject: PlanSubject,
  checked: CheckedRun,
  failure: PropertyFailure,
): Promise<PlanCounterexample> {
  const { faults } = checked.run.session;
  const first = { plan, subject, checked, failure, schedule: faults.schedule };
  // Do not shrink a run that has timed out, or that has no faults apart from its own command lines.
  if (!faults.hasSource || checked.run.failure?.hasTimedOut) return first;
  return await optionalStep<PlanCounterexample>('shrink the faults', first, () => smallestOf(first));
}

async function smallestOf(first: PlanCounterexample): Promise<PlanCounterexample> {
  const { plan, subject } = first;
  // A plan with a `schedule` comes from the option `replay`, and gets no runs for shrinking.
  const runLimit = plan.schedule === undefined ? maxRuns[isPaced(plan) ? 'paced' : 'other'] : 0;
  const { progress } = subject.expectations;
  let runs = 0;
  const mayContinue = async (): Promise<boolean> => {
    const activity = `shrinking a counterexample, after ${count(runs, 'run')}`;
    return runs++ < runLimit && (await progress.mayRefine(activity));
  };
  const withFewestFaults = async (failed: PlanCounterexample): Promise<PlanCounterexample | undefined> => {
    const fewest = await counterexampleOf(failed.subject, { ...failed, seed: failed.plan.seed }, mayContinue);
    return fewest && { ...fewest, plan: failed.plan, subject: failed.subject };
  };
  const inSameSwarm = await withFewestFaults(first);
  if (inSameSwarm === undefined) return { ...first, isFlaky: true };
  if (runLimit === 0 || !progress.hasTimeToRefine()) return inSameSwarm;
  for await (const { checked: run, ...smaller } of runsInSmallerSwarms(inSameSwarm)) {
    const { broken } = run;
    if (broken !== undefined && isSameFailure(broken, inSameSwarm.failure)) {
      const { schedule } = run.run.session.faults;
      return (await withFewestFaults({ ...smaller, checked: run, failure: broken, schedule })) ?? inSameSwarm;
    }
    if (!(await mayContinue())) break;
  }
  return inSameSwarm;
}

async function* runsInSmallerSwarms(
  failed: PlanCounterexample,
): AsyncGenerator<Pick<PlanCounterexample, 'plan' | 'subject' | 'checked'>> {
  const { swarms = [], faults, seed } = failed.plan;
  // If the user has replaced the swarm with `map`, it is not in the list, and no smaller swarm is tried.
  const position = swarms.findIndex((each) => equalData(each, swarmOf(failed.plan)));
  for (const swarm of swarms.slice(0, Math.max(0, position))) {
    const plan = { ...failed.plan, ...swarm };
    const subject = await subjectOf(plan, failed.subject.expectations);
    yield { plan, subject, checked: await runPlanOnce(plan, subject) };
    if (faults === undefined || hasClient(plan)) continue;
    const usedKinds = failed.schedule.faults.map(({ kind }) => kind);
    const kinds = kindsOf(faults.options).filter((kind) => usedKinds.includes(kind));
    const options = kinds.length > 0 ? { ...faults.options, kinds } : faults.options;
    const runner = new CaseRunner(subject, options);
    for (const each of (await planCases(subject, [seed], options)).stages.flat())
      yield { plan, subject, checked: await runner.run(each) };
  }
}
