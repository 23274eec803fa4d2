// What a plan of `swarmlab/testing` tests: its workload, with the properties that `holds` was given.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import { withMachines } from '../../lab/setup/cluster.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { Change, UserTest } from '../../tools/diagnosis/user-test.ts';
import { readFolder } from '../../tools/io/folder.ts';
import { inUserCode } from '../../tools/io/source-location.ts';
import type { Source } from '../../tools/project/source.ts';
import { stackOptionsIn } from '../../tools/project/system.ts';
import type { Deployments } from '../../tools/project/workload.ts';
import type { TestDefinition } from '../../tools/run/check-test.ts';
import { planWorkload } from '../../tools/run/plan-workload.ts';
import { type StepOptions, stepOptionsOf } from '../../tools/run/report-steps.ts';
import { scenarioWorkload } from '../../tools/run/scenario-workload.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../../tools/run/workload-file.ts';
import { WorkloadFiles } from '../../tools/run/workload-files.ts';
import { excusesOwnMachine } from '../../tools/search/fault-options.ts';
import { aroundRun, openSystem } from './open-system.ts';
import type { TestPlan } from './plan-options.ts';
import type { TestProgress } from './progress.ts';
import type { RegressionFiles } from './regressions.ts';

/** What `holds` checks in every run, with the progress of the test. */
export interface Expectations extends StepOptions {
  readonly progress: TestProgress;
  readonly regressions: RegressionFiles;
  /** The properties that were given as strings. Those in TypeScript are in `custom`. */
  readonly lines: readonly string[];
  readonly custom: readonly CustomProperty[];
  readonly invariants: boolean;
  /** Returns the test that a fix for a failed plan must pass. */
  readonly userTest: (failed: TestPlan) => UserTest;
  /** The fix that is being tried. */
  readonly change?: Change;
}

export interface PlanSubject extends TestDefinition {
  readonly expectations: Expectations;
  /** The files of the current folder, which the plan's lines can read. */
  readonly files: WorkloadFiles;
  /** Deploys the plan's project (its stack files). Absent without a project. */
  readonly deployments?: Deployments | undefined;
}

export function hasClient({ client, program }: TestPlan): boolean {
  return (client ?? program) !== undefined;
}

/** Whether the workload starts from a project that runs already. */
export function isDeployedFirst({
  project,
  deploysProject,
}: Pick<TestPlan, 'project' | 'deploysProject'>): boolean {
  return project !== undefined && !deploysProject;
}

export async function subjectOf(plan: TestPlan, expectations: Expectations): Promise<PlanSubject> {
  const { lines, custom, invariants, progress, change } = expectations;
  const files = new WorkloadFiles(readFolder('.'));
  const { subject, deployments } = sourceOf(plan, setupOf(plan, files), progress.signal);
  const { workload, properties } = subject([...lines, ...custom]);
  const definition = {
    workload: await withClient(workload, plan),
    properties,
    needsProperty: !isDeployedFirst(plan),
    invariants,
    ...stepOptionsOf(expectations),
    scope: plan.faults?.options,
    // Commands may fail when their own machine is lost. A client may not: its test is about that loss.
    ...(plan.faults && !hasClient(plan) && { excuses: excusesOwnMachine(plan.faults.options) }),
  };
  return { ...(change?.(definition) ?? definition), expectations, files, deployments };
}

/** Combines the setup with the project: there is none, it runs already, or the setup deploys it. */
function sourceOf(plan: TestPlan, setup: Workload, signal: AbortSignal | undefined): Source {
  const { project, file, cluster, engine, name, projectSwarm, set, args } = plan;
  if (project === undefined) return openSystem(setup, { engine, set, signal }).source;
  if (isDeployedFirst(plan))
    return openSystem(file ?? setup, { ...stackOptionsIn(plan), ...projectSwarm, set, args, signal }).source;

  const { deployments } = openSystem(project, { name, cluster, set }).source;
  assert(deployments !== undefined, 'a stack file is a project');
  const prepared = aroundRun(setup, (run, session) => {
    deployments.prepare(session);
    return run();
  });
  return { ...openSystem(prepared, { engine, set, signal }).source, deployments };
}

/** The workload before any client or setting: the plan's file, else its scenario, else its command lines. */
function setupOf(plan: TestPlan, { fill }: WorkloadFiles): Workload {
  const { file, scenario, cluster, machines, args } = plan;
  if (file === undefined) {
    if (scenario === undefined) return planWorkload({ ...plan, set: undefined }, fill);
    if (plan.lines.length > 0)
      throw new ScenarioFailure(
        'a plan with a function or a scenario runs no lines: make those calls in the function',
      );
    return scenarioWorkload(isDeployedFirst(plan) ? scenario : { ...scenario, cluster }, inUserCode);
  }
  const [spec, files] = [readWorkload(file), filesBeside(file)];
  if (spec.kind === 'script') return workloadOf({ ...spec, cluster, ...(args && { arg: args }) }, files);
  const workload = workloadOf(spec, files);
  if (spec.kind !== 'scenario' || machines === undefined) return workload;
  return {
    ...workload,
    setup: { ...workload.setup, cluster: withMachines(workload.setup.cluster, machines) },
  };
}

/** Only a test with a client loads the HTTP server. */
async function withClient(setup: Workload, plan: TestPlan): Promise<Workload> {
  const { client, program } = plan;
  if (program !== undefined)
    return (await import('../client/program.ts')).programWorkload(setup, program, plan);
  if (client === undefined) return setup;
  return (await import('../serve/client-workload.ts')).clientWorkload(setup, client, plan);
}
