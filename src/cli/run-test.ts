// `swarmlab run` with `--faults`, `--property` or `--cluster`: any workload, as a campaign or a tolerance search
// runs it.

import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { clusterShape } from '../lab/cluster.ts';
import { checkProperty } from '../properties/conditions/parse.ts';
import { runAndPrint } from '../run/session-run.ts';
import type { Test } from '../run/test.ts';
import { filesBeside, readWorkload, type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { parseSchedule } from '../session/faults/schedule.ts';
import { isCluster } from '../session/plan/read.ts';
import { isStackFile, readStackSpec, rejectStackOptions } from '../stack-check/files.ts';
import { Deployments } from '../stack-check/workload.ts';
import type { PlanFlags } from './run-plan.ts';
import { reportingFailure, runPrinting } from './run-script.ts';

/**
 * @param path absent for the services of `--swarm`
 * @returns the exit code
 */
export function testCommand(path: string | undefined, flags: PlanFlags): Promise<number> {
  const file = path ?? flags.swarm ?? '';
  return reportingFailure(file, () => {
    const { property: properties = [], keepGoing: keepsGoing = false, repair = true } = flags;
    for (const text of properties) checkProperty('--property', text);
    const faults =
      flags.faults === undefined ? undefined : fromSchedule(parseSchedule('--faults', flags.faults));
    const test = readTest(path, properties, flags);
    return runPrinting(file, { ...flags, seed: flags.seed ?? test.seed }, (options) =>
      runAndPrint(
        { ...test, seed: options.seed, faults },
        {
          ...options,
          keepsGoing,
          skipsRepair: !repair,
          onSession: (session) => {
            options.onSession?.(session);
            session.faults.onLine = (line) =>
              options.out(`${formatTime(session.swarm.world.now)}  fault: ${line}\n`);
          },
        },
      ),
    );
  });
}

const onlyScripts = 'only a script takes --cluster: this file has its own swarm';

/** @returns the test with the seed that it has by default */
function readTest(file: string | undefined, properties: readonly string[], flags: PlanFlags): Test {
  if (file === undefined || isStackFile(file)) {
    if (flags.cluster !== undefined) throw new ScenarioFailure(onlyScripts);
    return { workload: new Deployments(readStackSpec(file, flags)).workload(properties), seed: '1' };
  }
  rejectStackOptions(flags);
  const spec = withCluster(readWorkload(file), flags.cluster);
  const seed = spec.kind === 'plan' ? spec.plan.seed : '1';
  return { workload: workloadOf(spec, filesBeside(file), true), seed, properties };
}

/** @throws ScenarioFailure unless the text is a cluster, and the workload a script */
function withCluster(spec: WorkloadSpec, text: string | undefined): WorkloadSpec {
  if (text === undefined) return spec;
  if (spec.kind !== 'script') throw new ScenarioFailure(onlyScripts);
  const cluster = parseJson(text);
  if (!isCluster(cluster))
    throw new ScenarioFailure(`--cluster must be JSON like '{"managers":3,"workers":4}'`);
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
