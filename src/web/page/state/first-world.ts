// What a visitor finds who brings nothing.

import type { WorldSource } from '../../protocol.ts';

export const firstWorld: WorldSource = {
  kind: 'plan',
  plan: {
    swarmlab: 'plan',
    version: 1,
    seed: 'swarm',
    cluster: { managers: 3, workers: 3 },
    lines: [],
  },
};
