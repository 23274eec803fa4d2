// What a plan of `swarmlab/testing` tests: its workload, with the properties that `holds` was given.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { CustomProperty } from '../../lab/properties/properties.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { withMachines } from '../../lab/setup/cluster.ts';
import { readFolder } from '../../tools/io/folder.ts';
import { inUserCode } from '../../tools/io/source-location.ts';
import type { Assumption } from '../../tools/project/assumptions.ts';
import type { Subject } from '../../tools/run/check-test.ts';
import { planWorkload } from '../../tools/run/plan-workload.ts';
import { scenarioWorkload } from '../../tools/run/scenario-workload.ts';
import type { Workload } from '../../tools/run/workload.ts';
import { filesBeside, readWorkload, workloadOf } from '../../tools/run/workload-file.ts';
import { WorkloadFiles } from '../../tools/run/workload-files.ts';
import { fromProject } from './from-project.ts';
import type { TestPlan } from './plan-options.ts';

export interface Expectations {
  readonly lines: readonly string[];
  readonly custom: readonly CustomProperty[];
  readonly invariants: boolean;
}

export interface PlanSubject extends Subject {
  /** Those that its workload can read. */
  readonly files: WorkloadFiles;
  /** The `--cluster` with which `swarmlab run` repeats it; absent if its file needs none. */
  readonly cluster?: ClusterRequest;
  /** Whether a part of it exists only in the user's test, so that no command can repeat it. */
  readonly needsTypeScript: boolean;
  /** Only with a project. */
  readonly guesses?: readonly Assumption[] | undefined;
}

export function hasClient({ client, program }: TestPlan): boolean {
  return (client ?? program) !== undefined;
}

export async function subjectOf(
  plan: TestPlan,
  { lines, custom, invariants }: Expectations,
): Promise<PlanSubject> {
  const { workload: own, needsTypeScript, ...rest } = setupOf(plan);
  const all = [...lines, ...custom];
  const { workload, properties, guesses } =
    plan.project === undefined
      ? { workload: own, properties: all, guesses: undefined }
      : await fromProject(plan.project, plan.file ?? own, all);
  return {
    ...rest,
    workload: await withClient(workload, plan),
    properties,
    guesses,
    needsProperty: plan.project === undefined,
    invariants,
    needsTypeScript: needsTypeScript || hasClient(plan) || custom.length > 0 || plan.project !== undefined,
  };
}

function setupOf(plan: TestPlan): PlanSubject {
  const { file, scenario, cluster, machines } = plan;
  if (file === undefined) {
    const files = new WorkloadFiles(readFolder('.'));
    if (scenario === undefined)
      return { files, workload: planWorkload(plan, files.fill), needsTypeScript: false };
    if (plan.lines.length > 0)
      throw new ScenarioFailure(
        'a plan with a function or a scenario runs no lines: make those calls in the function',
      );
    return { files, workload: scenarioWorkload({ ...scenario, cluster }, inUserCode), needsTypeScript: true };
  }
  const [spec, files] = [readWorkload(file), filesBeside(file)];
  if (spec.kind === 'script')
    return { files, cluster, workload: workloadOf({ ...spec, cluster }, files), needsTypeScript: false };
  const workload = workloadOf(spec, files);
  if (spec.kind !== 'scenario' || machines === undefined) return { files, workload, needsTypeScript: false };
  const setup = { ...workload.setup, cluster: withMachines(workload.setup.cluster, machines) };
  return { files, workload: { ...workload, setup }, needsTypeScript: true };
}

/** Only a test with a client loads the HTTP server. */
async function withClient(setup: Workload, plan: TestPlan): Promise<Workload> {
  const { client, program } = plan;
  if (program !== undefined)
    return (await import('../client/program.ts')).programWorkload(setup, program, plan);
  if (client === undefined) return setup;
  return (await import('../serve/client-workload.ts')).clientWorkload(setup, client, plan);
}
