// Prepares the searches of shards again, so that their merge can explain its counterexamples.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { sourceHash } from '../campaign/setup.ts';
import { printError } from '../io/output.ts';
import { requireOwnScenario } from '../jobs/job.ts';
import { readSource } from '../project/source.ts';
import { type PreparedSearch, prepareSearch } from './prepare.ts';
import { type SearchRecord, searchId } from './shards.ts';

/** Prints a note and returns no search if a file is missing, or has changed since the shards ran. */
export async function reopenSearches(record: SearchRecord): Promise<readonly PreparedSearch[]> {
  try {
    return await prepareAgain(record);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(`note: counterexamples have no outage, odds or fix: ${error.message}`);
    return [];
  }
}

async function prepareAgain({
  campaign: id,
  plans,
  tests,
}: SearchRecord): Promise<readonly PreparedSearch[]> {
  const searches: PreparedSearch[] = [];
  for (const [i, { file, name }] of plans.entries()) {
    const test = tests?.[i];
    if (test === undefined) throw new ScenarioFailure('an earlier release has written the shards');
    // The name comes from a shard, so the file is checked before any of it runs.
    const { spec } = readSource(file, test.options);
    if (sourceHash(spec) !== test.source)
      throw new ScenarioFailure(`${name} has changed since the shards ran`);
    if (spec.workload?.kind === 'scenario') requireOwnScenario(spec.workload);
    searches.push(await prepareSearch(file, test.options, /* watchdog */ true));
  }
  if (searchId(searches) !== id)
    throw new ScenarioFailure('the shards ran with another release, or with other files beside the workload');
  return searches;
}
