// Chooses the counterexamples that a campaign saves in the file of `--regressions`. A failed run is saved at once, as a
// draft. At the end, the shrunk counterexample replaces that draft.

import type { FaultScope } from '../../../lab/setup/layout.ts';
import { withMeaning } from '../../../tools/campaign/counterexample.ts';
import { firstFailures } from '../../../tools/campaign/first-failures.ts';
import { isSaved, replaySeed, type SeedOutcome } from '../../../tools/campaign/outcome.ts';
import type { Regressions } from '../../../tools/campaign/regressions.ts';
import { harmfulRaces, type SavedCounterexample, withSelectors } from '../../../tools/campaign/saved.ts';
import { printError } from '../../../tools/io/output.ts';
import type { TestDefinition } from '../../../tools/run/check-test.ts';
import { stepErrorText } from '../../../tools/run/optional-step.ts';

/** Returns a listener for failed runs, which saves a draft of the first run with each kind of failure. */
export function draftSaver(regressions: Regressions, scope: FaultScope): (failed: SeedOutcome) => void {
  let firsts: readonly SeedOutcome[] = [];
  return (failed) => {
    firsts = firstFailures([...firsts, failed]);
    const found = firsts.includes(failed) ? unsaved(failed) : undefined;
    if (found !== undefined)
      regressions.saveDraft(
        withSelectors({ ...found, ...harmfulRaces(failed.races ?? []) }, failed.zones ?? [], scope),
      );
  };
}

/** @param subject the workload. If given, each counterexample runs once more, to record what its faults hit */
export async function counterexamplesToSave(
  failed: readonly SeedOutcome[],
  subject: TestDefinition | undefined,
  scope: FaultScope | undefined,
): Promise<readonly SavedCounterexample[]> {
  const all: SavedCounterexample[] = [];
  for (const outcome of failed) {
    let found = unsaved(outcome);
    if (found === undefined) continue;
    try {
      if (subject !== undefined) found = await withMeaning(subject, found);
    } catch (error) {
      printError(`note: ${stepErrorText('repeat the run', error)}`);
    }
    all.push(withSelectors(found, outcome.zones ?? [], scope));
  }
  return all;
}

/** The counterexample of a failed run. Undefined if the run has no violation or no schedule, or is saved already. */
function unsaved(outcome: SeedOutcome): SavedCounterexample | undefined {
  const { schedule: faults, broken } = outcome;
  if (isSaved(outcome) || faults === undefined || broken?.verdict === 'not tested') return undefined;
  return { property: broken?.property ?? '', seed: replaySeed(outcome), faults };
}
