// A campaign as plain data, and the run of one of its seeds. The command, its processes and the workers of a
// queue all run seeds from this.

import type { Plan } from '../../lab/session/plan/plan.ts';
import { withProperties } from '../../lab/session/plan/with-properties.ts';
import { type Job, type QueueResults, runEach } from '../jobs/job.ts';
import { openSource, type SourceSpec } from '../project/source.ts';
import { checkSubject, type Subject } from '../run/check-test.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { generatePlan } from '../self-test/generate.ts';
import { generateSelfTest, selfTestProperty } from '../self-test/self-test.ts';
import { runWithVariations } from '../self-test/vary.ts';
import { runName } from '../sweep/run-name.ts';
import type { FaultOptions } from './fault-options.ts';
import { readOutcomes } from './json-lines.ts';
import { outcomeOfGenerated, type SeedOutcome } from './outcome.ts';
import { runSeed } from './random-run.ts';
import { fromSaved, type SavedCounterexample, savedOutcome } from './saved.ts';

export interface CampaignOptions {
  readonly properties: readonly string[];
  readonly faults: FaultOptions;
  readonly invariants: boolean;
  readonly saved?: readonly SavedCounterexample[];
  /** The run of this seed also meets the obligations that its own faults leave open. */
  readonly firstSeed?: string | undefined;
}

/** Without a source, whole swarms are generated. */
export type CampaignSpec = CampaignOptions &
  (SourceSpec | { readonly workload?: never; readonly project?: never });

export function hasSource(spec: CampaignSpec): spec is CampaignOptions & SourceSpec {
  return (spec.workload ?? spec.project) !== undefined;
}

export const seedResults: QueueResults<SeedOutcome> = {
  read: (text) => readOutcomes(text, ''),
  remedy: (seeds) => `run again with --seeds ${seeds}`,
};

export type SeedRunner = (seed: string) => Promise<SeedOutcome>;

/** @throws ScenarioFailure if a scenario cannot be loaded */
export function seedRunner(spec: CampaignSpec, files: WorkloadFiles): SeedRunner {
  const { properties, faults, saved = [], firstSeed } = spec;
  if (!hasSource(spec))
    return async (seed) => outcomeOfGenerated(seed, await runWithVariations(generatedPlan(seed, properties)));
  const subject = subjectOf(spec, files);
  return async (run) => {
    const counterexample = saved.find((each) => runName(each) === run);
    if (counterexample !== undefined)
      return savedOutcome(
        counterexample,
        await checkSubject(subject, { seed: counterexample.seed, faults: fromSaved(counterexample) }),
      );
    return await runSeed(subject, run, faults, run === firstSeed);
  };
}

export function subjectOf(
  spec: SourceSpec & Pick<CampaignOptions, 'properties' | 'invariants'>,
  files: WorkloadFiles,
): Subject {
  return { ...openSource(spec, files, true).subject(spec.properties), invariants: spec.invariants };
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
