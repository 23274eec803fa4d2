// A line that the user has typed in the page.

import type { ToWorker } from '../protocol.ts';
import { type Run, runsAnywhere } from './run.ts';

export type Line = Extract<ToWorker, { readonly kind: 'line' }>;

/**
 * The machine at which to type a line: the first idle one of those that it names, or else the requested one.
 * In the past, every prompt looks idle, so a line that runs anywhere also leaves a busy terminal alone.
 */
export function machineFor(run: Run, { machine, text, others = [] }: Line, isPresent: boolean): string {
  const rest = !isPresent && runsAnywhere.test(text) ? run.swarm.machines.map(({ name }) => name) : [];
  return [machine, ...others, ...rest].find((name) => run.isIdle(name)) ?? machine;
}
