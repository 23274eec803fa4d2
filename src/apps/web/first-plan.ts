// The swarm that a first-time user sees.

import type { Plan } from '../../lab/session/plan/plan.ts';

/** With this seed the first suggestions have their typical outcome. A test checks that. */
export const firstPlan: Plan = {
  swarmlab: 'plan',
  version: 1,
  seed: 'swarm',
  cluster: { managers: 3, workers: 3 },
  lines: [],
};
