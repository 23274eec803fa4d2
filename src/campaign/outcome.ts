// The `--json` output of a campaign: a line for each seed, then a summary line. Shards write it, and
// `swarmlab check merge` reads it.

import { ScenarioFailure } from '../base/failure.ts';
import { isRecord } from '../base/validate.ts';
import { suiteText } from '../io/junit.ts';
import type { CoveragePoint } from '../self-test/coverage.ts';
import type { Plan } from '../session/plan/plan.ts';
import { checkPlan } from '../session/plan/read.ts';
import type { PropertyFailure } from '../session/properties/failure.ts';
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
  /** Both only for seeds that failed: the violation, and the plan that causes it. */
  readonly broken?: PropertyFailure;
  readonly plan?: Plan;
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
  const { passed, broken, plan, faults } = data;
  if (faults !== undefined && !isFaultCounts(faults)) return false;
  return passed || (isRecord(broken) && typeof broken.promise === 'string' && plan !== undefined);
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

/** A JUnit XML report with a test case for each seed, and a failed one for each problem. */
export function junitText(outcomes: readonly SeedOutcome[], problems: readonly Problem[] = []): string {
  return suiteText([
    ...[...outcomes].sort(bySeed).map(({ seed, broken }) => ({
      name: `seed ${seed}`,
      ...(broken && {
        failure: `${broken.promise}: ${broken.verdict === 'not tested' ? 'not tested: ' : ''}${broken.found}`,
      }),
    })),
    ...problems.map(({ subject, message }) => ({ name: subject, failure: message })),
  ]);
}
