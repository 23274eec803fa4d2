// A script that carries a plan as JSON. It is the export of plans whose lines would behave differently
// outside a terminal.

import type { Plan } from '../plan/plan.ts';
import { planText } from '../plan/read.ts';

/** A real bash hands the file to swarmlab, which finds the plan in it. */
const command = `exec swarmlab run "$0" <<'PLAN'`;

export function embedPlan(plan: Plan): string {
  return `# These lines depend on a terminal, so they are kept as a plan.\n${command}\n${planText(plan)}PLAN`;
}

/** The JSON of the plan in a script; undefined unless the script has only comments before it. */
export function embeddedPlan(script: string): string | undefined {
  const lines = script.split('\n').map((line) => line.trimEnd());
  const start = lines.findIndex((line) => !/^\s*(?:#|$)/.test(line));
  if (lines[start] !== command) return undefined;
  const end = lines.indexOf('PLAN', start);
  return lines.slice(start + 1, end < 0 ? undefined : end).join('\n');
}
