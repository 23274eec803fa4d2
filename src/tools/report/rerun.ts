// Describes how to run a counterexample again. Reports repeat a run to draw its timeline and to make its link.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkDefinition,
  type TestDefinition,
} from '../run/check-test.ts';
import { playCommandLine } from '../run/command-line.ts';
import { codeRow, type Entry, onlyAt } from './report.ts';

export type Run = (options: Pick<CheckOptions, 'onSession'>) => Promise<CheckedRun>;

export interface FailedRun {
  /** Undefined if the workload is not available, as in a merge of shards on another machine. */
  readonly run: Run | undefined;
  /**
   * Recognises the failure of the counterexample. The timeline of a run that fails differently would mislead.
   */
  readonly isExpected: (failure: PropertyFailure) => boolean;
}

/** A failed run that the reader can open in the playground. */
export interface WatchableRun extends FailedRun, Pick<CheckOptions, 'skipsRepair'> {
  /** Names its link, such as `Seed 7`. */
  readonly name: string;
  /** The command line that repeats it. */
  readonly command: string;
  /** The cause in the title of its entry. Without a cause, its link opens at the violation. */
  readonly cause?: Cause | undefined;
}

/** Adds the ways to see a failure to its entry: the row `watch`, and the run for its timeline and its link. */
export function withWatchableRun(entry: Entry, failedRun: WatchableRun): Entry {
  const watch = codeRow('watch', playCommandLine(failedRun.command));
  return { ...entry, rows: [...entry.rows, ...onlyAt('full', watch)], failedRun };
}

/** The failure that a report describes, in a repetition of its run. */
export function expectedFailure(
  { broken, workloadFailure, run }: CheckedRun,
  { isExpected }: FailedRun,
): PropertyFailure | undefined {
  return [broken ?? [], run.session.properties.failures, workloadFailure ?? []].flat().find(isExpected);
}

/** @param schedule in the syntax of `swarmlab run --faults` */
export function underSchedule(subject: TestDefinition, seed: string, schedule: string): Run {
  return (options) =>
    checkDefinition(subject, { seed, faults: fromSchedule(parseSchedule('schedule', schedule)) }, options);
}
