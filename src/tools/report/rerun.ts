// Describes how to run a counterexample again. Reports repeat a run to draw its timeline or to record its
// plan.

import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkDefinition,
  type TestDefinition,
} from '../run/check-test.ts';

export type Run = (options: Pick<CheckOptions, 'onSession'>) => Promise<CheckedRun>;

export interface FailedRun {
  /** Undefined if the workload is not available, as in a merge of shards on another machine. */
  readonly run: Run | undefined;
  /**
   * Recognises the failure of the counterexample. The timeline of a run that fails differently would mislead.
   */
  readonly isExpected: (failure: PropertyFailure) => boolean;
}

/** @param schedule in the syntax of `swarmlab run --faults` */
export function underSchedule(subject: TestDefinition, seed: string, schedule: string): Run {
  return (options) =>
    checkDefinition(subject, { seed, faults: fromSchedule(parseSchedule('schedule', schedule)) }, options);
}
