// Runs a counterexample again and draws its timeline.

import type { FailedRun } from '../rerun.ts';
import type { Html } from './html.ts';
import { notMeasured } from './page.ts';
import { recordTimeline, type Timeline } from './timeline.ts';
import { timelineChart } from './timeline-chart.ts';

/** If the run cannot be repeated, the result says why in place of the chart. */
export async function rerunChart(failed: FailedRun): Promise<Html> {
  try {
    return await chartOf(failed);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return withoutTimeline(`the run could not be repeated: ${error.message}`);
  }
}

async function chartOf({ run, isExpected }: FailedRun): Promise<Html> {
  if (run === undefined)
    return withoutTimeline('the results are merged, and the file that was tested could not be run here');
  let timeline: (() => Timeline) | undefined;
  const checked = await run({
    onSession: (session) => {
      timeline = recordTimeline(session);
    },
  });
  const { session } = checked.run;
  const failure = [checked.broken ?? [], session.properties.failures, checked.workloadFailure ?? []]
    .flat()
    .find(isExpected);
  if (timeline === undefined || failure === undefined)
    return withoutTimeline('the run did not fail in the same way again');
  const { verdict = 'violated', at } = failure;
  const property = session.properties.results.findLast(({ text }) => text === failure.property);
  return timelineChart(timeline(), { verdict, at, property });
}

function withoutTimeline(reason: string): Html {
  return notMeasured(`there is no timeline, because ${reason}`);
}
