// Repeats and shrinks runs whose faults are lines of their plans, as in the self-test.

import { EventBudget } from '../../../lab/base/event-budget.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { beginStep, type MayContinue } from '../../../tools/campaign/counterexample.ts';
import { replaySeed } from '../../../tools/campaign/outcome.ts';
import type { TestRecord } from '../../../tools/campaign/record.ts';
import { reportOf } from '../../../tools/campaign/report/plan-text.ts';
import type { SeedFailure } from '../../../tools/campaign/report/report.ts';
import { checkTest } from '../../../tools/run/check-test.ts';
import { noFaults } from '../../../tools/run/fault-counts.ts';
import { planWorkload } from '../../../tools/run/plan-workload.ts';
import { runAndCheck } from '../../../tools/self-test/run-plan.ts';
import { selfTestName } from '../../../tools/self-test/self-test.ts';
import { shrink } from '../../../tools/self-test/shrink.ts';
import type { Replayer } from '../campaign/counterexamples.ts';

/** @param test undefined if the shards do not record it */
export function planReplayer(test: TestRecord | undefined): Replayer {
  const flags = test?.properties.flatMap((text) => ['--property', text]);
  return {
    command: (outcome) =>
      flags && ['swarmlab', 'self-test', '--seeds', replaySeed(outcome), ...flags].map(quoted).join(' '),
    run: ({ outcome: { plan }, failure }) => {
      const invariants = failure.invariant !== undefined;
      return (
        plan &&
        ((options) =>
          checkTest({ workload: planWorkload(plan), seed: plan.seed }, { ...options, invariants }))
      );
    },
    shrink: async (found, { mayContinue }) => {
      const { outcome, failure } = found;
      if (outcome.plan === undefined) return found;
      const plan = await smallestPlan(outcome.plan, found, mayContinue);
      const text = await reportOf(plan, failure, 'swarmlab run');
      return { ...found, outcome: { ...outcome, plan }, log: () => text };
    },
  };
}

async function smallestPlan(
  plan: Plan,
  { outcome, failure }: SeedFailure,
  mayContinue: MayContinue,
): Promise<Plan> {
  // Two kinds of plan are not shrunk. If a property was not tested, the reader looks for a misspelled name in the
  // setup, which shrinking would remove. A "round trip" uses a feature and reads the result back, so its assertion
  // would also fail without the earlier commands, but would then show no bug.
  if (failure.verdict === 'not tested') return plan;
  if (failure.property === 'lab expect' && selfTestName(plan) !== undefined) return plan;
  const budget = new EventBudget();
  const runAndCount: typeof runAndCheck = async (smaller, limit) => {
    const result = await runAndCheck(smaller, limit);
    budget.spent += result.events;
    return result;
  };
  const { time, digest, events: total, faults = noFaults } = outcome;
  const original = { time, digest, events: total, faults, marks: [], plan, broken: failure };
  return (await shrink(original, runAndCount, beginStep(budget, mayContinue))).plan;
}
