// Runs one plan of `swarmlab/testing`, and words its failure.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type PropertyFailure, verdictText } from '../../lab/properties/failure.ts';
import { statesProperty } from '../../lab/properties/lines.ts';
import type { CustomProperty } from '../../lab/properties/properties.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule, parseSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import { quotedForTerminal, withInput } from '../../lab/session/plan/input.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { planText } from '../../lab/session/plan/read.ts';
import { withProperties } from '../../lab/session/plan/with-properties.ts';
import { defaultProperty } from '../../tools/campaign/baseline.ts';
import { type Counterexample, counterexampleOf } from '../../tools/campaign/counterexample.ts';
import { runUnderFaults } from '../../tools/campaign/random-run.ts';
import { customNote, reportOf, saveReplay } from '../../tools/campaign/report.ts';
import { scheduleReport } from '../../tools/campaign/report-text.ts';
import { readFolder } from '../../tools/io/folder.ts';
import { type CheckedRun, checkSubject, checkTest, type Subject } from '../../tools/run/check-test.ts';
import { runCommandLine } from '../../tools/run/command-line.ts';
import { failedCommandText, firstUnexplained } from '../../tools/run/failed-commands.ts';
import { planWorkload } from '../../tools/run/plan-workload.ts';
import type { Test } from '../../tools/run/test.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../../tools/run/workload-file.ts';
import { WorkloadFiles } from '../../tools/run/workload-files.ts';
import { Sweep } from '../../tools/sweep/sweep.ts';
import { type ClientTest, runClientUnderFaults } from '../client/random-run.ts';
import { ClientSearch, type SearchResult } from '../client/search.ts';
import { findingText } from '../client/search-text.ts';
import type { TestPlan } from './generators.ts';

export interface Expectations {
  readonly lines: readonly string[];
  readonly custom: readonly CustomProperty[];
  readonly invariants: boolean;
}

export interface PlanVerdict {
  readonly checked: CheckedRun;
  /** Why the plan has not passed. */
  readonly report: string | undefined;
  /** What a client has thrown in the run of the report. */
  readonly cause?: unknown;
}

type Description = Omit<PlanVerdict, 'checked'>;

export async function testPlan(plan: TestPlan, given: Expectations): Promise<PlanVerdict> {
  const files = filesOf(plan);
  const expectations = withDefault(plan, given);
  const { test, checked, describe } = await (plan.faults === undefined && !hasClient(plan)
    ? runLines(plan, files, expectations)
    : runBeside(plan, files, expectations));
  const { broken, failed } = checked;
  const command = await firstUnexplained(test, failed);
  if (command !== undefined)
    return { checked, report: `The plan was not tested: ${failedCommandText(command)}.` };
  if (broken === undefined) return { checked, report: undefined };
  const { report = verdictText(broken), cause } = await describe(broken);
  return { checked, report, cause };
}

/**
 * Runs the client of a plan once for each fault at each of its requests.
 * @returns the result, and the report of each way in which it has failed
 */
export async function testEveryRequest(
  plan: TestPlan,
  given: Expectations,
): Promise<{ readonly result: SearchResult; readonly findings: readonly Description[] }> {
  if (!hasClient(plan) || plan.schedule !== undefined)
    throw new ScenarioFailure(
      'assertEveryRequest needs plans with `client` or `program`, and without `replay`',
    );
  const subject = await subjectOf(plan, filesOf(plan), withDefault(plan, given));
  const search = await ClientSearch.atEveryRequest(clientTestOf(plan, subject));
  const result = search.result(await new Sweep(search).runAll());
  const findings: Description[] = [];
  for (const finding of result.findings) {
    const replay = replayText(plan, finding.outcome.schedule, await search.isFlaky(finding));
    findings.push({ report: findingText(finding, replay), cause: finding.checked.run.failure?.cause });
  }
  return { result, findings };
}

function filesOf({ file }: TestPlan): WorkloadFiles {
  return file === undefined ? new WorkloadFiles(readFolder('.')) : filesBeside(file);
}

function hasClient({ client, program }: TestPlan): boolean {
  return (client ?? program) !== undefined;
}

function clientTestOf({ seed, faults, program, speed }: TestPlan, subject: Subject): ClientTest {
  return { subject, seed, faults: faults?.options ?? {}, isPaced: program !== undefined || Boolean(speed) };
}

function withDefault(plan: TestPlan, given: Expectations): Expectations {
  return hasProperty(plan, given) ? given : { ...given, lines: [defaultProperty] };
}

function hasProperty({ file, lines }: TestPlan, given: Expectations): boolean {
  if (given.lines.length + given.custom.length > 0) return true;
  const spec = file === undefined ? undefined : readWorkload(file);
  if (spec?.kind === 'script' || spec?.kind === 'session') return statesProperty(spec.text);
  return (spec?.kind === 'plan' ? spec.plan.lines : lines).some(({ type }) => statesProperty(type));
}

interface PlanRun {
  readonly test: Test;
  readonly checked: CheckedRun;
  /** Gives no report if the failure does not happen again. */
  describe(failure: PropertyFailure): Promise<Description>;
}

/** A plan that has its faults among its lines. fast-check shrinks it. */
async function runLines(
  plan: Plan,
  files: WorkloadFiles,
  { lines, custom, invariants }: Expectations,
): Promise<PlanRun> {
  const whole = withProperties(plan, lines);
  const test = { workload: planWorkload(whole, files.fill), seed: plan.seed, properties: custom };
  const checked = await checkTest(test, { invariants, sharesSometimes: true });
  const describe = async (failure: PropertyFailure): Promise<Description> => {
    const { history, swarm } = checked.run.session;
    // Lines that never ran are left out of the report, unless the failure needs them.
    const short = { ...whole, lines: whole.lines.slice(0, history?.until(swarm.world.now).length ?? 0) };
    const report = (shown: Plan) => reportOf(withFiles(shown, files), failure, 'npx swarmlab run', custom);
    return { report: (await report(short)) ?? (await report(whole)) };
  };
  return { test, checked, describe };
}

/** The most runs that shrink one schedule. A limit in time would make the report depend on the computer. */
const maxShrinkRuns = 300;

/** The same in paced time, where a run takes real seconds. */
const maxPacedShrinkRuns = 6;

async function subjectOf(
  plan: TestPlan,
  files: WorkloadFiles,
  { lines, custom, invariants }: Expectations,
): Promise<Subject> {
  const spec = plan.file === undefined ? undefined : readWorkload(plan.file);
  const setup =
    spec === undefined
      ? planWorkload(plan, files.fill)
      : workloadOf(spec.kind === 'script' ? { ...spec, cluster: plan.cluster } : spec, files);
  const workload = await withClient(setup, plan);
  return { workload, properties: [...lines, ...custom], invariants };
}

/** Only a test with a client loads the HTTP server. */
async function withClient(setup: Workload, plan: TestPlan): Promise<Workload> {
  const { client, program } = plan;
  if (program !== undefined)
    return (await import('../client/program.ts')).programWorkload(setup, program, plan);
  if (client === undefined) return setup;
  return (await import('../serve/client-workload.ts')).clientWorkload(setup, client, plan);
}

/** A plan or file whose faults run beside it. */
async function runBeside(
  whole: TestPlan,
  files: WorkloadFiles,
  expectations: Expectations,
): Promise<PlanRun> {
  const { file, faults, schedule: given, ...plan } = whole;
  const { lines, custom, invariants } = expectations;
  const { seed, cluster } = plan;
  const spec = file === undefined ? undefined : readWorkload(file);
  const subject = await subjectOf(whole, files, expectations);
  const { workload } = subject;
  const clientTest = clientTestOf(whole, subject);
  const checked = await (given !== undefined
    ? checkSubject(subject, { seed, faults: fromSchedule(parseSchedule('schedule', given)) })
    : hasClient(whole)
      ? runClientUnderFaults(clientTest, faults?.rounds)
      : runUnderFaults(subject, seed, faults?.options ?? {}, faults?.rounds));
  const describe = async (failure: PropertyFailure): Promise<Description> => {
    const { schedule } = checked.run.session.faults;
    if (checked.run.failure?.hasTimedOut) return describeClient(plan, { schedule, failure, checked }, false);
    // A schedule that was given is not shrunk.
    let runs = given !== undefined ? 0 : clientTest.isPaced ? maxPacedShrinkRuns : maxShrinkRuns;
    const found = await counterexampleOf(subject, { seed, schedule, failure }, () => runs-- > 0);
    if (hasClient(whole)) return describeClient(plan, found ?? { schedule, failure, checked }, !found);
    if (found === undefined) return { report: undefined };
    const saved =
      file === undefined
        ? saveReplay(failure.promise, planText(withFiles(plan, files)), 'json')
        : { path: file, remark: '' };
    const flags = { seed, property: lines, faults: scheduleText(found.schedule), invariants };
    const swarm =
      spec?.kind === 'script' && !/\blab\s+cluster\b/.test(spec.text) ? JSON.stringify(cluster) : undefined;
    const command = `npx ${runCommandLine(saved.path, { ...flags, cluster: swarm })}${saved.remark}`;
    return { report: scheduleReport(found, customNote(failure.promise, custom) + command) };
  };
  return { test: { workload, seed, faults: fromSchedule(emptySchedule) }, checked, describe };
}

function describeClient(plan: Plan, found: Counterexample, isFlaky: boolean): Description {
  const replay = replayText(plan, scheduleText(found.schedule), isFlaky);
  return { report: scheduleReport(found, replay), cause: found.checked.run.failure?.cause };
}

/** @param isFlaky whether the same seed and schedule gave another result the second time */
function replayText(
  { seed, cluster: { managers, workers = 0 } }: Plan,
  faults: string,
  isFlaky: boolean,
): string {
  return [
    ...(isFlaky
      ? [
          '// This did not fail again, so its faults are not shrunk. Does the client use real timers, random numbers,',
          '// concurrent requests, or state from an earlier run?',
        ]
      : []),
    '// Add this to the options of plans():',
    `replay: { seed: '${seed}', managers: ${managers}, workers: ${workers}, faults: '${faults}' },`,
  ].join('\n');
}

/** The plan first writes the files that it has read, so that it can be replayed in any folder. */
function withFiles(plan: Plan, files: WorkloadFiles): Plan {
  const lines = files.data.texts.flatMap(([path, text]) => {
    const folder = path.slice(1, path.lastIndexOf('/'));
    const write = withInput(`cat > ${quotedForTerminal(path.slice(1))}`, text);
    return [...(path.lastIndexOf('/') === 0 ? [] : [`mkdir -p ${quotedForTerminal(folder)}`]), write];
  });
  return { ...plan, lines: [...lines.map((type) => ({ at: '0s', type })), ...plan.lines] };
}
