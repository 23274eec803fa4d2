// The view model of one update, from the user's command to its end: the transitions of its status, and what happened in
// each slot. Each time is when the leader learned of the event, because the updater uses that time too.

import type { UpdateConfig } from '../../../simulation/model/spec.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';
import type { Restored } from './restored.ts';

export interface UpdateViewModel {
  readonly serviceId: string;
  readonly service: string;
  /** The image that the command asked for. */
  readonly image: string;
  /** The time axis. It ends a little after the last thing that concerns the update. */
  readonly from: number;
  readonly to: number;
  /** Oldest first; there is at least one. */
  readonly transitions: readonly Transition[];
  /**
   * The settings and the failure count of the update's latest updater, followed by those of the rollback's. Each is
   * present once that updater has started.
   */
  readonly passes: readonly (Settings & { readonly from: number; readonly failed: number })[];
  readonly lanes: readonly SlotLane[];
  /** The number of slots that are not in `lanes`. */
  readonly otherSlots: number;
  /** The requests of all clients, during the update and shortly after it. */
  readonly requests?: readonly RequestSample[];
}

/** The requests that have ended in a short period from `at` on. */
export interface RequestSample {
  readonly at: number;
  readonly hasFailure: boolean;
}

export type Transition = {
  readonly at: number;
  /** Undefined: the service has no update status. */
  readonly to: UpdateState | undefined;
} & (
  | /** The user's commands. A `change` is a later command that replaces no task, or starts another update. */
  { readonly cause: 'update' | 'change' }
  /** `from`: the status before the command. */
  | { readonly cause: 'rollback'; readonly from: UpdateState | undefined; readonly restored: Restored }
  /** The updater causes `failures` and `done`. `task` is the task that failed last. */
  | {
      readonly cause: 'failures';
      readonly task: string;
      readonly failed: number;
      readonly slots: number;
      readonly maxFailureRatio: number;
    }
  | { readonly cause: 'done'; readonly failed: number }
);

export interface Settings
  extends Pick<UpdateConfig, 'parallelism' | 'delay' | 'failureAction' | 'maxFailureRatio'> {
  /** Whether the `--rollback-` settings apply. */
  readonly isRollback: boolean;
  readonly monitor: number;
  /** The number of outdated slots, by which failures are divided. */
  readonly slots: number;
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface SlotLane {
  /** `web.1`, or the node of a global service's task. */
  readonly name: string;
  readonly tasks: readonly TaskBar[];
}

export interface TaskBar {
  readonly id: string;
  readonly image: string;
  /** From 0. A version has the same number in every update of its service. */
  readonly version: number;
  /** A time before the update is replaced by its start. `running` and `ended` are absent until they have happened. */
  readonly created: number;
  readonly running?: number;
  readonly ended?: number;
  /** The period in which the end of the task counts as a failure. It may reach into the future. */
  readonly monitor?: Period;
  /** Absent unless the task ended although it should run, or the updater has counted it as failed. */
  readonly verdict?: TaskVerdict;
}

/** Whether the end of a task counts against the update. */
export type TaskVerdict =
  | 'counted'
  /** The task ended after the monitor period. */
  | 'late'
  /** The updater has not evaluated the failure yet (R-O89). */
  | 'queued'
  /** The updater had stopped, or evaluated the failure only after the monitor period. */
  | 'missed'
  /** The failure action is `continue`. */
  | 'ignored'
  /** No updater created the task (R-O86). */
  | 'unwatched';

export function isInProgress(state: UpdateState | undefined): boolean {
  return state === 'updating' || state === 'rollback_started';
}
