// The entry point of the child processes of `seed-process.ts`: runs each plan that it is sent.

import process from 'node:process';
import type { Plan } from '../session/plan/plan.ts';
import { outcomeOf } from './outcome.ts';
import { runWithVariations } from './vary.ts';

process.on('message', async (plan: Plan) => {
  const outcome = outcomeOf(plan.seed, await runWithVariations(plan));
  // The parent process may be gone.
  if (process.connected) process.send?.(outcome);
});
// Ctrl-C reaches every process of a terminal. The parent ends this one after the seed in progress.
process.on('SIGINT', () => {});
