// A campaign as plain data, and the run of one of its seeds. The command, its processes and the workers of a
// queue all run seeds from this.

import { type Job, type QueueResults, runEach } from '../jobs/job.ts';
import type { Subject } from '../run/check-test.ts';
import { type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { generatePlan } from '../self-test/generate.ts';
import { generateSelfTest, selfTestProperty } from '../self-test/self-test.ts';
import type { Plan } from '../session/plan/plan.ts';
import { withProperties } from '../session/plan/with-properties.ts';
import type { FaultOptions } from './fault-options.ts';
import { readOutcomes } from './json-lines.ts';
import { outcomeOfGenerated, type SeedOutcome, seedOutcome } from './outcome.ts';
import { runUnderFaults } from './random-run.ts';
import { runWithVariations } from './vary.ts';

export interface CampaignSpec {
  /** Absent if whole swarms are generated. */
  readonly workload?: WorkloadSpec;
  readonly properties: readonly string[];
  readonly faults: FaultOptions;
  readonly invariants: boolean;
}

export const seedResults: QueueResults<SeedOutcome> = {
  read: (text) => readOutcomes(text, ''),
  remedy: (seeds) => `run again with --seeds ${seeds}`,
};

export type SeedRunner = (seed: string) => Promise<SeedOutcome>;

/** @throws ScenarioFailure if a scenario cannot be loaded */
export function seedRunner(spec: CampaignSpec, files: WorkloadFiles): SeedRunner {
  const { workload, properties, faults } = spec;
  if (workload === undefined)
    return async (seed) => outcomeOfGenerated(seed, await runWithVariations(generatedPlan(seed, properties)));
  const subject = subjectOf({ ...spec, workload }, files);
  return async (seed) => seedOutcome(seed, await runUnderFaults(subject, seed, faults));
}

export function subjectOf(
  {
    workload,
    properties,
    invariants,
  }: Pick<Required<CampaignSpec>, 'workload' | 'properties' | 'invariants'>,
  files: WorkloadFiles,
): Subject {
  return { workload: workloadOf(workload, files, true), properties, invariants };
}

/** The plan of a seed in a campaign without a file. */
export function generatedPlan(seed: string, properties: readonly string[] = []): Plan {
  // A user's property refers to the services and machines of the ordinary generated plans.
  const generate = properties.length > 0 ? generatePlan : generateSelfTest;
  return withProperties(generate(seed), [...properties, selfTestProperty]);
}

/** Runs a job away from the folder of its workload. */
export async function runJob({
  spec,
  files: data,
  runs,
}: Job<CampaignSpec>): Promise<readonly SeedOutcome[]> {
  const files = new WorkloadFiles(data);
  return await runEach(runs, files, seedRunner(spec, files));
}
