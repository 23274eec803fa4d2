// The `--json` output of a campaign: a line for each seed, then a summary line. Shards write it, and
// `swarmlab check merge` reads it.

import { ScenarioFailure } from '../base/failure.ts';
import { isRecord } from '../base/validate.ts';
import { suiteText } from '../io/junit.ts';
import type { PropertyFailure } from '../properties/failure.ts';
import type { CoveragePoint } from '../self-test/coverage.ts';
import { parseSchedule, scheduleText } from '../session/faults/schedule.ts';
import type { Plan } from '../session/plan/plan.ts';
import { checkPlan } from '../session/plan/read.ts';
import type { CheckedRun } from './check-test.ts';
import { type Observation, observationsOf } from './evidence.ts';
import type { FaultCounts } from './fault-counts.ts';
import type { Result } from './result.ts';
import { compareSeeds, isRunRecord, type RunRecord } from './shard.ts';

export interface SeedOutcome {
  readonly seed: string;
  readonly passed: boolean;
  /** Virtual time, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  readonly marks: readonly CoveragePoint[];
  /** As in `Result`. */
  readonly exemptions?: readonly string[];
  /** Absent in files of the first release that had campaigns. */
  readonly faults?: FaultCounts;
  /** As in `RunRecord`. The command adds it when it prints the line. */
  readonly campaign?: string;
  /** The faults that hit a user's workload, as `swarmlab run --faults` takes them. */
  readonly schedule?: string;
  /** What the run of a user's workload has shown about its properties. */
  readonly properties?: readonly Observation[];
  /** The commands that failed without stopping the workload, by their lines. Absent if none did. */
  readonly failedCommands?: readonly string[];
  /** Only for a seed that failed: the violation. */
  readonly broken?: PropertyFailure;
  /** Only for a seed that failed: the record of its run, unless its world was saved without commands. */
  readonly plan?: Plan;
  /** Set by a worker whose job lacked a file that the workload asked for. The command runs the seed again itself. */
  readonly lackedFiles?: true;
}

export function outcomeOfRun(
  seed: string,
  { run, failed, broken, time, events, digest, faults }: CheckedRun,
): SeedOutcome {
  const plan = broken && run.plan();
  const failedCommands = [...new Set(failed.map(({ location, line }) => location ?? line))];
  return {
    seed,
    passed: broken === undefined,
    time,
    events,
    digest,
    marks: [],
    faults,
    schedule: scheduleText(run.session.faults.schedule),
    properties: observationsOf(run.session),
    ...(broken === undefined && failedCommands.length > 0 && { failedCommands }),
    ...(broken && { broken }),
    ...(plan && { plan }),
  };
}

export function outcomeOf(seed: string, result: Result): SeedOutcome {
  const { broken, plan, time, events, digest, marks, exemptions, faults } = result;
  return {
    seed,
    passed: broken === undefined,
    time,
    events,
    digest,
    marks,
    ...(exemptions && { exemptions }),
    faults,
    ...(broken && { broken, plan }),
  };
}

export interface SummaryLine {
  /** How many seeds ran. */
  readonly seeds: number;
  /** Absent in files of the first release that had campaigns. */
  readonly run?: RunRecord;
}

/** The output of one or more runs. */
export interface Output {
  readonly outcomes: readonly SeedOutcome[];
  readonly summaries: readonly SummaryLine[];
  /** Results that are cut off or damaged, each with its seed if that can be read. */
  readonly damaged: readonly { readonly line: number; readonly seed: string | undefined }[];
}

/**
 * When files are concatenated, a result that is cut off shares its line with the first result of the next
 * file.
 */
const nextResult = /(?=\{"seed":"(?:[^"\\]|\\.)*","passed":|\{"seeds":\d)/;

/** Other text, such as warnings in the same log, is skipped. */
export function readOutput(text: string): Output {
  const outcomes: SeedOutcome[] = [];
  const summaries: SummaryLine[] = [];
  const damaged: Output['damaged'][number][] = [];
  for (const [i, line] of text.split('\n').entries()) {
    for (const part of line.split(nextResult)) {
      if (!/^\{"seeds?":/.test(part)) continue;
      const result = resultIn(part);
      if (result === undefined) damaged.push({ line: i + 1, seed: /^\{"seed":"([^"\\]*)"/.exec(part)?.[1] });
      else if ('seed' in result) outcomes.push(result);
      else summaries.push(result);
    }
  }
  return { outcomes, summaries, damaged };
}

/** @throws ScenarioFailure for a line that is cut off or damaged */
export function readOutcomes(text: string, file: string): readonly SeedOutcome[] {
  const { outcomes, damaged } = readOutput(text);
  if (damaged[0] !== undefined) throw new ScenarioFailure(damagedText(file, damaged[0].line));
  return outcomes;
}

export function damagedText(file: string, line: number): string {
  return `${file}: line ${line} is not a complete result of \`swarmlab check --json\`: run its shard again`;
}

function resultIn(text: string): SeedOutcome | SummaryLine | undefined {
  try {
    const data: unknown = JSON.parse(text);
    if (isOutcome(data)) {
      if (data.plan !== undefined) checkPlan(data.plan);
      if (data.schedule !== undefined) parseSchedule('schedule', data.schedule);
      return data;
    }
    if (!isRecord(data) || typeof data.seeds !== 'number') return undefined;
    const { seeds, campaign } = data;
    if (campaign === undefined) return { seeds };
    return isRunRecord(data) ? { seeds, run: data } : undefined;
  } catch {
    return undefined;
  }
}

function isOutcome(data: unknown): data is SeedOutcome {
  if (!isRecord(data) || typeof data.seed !== 'string' || typeof data.passed !== 'boolean') return false;
  if (typeof data.time !== 'number' || typeof data.events !== 'number' || !Array.isArray(data.marks))
    return false;
  const { passed, broken, plan, faults, schedule, properties = [] } = data;
  if (!Array.isArray(properties) || !properties.every(isObservation)) return false;
  if (faults !== undefined && !isFaultCounts(faults)) return false;
  return (
    passed || (isRecord(broken) && typeof broken.promise === 'string' && (plan ?? schedule) !== undefined)
  );
}

function isObservation(data: unknown): boolean {
  return (
    isRecord(data) &&
    typeof data.property === 'string' &&
    typeof data.within === 'number' &&
    Array.isArray(data.outages)
  );
}

function isFaultCounts(data: unknown): boolean {
  if (!isRecord(data) || !isRecord(data.byKind)) return false;
  return [data.total, data.leader, ...Object.values(data.byKind)].every(Number.isInteger);
}

/** For each property that was violated, the first seed that violated it. */
export function findings(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  const seen = new Set<string>();
  return [...outcomes].sort(bySeed).filter(({ broken }) => {
    if (broken === undefined || seen.has(broken.promise)) return false;
    seen.add(broken.promise);
    return true;
  });
}

/** Workers report seeds in any order, and the same seeds must give the same report. */
function bySeed(one: SeedOutcome, other: SeedOutcome): number {
  return compareSeeds(one.seed, other.seed);
}

/** A reason why a campaign cannot pass, other than a seed that failed. */
export interface Problem {
  /** What it concerns, such as `shard 2/4` or a file: the name of its JUnit test case. */
  readonly subject: string;
  readonly message: string;
}

/**
 * A JUnit XML report with a test case for each seed, and a failed one for each problem.
 * @param replayOf the command that repeats a failed seed
 */
export function junitText(
  outcomes: readonly SeedOutcome[],
  problems: readonly Problem[],
  replayOf: (outcome: SeedOutcome) => string | undefined,
): string {
  const failureOf = (outcome: SeedOutcome, { promise, verdict, found }: PropertyFailure): string => {
    const replay = replayOf(outcome);
    return `${promise}: ${verdict === 'not tested' ? 'not tested: ' : ''}${found}${replay === undefined ? '' : `\nRun it again: ${replay}`}`;
  };
  return suiteText([
    ...[...outcomes].sort(bySeed).map((outcome) => ({
      name: `seed ${outcome.seed}`,
      ...(outcome.broken && { failure: failureOf(outcome, outcome.broken) }),
    })),
    ...problems.map(({ subject, message }) => ({ name: subject, failure: message })),
  ]);
}
