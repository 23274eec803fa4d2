// Repeats a run, and draws its timeline for an HTML report.

import { endOf } from '../../../lab/session/faults/schedule.ts';
import type { Session } from '../../../lab/session/session.ts';
import { expectedFailure, type FailedRun } from '../rerun.ts';
import type { Html } from './html.ts';
import { notMeasured } from './page.ts';
import { recordTimeline, type Timeline } from './timeline.ts';
import { timeAfterViolation, timelineChart } from './timeline-chart.ts';

/**
 * If the run cannot be repeated, the result says why in place of the chart.
 * @param isWhole whether to draw the run from its start. A run that passes is then drawn too
 */
export async function rerunChart(failed: FailedRun, isWhole = false): Promise<Html> {
  try {
    return await chartOf(failed, isWhole);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return withoutTimeline(`the run could not be repeated: ${error.message}`);
  }
}

async function chartOf(failed: FailedRun, isWhole: boolean): Promise<Html> {
  const { run } = failed;
  if (run === undefined)
    return withoutTimeline('the results are merged, and the file that was tested could not be run here');
  let timeline: (() => Timeline) | undefined;
  const checked = await run({
    onSession: (session) => {
      timeline = recordTimeline(session);
    },
  });
  const { session } = checked.run;
  const failure = expectedFailure(checked, failed);
  if (timeline !== undefined && isWhole && checked.broken === undefined)
    return timelineChart(timeline(), undefined);
  if (timeline === undefined || failure === undefined)
    return withoutTimeline('the run did not fail in the same way again');
  const { verdict = 'violated', at } = failure;
  const property = session.properties.results.findLast(({ text }) => text === failure.property);
  if (checked.run.error === undefined) continueAfter(at, session);
  return timelineChart(timeline(), { verdict, at, property }, isWhole);
}

/** Runs the swarm on after its violation, but stops at the next scheduled repair, which would no longer happen. */
function continueAfter(violatedAt: number, { swarm: { world }, faults }: Session): void {
  const repairs = faults.schedule.faults
    .map((fault) => (faults.beganAt ?? 0) + endOf(fault))
    .filter((at) => at > world.now);
  world.runUntil(Math.max(world.now, Math.min(violatedAt + timeAfterViolation(violatedAt), ...repairs)));
}

function withoutTimeline(reason: string): Html {
  return notMeasured(`there is no timeline, because ${reason}`);
}
