// Runs a counterexample once more, to record its timeline.

import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { CheckedRun, CheckOptions } from '../run/check-test.ts';
import { checkSubject, type Subject } from '../run/check-test.ts';
import type { Html } from './html.ts';
import { notMeasured } from './page.ts';
import { recordTimeline, type Timeline } from './timeline.ts';
import { timelineChart } from './timeline-chart.ts';

export type Run = (options: Pick<CheckOptions, 'onSession'>) => Promise<CheckedRun>;

export interface Rerun {
  readonly chart: Html;
  /** Absent if the run could not be repeated; the chart then says so. */
  readonly failure?: PropertyFailure;
}

/** @param schedule as `swarmlab run --faults` takes it */
export function underSchedule(subject: Subject, seed: string, schedule: string): Run {
  return (options) =>
    checkSubject(subject, { seed, faults: fromSchedule(parseSchedule('schedule', schedule)) }, options);
}

/**
 * @param run undefined if the workload is not at hand
 * @param isExpected whether a failure is that of the counterexample. The timeline of another run would mislead.
 */
export async function rerun(
  run: Run | undefined,
  isExpected: (failure: PropertyFailure) => boolean,
): Promise<Rerun> {
  if (run === undefined)
    return withoutTimeline('the results are merged, and the file that was tested could not be run here');
  let timeline: (() => Timeline) | undefined;
  let checked: CheckedRun;
  try {
    checked = await run({
      onSession: (session) => {
        timeline = recordTimeline(session);
      },
    });
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return withoutTimeline(`the run could not be repeated: ${error.message}`);
  }
  const { session } = checked.run;
  const failure = [checked.broken ?? [], session.properties.failures].flat().find(isExpected);
  if (timeline === undefined || failure === undefined)
    return withoutTimeline('the run did not fail in the same way again');
  const { verdict = 'violated', at } = failure;
  const property = session.properties.results.findLast(({ text }) => text === failure.property);
  return { chart: timelineChart(timeline(), { verdict, at, property }), failure };
}

function withoutTimeline(reason: string): Rerun {
  return { chart: notMeasured(`there is no timeline, because ${reason}`) };
}
