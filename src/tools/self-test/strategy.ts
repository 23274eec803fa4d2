// The runs of `swarmlab self-test`: one generated plan for each seed. Its outcomes have the format of a
// campaign's, so the two commands share their shards, queues and reports.

import type { Plan } from '../../lab/session/plan/plan.ts';
import { withProperties } from '../../lab/session/plan/with-properties.ts';
import { type SeedOutcome, verdictOfFailure } from '../campaign/outcome.ts';
import type { CampaignOptions } from '../campaign/spec.ts';
import type { Job } from '../jobs/job.ts';
import { generatePlan } from './generate.ts';
import { generateSelfTest, selfTestProperty } from './self-test.ts';
import { runWithVariations } from './vary.ts';

export function generatedPlan(seed: string, properties: readonly string[] = []): Plan {
  // A user's property refers to the services and machines of the ordinary generated plans.
  const generate = properties.length > 0 ? generatePlan : generateSelfTest;
  return withProperties(generate(seed), [...properties, selfTestProperty]);
}

/** A generated plan brings its own properties and faults, so the run passes or fails as a whole. */
export async function runSelfTest(seed: string, properties: readonly string[]): Promise<SeedOutcome> {
  const result = await runWithVariations(generatedPlan(seed, properties));
  const { broken, plan, time, events, digest, marks, exemptions, faults } = result;
  return {
    seed,
    passed: broken === undefined,
    time,
    events,
    digest,
    marks,
    ...(exemptions && { exemptions }),
    run: seed,
    faults,
    properties: [],
    workload: verdictOfFailure(broken),
    ...(broken && { broken, plan }),
  };
}

/** Runs the seeds of a job in a child process or a queue worker. */
export async function runSelfTestJob({ spec, runs }: Job<CampaignOptions>): Promise<readonly SeedOutcome[]> {
  const outcomes: SeedOutcome[] = [];
  for (const seed of runs) outcomes.push(await runSelfTest(seed, spec.properties));
  return outcomes;
}
