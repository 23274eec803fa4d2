// Runs one plan of `swarmlab/testing`, and words its failure.

import { readFolder } from '../io/folder.ts';
import { runCommandLine } from '../run/command-line.ts';
import { planWorkload } from '../run/plan-workload.ts';
import type { Test } from '../run/test.ts';
import { filesBeside, readWorkload, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { emptySchedule, scheduleText } from '../session/faults/schedule.ts';
import { quotedForTerminal, withInput } from '../session/plan/input.ts';
import type { Plan } from '../session/plan/plan.ts';
import { planText } from '../session/plan/read.ts';
import { type PropertyFailure, verdictText } from '../session/properties/failure.ts';
import { withProperties } from '../session/properties/lines.ts';
import type { CustomProperty } from '../session/properties/properties.ts';
import { type CheckedRun, checkTest } from './check-test.ts';
import { counterexampleOf } from './counterexample.ts';
import { failedCommandText, firstUnexplained } from './failed-commands.ts';
import type { TestPlan } from './generators.ts';
import { runUnderFaults } from './random-run.ts';
import { customNote, reportOf, saveReplay } from './report.ts';
import { scheduleReport } from './report-text.ts';

export interface Expectations {
  readonly lines: readonly string[];
  readonly custom: readonly CustomProperty[];
  readonly invariants: boolean;
}

export interface PlanVerdict {
  readonly checked: CheckedRun;
  /** Why the plan has not passed. */
  readonly report: string | undefined;
}

export async function testPlan(plan: TestPlan, expectations: Expectations): Promise<PlanVerdict> {
  const files = plan.file === undefined ? new WorkloadFiles(readFolder('.')) : filesBeside(plan.file);
  const { test, checked, describe } = await (plan.faults === undefined ? runLines : runBeside)(
    plan,
    files,
    expectations,
  );
  const { broken, failed } = checked;
  const command = await firstUnexplained(test, failed);
  if (command !== undefined)
    return { checked, report: `The plan was not tested: ${failedCommandText(command)}.` };
  return { checked, report: broken && ((await describe(broken)) ?? verdictText(broken)) };
}

interface PlanRun {
  readonly test: Test;
  readonly checked: CheckedRun;
  /** @returns undefined if the failure does not happen again */
  describe(failure: PropertyFailure): Promise<string | undefined>;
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
  const describe = async (failure: PropertyFailure): Promise<string | undefined> => {
    const { history, swarm } = checked.run.session;
    // Lines that never ran are left out of the report, unless the failure needs them.
    const short = { ...whole, lines: whole.lines.slice(0, history?.until(swarm.world.now).length ?? 0) };
    const report = (shown: Plan) => reportOf(withFiles(shown, files), failure, 'npx swarmlab run', custom);
    return (await report(short)) ?? (await report(whole));
  };
  return { test, checked, describe };
}

/** The most runs that shrink one schedule. A limit in time would make the report depend on the computer. */
const maxShrinkRuns = 300;

/** A plan or file whose faults run beside it. */
async function runBeside(
  { file, faults, ...plan }: TestPlan,
  files: WorkloadFiles,
  { lines, custom, invariants }: Expectations,
): Promise<PlanRun> {
  const { seed, cluster } = plan;
  const spec = file === undefined ? undefined : readWorkload(file);
  const workload =
    spec === undefined
      ? planWorkload(plan, files.fill)
      : workloadOf(spec.kind === 'script' ? { ...spec, cluster } : spec, files);
  const subject = { workload, properties: [...lines, ...custom], invariants };
  const checked = await runUnderFaults(subject, seed, faults?.options ?? {}, faults?.rounds);
  const describe = async (failure: PropertyFailure): Promise<string | undefined> => {
    let runs = 0;
    const { schedule } = checked.run.session.faults;
    const found = await counterexampleOf(subject, { seed, schedule, failure }, () => runs++ < maxShrinkRuns);
    if (found === undefined) return undefined;
    const saved =
      file === undefined
        ? saveReplay(failure.promise, planText(withFiles(plan, files)), 'json')
        : { path: file, remark: '' };
    const flags = { seed, property: lines, faults: scheduleText(found.schedule), invariants };
    const swarm =
      spec?.kind === 'script' && !/\blab\s+cluster\b/.test(spec.text) ? JSON.stringify(cluster) : undefined;
    const command = `npx ${runCommandLine(saved.path, { ...flags, cluster: swarm })}${saved.remark}`;
    return scheduleReport(found, customNote(failure.promise, custom) + command);
  };
  return { test: { workload, seed, faults: fromSchedule(emptySchedule) }, checked, describe };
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
