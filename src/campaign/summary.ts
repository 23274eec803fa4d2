// The report at the end of a campaign: a shrunk counterexample for each violated property, then a summary.

import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { formatTime } from '../base/time.ts';
import { Progress, painter, print, printError } from '../io/output.ts';
import { coveragePoints } from '../self-test/coverage.ts';
import { exemptionCountsText, selfTestName } from '../self-test/self-test.ts';
import type { Plan } from '../session/plan/plan.ts';
import { addFaultCounts, type FaultCounts, faultCountsText, noFaults } from './fault-counts.ts';
import { findings, junitText, type Problem, type SeedOutcome } from './outcome.ts';
import { reportOf } from './report.ts';
import type { Result } from './result.ts';
import { type RunPlanOptions, runAndCheck } from './run-plan.ts';
import { type RunRecord, seedsText } from './shard.ts';
import { shrink } from './shrink.ts';

export interface ReportFlags {
  readonly json?: boolean;
  readonly junit?: string;
}

export interface CampaignResult {
  readonly outcomes: readonly SeedOutcome[];
  /** Why the campaign is incomplete. */
  readonly problems: readonly Problem[];
  /**
   * The campaign tests a file of the user's, which proves nothing without a fault. Generated swarms also test
   * commands.
   */
  readonly needsFaults: boolean;
  /** Absent for a merge. */
  readonly run?: RunRecord;
  /** Wall-clock time, milliseconds. Absent for a merge. */
  readonly wall?: number;
  /** Reports counterexamples as they were found, because the process is to end at once. */
  readonly skipsShrinking?: boolean;
}

/** How long one counterexample is shrunk, milliseconds. */
const shrinkTime = 60_000;

const noFaultProblem: Problem = {
  subject: 'fault injection',
  message:
    'not tested: no fault was injected. Check that the file forms a swarm and that all its commands end, or run more seeds',
};

/**
 * Prints the report, and writes it as JUnit XML if the flags ask for that.
 * @returns the exit code
 */
export async function printSummary(result: CampaignResult, { json, junit }: ReportFlags): Promise<number> {
  const { outcomes, run, wall } = result;
  const failed = outcomes.filter(({ passed }) => !passed);
  const faults = outcomes.reduce((all, outcome) => addFaultCounts(all, outcome.faults ?? noFaults), noFaults);
  const lacksFaults = result.needsFaults && outcomes.length > 0 && failed.length === 0 && faults.total === 0;
  const problems = [...result.problems, ...(lacksFaults ? [noFaultProblem] : [])];
  if (outcomes.length === 0 && problems.length === 0)
    problems.push({ subject: 'the campaign', message: 'not tested: no seed ran to its end' });
  const isViolated = failed.some(({ broken }) => broken?.verdict !== 'not tested');
  const verdict = isViolated ? 'violated' : failed.length + problems.length > 0 ? 'not tested' : 'held';
  if (junit !== undefined) writeFileSync(junit, junitText(outcomes, problems));
  const passed = lacksFaults ? 0 : outcomes.length - failed.length;
  const events = sum(outcomes, ({ events }) => events);
  const time = sum(outcomes, ({ time }) => time);
  if (json === true) {
    const wallMilliseconds = wall === undefined ? undefined : Math.round(wall);
    const seeds = { seeds: outcomes.length, passed, failed: failed.map(({ seed }) => seed) };
    print(JSON.stringify({ ...seeds, events, time, wallMilliseconds, verdict, faults, ...run }));
  } else if (outcomes.length > 0) {
    await printFindings(result);
    const counts = [
      `${passed} passed, ${failed.length} failed`,
      ...(lacksFaults ? [`${outcomes.length} not tested`] : []),
      ...(result.problems.length > 0 ? ['INCOMPLETE'] : []),
    ];
    const painted = painter(process.stdout)(verdict === 'held' ? 'green' : 'red', counts.join(', '));
    const speed =
      wall === undefined
        ? []
        : [`${(wall / 1000).toFixed(1)} s`, `${((outcomes.length * 1000) / wall).toFixed(1)} seeds a second`];
    const facts = [...speed, `${formatTime(time)} virtual`, `${events} events`].join(', ');
    print(`${seedCount(outcomes.length)}: ${painted} (${facts})`);
    printCoverage(outcomes, faults);
  }
  for (const { message } of problems) printError(message);
  return verdict === 'held' ? exitCodes.passed : exitCodes.failed;
}

function printCoverage(outcomes: readonly SeedOutcome[], faults: FaultCounts): void {
  print(`Seeds run: ${seedsText(outcomes.map(({ seed }) => seed))}`);
  const unrecorded = outcomes.filter((outcome) => outcome.faults === undefined).length;
  const faultless = outcomes.filter((outcome) => outcome.faults?.total === 0).length;
  const injected = [
    ...(unrecorded < outcomes.length ? [faultCountsText(faults)] : []),
    ...(faults.total > 0 && faultless > 0 ? [`none in ${seedCount(faultless)}`] : []),
    ...(unrecorded > 0 ? [`not recorded for ${seedCount(unrecorded)}`] : []),
  ];
  print(`Faults injected: ${injected.join('; ')}`);
  const reached = new Set(outcomes.flatMap((outcome) => outcome.marks));
  const missed = coveragePoints.filter((point) => !reached.has(point));
  if (missed.length > 0) print(`Coverage points that no seed reached: ${missed.join('; ')}`);
  if (outcomes.some(({ exemptions }) => exemptions !== undefined))
    print(exemptionCountsText(outcomes.flatMap(({ exemptions = [] }) => exemptions)));
}

async function printFindings({ outcomes, skipsShrinking = false }: CampaignResult): Promise<void> {
  let isInterrupted = skipsShrinking;
  const interrupt = (): void => {
    isInterrupted = true;
  };
  process.once('SIGINT', interrupt);
  for (const outcome of findings(outcomes)) print(`${await findingText(outcome, () => isInterrupted)}\n`);
  process.off('SIGINT', interrupt);
}

/** @param isInterrupted whether the user wants the smallest counterexample so far */
async function findingText(
  { seed, broken, plan, ...run }: SeedOutcome,
  isInterrupted: () => boolean,
): Promise<string> {
  if (broken === undefined || plan === undefined) return '';
  const start = performance.now();
  const progress = new Progress(1);
  const mayContinue = (): boolean => {
    const share = (performance.now() - start) / shrinkTime;
    progress.draw(share, `shrinking the counterexample of ${JSON.stringify(broken.promise)}`);
    return share < 1 && !isInterrupted();
  };
  // Shrinking would remove the setup, in which a reader looks for the misspelled name. A step of a round
  // trip also fails without the steps before it, but then shows no bug.
  const smallest =
    broken.verdict === 'not tested' || (broken.promise === 'lab expect' && selfTestName(plan) !== undefined)
      ? { plan }
      : await shrink({ faults: noFaults, ...run, plan, broken }, runCandidate, mayContinue);
  progress.end();
  const text = await reportOf(smallest.plan, broken, 'swarmlab run');
  return `seed ${seed}: ${text ?? `${broken.promise}: ${broken.found}`}`;
}

function seedCount(count: number): string {
  return `${count} ${count === 1 ? 'seed' : 'seeds'}`;
}

function sum<T>(items: readonly T[], number: (item: T) => number): number {
  return items.reduce((total, item) => total + number(item), 0);
}

async function runCandidate(plan: Plan, options: RunPlanOptions): Promise<Result> {
  // Lets the event loop deliver Ctrl-C.
  await new Promise(setImmediate);
  return await runAndCheck(plan, options);
}
