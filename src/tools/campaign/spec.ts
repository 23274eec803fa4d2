// The spec of a campaign, and the functions that turn it into runs. A campaign runs a user's workload (a
// script, scenario or stack) many times under injected faults. Its spec is the workload and the options as
// plain data, so the `swarmlab campaign` command, its child processes and queue workers can all execute runs.

import { type Job, latestOf, type QueueResults, runEach } from '../jobs/job.ts';
import { openSource, type Source, type SourceSpec } from '../project/source.ts';
import type { TestDefinition } from '../run/check-test.ts';
import type { WorkloadFiles } from '../run/workload-files.ts';
import { excusesOwnMachine, type FaultOptions } from '../search/fault-options.ts';
import { readOutcomes } from './json-lines.ts';
import type { SeedOutcome } from './outcome.ts';
import type { SavedCounterexample } from './saved.ts';
import { runnerOf, type SeedRunner } from './strategy.ts';

export interface CampaignOptions {
  readonly properties: readonly string[];
  readonly faults: FaultOptions;
  /** Whether to check the simulator's invariants after every event. */
  readonly invariants: boolean;
  /** Counterexamples from earlier campaigns (`--regressions`), which are run first. */
  readonly saved?: readonly SavedCounterexample[];
}

export type CampaignSpec = CampaignOptions & SourceSpec;

export const seedResults: QueueResults<SeedOutcome> = {
  read: (text) => readOutcomes(text, ''),
  remedy: (seeds) => `run again with --seeds ${seeds}`,
};

/** @throws ScenarioFailure if a scenario cannot be loaded */
export function seedRunner(spec: CampaignSpec, files: WorkloadFiles): SeedRunner {
  return runnerOf(subjectOf(spec, files), spec.faults, spec.saved);
}

/** Returns what all runs of the campaign share: the test without a seed and without faults. */
export function subjectOf(
  spec: SourceSpec & Omit<CampaignOptions, 'saved'>,
  files: WorkloadFiles,
  source: Source = openSource(spec, files, /* watchdog */ true),
): TestDefinition {
  const { properties, invariants, faults } = spec;
  return {
    ...source.subject(properties),
    invariants,
    excuses: excusesOwnMachine(faults),
    scope: faults,
  };
}

const runnerOfJob = latestOf<CampaignSpec, SeedRunner>(seedRunner);

/** Executes a job (a batch of runs, with the files that they read) in a child process or a queue worker. */
export async function runJob(job: Job<CampaignSpec>): Promise<readonly SeedOutcome[]> {
  const { files, runner } = runnerOfJob(job);
  return await runEach(job.runs, files, (run) =>
    runner(
      run,
      job.cases?.find(({ name }) => name === run),
      job.windows?.find(({ seed }) => seed === run)?.window,
    ),
  );
}
