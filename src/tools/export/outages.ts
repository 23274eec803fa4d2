// Measures the longest outage of each property, for the prediction in an exported test. A run stops when a property is
// violated, so it is repeated without stopping, to see when that outage ends.

import { outageHorizon } from '../../lab/observe/outages/recorder.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { endOf, type FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import { runTest, type Test } from '../run/test.ts';

/** In microseconds. */
export type OutageLength = number | 'endless';

/** By the text of the property. A property is absent if it never held, or cannot have outages, as with `sometimes`. */
export type Outages = ReadonlyMap<string, OutageLength>;

export interface ScheduledTest {
  readonly test: Omit<Test, 'faults'>;
  readonly schedule: FaultSchedule | undefined;
  readonly skipsRepair: boolean;
}

/** @param session at the end of the test's run */
export async function followOutages(
  { test, schedule, skipsRepair }: ScheduledTest,
  session: Session,
): Promise<Outages> {
  const { hasFailed, results } = session.properties;
  if (!hasFailed || results.every(({ outages }) => outages.every(({ to }) => to !== undefined)))
    return outagesIn(session);
  const grace = outageHorizon + Math.max(0, ...(schedule?.faults.map(endOf) ?? []));
  const followed = await runTest(
    { ...test, faults: schedule && fromSchedule(schedule, { mayMiss: true }) },
    {
      skipsRepair,
      keepsGoing: true,
      hasStory: false,
      isOverdue: ({ properties }) => properties.endsRun,
      onSession: ({ properties }) => {
        properties.graceOf = () => grace;
      },
    },
  );
  return outagesIn(followed.session);
}

function outagesIn({ properties: { results, failures } }: Session): Outages {
  const lengths = new Map<string, OutageLength>();
  for (const { text, operator, isJudged } of results) {
    const outages = results.flatMap((each) => (each.text === text ? each.outages : []));
    const failure = failures.find(({ property }) => property === text);
    if (failure !== undefined) {
      if (failure.verdict !== 'not tested' && outages.some(({ to }) => to === undefined))
        lengths.set(text, 'endless');
    } else if (isJudged && operator !== 'sometimes')
      lengths.set(text, Math.max(0, ...outages.map(({ from, to = from }) => to - from)));
  }
  return lengths;
}

export function outageText(length: OutageLength): string {
  return length === 'endless' ? length : `${(Math.floor((10 * length) / second) / 10).toFixed(1)} s`;
}

/** Such as `12.0 s to endless`. */
export function rangeText(lengths: readonly OutageLength[]): string {
  const ended = lengths.filter((length) => length !== 'endless');
  const shortest = ended.length > 0 ? Math.min(...ended) : 'endless';
  const longest = ended.length < lengths.length ? 'endless' : Math.max(...ended);
  return [...new Set([outageText(shortest), outageText(longest)])].join(' to ');
}
