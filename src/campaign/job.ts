// A campaign as plain data, and the run of one of its seeds. The command, its processes and the workers of a
// queue all run seeds from this.

import { isAbsolute, relative, sep } from 'node:path';
import { ScenarioFailure } from '../base/failure.ts';
import { isFile, scenarioHash, type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { type FilesData, WorkloadFiles } from '../run/workload-files.ts';
import { generatePlan } from '../self-test/generate.ts';
import { generateSelfTest, selfTestProperty } from '../self-test/self-test.ts';
import type { Plan } from '../session/plan/plan.ts';
import { withProperties } from '../session/plan/with-properties.ts';
import type { FaultOptions } from './fault-options.ts';
import { outcomeOf, outcomeOfRun, readOutcomes, type SeedOutcome } from './outcome.ts';
import { runUnderFaults, type Subject } from './random-run.ts';
import { runWithVariations } from './vary.ts';

export interface CampaignSpec {
  /** Absent if whole swarms are generated. */
  readonly workload?: WorkloadSpec;
  readonly properties: readonly string[];
  readonly faults: FaultOptions;
  readonly invariants: boolean;
}

/** A few runs of a campaign or of a tolerance search, with the files that its workload has read so far. */
export interface Job<Spec = { readonly workload?: WorkloadSpec }> {
  readonly spec: Spec;
  readonly files: FilesData;
  /** Their names. In a campaign, a run is named by its seed. */
  readonly runs: readonly string[];
}

/** How the outcomes of jobs come back from a queue. */
export interface QueueResults<Outcome> {
  /**
   * @param text lines of JSON
   * @throws if it is damaged
   */
  readonly read: (text: string) => readonly Outcome[];
  /** What the user should do about runs without an outcome. */
  readonly remedy: (runs: readonly string[]) => string;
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
    return async (seed) => outcomeOf(seed, await runWithVariations(generatedPlan(seed, properties)));
  const subject = subjectOf({ ...spec, workload }, files);
  return async (seed) => outcomeOfRun(seed, await runUnderFaults(subject, seed, faults));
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

/** Marks the outcome of each run that has asked for a file which its job does not have. */
export async function runEach<Outcome>(
  runs: readonly string[],
  files: WorkloadFiles,
  run: (name: string) => Promise<Outcome>,
): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const name of runs) {
    files.isIncomplete = false;
    const outcome = await run(name);
    outcomes.push(files.isIncomplete ? { ...outcome, lackedFiles: true } : outcome);
  }
  return outcomes;
}

/**
 * Checks that a scenario which a job or a result names is the same file below the current folder. Nothing else is
 * executed on another's word.
 * @throws ScenarioFailure otherwise
 */
export function requireOwnScenario({
  file,
  hash,
}: Extract<WorkloadSpec, { readonly kind: 'scenario' }>): void {
  const path = relative('.', file);
  if (isAbsolute(path) || path.split(sep)[0] === '..' || !isFile(file)) {
    throw new ScenarioFailure(
      `the scenario ${file} is not below the folder in which a worker or merge runs: start those in a copy of the project, and name the file by its relative path`,
    );
  }
  if (scenarioHash(file) !== hash)
    throw new ScenarioFailure(
      `a worker has another version of ${file}, or of a file that it imports: give the workers the same files`,
    );
}
