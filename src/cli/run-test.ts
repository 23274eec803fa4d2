// `swarmlab run` with `--faults`, `--property` or `--cluster`: any workload, as a campaign runs it.

import { ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { clusterShape } from '../lab/cluster.ts';
import { runAndPrint } from '../run/session-run.ts';
import { filesBeside, readWorkload, type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import { fromSchedule } from '../session/faults/injector.ts';
import { parseSchedule } from '../session/faults/schedule.ts';
import { isCluster } from '../session/plan/read.ts';
import type { PlanFlags } from './run-plan.ts';
import { reportingFailure, runPrinting } from './run-script.ts';

/** @returns the exit code */
export function testCommand(file: string, flags: PlanFlags): Promise<number> {
  return reportingFailure(file, () => {
    const { property: properties = [] } = flags;
    for (const text of properties) checkProperty('--property', text);
    const faults =
      flags.faults === undefined ? undefined : fromSchedule(parseSchedule('--faults', flags.faults));
    const spec = withCluster(readWorkload(file), flags.cluster);
    const workload = workloadOf(spec, filesBeside(file), true);
    const seed = flags.seed ?? (spec.kind === 'plan' ? spec.plan.seed : '1');
    return runPrinting(file, { ...flags, seed }, (options) =>
      runAndPrint(
        { workload, seed: options.seed, faults, properties },
        {
          ...options,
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

/** @throws ScenarioFailure unless the text is a cluster, and the workload a script */
function withCluster(spec: WorkloadSpec, text: string | undefined): WorkloadSpec {
  if (text === undefined) return spec;
  if (spec.kind !== 'script')
    throw new ScenarioFailure('only a script takes --cluster: this file has its own swarm');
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
