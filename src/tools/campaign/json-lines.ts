// Writes and reads the `--json` output of a campaign. Each line is a JSON object. There is one line for each
// seed, `{"seed":"7","passed":true,...}`, and a summary line at the end, `{"seeds":20,...}`. Each shard
// writes such a file, and `swarmlab campaign merge` reads them. The reader skips other lines, so it accepts a
// whole CI log.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { jsonLinesOf, memberOf } from '../../lab/base/json-text.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { checkPlan } from '../../lab/session/plan/read.ts';
import { currentPlan } from '../../lab/session/stored/current-commands.ts';
import { withCurrentProperties } from '../../lab/session/stored/old-words.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { RunFailure } from '../diagnosis/diagnose.ts';
import { withKeysRenamed } from '../io/json-keys.ts';
import { notSimulatedIn } from '../run/not-simulated.ts';
import { caveatsMember } from '../sweep/caveats.ts';
import { damagedText, type Output, type ShardFormat, type SummaryLine } from '../sweep/merge.ts';
import type { Observation, RunVerdict } from '../sweep/outcome.ts';
import { outageMembers } from './odds.ts';
import { type SeedOutcome, verdictOfFailure } from './outcome.ts';
import { isRunRecord, type RunRecord } from './record.ts';
import { type CampaignSummary, totalsOf } from './summary.ts';

export const campaignFormat: ShardFormat<SeedOutcome, RunRecord> = {
  command: 'swarmlab campaign --json',
  sweeps: 'campaigns',
  read: readOutput,
};

/** Formats the line of one run. The violated property has the key `promise`. */
export function outcomeLine<Outcome extends { readonly broken?: PropertyFailure }>(outcome: Outcome): string {
  const broken = outcome.broken && withKeysRenamed(outcome.broken, { property: 'promise' });
  return JSON.stringify({ ...outcome, broken });
}

/**
 * @param wall wall-clock time in milliseconds; undefined for a merge
 * @param failures one for each cause
 */
export function summaryLine(
  summary: CampaignSummary,
  wall: number | undefined,
  failures: readonly (RunFailure & { readonly outcome: SeedOutcome })[] = [],
): string {
  const counterexamples = failures
    .filter(({ outage, odds }) => (outage ?? odds) !== undefined)
    .map((found) => ({
      property: found.failure.property,
      seed: found.outcome.seed,
      schedule: found.outcome.schedule,
      ...outageMembers(found),
    }));
  const { outcomes, seeds, cases, passed, failedSeeds, verdict, faults, run, properties, gaps } = summary;
  // Only a shard lists its cases, because the output of a merge is not merged again.
  const listsCases = run !== undefined && 'shard' in run && cases.length > 0;
  return JSON.stringify({
    seeds: seeds.length,
    passed,
    failed: failedSeeds,
    runs: outcomes.length,
    ...totalsOf(summary),
    wallMilliseconds: wall === undefined ? undefined : Math.round(wall),
    verdict,
    faults,
    ...run,
    ...(gaps && { properties, notTested: gaps }),
    ...notSimulatedIn(outcomes),
    ...caveatsMember(summary.caveats),
    ...(counterexamples.length > 0 && { counterexamples }),
    // `case` is the first key, because `nextResult` would split the line at an object that starts with
    // `seed`.
    ...(listsCases && { cases: cases.map((each) => ({ case: each.case, ...each })) }),
  });
}

/**
 * Matches where the object of a seed or a summary starts. One line can hold two objects: if a shard was
 * killed in the middle of a line and the files were concatenated, the first object of the next file continues
 * that line.
 */
const nextResult = /(?=\{"seed":"(?:[^"\\]|\\.)*","passed":|\{"seeds":\d)/;

/** Whether a text starts with the object of a seed or a summary, whose keys a formatter may have moved. */
function isResult(text: string): boolean {
  const has = (key: string): boolean => memberOf(text, key) !== undefined;
  return /^\{"seeds?":/.test(text) || (has('seed') && has('marks')) || (has('seeds') && has('passed'));
}

function readOutput(text: string): Output<SeedOutcome, RunRecord> {
  const outcomes: SeedOutcome[] = [];
  const summaries: SummaryLine<RunRecord>[] = [];
  const damaged: Output['damaged'][number][] = [];
  for (const [i, line] of jsonLinesOf(text).entries()) {
    // A log may have a time before each line.
    const object = line.replace(/^[^{]*/, '');
    const whole = isResult(object) ? parseResult(object) : undefined;
    for (const part of whole ? [object] : object.split(nextResult).filter(isResult)) {
      const result = whole ?? parseResult(part);
      if (result === undefined) damaged.push({ line: i + 1, seed: memberOf(part, 'seed') || undefined });
      else if ('seed' in result) outcomes.push(result);
      else summaries.push(result);
    }
  }
  return { outcomes, summaries, damaged };
}

/** @throws ScenarioFailure for a line that is cut off or damaged */
export function readOutcomes(text: string, file: string): readonly SeedOutcome[] {
  const { outcomes, damaged } = readOutput(text);
  if (damaged[0] !== undefined)
    throw new ScenarioFailure(damagedText(file, damaged[0].line, campaignFormat.command));
  return outcomes;
}

/** Parses the object of a seed or a summary. Returns undefined if it is cut off or malformed. */
function parseResult(text: string): SeedOutcome | SummaryLine<RunRecord> | undefined {
  try {
    const data = parsedLine(text);
    if (isOutcome(data)) return withVerdicts(data);
    if (!isRecord(data) || typeof data.seeds !== 'number') return undefined;
    const { seeds, campaign, cases = [] } = data;
    if (!Array.isArray(cases) || !cases.every(isOutcome)) return undefined;
    if (campaign === undefined) return { seeds };
    return isRunRecord(data) ? { seeds, run: data } : undefined;
  } catch {
    return undefined;
  }
}

function parsedLine(text: string): unknown {
  const data: unknown = JSON.parse(text, withCurrentProperties);
  if (!isRecord(data) || !isRecord(data.broken)) return data;
  return { ...data, broken: withKeysRenamed(data.broken, { promise: 'property' }) };
}

/** The line of a seed in any release. Earlier releases lack some of today's keys. */
type SeedLine = Omit<SeedOutcome, 'run' | 'properties' | 'workload'> &
  Partial<Pick<SeedOutcome, 'run' | 'workload'>> & { readonly properties?: readonly Observation[] };

/** @throws ScenarioFailure if its plan or its schedule is malformed */
function isOutcome(data: unknown): data is SeedLine {
  if (!isRecord(data) || typeof data.seed !== 'string' || typeof data.passed !== 'boolean') return false;
  if (typeof data.time !== 'number' || typeof data.events !== 'number' || !Array.isArray(data.marks))
    return false;
  const { passed, broken, plan, faults, schedule, properties = [] } = data;
  if (!Array.isArray(properties) || !properties.every(isObservation)) return false;
  if (faults !== undefined && !isFaultCounts(faults)) return false;
  if (plan !== undefined) checkPlan(plan);
  if (schedule !== undefined) parseSchedule('schedule', String(schedule));
  return (
    passed || (isRecord(broken) && typeof broken.property === 'string' && (plan ?? schedule) !== undefined)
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

/**
 * Adds the verdicts that a line of release 0.4.0 or earlier lacks. Those releases recorded only the first
 * failure of a seed. So the other properties of a failed seed become "not judged", and all properties of a
 * passed seed have held.
 */
function withVerdicts(line: SeedLine): SeedOutcome {
  const { seed, broken, properties = [] } = line;
  const verdictOf = (isBroken: boolean): RunVerdict =>
    broken === undefined || isBroken
      ? verdictOfFailure(broken)
      : { verdict: 'not judged', cause: `the run ended first: ${broken.found}` };
  const isProperty = properties.some(({ property }) => property === broken?.property);
  return {
    ...line,
    ...(line.plan && { plan: currentPlan(checkPlan(line.plan)) }),
    run: line.run ?? seed,
    properties: properties.map((each) => ({ ...verdictOf(each.property === broken?.property), ...each })),
    workload: line.workload ?? verdictOf(!isProperty),
  };
}
