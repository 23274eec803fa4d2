// What a shard of a search leaves in its JSON, and the answer of all shards together.

import { ScenarioFailure } from '../base/failure.ts';
import { release } from '../base/release.ts';
import { isRecord } from '../base/validate.ts';
import { listOf } from '../base/wording.ts';
import { hashOf, sourceOf } from '../campaign/setup.ts';
import type { Shard } from '../campaign/shard.ts';
import { answerOf, reportOf } from './answer.ts';
import type { SearchPlan } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { ToleranceReport } from './result.ts';
import type { RunOutcome } from './runs.ts';

/** The key `shard` of the JSON. */
export interface ShardRecord extends Shard {
  /** A hash of the release, the files and the options: the same for all shards. */
  readonly id: string;
  readonly searches: readonly { readonly plan: SearchPlan; readonly outcomes: readonly RunOutcome[] }[];
  /** A hash of the keys above, by which a damaged record is recognized. */
  readonly checksum: string;
}

/** Call it before the first run, which may read further files. */
export function searchId(searches: readonly PreparedSearch[]): string {
  return hashOf([
    release,
    searches.map(({ plan, spec, files }) => [plan, spec.stack ?? sourceOf(spec.workload), files.data.texts]),
  ]);
}

export function shardRecord({ number, of, id, searches }: Omit<ShardRecord, 'checksum'>): ShardRecord {
  const content = { number, of, id, searches: searches.map(({ plan, outcomes }) => ({ plan, outcomes })) };
  return { ...content, checksum: hashOf(content) };
}

/** @returns undefined unless the last line of the text is the intact JSON of a shard */
export function readShard(text: string): ShardRecord | undefined {
  try {
    const data: unknown = JSON.parse(text.trimEnd().split('\n').at(-1) ?? '');
    return isRecord(data) && isShardRecord(data.shard) ? data.shard : undefined;
  } catch {
    return undefined;
  }
}

function isShardRecord(data: unknown): data is ShardRecord {
  if (!isRecord(data)) return false;
  const { checksum, ...content } = data;
  return checksum === hashOf(content);
}

/** @throws ScenarioFailure if the shards are not of one search */
export function mergeShards(shards: readonly ShardRecord[]): ToleranceReport {
  const [first] = shards;
  if (first === undefined)
    throw new ScenarioFailure(
      'there is no result of `swarmlab tolerance --shard N/TOTAL --json` in these files',
    );
  if (shards.some(({ id, of }) => id !== first.id || of !== first.of))
    throw new ScenarioFailure(
      'these shards differ in their files, options or release: merge those of one search',
    );
  const missing = Array.from({ length: first.of }, (_, i) => i + 1).filter(
    (n) => !shards.some(({ number }) => number === n),
  );
  const problems =
    missing.length === 0
      ? []
      : [`Shards that are missing, of ${first.of}: ${listOf(missing.map(String), 12)}.`];
  const outcomesOf = (i: number) => shards.flatMap(({ searches }) => searches[i]?.outcomes ?? []);
  return reportOf(first.searches.map(({ plan }, i) => answerOf(plan, outcomesOf(i), problems)));
}
