// Campaigns and plans for the tests, without the command line.

import type { CampaignOptions } from '../../src/campaign/spec.ts';
import { checkTest } from '../../src/run/check-test.ts';
import { planWorkload } from '../../src/run/plan-workload.ts';
import { scriptWorkload } from '../../src/run/script-workload.ts';
import type { Plan } from '../../src/session/plan/plan.ts';

/** The options of `swarmlab check` without flags. */
export const defaults: CampaignOptions = { properties: [], faults: {}, invariants: false };

export const noFiles = { listings: [], texts: [] };

export const script = (text: string) => scriptWorkload({ file: 'test.sh', text }, () => {});

/** Runs a plan without invariants, and returns its test and the commands that failed. */
export async function failedCommandsOf(plan: Plan) {
  const test = { workload: planWorkload(plan), seed: plan.seed };
  return { test, failed: (await checkTest(test)).failed };
}
