// Campaigns and plans for the tests, without the command line.

import type { Plan } from '../../../src/lab/session/plan/plan.ts';
import type { CampaignOptions } from '../../../src/tools/campaign/spec.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';

/** The options of `swarmlab check` without flags. */
export const defaults: CampaignOptions = { properties: [], faults: {}, invariants: false };

export const noFiles = { listings: [], texts: [] };

export const script = (text: string) => scriptWorkload({ file: 'test.sh', text }, () => {});

/** Runs a plan without invariants, and returns its test and the commands that failed. */
export async function failedCommandsOf(plan: Plan) {
  const test = { workload: planWorkload(plan), seed: plan.seed };
  return { test, failed: (await checkTest(test)).failed };
}
