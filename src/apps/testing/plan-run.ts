// Runs a plan (one test of `swarmlab/testing`) once: under its fixed fault schedule, under its generated
// faults, or with only its command lines.

import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../../tools/run/check-test.ts';
import type { Fork } from '../../tools/search/fork.ts';
import { runUnderFaults } from '../../tools/search/random/run.ts';
import { type ClientTest, runClientUnderFaults } from '../client/random-run.ts';
import type { TestPlan } from './plan-options.ts';
import { hasClient } from './plan-subject.ts';

export function runPlanOnce(
  plan: TestPlan,
  subject: TestDefinition,
  onDeployed?: (fork: Fork) => void,
): Promise<CheckedRun> {
  const { seed, schedule, faults } = plan;
  if (schedule !== undefined)
    return checkDefinition(subject, { seed, faults: fromSchedule(parseSchedule('schedule', schedule)) });
  if (hasClient(plan)) return runClientUnderFaults(clientTestOf(plan, subject), faults?.rounds);
  if (faults !== undefined)
    return runUnderFaults(subject, seed, faults.options, { rounds: faults.rounds, onDeployed });
  return checkDefinition(subject, { seed });
}

export function clientTestOf(plan: TestPlan, subject: TestDefinition): ClientTest {
  return { subject, seed: plan.seed, faults: plan.faults?.options ?? {}, isPaced: isPaced(plan) };
}

/** Whether virtual time follows the wall clock, so that a run takes real seconds. */
export function isPaced({ program, speed }: TestPlan): boolean {
  return program !== undefined || Boolean(speed);
}
