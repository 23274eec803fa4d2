import { holds, plans } from 'swarmlab/testing';
import { test } from 'vitest';

test('web survives faults on a minority of the machines', async () => {
  const setup = ['docker service create --name web --replicas 3 nginx'];
  const swarms = plans({ managers: [3], workers: [2], setup });
  await holds('web.running >= 1 within 2m').assert(swarms, { numRuns: 20, seed: 1 });
}, 60_000);
