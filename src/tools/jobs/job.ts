// A sweep is a series of simulated runs with one overall verdict, such as a campaign or a tolerance search. A
// job describes a few of its runs as plain data, so that a child process or a queue worker can execute them.
// This file has the types and helpers that the senders and the executors of jobs share.

import { isAbsolute, relative, sep } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { isFile } from '../io/scenario-modules.ts';
import type { Project } from '../project/project.ts';
import { scenarioHash, type WorkloadSpec } from '../run/workload-file.ts';
import { type FilesData, WorkloadFiles } from '../run/workload-files.ts';
import type { Case } from '../search/case.ts';
import type { FaultWindow } from '../search/random/rounds.ts';
import type { RunOutcome } from '../sweep/outcome.ts';

export interface Job<
  Spec = {
    readonly workload?: WorkloadSpec;
    readonly project?: Project | undefined;
    readonly set?: readonly string[] | undefined;
  },
> {
  /** The test and its options, from which the executing process rebuilds the runner. */
  readonly spec: Spec;
  /** The files that the workload has read so far. */
  readonly files: FilesData;
  /** The names of the runs to execute. */
  readonly runs: readonly string[];
  /** The definitions of the runs that are cases of a fault search (search/case.ts). */
  readonly cases?: readonly Case[];
  /** For the random runs whose seeds have already passed without faults (search/random/run.ts). */
  readonly windows?: readonly { readonly seed: string; readonly window: FaultWindow | undefined }[];
}

/** The runs that a sweep hands to an executor: local processes or a queue. */
export interface Work<O> {
  readonly runs: Iterable<string>;
  readonly jobOf: (runs: readonly string[]) => Job;
  readonly onOutcome: (outcome: O) => void;
  /** Ends the work after the runs in progress. */
  readonly stop: AbortSignal;
}

/** How the outcomes of jobs come back from a queue. */
export interface QueueResults<O> {
  /**
   * @param text lines of JSON
   * @throws if the text is damaged
   */
  readonly read: (text: string) => readonly O[];
  /** What the user should do about runs without an outcome. */
  readonly remedy: (runs: readonly string[]) => string;
}

/** Executes the runs in order. Sets `lackedFiles` for each run that asked for a file missing from the job. */
export async function runEach<Run, O extends RunOutcome>(
  runs: readonly Run[],
  files: WorkloadFiles,
  run: (each: Run) => Promise<O>,
): Promise<readonly O[]> {
  const outcomes: O[] = [];
  for (const each of runs) {
    files.isIncomplete = false;
    const outcome = await run(each);
    outcomes.push(files.isIncomplete ? { ...outcome, lackedFiles: true } : outcome);
  }
  return outcomes;
}

/**
 * Checks that the scenario named by a job or a result is a file below the current folder, with the expected
 * hash. The name comes from another process, which must not be able to make this one execute any other file.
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

/**
 * Returns a function that opens the runner of a job, or reuses the previous runner if the spec and files are
 * the same. A process gets many jobs of one sweep, and a runner caches copies of the simulated swarm.
 */
export function latestOf<Spec, Runner>(
  open: (spec: Spec, files: WorkloadFiles) => Runner,
): (job: Job<Spec>) => { readonly files: WorkloadFiles; readonly runner: Runner } {
  let latest: { readonly key: string; readonly files: WorkloadFiles; readonly runner: Runner } | undefined;
  return ({ spec, files: data }) => {
    const key = JSON.stringify([spec, data]);
    if (latest?.key === key) return latest;
    const files = new WorkloadFiles(data);
    latest = { key, files, runner: open(spec, files) };
    return latest;
  };
}
