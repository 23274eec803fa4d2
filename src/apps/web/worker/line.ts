// A line that the user has typed in the page.

import type { ToWorker } from '../protocol.ts';
import { type Run, runsAnywhere } from './run.ts';

export type Line = Extract<ToWorker, { readonly kind: 'line' }>;

/**
 * Chooses the terminal for a line: the first idle one among `machine` and `others`, or else `machine`. In the past, the
 * page shows every terminal as idle. So a line that does the same at every terminal may then go to any idle machine.
 */
export function machineFor(run: Run, { machine, text, others = [] }: Line, isPresent: boolean): string {
  const rest = !isPresent && runsAnywhere.test(text) ? run.swarm.machines.map(({ name }) => name) : [];
  return [machine, ...others, ...rest].find((name) => run.isIdle(name)) ?? machine;
}
