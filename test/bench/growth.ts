// Each job at ten times its usual size, beside that size.

import type { Benchmark } from './benchmark.ts';
import { jobs } from './jobs.ts';
import { sized } from './size.ts';

export const besideUsualSize = jobs.map(
  ({ name, description, size, run }): Benchmark => ({
    name: `growth/${name}`,
    description: description.replace(/\bN\b/, String(10 * size)),
    workload: () => run(sized(10 * size, 2)),
    // It runs first, and its first round is the warm-up.
    reference: () => run(sized(size, 1)),
    referenceName: 'a tenth of the size',
    budget: 12,
    rounds: 2,
  }),
);
