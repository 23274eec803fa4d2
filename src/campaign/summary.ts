// The report at the end of a campaign: its counterexamples, its verdict, and what it has and has not tested.

import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { formatTime } from '../base/time.ts';
import { painter, print, printError } from '../io/output.ts';
import type { FailedVerdict } from '../properties/failure.ts';
import { coveragePoints, coveragePointText } from '../self-test/coverage.ts';
import { exemptionCountsText } from '../self-test/self-test.ts';
import { parseSchedule } from '../session/faults/schedule.ts';
import { counted, evidenceOf, evidenceText, gapLines, gapsOf, type PropertyEvidence } from './evidence.ts';
import { addFaultCounts, type FaultCounts, faultCountsText, noFaults } from './fault-counts.ts';
import { type Finding, Findings } from './findings.ts';
import { junitText, type Problem, type SeedOutcome } from './outcome.ts';
import type { Subject } from './random-run.ts';
import { compareSeeds, type RunRecord, seedsText } from './shard.ts';

export interface ReportFlags {
  readonly json?: boolean;
  readonly junit?: string;
}

export interface CampaignResult {
  readonly outcomes: readonly SeedOutcome[];
  /** Why the campaign is incomplete. */
  readonly problems: readonly Problem[];
  /** Its summary line; for a merge, what those of the shards have in common. Absent in files of release 0.2.0. */
  readonly run: RunRecord | Pick<RunRecord, 'file' | 'test'> | undefined;
  /** The user's workload, with which counterexamples are shrunk. */
  readonly subject: Subject | undefined;
  /** Wall-clock time, milliseconds. Absent for a merge. */
  readonly wall?: number;
  /** Reports counterexamples as they were found, because the process is to end at once. */
  readonly skipsShrinking?: boolean;
}

/** The content of the report, for other formats. */
export interface CampaignSummary extends Pick<CampaignResult, 'outcomes' | 'problems' | 'run' | 'subject'> {
  readonly verdict: 'held' | FailedVerdict;
  /** Such as `98 passed, 2 failed`. */
  readonly counts: string;
  /** The seeds, the faults and the coverage, a line for each. */
  readonly facts: readonly string[];
  readonly properties: readonly PropertyEvidence[];
  /** Failures other than those of properties, under their headings. A list may be empty. */
  readonly lists: readonly (readonly [heading: string, lines: readonly string[]])[];
  /** What the faults have left out; undefined if that is not known, as for generated swarms. */
  readonly notTested: readonly string[] | undefined;
  readonly findings: readonly Finding[];
}

/**
 * Prints the report, and writes it as JUnit XML if the flags ask for that.
 * @param onSummary called with its content once it is printed
 * @returns the exit code
 */
export async function printSummary(
  result: CampaignResult,
  { json, junit }: ReportFlags,
  onSummary?: (summary: CampaignSummary) => Promise<void>,
): Promise<number> {
  const { run, wall } = result;
  const outcomes = result.outcomes.toSorted((one, other) => compareSeeds(one.seed, other.seed));
  const failed = outcomes.filter(({ passed }) => !passed);
  const faults = outcomes.reduce((all, outcome) => addFaultCounts(all, outcome.faults ?? noFaults), noFaults);
  const properties = evidenceOf(
    outcomes.map(({ seed, broken, properties: observations = [] }) => ({
      seed,
      failed: broken?.promise,
      observations,
    })),
  );
  const schedules = outcomes.map(({ schedule = 'none' }) => parseSchedule('schedule', schedule));
  const inventory = run?.test?.inventory;
  const gaps = inventory && gapsOf(inventory, schedules, properties);
  // Generated swarms also test commands, but a file of the user's proves nothing without a fault.
  const untested =
    run?.file !== undefined && outcomes.length > 0 && failed.length === 0
      ? whyUntested(faults, properties)
      : undefined;
  const isPart = run !== undefined && 'shard' in run && run.shard.of > 1;
  const problems = [
    ...result.problems,
    ...(untested === undefined ? [] : [{ subject: 'fault injection', message: `not tested: ${untested}` }]),
    ...(isPart ? [] : properties.flatMap(unreached)),
  ];
  if (outcomes.length === 0 && problems.length === 0)
    problems.push({ subject: 'the campaign', message: 'not tested: no seed ran to its end' });
  const isViolated = failed.some(({ broken }) => broken?.verdict !== 'not tested');
  const verdict = isViolated ? 'violated' : failed.length + problems.length > 0 ? 'not tested' : 'held';
  const findings = new Findings(run, result.subject);
  const writeJunit = (): void => {
    if (junit !== undefined) writeFileSync(junit, junitText(outcomes, problems, findings.replayOf));
  };
  // Shrinking takes a while, and the process may be killed meanwhile.
  writeJunit();
  const passed = untested === undefined ? outcomes.length - failed.length : 0;
  const events = sum(outcomes, ({ events }) => events);
  const time = sum(outcomes, ({ time }) => time);
  const counts = [
    `${passed} passed, ${failed.length} failed`,
    ...(untested === undefined ? [] : [`${outcomes.length} not tested`]),
    ...(result.problems.length > 0 ? ['INCOMPLETE'] : []),
  ].join(', ');
  const facts = [
    ...faultLines(outcomes, faults),
    ...(run?.file === undefined ? coverageLines(outcomes) : []),
  ];
  const lists: CampaignSummary['lists'] = [
    ['Other failures', tally(failed.flatMap(({ broken }) => otherFailure(broken, properties)))],
    [
      'Commands that failed without stopping the workload',
      tally(outcomes.flatMap((each) => each.failedCommands ?? [])),
    ],
  ];
  const notTested = inventory && gaps && gapLines(gaps, inventory);
  if (json === true) {
    const wallMilliseconds = wall === undefined ? undefined : Math.round(wall);
    const seeds = { seeds: outcomes.length, passed, failed: failed.map(({ seed }) => seed) };
    const evidence = gaps && { properties, notTested: gaps };
    print(JSON.stringify({ ...seeds, events, time, wallMilliseconds, verdict, faults, ...run, ...evidence }));
  } else if (outcomes.length > 0) {
    await findings.print(outcomes, result.skipsShrinking ?? false);
    writeJunit();
    const painted = painter(process.stdout)(verdict === 'held' ? 'green' : 'red', counts);
    const speed =
      wall === undefined
        ? []
        : [`${(wall / 1000).toFixed(1)} s`, `${((outcomes.length * 1000) / wall).toFixed(1)} seeds a second`];
    const figures = [...speed, `${formatTime(time)} virtual`, `${events} events`].join(', ');
    print(`${counted(outcomes.length, 'seed')}: ${painted} (${figures})`);
    for (const line of facts) print(line);
    printList('Properties', properties.map(evidenceText));
    for (const [heading, lines] of lists) printList(heading, lines);
    printList('Not tested', notTested ?? []);
  }
  for (const { message } of problems) printError(message);
  for (const { property } of isPart ? properties.filter((each) => unreached(each).length > 0) : [])
    printError(
      `note: no seed of this shard satisfied ${JSON.stringify(property)}; \`swarmlab check merge\` gives its verdict`,
    );
  const content = { outcomes, problems, verdict, counts, facts, properties, lists, notTested } as const;
  await onSummary?.({ ...result, ...content, findings: findings.list(outcomes) });
  return verdict === 'held' ? exitCodes.passed : exitCodes.failed;
}

function whyUntested(faults: FaultCounts, properties: readonly PropertyEvidence[]): string | undefined {
  if (faults.total === 0)
    return 'no fault was injected. Check that the file forms a swarm and that all its commands end, or run more seeds';
  if (properties.length === 0 || properties.some(({ sawFault }) => sawFault)) return undefined;
  return 'no fault came while a property applied. Faults begin when the workload ends: put `lab faults begin` before it ends its properties or removes their services';
}

function unreached({ property, operator, wasTrue }: PropertyEvidence): readonly Problem[] {
  if (operator !== 'sometimes' || wasTrue) return [];
  return [
    {
      subject: property,
      message: `${property}: no seed reached this state, so it is not tested: run more seeds, or other faults`,
    },
  ];
}

/** An assertion or a line of the workload, as opposed to a property. */
function otherFailure(
  broken: SeedOutcome['broken'],
  properties: readonly PropertyEvidence[],
): readonly string[] {
  if (
    broken === undefined ||
    properties.length === 0 ||
    properties.some(({ property }) => property === broken.promise)
  )
    return [];
  return [broken.location ?? broken.promise];
}

function faultLines(outcomes: readonly SeedOutcome[], faults: FaultCounts): readonly string[] {
  const unrecorded = outcomes.filter((outcome) => outcome.faults === undefined).length;
  const faultless = outcomes.filter((outcome) => outcome.faults?.total === 0).length;
  const injected = [
    ...(unrecorded < outcomes.length ? [faultCountsText(faults)] : []),
    ...(faults.total > 0 && faultless > 0 ? [`none in ${counted(faultless, 'seed')}`] : []),
    ...(unrecorded > 0 ? [`not recorded for ${counted(unrecorded, 'seed')}`] : []),
  ];
  return [
    `Seeds run: ${seedsText(outcomes.map(({ seed }) => seed))}`,
    `Faults injected: ${injected.join('; ')}`,
  ];
}

function coverageLines(outcomes: readonly SeedOutcome[]): readonly string[] {
  const reached = new Set(outcomes.flatMap((outcome) => outcome.marks));
  const missed = coveragePoints.filter((point) => !reached.has(point)).map(coveragePointText);
  return [
    ...(missed.length > 0 ? [`Coverage points that no seed reached: ${missed.join('; ')}`] : []),
    ...(outcomes.some(({ exemptions }) => exemptions !== undefined)
      ? [exemptionCountsText(outcomes.flatMap(({ exemptions = [] }) => exemptions))]
      : []),
  ];
}

const maxListed = 20;

function printList(heading: string, lines: readonly string[]): void {
  const more = lines.length > maxListed ? [`and ${lines.length - maxListed} more`] : [];
  if (lines.length > 0) print([`${heading}:`, ...lines.slice(0, maxListed), ...more].join('\n  '));
}

/** Each text once, with the number of seeds that have it. */
function tally(texts: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return Array.from(counts, ([text, count]) => `${text} (${counted(count, 'seed')})`);
}

function sum<T>(items: readonly T[], number: (item: T) => number): number {
  return items.reduce((total, item) => total + number(item), 0);
}
