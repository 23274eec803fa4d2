// `swarmlab tolerance merge` combines the results of shards: parts of a search that ran separately. This file prepares
// the same searches again from the user's files, so that the merge can rerun and explain the failures.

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
    // The file name comes from a shard, which is not trusted, so check the file before any of its code runs.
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
