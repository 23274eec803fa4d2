// Reads the file of `swarmlab run` as the programs to run. Only a script, a plan or a stack file loads the shell.

import { basename } from 'node:path';
import { asUsageError, UsageError } from '../../../lab/base/failure.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { isCluster } from '../../../lab/session/plan/read.ts';
import { clusterShape } from '../../../lab/setup/cluster.ts';
import type { Exportable } from '../../../tools/export/workloads.ts';
import { fileKindOf } from '../../../tools/io/file-kind.ts';
import { scenariosIn } from '../../../tools/run/scenario-file.ts';
import type { Test } from '../../../tools/run/test.ts';
import type { WorkloadSpec } from '../../../tools/run/workload-file.ts';
import type { RunFlags } from './flags.ts';

/** A script, a plan, a stack, or one scenario of a file. */
export interface Program {
  /** The name of the file, with a number if it has several scenarios: `quorum-loss.ts 2/4`. */
  readonly name: string;
  /** Only a scenario has one. It prints no output of its own, so its story is shown. */
  readonly title?: string;
  /** The seed without `--seed`. Default: 1. */
  readonly seed?: string;
  /** @throws ScenarioFailure if a scenario is malformed */
  test(): Pick<Test, 'workload' | 'properties'>;
  /** Set if `--export` can write it. */
  readonly source?: Exportable;
  /** Adapts the record of a run for `--plan`. */
  readonly recorded?: (plan: Plan) => Plan;
}

const onlyScripts = 'only a script takes --cluster: this file has its own swarm';

/**
 * @param file absent for the services of `--swarm`
 * @throws ScenarioFailure if the file cannot be read, or a flag does not fit it
 */
export async function programsIn(file: string | undefined, flags: RunFlags): Promise<readonly Program[]> {
  const { property: properties = [], swarm, name: stackName, envFile, cluster } = flags;
  const name = basename(file ?? swarm ?? '');
  const kind = file && fileKindOf(file);
  const mayBeStack = kind === 'scenario' && !/\.[cm]?[jt]sx?$/.test(name);
  if (file === undefined || mayBeStack || (swarm ?? stackName ?? envFile) !== undefined) {
    const { isStackFile, readStackSpec, rejectStackOptions } = await import(
      '../../../tools/project/load/files.ts'
    );
    if (file === undefined || isStackFile(file)) {
      if (cluster !== undefined) throw new UsageError(onlyScripts);
      const { Deployments } = await import('../../../tools/project/workload.ts');
      const spec = readStackSpec(file, flags);
      const workload = new Deployments(spec).workload(properties);
      return [
        {
          name,
          test: () => ({ workload }),
          ...(spec.file && { source: { kind: 'stack', file: spec.file } }),
        },
      ];
    }
    asUsageError(() => rejectStackOptions(flags));
  }
  if (kind !== 'scenario') return [await commandsIn(file, flags)];
  if (cluster !== undefined) throw new UsageError(onlyScripts);
  return scenariosIn(file, true).map(({ title, workload }, i, { length }) => ({
    name: length === 1 ? name : `${name} ${i + 1}/${length}`,
    title,
    test: () => ({ workload: workload(), properties }),
  }));
}

/** A script, a plan or a saved session. */
async function commandsIn(
  file: string,
  { property: properties, cluster, faults }: RunFlags,
): Promise<Program> {
  const [{ filesBeside, readWorkload, workloadOf }, { withEndOf }] = await Promise.all([
    import('../../../tools/run/workload-file.ts'),
    import('../../../tools/run/plan.ts'),
  ]);
  const read = readWorkload(file);
  const spec = asUsageError(() => withCluster(read, cluster));
  const whole = workloadOf(spec, filesBeside(file), true);
  // Without faults, the lines of a recording can be tried with another seed.
  const { seed: _, ...withAnySeed } = whole;
  const workload = faults === undefined && fileKindOf(file) === 'plan' ? withAnySeed : whole;
  return {
    name: basename(file),
    test: () => ({ workload, properties }),
    ...(spec.kind === 'script' && { source: spec }),
    ...(spec.kind === 'plan' && {
      seed: spec.plan.seed,
      ...(faults === undefined && { recorded: (plan) => withEndOf(spec.plan, plan) }),
    }),
  };
}

/** @throws ScenarioFailure unless the text is a cluster, and the workload a script */
function withCluster(spec: WorkloadSpec, text: string | undefined): WorkloadSpec {
  if (text === undefined) return spec;
  if (spec.kind !== 'script') throw new UsageError(onlyScripts);
  const cluster = parseJson(text);
  if (!isCluster(cluster)) throw new UsageError(`--cluster must be JSON like '{"managers":3,"workers":4}'`);
  clusterShape(cluster);
  return { ...spec, cluster };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
