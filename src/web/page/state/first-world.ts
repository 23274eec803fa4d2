// The worlds that a user can start with.

import type { Plan } from '../../../session/plan/plan.ts';
import type { WorldSource } from '../../protocol.ts';

/** With this seed the first suggestions have their typical outcome. A test checks that. */
const plan: Plan = {
  swarmlab: 'plan',
  version: 1,
  seed: 'swarm',
  cluster: { managers: 3, workers: 3 },
  lines: [],
};

export const firstWorld: WorldSource = { kind: 'plan', plan };

/** Three machines that are in no swarm yet. */
export const bareMachines: WorldSource = {
  kind: 'plan',
  plan: { ...plan, cluster: { managers: 1, workers: 2 }, fresh: true },
};
