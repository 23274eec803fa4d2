// Runs a plan. If the run reaches a rare coverage point, it is replayed up to there and continued with other commands. The variations depend
// only on the first run, so every process gets the same result. Part of the rim: waits for the terminals.

import type { Plan } from '../lab/plan/plan.ts';
import { allAtRest } from '../lab/promises/promised.ts';
import { quoted } from '../lab/words.ts';
import { promising } from './begun.ts';
import { drawOtherwise } from './draw.ts';
import { addFaultCounts } from './fault-counts.ts';
import type { Result } from './result.ts';
import { tryPlan } from './try.ts';

/** How many other continuations are tried. */
const variations = 3;

/** @returns the first run with a violation, or else the sum of all runs */
export async function tryAndVary(plan: Plan): Promise<Result> {
  const first = await tryPlan(plan);
  if (first.rarest === undefined || first.broken !== undefined || !isFree(plan)) return first;
  const [, ...lines] = plan.lines;
  let all = first;
  for (let i = 1; i <= variations; i++) {
    const otherwise = drawOtherwise({ ...plan, lines }, first.rarest, `${plan.seed}/${i}`);
    const next = await tryPlan(promising(otherwise, [allAtRest]));
    const marks = [...new Set([...all.marks, ...next.marks])];
    if (next.broken !== undefined) return { ...next, marks };
    const faults = addFaultCounts(all.faults, next.faults);
    all = { ...all, marks, faults, time: all.time + next.time, events: all.events + next.events };
  }
  return all;
}

/** Whether the only property is that the swarm settles, which must hold whatever commands run. */
function isFree({ lines: [first, ...others] }: Plan): boolean {
  return first?.type === `lab promise ${quoted(allAtRest)}` && !others.some(isPromise);
}

function isPromise({ type }: { readonly type: string }): boolean {
  return type.startsWith('lab promise ');
}
