// An updater's verdicts: whether each new task that ended counted as a failure, and whether the failures exceeded the
// limit. Only observers read them (cluster/waits.ts), so that they need not repeat the updater's logic. Plain data.

import type { UpdateConfig } from '../../model/spec.ts';

/** The setting that decides how many failures an update tolerates, as its flag is written. */
export interface FailureLimit {
  readonly flag: `--${'update' | 'rollback'}-max-failure-ratio`;
  readonly value: string;
}

/** A failure that the updater has counted. `exceeded` means that it triggered the failure action. */
export interface CountedFailure {
  readonly kind: 'tolerated' | 'exceeded';
  readonly taskId: string;
  /** The number of counted failures, including this one. */
  readonly failedTasks: number;
  /** The number of outdated slots. */
  readonly slots: number;
  readonly limit: FailureLimit;
}

/** The verdict on one ended task. `ignored`: the failure action is `continue`. `late`: it outlived the monitor period. */
export type TaskVerdict = CountedFailure | { readonly kind: 'ignored' | 'late'; readonly taskId: string };

/**
 * The verdict that has decided an update so far. `monitored`: the monitor period has ended without a failure.
 * `unwatched`: the updater was cancelled, or took over an update whose tasks were all replaced already.
 */
export type UpdateVerdict = (TaskVerdict | { readonly kind: 'monitored' | 'unwatched' }) & {
  readonly action: UpdateConfig['failureAction'];
  /** In microseconds. */
  readonly monitor: number;
};

interface JudgedUpdate {
  readonly config: UpdateConfig;
  readonly monitoringPeriod: number;
  readonly verdicts?: readonly TaskVerdict[];
}

/**
 * The verdict on a whole update: its last counted failure, or else the verdict on the task that ended last.
 * @param otherwise the verdict if no task has ended
 */
export function verdictOf(
  { config, monitoringPeriod, verdicts = [] }: JudgedUpdate,
  otherwise?: 'monitored' | 'unwatched',
): UpdateVerdict | undefined {
  const verdict =
    verdicts.findLast((each) => 'limit' in each) ?? verdicts.at(-1) ?? (otherwise && { kind: otherwise });
  return verdict && { ...verdict, action: config.failureAction, monitor: monitoringPeriod };
}
