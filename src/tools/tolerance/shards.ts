// A tolerance search can be split into shards, which each make a part of its runs. A shard writes its plan
// and outcomes under the key `shard` of its JSON, and `swarmlab tolerance merge` reads them back.

import { jsonLinesOf, memberOf } from '../../lab/base/json-text.ts';
import { release } from '../../lab/base/release.ts';
import { withSortedKeys } from '../../lab/base/sorted-keys.ts';
import { withCurrentProperties } from '../../lab/session/stored/old-words.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { hashOf, sourceHash } from '../campaign/setup.ts';
import { masked } from '../io/hiding/masks.ts';
import type { SourceOptions } from '../project/load/files.ts';
import { optionsOf } from '../project/source.ts';
import type { ShardFormat, ShardOutcome, SummaryLine } from '../sweep/merge.ts';
import {
  held,
  isFailure,
  type Observation,
  type RunOutcome,
  type RunVerdict,
  type SideTaken,
} from '../sweep/outcome.ts';
import type { Shard, ShardRecord } from '../sweep/shard.ts';
import { type SearchPlan, verdictFor, workloadProperty } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { SearchOptions } from './search-options.ts';

/** The keys are fixed. */
export interface ShardJson extends Shard {
  /** A hash of the release, the files and the options: the same for all shards. */
  readonly id: string;
  readonly searches: readonly { readonly plan: SearchPlan; readonly outcomes: readonly RunJson[] }[];
  /** For each search, what a merge needs to run it again. Absent in the shards of releases up to 1.1. */
  readonly tests?: readonly SearchTest[];
  /** Set if it was interrupted, has lost runs, or has bailed. */
  readonly isUnfinished?: true;
  readonly hasBailed?: true;
  /** A hash of the keys above, by which a damaged record is recognized. */
  readonly checksum: string;
}

interface SearchTest {
  /** The `sourceHash` of its file. */
  readonly source: string;
  readonly options: SearchOptions & SourceOptions;
}

interface RunJson extends Omit<RunOutcome, 'properties' | 'workload'> {
  /** One for each property of the plan. Release 0.4.0 wrote only the verdict, without the `Observation`. */
  readonly verdicts: readonly (RunVerdict & Partial<Observation>)[];
  readonly workloadFailure?: string;
  /** Shards before 1.0.0 have this key in place of `races`: `lost` if any node lost the race `slow-joins`. */
  readonly joinRace?: 'won' | 'lost';
}

/** Call it before the first run, which may read further files. */
export function searchId(searches: readonly PreparedSearch[]): string {
  return hashOf([
    release,
    searches.map(({ plan, spec, files }) => [plan, sourceHash(spec), files.data.texts]),
  ]);
}

export function shardJson(
  { number, of }: Shard,
  id: string,
  searches: readonly (Pick<PreparedSearch, 'plan' | 'spec' | 'options'> & {
    readonly outcomes: readonly RunOutcome[];
    readonly problems: readonly string[];
    readonly hasBailed: boolean;
  })[],
): ShardJson {
  const hasBailed = searches.some((each) => each.hasBailed);
  const content = {
    number,
    of,
    id,
    searches: searches.map(({ plan, outcomes }) => ({
      plan,
      outcomes: outcomes.map((each) => runJson(each, plan)),
    })),
    tests: searches.map(testOf),
    ...((hasBailed || searches.some(({ problems }) => problems.length > 0)) && {
      isUnfinished: true as const,
    }),
    ...(hasBailed && { hasBailed }),
  };
  // The checksum covers the content as it is printed.
  return { ...content, checksum: hashOf(withSortedKeys(JSON.parse(masked(JSON.stringify(content))))) };
}

function testOf({ spec, options }: Pick<PreparedSearch, 'spec' | 'options'>): SearchTest {
  // The given object also has the command's other flags, such as the address of a queue.
  const { properties, upTo, by, spare, fault, inTurn, seeds, momentSeeds, maxRuns } = options;
  return {
    source: sourceHash(spec),
    options: { ...optionsOf(spec), properties, upTo, by, spare, fault, inTurn, seeds, momentSeeds, maxRuns },
  };
}

function runJson(outcome: RunOutcome, plan: SearchPlan): RunJson {
  const { properties: _, workload, ...rest } = outcome;
  return {
    ...rest,
    verdicts: plan.properties.map(({ text }) => verdictFor(outcome, text)),
    ...(isFailure(workload) && { workloadFailure: workload.cause }),
  };
}

/** The sides of a run in a shard that has no `races`. One node may have lost its race while another won. */
function sidesOfJoins(joinRace: 'won' | 'lost'): readonly SideTaken[] {
  const harms = joinRace === 'lost' ? [false, true] : [false];
  return harms.map((isHarmful) => ({ name: 'slow-joins', subject: '', isHarmful }));
}

/** `search` is the place of its plan among those of the shard. */
export type SearchOutcome = ShardOutcome & { readonly search: number };

export interface SearchRecord extends ShardRecord {
  readonly plans: readonly SearchPlan[];
  readonly tests: ShardJson['tests'];
}

export const searchFormat: ShardFormat<SearchOutcome, SearchRecord> = {
  command: 'swarmlab tolerance --shard N/TOTAL --json',
  sweeps: 'searches',
  ignoresOtherJson: true,
  read: (text) => {
    const results = jsonLinesOf(text).flatMap((line, i) =>
      memberOf(line, 'shard') !== undefined && memberOf(line, 'complete') !== undefined
        ? { line: i + 1, shard: shardIn(line) }
        : [],
    );
    const shards = results.flatMap(({ shard }) => shard ?? []);
    return {
      outcomes: shards.flatMap(outcomesOf),
      summaries: shards.map(summaryOf),
      damaged: results.flatMap(({ line, shard }) => (shard === undefined ? { line, seed: undefined } : [])),
    };
  },
};

function shardIn(text: string): ShardJson | undefined {
  try {
    const data: unknown = JSON.parse(text);
    // The checksum covers the words as they were stored.
    return isRecord(data) && isShardJson(data.shard)
      ? JSON.parse(text, withCurrentProperties).shard
      : undefined;
  } catch {
    return undefined;
  }
}

function isShardJson(data: unknown): data is ShardJson {
  if (!isRecord(data)) return false;
  const { checksum, ...content } = data;
  // Releases up to 1.1.0 hashed the keys in the order in which they wrote them.
  return checksum === hashOf(withSortedKeys(content)) || checksum === hashOf(content);
}

function summaryOf({
  number,
  of,
  id,
  searches,
  tests,
  isUnfinished,
  hasBailed,
}: ShardJson): SummaryLine<SearchRecord> {
  const plans = searches.map(({ plan }) => plan);
  return {
    seeds: searches.reduce((sum, { outcomes }) => sum + outcomes.length, 0),
    run: {
      campaign: id,
      requested: [],
      shard: { number, of },
      finished: !isUnfinished,
      ...(hasBailed && { hasBailed }),
      plans,
      tests,
    },
  };
}

function outcomesOf({ id, searches }: ShardJson): readonly SearchOutcome[] {
  return searches.flatMap(({ plan, outcomes }, search) =>
    outcomes.map(({ verdicts, workloadFailure: cause, joinRace, ...run }): SearchOutcome => {
      const all = plan.properties.flatMap(({ text: property, within }, i) => {
        const verdict = verdicts[i];
        const defaultObservation = {
          property,
          operator: 'always',
          within,
          wasTrue: true,
          sawFault: true,
          outages: [],
        } as const;
        return verdict === undefined ? [] : { ...defaultObservation, ...verdict };
      });
      return {
        ...(joinRace && { races: sidesOfJoins(joinRace) }),
        ...run,
        campaign: id,
        search,
        properties: all.filter(({ property }) => property !== workloadProperty),
        workload:
          all.find(({ property }) => property === workloadProperty) ??
          (cause === undefined ? held : { verdict: 'violated', at: 0, cause }),
      };
    }),
  );
}
