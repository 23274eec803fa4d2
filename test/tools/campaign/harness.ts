// Campaigns and plans for the tests, without the command line.

import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import type { CampaignOptions } from '../../../src/tools/campaign/spec.ts';
import { campaignStrategy, runnerOf } from '../../../src/tools/campaign/strategy.ts';
import { checkTest, type TestDefinition } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import type { FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { planCases } from '../../../src/tools/search/plan.ts';
import { CaseSearch } from '../../../src/tools/search/search.ts';
import { Sweep } from '../../../src/tools/sweep/sweep.ts';

/** The options of `swarmlab check` without flags. */
export const defaults: CampaignOptions = { properties: [], faults: {}, invariants: false };

export const noFiles = { listings: [], texts: [] };

export const script = (text: string) => scriptWorkload({ file: 'test.sh', text }, () => {});

/** Runs a plan without invariants, and returns its test and the commands that failed. */
export async function failedCommandsOf(plan: Plan) {
  const test = { workload: planWorkload(plan), seed: plan.seed };
  return { test, ...(await checkTest(test)) };
}

/** The outcomes of a search, without any random run. */
export async function casesOf(subject: TestDefinition, options: FaultOptions, seeds = ['1']) {
  const search = new CaseSearch(await planCases(subject, seeds, options));
  return await new Sweep(campaignStrategy(runnerOf(subject, options), search, () => [])).runAll();
}
