// Adds properties to a plan.

import { propertyLine } from '../../properties/lines.ts';
import type { Plan } from './plan.ts';

/** States properties before the first line of a plan, for every world that the plan enters. */
export function withProperties(plan: Plan, properties: readonly string[]): Plan {
  const replacesWorld = plan.lines.some(({ type }) => /\b(?:cluster|seed|load-world)\b/.test(type));
  const lines = properties.map((text) => ({ at: '0s', type: propertyLine(text, replacesWorld) }));
  return { ...plan, lines: [...lines, ...plan.lines] };
}
