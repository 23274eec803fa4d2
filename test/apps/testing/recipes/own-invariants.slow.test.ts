import { holds, plans } from 'swarmlab/testing';
import { expect, test } from 'vitest';

test('Raft and the scheduler keep their own rules', async () => {
  const setup = ['docker service create --name web --replicas 3 nginx'];
  const properties = holds('eventually all converged', { invariants: true });
  await properties.assert(plans({ managers: [3], workers: [1], setup }), { numRuns: 5 });
  expect(properties.summary).toContain('acknowledged-writes');
}, 60_000);
