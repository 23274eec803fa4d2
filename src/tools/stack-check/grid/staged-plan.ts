// Turns a replay into the plan that the playground opens.

import { propertyLine } from '../../../lab/properties/lines.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { parseDuration } from '../../../simulation/model/duration.ts';
import { planToVerdict } from '../../run/plan.ts';
import { withLinesAt, withSampleData } from '../sample-data.ts';
import type { Replay, Watched } from './replay.ts';

/** The plan goes on until a property is violated, if one is. */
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
  // A final repair would bring back what the trial has lost.
  const { plan } = await planToVerdict(stated, { skipsRepair: true });
  return { plan, watched: { service, route, about, sources: sample?.sources } };
}
