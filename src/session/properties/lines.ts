// Properties as lines of a plan.

import { quoted } from '../../base/shell-words.ts';
import type { Plan } from '../plan/plan.ts';

export function propertyLine(text: string, isPersistent = false): string {
  return `lab property ${isPersistent ? '--persistent ' : ''}${quoted(text)}`;
}

/** Whether a command line states a property, under either name of the command. */
export function statesProperty(line: string): boolean {
  return /\blab\s+(?:property|promise)\b/.test(line);
}

/** States properties before the first line of a plan, for every world that the plan enters. */
export function withProperties(plan: Plan, properties: readonly string[]): Plan {
  const replacesWorld = plan.lines.some(({ type }) => /\b(?:cluster|seed|load-world)\b/.test(type));
  const lines = properties.map((text) => ({ at: '0s', type: propertyLine(text, replacesWorld) }));
  return { ...plan, lines: [...lines, ...plan.lines] };
}
