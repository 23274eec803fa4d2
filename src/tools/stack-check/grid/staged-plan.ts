// Builds the plan (a list of timed commands) with which the playground replays one simulated failure of `swarmlab
// check`. It adds the properties that show the problem (staging.ts), and sample data if data is lost.

import { propertyLine } from '../../../lab/properties/lines.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { parseDuration } from '../../../simulation/model/duration.ts';
import { planToVerdict } from '../../run/plan.ts';
import { withLinesAt, withSampleData } from '../sample-data.ts';
import type { Replay, Watched } from './replay.ts';

/** If a property is violated, the returned plan lasts until that violation. */
export async function stagedPlan(
  replay: Replay,
): Promise<{ readonly plan: Plan; readonly watched: Watched }> {
  const { from, properties, omitted, service, route, about } = replay;
  const lines = replay.plan.lines.filter(
    ({ at, type }) => parseDuration(at) < from || !omitted.includes(type),
  );
  const trial = { ...replay.plan, lines };
  const sample = about === 'data' ? await withSampleData(trial, service, from) : undefined;
  const stated = withLinesAt(
    sample?.plan ?? trial,
    from,
    properties.map((text) => propertyLine(text)),
  );
  // Do not repair the faults at the end, because that would bring the lost machines back and hide the problem.
  const { plan } = await planToVerdict(stated, { skipsRepair: true });
  return { plan, watched: { service, route, about, sources: sample?.sources } };
}
