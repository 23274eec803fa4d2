// The program of a process that runs the seeds it is sent, one after the other. Part of the rim: `seed-process.ts` starts it.

import process from 'node:process';
import type { Plan } from '../session/plan/plan.ts';
import { outcomeOf } from './outcome.ts';
import { tryAndVary } from './vary.ts';

process.on('message', async (plan: Plan) => {
  const outcome = outcomeOf(plan.seed, await tryAndVary(plan));
  // The parent process may be gone.
  if (process.connected) process.send?.(outcome);
});
// Ctrl-C reaches every process of a terminal. The command ends this one, when the seed under way is over.
process.on('SIGINT', () => {});
