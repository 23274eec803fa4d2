// Turns a user's file into a test, for every command. The source of a test is a workload (a script, scenario
// or recording), a project of stack files, or a workload that starts from a deployed project.

import { asUsageError, UsageError } from '../../lab/base/failure.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import { variablesIn } from '../../lab/setup/settings.ts';
import { readFolder } from '../io/folder.ts';
import type { TestDefinition } from '../run/check-test.ts';
import { requireEditable, withSet } from '../run/settings.ts';
import { parseStandIn } from '../run/stand-ins.ts';
import { onEngine, type Workload } from '../run/workload.ts';
import { filesBeside, readWorkload, type WorkloadSpec, withFiles, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { readEnvFile } from './load/env-file.ts';
import { disk, isProject, rejectStackOptions, type SourceOptions, type StackOptions } from './load/files.ts';
import { commonFolder, type ReadOptions, readProject, readStart } from './load/read-project.ts';
import { folder } from './load/stack-file.ts';
import { type ChosenSwarm, onSwarm, type Project } from './project.ts';
import { Deployments } from './workload.ts';

/** A source as plain data, for sending to another process. A workload with a project starts from it. */
export type SourceSpec = Pick<SourceOptions, 'set'> &
  (
    | { readonly workload: WorkloadSpec; readonly project?: undefined; readonly engine?: string | undefined }
    | { readonly project: Project; readonly workload?: WorkloadSpec }
  );

/** The command-line options with which a source was read, for a command that reads it again. */
export function optionsOf(spec: {
  readonly project?: Project | undefined;
  readonly engine?: string | undefined;
  readonly workload?: WorkloadSpec | undefined;
  readonly set?: readonly string[] | undefined;
}): SourceOptions | undefined {
  const base = spec.project?.options ?? (spec.engine === undefined ? undefined : { engine: spec.engine });
  const options = spec.set === undefined ? base : { ...base, set: spec.set };
  if (spec.workload?.kind !== 'script') return options;
  const { standIn, arg, fresh, envFile } = spec.workload;
  if ((standIn ?? arg ?? fresh ?? envFile) === undefined) return options;
  return { ...options, standIn, arg, ...(fresh && { fresh }), ...(envFile && { envFile }) };
}

export interface Source {
  /** The test with these properties besides the file's own. */
  subject(properties: readonly (string | CustomProperty)[]): TestDefinition;
  /** Deploys the project, once for each seed. Absent without a project. */
  readonly deployments?: Deployments;
}

/**
 * Reads a source into plain data. `isExported` is set for `--export`, which writes a test for a real swarm.
 * @param file absent for the services of `options.swarm`
 * @throws ScenarioFailure if a file cannot be read
 */
export function readSource(
  file: string | undefined,
  options: SourceOptions,
  { isExported, ...readOptions }: ReadOptions & { readonly isExported?: boolean } = {},
): { readonly spec: SourceSpec; readonly files: WorkloadFiles } {
  const set = options.set?.length ? { set: options.set } : undefined;
  if (file === undefined || isProject(file)) {
    if ((options.standIn ?? options.arg ?? options.fresh) !== undefined) throw new UsageError(onlyScripts);
    if (options.project !== undefined)
      throw new UsageError('--project is for a script or a scenario: name one, or remove the flag');
    return {
      spec: { project: readProject(file === undefined ? [] : [file], options, readOptions), ...set },
      files: new WorkloadFiles({ listings: [], texts: [] }),
    };
  }
  if (options.project === undefined) {
    const { engine } = options;
    const workload = withVariables(withScriptOptions(readWorkload(file), options), options);
    if (engine !== undefined && workload.kind === 'session')
      throw new UsageError('a saved session has its own engines: remove --engine');
    // An exported script runs in a copy of its own folder.
    const placed = isExported ? { workload, files: filesBeside(file) } : withFiles(workload);
    return { spec: { workload: placed.workload, engine, ...set }, files: placed.files };
  }
  if (options.fresh) throw new UsageError('a project is deployed in a swarm: remove --fresh or --project');
  const workload = withScriptOptions(readWorkload(file), options);
  if (workload.kind === 'plan' || workload.kind === 'session')
    throw new UsageError('a recording has its own swarm: remove --project');
  const { root, path } = commonFolder(file, options.project);
  return {
    spec: {
      project: {
        ...readStart(options.project, options, { root, ignoresCommands: true }),
        cwd: `${folder}/${path}`.replace(/\/[^/]*$/, ''),
      },
      workload: workload.kind === 'script' ? { ...workload, place: { folder, path } } : workload,
      ...set,
    },
    files: new WorkloadFiles(readFolder(root)),
  };
}

const onlyScripts = 'only a script takes --stand-in, --arg and --fresh: remove them';

/** @throws UsageError if a stand-in is invalid, or if the workload has script options but is not a script */
function withScriptOptions(workload: WorkloadSpec, { standIn, arg, fresh }: SourceOptions): WorkloadSpec {
  if ((standIn ?? arg ?? fresh) === undefined) return workload;
  if (workload.kind !== 'script') throw new UsageError(onlyScripts);
  for (const text of standIn ?? []) parseStandIn(text);
  return { ...workload, ...(standIn && { standIn }), ...(arg && { arg }), ...(fresh && { fresh }) };
}

/** Without a project, `--env-file` is the only option of a stack file that applies, and only to a script. */
function withVariables(workload: WorkloadSpec, options: SourceOptions): WorkloadSpec {
  const { envFile, ...others } = options;
  asUsageError(() => rejectStackOptions(workload.kind === 'script' ? others : options));
  if (workload.kind !== 'script' || envFile === undefined) return workload;
  let variables: ReadonlyMap<string, string> = new Map();
  const fromSettings = variablesIn(options.set);
  for (const path of envFile) variables = readEnvFile(disk.read(path, path), path, variables, fromSettings);
  return { ...workload, envFile, variables: [...variables] };
}

/**
 * @param watchdog whether to end the process if a scenario computes without end
 * @throws ScenarioFailure if a scenario cannot be loaded
 */
export function openSource(spec: SourceSpec, files: WorkloadFiles, watchdog: boolean): Source {
  if (spec.project === undefined)
    return sourceOfWorkload(workloadOf(spec.workload, files, watchdog), {
      engine: spec.engine,
      set: spec.set,
    });
  return sourceOfProject(spec.project, spec.workload && workloadOf(spec.workload, files, watchdog), spec.set);
}

/** The source of a workload that has no file of its own, and reads the files of the current folder. */
export function sourceOfWorkload(
  workload: Workload,
  options: SourceOptions,
  swarm: ChosenSwarm = {},
): Source {
  requireEditable(workload, options.set);
  if (options.project === undefined)
    return {
      subject: (properties) => ({
        workload: withSet(onEngine(workload, options.engine), options.set),
        properties,
      }),
    };
  return sourceOfProject(projectOfTest(options.project, options, swarm), workload, options.set);
}

/** Reads a project for a test that runs in the current folder. */
export function projectOfTest(file: string, options: StackOptions, swarm: ChosenSwarm): Project {
  const { root, path } = commonFolder('.', file);
  const project = onSwarm(readStart(file, options, { root, ignoresCommands: true }), swarm);
  return { ...project, cwd: path === '' ? folder : `${folder}/${path}` };
}

function sourceOfProject(project: Project, next: Workload | undefined, set: SourceOptions['set']): Source {
  if (next !== undefined) requireEditable(next, set);
  const deployments = new Deployments(project, set);
  return {
    deployments,
    subject: (properties) => ({ workload: withSet(deployments.workload(properties, next), set) }),
  };
}
