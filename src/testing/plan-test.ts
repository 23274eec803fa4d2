// Runs one plan of `swarmlab/testing`, and words its failure.

import { defaultProperty } from '../campaign/baseline.ts';
import { type Counterexample, counterexampleOf } from '../campaign/counterexample.ts';
import { runUnderFaults } from '../campaign/random-run.ts';
import { customNote, reportOf, saveReplay } from '../campaign/report.ts';
import { scheduleReport } from '../campaign/report-text.ts';
import { readFolder } from '../io/folder.ts';
import { type PropertyFailure, verdictText } from '../properties/failure.ts';
import { statesProperty } from '../properties/lines.ts';
import type { CustomProperty } from '../properties/properties.ts';
import { type CheckedRun, checkSubject, checkTest } from '../run/check-test.ts';
import { runCommandLine } from '../run/command-line.ts';
import { failedCommandText, firstUnexplained } from '../run/failed-commands.ts';
import { planWorkload } from '../run/plan-workload.ts';
import type { Test } from '../run/test.ts';
import type { Workload } from '../run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { emptySchedule, parseSchedule, scheduleText } from '../session/faults/schedule.ts';
import { quotedForTerminal, withInput } from '../session/plan/input.ts';
import type { Plan } from '../session/plan/plan.ts';
import { planText } from '../session/plan/read.ts';
import { withProperties } from '../session/plan/with-properties.ts';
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

/** Makes a workload go on with a client. */
export type WithClient = (setup: Workload) => Workload;

type Description = Omit<PlanVerdict, 'checked'>;

export async function testPlan(
  plan: TestPlan,
  given: Expectations,
  withClient?: WithClient,
): Promise<PlanVerdict> {
  const files = plan.file === undefined ? new WorkloadFiles(readFolder('.')) : filesBeside(plan.file);
  const expectations = hasProperty(plan, given) ? given : { ...given, lines: [defaultProperty] };
  const { test, checked, describe } = await ((plan.faults ?? withClient) === undefined
    ? runLines(plan, files, expectations)
    : runBeside(plan, files, expectations, withClient));
  const { broken, failed } = checked;
  const command = await firstUnexplained(test, failed);
  if (command !== undefined)
    return { checked, report: `The plan was not tested: ${failedCommandText(command)}.` };
  if (broken === undefined) return { checked, report: undefined };
  const { report = verdictText(broken), cause } = await describe(broken);
  return { checked, report, cause };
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

/** A plan or file whose faults run beside it. */
async function runBeside(
  { file, faults, client: _, schedule: given, ...plan }: TestPlan,
  files: WorkloadFiles,
  { lines, custom, invariants }: Expectations,
  withClient: WithClient | undefined,
): Promise<PlanRun> {
  const { seed, cluster } = plan;
  const spec = file === undefined ? undefined : readWorkload(file);
  const setup =
    spec === undefined
      ? planWorkload(plan, files.fill)
      : workloadOf(spec.kind === 'script' ? { ...spec, cluster } : spec, files);
  const workload = withClient?.(setup) ?? setup;
  const subject = { workload, properties: [...lines, ...custom], invariants };
  const checked = await (given === undefined
    ? runUnderFaults(subject, seed, faults?.options ?? {}, faults?.rounds)
    : checkSubject(subject, { seed, faults: fromSchedule(parseSchedule('schedule', given)) }));
  const describe = async (failure: PropertyFailure): Promise<Description> => {
    // A schedule that was given is not shrunk.
    let runs = given === undefined ? 0 : maxShrinkRuns;
    const { schedule } = checked.run.session.faults;
    const found = await counterexampleOf(subject, { seed, schedule, failure }, () => runs++ < maxShrinkRuns);
    if (withClient !== undefined)
      return describeClient(plan, found ?? { schedule, failure, checked }, !found);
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

/** @param isFlaky whether the same seed and schedule gave another result the second time */
function describeClient({ seed, cluster }: Plan, found: Counterexample, isFlaky: boolean): Description {
  const { managers, workers = 0 } = cluster;
  const faults = scheduleText(found.schedule);
  const replay = [
    ...(isFlaky
      ? [
          '// This did not fail again, so its faults are not shrunk. Does the client use real timers, random numbers,',
          '// concurrent requests, or state from an earlier run?',
        ]
      : []),
    '// Add this to the options of plans():',
    `replay: { seed: '${seed}', managers: ${managers}, workers: ${workers}, faults: '${faults}' },`,
  ];
  return { report: scheduleReport(found, replay.join('\n')), cause: found.checked.run.failure?.cause };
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
