import { holds, plans } from 'swarmlab/testing';
import { expect, test } from 'vitest';

test('web survives faults on a minority of the machines', async ({ signal }) => {
  const swarms = plans({
    managers: [3],
    workers: [2],
    setup: ['docker service create --name web --replicas 3 nginx'],
  });
  const properties = holds('web.running >= 1 within 2m', 'eventually web.running = 3');
  await properties.assert(swarms, { numRuns: 20, signal });
  expect(properties.faults.leader).toBeGreaterThan(0);
}, 60_000);
