// The text of the file that a plan is written to.

import type { Plan } from '../plan/plan.ts';
import { planText } from '../plan/read.ts';
import { scriptText } from './script-text.ts';

/** A script when the file is named as one, such as `plan.sh`. */
export function textFor(file: string, plan: Plan): string {
  return /\.(?:sh|bash)$/.test(file) ? scriptText(plan) : planText(plan);
}
