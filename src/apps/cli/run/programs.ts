// Reads the file of `swarmlab run` as a list of "programs": the scripts, plans, stacks or scenarios to run.

import { basename } from 'node:path';
import { asUsageError, inFile, UsageError } from '../../../lab/base/failure.ts';
import type { Seed } from '../../../lab/base/validate.ts';
import type { Property } from '../../../lab/properties/conditions/condition.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { chosenSeed } from '../../../lab/session/seed-format.ts';
import { clusterShape, isCluster } from '../../../lab/setup/cluster.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import type { Exportable } from '../../../tools/export/workloads.ts';
import { fileKindOf } from '../../../tools/io/file-kind.ts';
import { inert, printError } from '../../../tools/io/output.ts';
import { warnOfModuleEncodings } from '../../../tools/io/scenario-modules.ts';
import type { Assumption } from '../../../tools/project/assumptions.ts';
import type { SourceSpec } from '../../../tools/project/source.ts';
import { measuring, parseMeasured } from '../../../tools/run/measuring.ts';
import { scenariosIn } from '../../../tools/run/scenario-file.ts';
import {
  checkSettings,
  type OtherRuns,
  readSettings,
  type SettingsCheck,
  settingsRun,
  withSet,
} from '../../../tools/run/settings.ts';
import { runTest, type Test, type TestRun } from '../../../tools/run/test.ts';
import { onEngine } from '../../../tools/run/workload.ts';
import type { RunFlags } from './flags.ts';

/** A script, a plan, a stack, or one scenario of a file. */
export interface Runnable {
  /** The name of the file, with a number if it has several scenarios: `quorum-loss.ts 2/4`. */
  readonly name: string;
  /** Only a scenario has a title. A scenario prints no output itself, so its story (event log) is shown. */
  readonly title?: string;
  /** The title in Chinese. */
  readonly zh?: string | undefined;
  /** The seed without `--seed`. Default: 1. */
  readonly seed?: string;
  /** @throws ScenarioFailure if a scenario is malformed */
  test(): Pick<Test, 'workload' | 'properties'>;
  /** Set if `--export` can write it. */
  readonly source?: Exportable;
  /** What was assumed about the project's stack files. Absent without a project. */
  readonly guesses?: readonly Assumption[] | undefined;
  /** Adapts the record of a run for `--plan`. */
  readonly recorded?: (plan: Plan) => Plan;
}

export function isScenario(program: Runnable): program is Runnable & { readonly title: string } {
  return program.title !== undefined;
}

const onlyScripts = 'only a script takes --cluster: this file has its own swarm';

/**
 * @param file absent for the services of `--swarm`
 * @throws ScenarioFailure if the file cannot be read, or a flag does not fit it
 */
export async function programsIn(file: string | undefined, flags: RunFlags): Promise<readonly Runnable[]> {
  const { property: properties = [], swarm, project, envFile, cluster } = flags;
  const name = basename(file ?? swarm ?? '');
  const isFileAlone =
    file !== undefined &&
    (swarm ?? project ?? flags.name ?? envFile ?? flags.standIn ?? flags.arg ?? flags.fresh) === undefined;
  // A JavaScript or TypeScript scenario without those flags is read here, which avoids loading the shell.
  if (!isFileAlone || fileKindOf(file) !== 'scenario' || !/\.[cm]?[jt]sx?$/.test(name))
    return [await programOf(file, name, flags)];
  if (cluster !== undefined) throw new UsageError(onlyScripts);
  warnOfModuleEncodings(file);
  return scenariosIn(file, /* watchdog */ true).map(({ title, zh, workload }, i, { length }) => ({
    name: length === 1 ? name : `${name} ${i + 1}/${length}`,
    title,
    zh,
    test: () => ({
      workload: measuring(withSet(onEngine(workload(), flags.engine), flags.set), measuredBy(flags)),
      properties,
    }),
  }));
}

/**
 * Checks the settings of `--set` in a run without faults.
 * @param others as for `checkSettings`
 * @throws ScenarioFailure if the file cannot be read, and UsageError if a setting does not fit it
 */
export async function checkSettingsOf(
  file: string | undefined,
  {
    seeds,
    ...flags
  }: Pick<RunFlags, 'set' | 'seed' | 'swarm'> & { readonly seeds?: readonly Seed[] | undefined },
  others?: OtherRuns,
): Promise<SettingsCheck> {
  const { set = [] } = flags;
  if (set.length === 0) return { notes: [], unchanged: [], unread: [] };
  asUsageError(() => readSettings(set));
  try {
    const programs = await programsIn(file, flags);
    const seed = chosenSeed(flags.seed ?? seeds?.[0]?.toString(), programs[0]?.seed);
    const runs: TestRun[] = [];
    for (const { test } of programs)
      runs.push(await runTest({ workload: test().workload, seed }, settingsRun));
    return checkSettings(runs, set, others);
  } catch (error) {
    throw inFile(file ?? flags.swarm ?? '', error);
  }
}

/** Says whether the command's runs are like the run that checks `--set`. Only for `run` and `play`. */
export function otherRunsOf({ faults, seeds }: RunFlags): OtherRuns {
  return { areAlike: faults === undefined && seeds === undefined };
}

/** As `checkSettingsOf`, and prints the notes. */
export async function announceSettings(...given: Parameters<typeof checkSettingsOf>): Promise<void> {
  for (const note of (await checkSettingsOf(...given)).notes) printError(inert(`note: ${note}`));
}

/** @throws UsageError if a condition is malformed */
function measuredBy({ measure = [] }: RunFlags): readonly Property[] {
  return measure.map((text) => asUsageError(() => parseMeasured('--measure', text)));
}

async function programOf(file: string | undefined, name: string, flags: RunFlags): Promise<Runnable> {
  const { property: properties = [], cluster, faults } = flags;
  const [{ openSource, readSource }, { withEndOf }] = await Promise.all([
    import('../../../tools/project/source.ts'),
    import('../../../tools/run/plan.ts'),
  ]);
  const isExported = flags.export !== undefined;
  if (isExported && flags.standIn !== undefined)
    throw new UsageError('an exported script would run the real commands: remove --stand-in or --export');
  if (isExported && flags.fresh)
    throw new UsageError('an exported script runs in a swarm that exists: remove --fresh or --export');
  const { spec: given, files } = readSource(file, flags, { isExported });
  const spec = asUsageError(() => withCluster(given, cluster));
  const { project, workload: read } = spec;
  if (isExported && read?.kind === 'script' && (read.arg ?? read.envFile) !== undefined)
    throw new UsageError(
      'an exported script takes neither --arg nor --env-file: set the values in the script',
    );
  const { subject, deployments } = openSource(spec, files, /* watchdog */ true);
  const test = subject(properties);
  // Without `--faults`, drop the fixed seed of a recording, so that its lines can run with another seed.
  const { seed: _, ...withAnySeed } = test.workload;
  const workload =
    faults === undefined && read && fileKindOf(read.file) === 'plan' ? withAnySeed : test.workload;
  return {
    name,
    test: () => ({ ...test, workload: measuring(workload, measuredBy(flags), deployments) }),
    guesses: deployments?.guesses(),
    ...(read?.kind === 'scenario' && { title: name }),
    ...(read?.kind === 'script' && !project && { source: { ...read, files } }),
    ...(!read && project?.stacks[0] && { source: { kind: 'stack', stacks: project.stacks } }),
    ...(read?.kind === 'plan' && {
      seed: read.plan.seed,
      ...(faults === undefined && { recorded: (plan) => withEndOf(read.plan, plan) }),
    }),
  };
}

/** @throws ScenarioFailure unless the text is a cluster, and the workload a script */
function withCluster(spec: SourceSpec, text: string | undefined): SourceSpec {
  if (text === undefined) return spec;
  if (spec.project !== undefined)
    throw new UsageError('a project has its own swarm: describe it in swarmlab.yml, and remove --cluster');
  if (spec.workload.kind !== 'script') throw new UsageError(onlyScripts);
  const cluster = attempt(SyntaxError, (): unknown => JSON.parse(text));
  if (!isCluster(cluster)) throw new UsageError(`--cluster must be JSON like '{"managers":3,"workers":4}'`);
  clusterShape(cluster);
  return { ...spec, workload: { ...spec.workload, cluster } };
}
