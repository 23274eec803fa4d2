// A sweep (a series of runs with one verdict) can be split into shards, which run separately. This file checks that
// their outputs make up the whole sweep. Lines of several shards may be concatenated or interleaved in one file, so it
// relies on the summary lines: each says which runs its shard had to make, and how many shards there are.

import { groupsOf } from '../../lab/base/groups.ts';
import type { Gap } from './gaps.ts';
import type { RunOutcome } from './outcome.ts';
import { type Shard, type ShardRecord, seedsIn, seedsOfShard, seedsText, shardName } from './shard.ts';

/** `campaign` is the ID of the run's sweep. Release 0.2.0 did not write it. */
export type ShardOutcome = RunOutcome & { readonly campaign?: string };

export interface SummaryLine<R = ShardRecord> {
  /** How many runs the shard has made. */
  readonly seeds: number;
  /** Absent in files of release 0.2.0. */
  readonly run?: R;
}

/** The output of one or more shards. */
export interface Output<O = ShardOutcome, R = ShardRecord> {
  readonly outcomes: readonly O[];
  readonly summaries: readonly SummaryLine<R>[];
  /** Results that are cut off or damaged, each with its seed if that can be read. */
  readonly damaged: readonly { readonly line: number; readonly seed: string | undefined }[];
}

export interface ShardFile<O = ShardOutcome, R = ShardRecord> extends Output<O, R> {
  readonly name: string;
}

/** How a command writes its shards. */
export interface ShardFormat<O = ShardOutcome, R = ShardRecord> {
  /** The command, for messages. */
  readonly command: string;
  /** What its sweeps are called, such as `campaigns`. */
  readonly sweeps: string;
  /** Whether a folder of shards may hold other JSON files. Default: each is taken for a shard. */
  readonly ignoresOtherJson?: true;
  /** Parses the output of shards. Skips other text, such as warnings in the same log. */
  read(text: string): Output<O, R>;
}

export function isEmpty({ outcomes, summaries, damaged }: Output): boolean {
  return outcomes.length + summaries.length + damaged.length === 0;
}

export function damagedText(file: string, line: number, command: string): string {
  return `${file}: line ${line} is not a complete result of \`${command}\`: run its shard again`;
}

/**
 * What is missing from these files, or does not belong to them. A shard that was cut off and then run again
 * is not missing.
 */
export function problemsOf(files: readonly ShardFile[], { command, sweeps }: ShardFormat): readonly Gap[] {
  const present = new Set(files.flatMap(({ outcomes }) => outcomes.map(({ run }) => run)));
  const shards = groupBySplit(files.flatMap(({ summaries }) => summaries)).flatMap((summaries) =>
    shardsOf(summaries, present),
  );
  /** The seeds that have a result, and whose run got as far as its summary line. */
  const confirmed = new Set([
    ...files.flatMap(confirmedWithoutRecord),
    ...files.flatMap(confirmedInOneLine),
    ...shards.flatMap(({ seeds, hasSummary }) =>
      hasSummary ? seeds.filter((seed) => present.has(seed)) : [],
    ),
  ]);
  const incomplete = shards.filter(
    ({ seeds, isOpenEnded, hasBailed }) =>
      isOpenEnded || hasBailed || !seeds.every((seed) => confirmed.has(seed)),
  );
  const explained = new Set([...confirmed, ...incomplete.flatMap(({ seeds }) => seeds)]);
  return [
    ...mixedSweeps(files, sweeps),
    ...incomplete.map((shard) => shardProblem(shard, present)),
    ...files.flatMap((file) => fileProblems(file, confirmed, explained, command)),
  ];
}

interface Summary extends ShardRecord {
  readonly seeds: number;
}

/** Groups the summary lines of runs that split the same seeds into the same number of shards. */
function groupBySplit(lines: readonly SummaryLine[]): readonly (readonly Summary[])[] {
  const summaries = lines.flatMap(({ seeds, run }) => (run === undefined ? [] : { ...run, seeds }));
  return groupsOf(summaries, ({ requested, shard }) => [requested, shard.of]);
}

interface ShardState {
  readonly shard: Shard;
  /** The seeds that need a result. */
  readonly seeds: readonly string[];
  readonly hasSummary: boolean;
  readonly hasBailed: boolean;
  /** Whether the shard did not finish, and it is unknown which runs it should have made, as with `--for`. */
  readonly isOpenEnded: boolean;
}

/** The state of every shard of one split, including those that left no output. */
function shardsOf(summaries: readonly Summary[], present: ReadonlySet<string>): readonly ShardState[] {
  const [first] = summaries;
  if (first === undefined) return [];
  const { of } = first.shard;
  const requested = first.requested && seedsIn(first.requested);
  return Array.from({ length: of }, (_, i) => {
    const shard = { number: i + 1, of };
    const own = summaries.filter((summary) => summary.shard.number === shard.number);
    const hasBailed = own.some((each) => each.hasBailed) && !own.some(({ finished }) => finished);
    const state = { shard, hasSummary: own.length > 0, hasBailed };
    const saved = own.flatMap((summary) => summary.saved ?? []);
    if (requested !== undefined) {
      const seeds = [...saved, ...seedsOfShard(requested, shard)];
      return {
        ...state,
        seeds,
        isOpenEnded: requested.length === 0 && !own.some(({ finished }) => finished),
      };
    }
    // With `--for` and a queue, the seeds that were still waiting when the time was up leave gaps. So only
    // the number of results counts.
    const seeds = [...present].filter((seed) => (Number(seed) - 1) % of === i || saved.includes(seed));
    const isWhole = own.some((summary) => summary.finished && summary.seeds <= seeds.length);
    return { ...state, seeds, isOpenEnded: !isWhole };
  });
}

/** Confirms the seeds of release 0.2.0, whose summary lines only count them. Returns none if the count is wrong. */
function confirmedWithoutRecord({ outcomes, summaries }: ShardFile): readonly string[] {
  const seeds = outcomes.filter(hasNoCampaign).map(({ run }) => run);
  const counted = summaries.reduce((sum, line) => sum + (line.run === undefined ? line.seeds : 0), 0);
  return counted >= new Set(seeds).size && counted <= seeds.length ? seeds : [];
}

/** Confirms the runs that are not named by seeds: they are stored inside their shard's summary line. */
function confirmedInOneLine({ outcomes, summaries }: ShardFile): readonly string[] {
  const isOneLine = summaries.some(
    ({ run }) => run?.requested !== undefined && seedsIn(run.requested).length === 0,
  );
  return isOneLine ? outcomes.map(({ run }) => run) : [];
}

export function hasNoCampaign({ campaign }: ShardOutcome): boolean {
  return campaign === undefined;
}

function shardProblem(
  { shard, seeds, hasSummary, hasBailed }: ShardState,
  present: ReadonlySet<string>,
): Gap {
  const subject = shardName(shard);
  if (hasBailed)
    return {
      subject,
      message: `${subject} stopped at its first violation (--bail): its other runs were not tried`,
    };
  const missing = seeds.filter((seed) => !present.has(seed));
  const state = hasSummary || missing.length < seeds.length ? 'is unfinished' : 'is missing';
  const detail =
    missing.length > 0
      ? `no result for ${missing.length === 1 ? 'seed' : 'seeds'} ${seedsText(missing)}`
      : hasSummary
        ? 'it was interrupted, or results are lost'
        : seeds.length > 0
          ? 'no summary line'
          : 'no result';
  return { subject, message: `${subject} ${state} (${detail}): run it again` };
}

/** @param explained the seeds that are confirmed, or belong to a shard that is reported */
function fileProblems(
  file: ShardFile,
  confirmed: ReadonlySet<string>,
  explained: ReadonlySet<string>,
  command: string,
): readonly Gap[] {
  const { name, outcomes, summaries, damaged } = file;
  const problem = (message: string) => [{ subject: name, message }];
  if (isEmpty(file))
    return problem(`${name}: there is no result of \`${command}\` in it: run its shard again`);
  const unconfirmed = outcomes.map(({ run }) => run).filter((seed) => !confirmed.has(seed));
  // A damaged line without a seed, such as a summary line, is harmless only next to results that are all
  // confirmed.
  const isAccountedFor = outcomes.length > 0 && unconfirmed.length === 0;
  const lost = damaged.find(({ seed }) => (seed === undefined ? !isAccountedFor : !confirmed.has(seed)));
  if (lost !== undefined) return problem(damagedText(name, lost.line, command));
  // In a file without a summary line, the file's name helps even if its shard is reported too.
  const stray = summaries.length === 0 ? unconfirmed : unconfirmed.filter((seed) => !explained.has(seed));
  if (stray.length === 0) return [];
  return problem(
    `${name} is unfinished (no summary line accounts for ${stray.length === 1 ? 'seed' : 'seeds'} ${seedsText(stray)}): run its shard again`,
  );
}

function mixedSweeps(files: readonly ShardFile[], sweeps: string): readonly Gap[] {
  const filesByCampaign = new Map<string, Set<string>>();
  for (const { name, outcomes, summaries } of files) {
    for (const { campaign } of [...outcomes, ...summaries.flatMap(({ run }) => run ?? [])]) {
      if (campaign !== undefined)
        filesByCampaign.set(campaign, (filesByCampaign.get(campaign) ?? new Set<string>()).add(name));
    }
  }
  if (filesByCampaign.size <= 1) return [];
  const places = Array.from(filesByCampaign, ([id, names]) => `${id} in ${[...names].join(', ')}`);
  const message = `the results are from different ${sweeps} (${places.join('; ')}): run all shards with the same files, options and version of swarmlab`;
  return [{ subject: 'the shards', message }];
}
