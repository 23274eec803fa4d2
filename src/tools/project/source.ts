// What a campaign or a tolerance search tests: a workload, a stack file or a real swarm.

import { asUsageError } from '../../lab/base/failure.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { Session } from '../../lab/session/session.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { Subject } from '../run/check-test.ts';
import { filesBeside, readWorkload, type WorkloadSpec, workloadOf } from '../run/workload-file.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import { isStackFile, readStackSpec, rejectStackOptions, type StackOptions } from './load/files.ts';
import { Deployments, type StackSpec } from './workload.ts';

/** Plain data, which a job can carry. */
export type SourceSpec =
  | { readonly workload: WorkloadSpec; readonly stack?: never }
  | { readonly stack: StackSpec; readonly workload?: never };

export interface Source {
  /** The test with these properties besides the file's own. */
  subject(properties: readonly string[]): Subject;
  /** The names of the services that are meant to keep running, given a run without faults. */
  longRunning(session: Session): Promise<readonly string[]>;
  /** Whether a service of the swarm is the one that properties call by this name. */
  isNamed(service: string, name: string): boolean;
}

/**
 * @param file absent for the services of `options.swarm`
 * @throws ScenarioFailure if a file cannot be read
 */
export function readSource(
  file: string | undefined,
  options: StackOptions,
): { readonly spec: SourceSpec; readonly files: WorkloadFiles } {
  if (file !== undefined && !isStackFile(file)) {
    asUsageError(() => rejectStackOptions(options));
    return { spec: { workload: readWorkload(file) }, files: filesBeside(file) };
  }
  return {
    spec: { stack: readStackSpec(file, options) },
    files: new WorkloadFiles({ listings: [], texts: [] }),
  };
}

/**
 * @param watchdog as in `workloadOf`
 * @throws ScenarioFailure if a scenario cannot be loaded
 */
export function openSource(spec: SourceSpec, files: WorkloadFiles, watchdog: boolean): Source {
  if (spec.stack !== undefined) {
    const deployments = new Deployments(spec.stack);
    return {
      subject: (properties) => ({ workload: deployments.workload(properties) }),
      longRunning: ({ beginning }) => deployments.longRunning(beginning.seed),
      isNamed: (service, name) => service === name || service.endsWith(`_${name}`),
    };
  }
  const workload = workloadOf(spec.workload, files, watchdog);
  return {
    subject: (properties) => ({ workload, properties }),
    longRunning: async (session) => longRunningIn(session),
    isNamed: (service, name) => service === name,
  };
}

/** Leaves out jobs, services without replicas, and those whose tasks have done their work. */
function longRunningIn({ swarm }: Session): readonly string[] {
  const state = swarm.state();
  return (state?.list('service') ?? []).flatMap(({ id, spec: { name, mode, task } }) => {
    const hasCompleted =
      task.restart?.condition !== undefined &&
      task.restart.condition !== 'any' &&
      ContainerTracker.of(swarm).count(name).total === 0 &&
      state?.tasksOfService(id).some(({ status }) => status.state === TaskState.Complete);
    const wantsTasks = mode.kind === 'global' || (mode.kind === 'replicated' && mode.replicas > 0);
    return wantsTasks && !hasCompleted ? name : [];
  });
}
