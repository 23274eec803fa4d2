// Runs a plan. If the run reaches a rare coverage point, it is replayed up to there and continued with other
// commands. The variations depend only on the first run, so every process gets the same result.

import { propertyLine, statesProperty } from '../../lab/properties/lines.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { withProperties } from '../../lab/session/plan/with-properties.ts';
import { addFaultCounts } from '../run/fault-counts.ts';
import { generateVariation } from '../self-test/generate.ts';
import { selfTestName, selfTestProperty } from '../self-test/self-test.ts';
import type { Result } from './result.ts';
import { runAndCheck } from './run-plan.ts';

/** How many other continuations are tried. */
const variations = 3;

/** @returns the first run with a violation, or else the sum of all runs */
export async function runWithVariations(plan: Plan): Promise<Result> {
  const first = await runAndCheck(plan);
  if (first.rarest === undefined || first.broken !== undefined || !onlyMustSettle(plan)) return first;
  // These plans reach the rare points on purpose, and a round trip must not be disturbed.
  if (selfTestName(plan) !== undefined) return first;
  const [, ...lines] = plan.lines;
  let all = first;
  for (let i = 1; i <= variations; i++) {
    const variation = generateVariation({ ...plan, lines }, first.rarest, `${plan.seed}/${i}`);
    const next = await runAndCheck(withProperties(variation, [selfTestProperty]));
    const marks = [...new Set([...all.marks, ...next.marks])];
    const exemptions = [...new Set([all, next].flatMap((run) => run.exemptions ?? []))];
    if (next.broken !== undefined) return { ...next, marks };
    const faults = addFaultCounts(all.faults, next.faults);
    all = { ...all, marks, exemptions, faults, time: all.time + next.time, events: all.events + next.events };
  }
  return all;
}

/** Whether the only property is that the swarm settles, which must hold whatever commands run. */
function onlyMustSettle({ lines: [first, ...others] }: Plan): boolean {
  const isSettledOnly = first?.type.replace(' --persistent', '') === propertyLine(selfTestProperty);
  return isSettledOnly && !others.some(({ type }) => statesProperty(type));
}
