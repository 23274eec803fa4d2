// Opens the target of a `swarmlab/testing` test: a file or a workload, together with its project and its machines.

import type { Script, TestScenario } from '../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { list, type Seed, type Shape, text } from '../../lab/base/validate.ts';
import type { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, clusterShape, withEngine, withMachines } from '../../lab/setup/cluster.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { yieldToTimers } from '../../tools/io/event-loop.ts';
import { fileKindOf } from '../../tools/io/file-kind.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import { inUserCode } from '../../tools/io/source-location.ts';
import { isProject } from '../../tools/project/load/files.ts';
import { type ChosenSwarm, onSwarm } from '../../tools/project/project.ts';
import {
  openSource,
  readSource,
  type Source,
  type SourceSpec,
  sourceOfWorkload,
} from '../../tools/project/source.ts';
import { requireProjectFor, type SystemOptions, stackOptionsIn } from '../../tools/project/system.ts';
import { checkScenario, scenarioWorkload } from '../../tools/run/scenario-workload.ts';
import { checkSettings, type OtherRuns, readSettings, settingsRun } from '../../tools/run/settings.ts';
import { runTest } from '../../tools/run/test.ts';
import type { Execution, Workload } from '../../tools/run/workload.ts';
import { workloadOf } from '../../tools/run/workload-file.ts';

/** Options that change a test without editing its code. */
export interface ChangeOptions {
  /** Settings as `--set` takes them, such as `['workers=5', 'web.replicas=3', 'PAUSE=30']`. */
  readonly set?: readonly string[] | undefined;
  /** The arguments of a bash script. */
  readonly args?: readonly string[] | undefined;
}

/** @internal */
export const changeChecks: Shape<ChangeOptions> = {
  set: list((what, value) => {
    text(what, value);
    readSettings([String(value)]);
  }),
  args: list(text),
};

/**
 * Prints where the settings add machines, and which of them the workload overrides.
 * @throws ScenarioFailure if `checkSettings` rejects a setting
 * @internal
 */
export async function announceSettings(
  workload: Workload,
  seed: Seed,
  set: readonly string[] = [],
  others?: OtherRuns,
): Promise<void> {
  if (set.length === 0) return;
  const run = await runTest({ workload, seed: String(seed) }, settingsRun);
  for (const note of checkSettings([run], set, others).notes) printErrorOnce(`note: ${note}`);
}

export interface AbortOptions {
  /** Ends the test before its next run. The call then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export function checkSignal(what: string, value: unknown): void {
  if (typeof value !== 'object' || value === null || !('throwIfAborted' in value))
    throw new ScenarioFailure(`${what} must be an AbortSignal`);
}

/** What a test runs: a scenario, its script alone, or the path of a script, a scenario, a recording or a project. */
export type TestTarget<Result = void> = TestScenario<Result> | Script<Result> | string;

export interface NamedTarget {
  readonly name: string;
  readonly file?: string;
  readonly workload?: Workload;
}

/** @throws ScenarioFailure if `target` is no `TestTarget`, or if an option needs a missing project */
export function namedTarget<Result>(
  what: string,
  target: TestTarget<Result>,
  given: SystemOptions,
): NamedTarget {
  if (typeof target === 'string') return { name: target, file: target };
  const scenario =
    typeof target === 'function' ? { title: target.name || 'the function', script: target } : target;
  checkScenario(`${what}: a file, function or scenario`, scenario);
  requireProjectFor(what, given);
  return { name: scenario.title, workload: scenarioWorkload(scenario, inUserCode) };
}

/** @internal */
interface OpenSystem {
  readonly source: Source;
  /** Empty for a workload without a file. */
  readonly spec: Partial<SourceSpec>;
}

/**
 * @param target a file, or a workload that reads the files of the current folder. Undefined selects the
 * services of `given.swarm`
 * @internal
 */
export function openSystem(
  target: string | Workload | undefined,
  given: SystemOptions & ChosenSwarm & ChangeOptions & AbortOptions,
): OpenSystem {
  const { source, spec } = open(target, given);
  const subject: Source['subject'] = (properties) => {
    const tested = source.subject(properties);
    return { ...tested, workload: abortable(tested.workload, given.signal) };
  };
  return { source: { ...source, subject }, spec };
}

function open(
  target: string | Workload | undefined,
  given: SystemOptions & ChosenSwarm & ChangeOptions,
): OpenSystem {
  const { cluster, engine, project, set, args } = given;
  const options = { ...stackOptionsIn(given), set };
  const sourceOf = (workload: Workload): Source => {
    const needsMachines = cluster !== undefined && project === undefined;
    return sourceOfWorkload(
      needsMachines ? inCluster(workload, withEngine(cluster, engine)) : workload,
      options,
      given,
    );
  };
  requireScriptFor(args, typeof target === 'string' ? target : undefined);
  if (typeof target === 'object') return { source: sourceOf(target), spec: {} };
  const { spec: read, files } = readSource(target, { ...options, arg: args });
  if (read.project === undefined) return { source: sourceOf(workloadOf(read.workload, files)), spec: read };
  const spec = { ...read, project: onSwarm(read.project, given) };
  return { source: openSource(spec, files, false), spec };
}

/** @throws ScenarioFailure if there are arguments, and the file is no bash script */
export function requireScriptFor(args: ChangeOptions['args'], file: string | undefined): void {
  if (args !== undefined && (file === undefined || isProject(file) || fileKindOf(file) !== 'script'))
    throw new ScenarioFailure('only a bash script takes `args`: name one, or remove the option');
}

function inCluster(workload: Workload, cluster: ClusterRequest): Workload {
  const machines = { workers: 0, ...cluster };
  const setup = { ...workload.setup, cluster: withMachines(workload.setup.cluster, machines) };
  return aroundRun({ ...workload, setup }, async (run, session) => {
    const failure = await run();
    if (hasMachines(session, machines)) return failure;
    throw new ScenarioFailure('it makes a swarm of its own: remove that, or the option `cluster`');
  });
}

/** Whether a run has the requested machines, ignoring the changes that settings or a fix have made. */
export function hasMachines(
  { beginning: { cluster }, amendCluster }: Session,
  machines: Partial<ClusterRequest>,
): boolean {
  return equalData(clusterShape(amendCluster(withMachines(cluster, machines))), clusterShape(cluster));
}

/** Checks the signal before each run, and yields after it so that a test runner's timeout can fire. */
function abortable(workload: Workload, signal: AbortSignal | undefined): Workload {
  const yielding = aroundRun(workload, async (run) => {
    const failure = await run();
    await yieldToTimers();
    return failure;
  });
  return {
    ...yielding,
    start: (session, io) => {
      signal?.throwIfAborted();
      return yielding.start(session, io);
    },
  };
}

type Run = Execution['run'];

export function aroundRun(
  workload: Workload,
  around: (run: Run, session: Session) => ReturnType<Run>,
): Workload {
  return {
    ...workload,
    start: (session, io) => {
      const execution = workload.start(session, io);
      const run = execution.run.bind(execution);
      // Modify the execution in place, because a copy would lose its getters.
      return Object.assign(execution, { run: () => around(run, session) });
    },
  };
}
