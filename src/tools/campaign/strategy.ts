// Decides which runs a campaign makes, and executes each. A campaign tests a user's workload under injected
// faults, with three kinds of run, in this order:
// 1. Saved counterexamples: the seeds and faults with which earlier campaigns failed.
// 2. Cases: runs whose faults a systematic search has chosen (search/case.ts), such as a crash of the leader.
// 3. One run with random faults for each seed.

import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import type { Case } from '../search/case.ts';
import { faultEvidence } from '../search/evidence.ts';
import type { FaultOptions } from '../search/fault-options.ts';
import type { FaultWindow } from '../search/random/rounds.ts';
import { runUnderFaults } from '../search/random/run.ts';
import { CaseRunner } from '../search/runner.ts';
import type { CaseSearch } from '../search/search.ts';
import { runName } from '../sweep/run-name.ts';
import type { Strategy } from '../sweep/sweep.ts';
import { type SeedOutcome, seedOutcome } from './outcome.ts';
import { fromSaved, type SavedCounterexample, savedOutcome, subjectOfSaved } from './saved.ts';

/**
 * Executes one run of any of the three kinds.
 * @param run the name of a saved counterexample, the name of a case, or the seed of a random run
 * @param searchCase the definition of the case, if `run` names a case
 * @param window for a seed that has already passed without faults
 */
export type SeedRunner = (run: string, searchCase?: Case, window?: FaultWindow) => Promise<SeedOutcome>;

export function runnerOf(
  subject: TestDefinition,
  options: FaultOptions,
  saved: readonly SavedCounterexample[] = [],
): SeedRunner {
  const caseRunner = new CaseRunner(subject, options);
  return async (run, searchCase, window) => {
    const counterexample = saved.find((each) => runName(each) === run);
    if (counterexample !== undefined) {
      const faults = fromSaved(counterexample);
      return savedOutcome(
        counterexample,
        await checkDefinition(subjectOfSaved(subject, counterexample), { seed: counterexample.seed, faults }),
      );
    }
    const checked = await (searchCase
      ? caseRunner.run(searchCase)
      : runUnderFaults(subject, run, options, { window }));
    return {
      ...seedOutcome(searchCase?.seed ?? run, checked),
      ...faultEvidence(checked, options),
      ...(searchCase && { run, case: run }),
    };
  };
}

/**
 * Orders the runs. The random runs come last, because the result that is reported for a seed includes the
 * results of the cases with that seed.
 * @param saved the run names of the saved counterexamples
 */
export function campaignStrategy(
  runner: SeedRunner,
  search: CaseSearch,
  seeds: () => Iterable<string>,
  saved: readonly string[] = [],
): Strategy<SeedOutcome> {
  return {
    runs: () => saved,
    ...(search.isPartial
      ? { laterRuns: search.phases, planRest: async () => [...(await search.complete()), seeds] }
      : { laterRuns: [...search.phases, seeds] }),
    run: (name) => runner(name, search.caseOf(name), search.windowOf(name)),
  };
}
