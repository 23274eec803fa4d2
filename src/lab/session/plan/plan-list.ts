// The plans of a file with several scenarios, as `swarmlab play` passes them to its page. The text is never saved.

import type { Plan } from './plan.ts';
import { readPlan } from './read.ts';

const header = 'swarmlab plans\n';

export function planListText(plans: readonly Plan[]): string {
  return header + plans.map((plan) => JSON.stringify(plan)).join('\n');
}

/** @returns undefined for any other text */
export function readPlanList(text: string): readonly Plan[] | undefined {
  return text.startsWith(header) ? text.slice(header.length).split('\n').map(readPlan) : undefined;
}
