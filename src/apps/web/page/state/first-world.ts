// The worlds that a user can start with.

import { firstPlan } from '../../first-plan.ts';
import type { WorldSource } from '../../protocol.ts';

export const firstWorld: WorldSource = { kind: 'plan', plan: firstPlan };

/** Three machines that are in no swarm yet. */
export const bareMachines: WorldSource = {
  kind: 'plan',
  plan: { ...firstPlan, cluster: { managers: 1, workers: 2 }, fresh: true },
};
