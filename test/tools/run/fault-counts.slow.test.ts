// Faults are counted when they reach the world, not when a plan mentions them.

import { expect, test } from 'vitest';
import { planOf } from '../../../src/apps/testing/generators.ts';
import { addFaultCounts, faultCountsText, noFaults } from '../../../src/tools/run/fault-counts.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';

const drain = (machine: string) => `docker node update --availability drain ${machine}`;

// manager1 is the leader of a new swarm.
test.each([
  ['docker node ls; lab repair', {}, 0],
  ['false && lab crash worker1', {}, 0],
  ['lab crash worker1; lab crash worker1; lab repair', { crash: 1 }, 0],
  ['lab crash manager1; lab restart manager1', { crash: 1 }, 1],
  ['lab crash manager1; lab wait leader; lab restart manager1; lab crash manager1', { crash: 2 }, 1],
  ['lab isolate worker1 manager2; lab isolate worker1; lab repair', { cut: 2 }, 0],
  ['lab isolate manager1', { cut: 1 }, 1],
  ['lab cut manager1 manager2,manager3', { cut: 1 }, 1],
  ['lab pause worker1; lab pause worker1; lab repair', { pause: 1 }, 0],
  ['lab clock manager1 --offset 30s --percent 90; lab repair', { clock: 1 }, 1],
  [`${drain('manager1')}; ${drain('manager1')}; ${drain('worker1')}`, { drain: 2 }, 1],
  [`lab crash manager2 manager3; ${drain('worker1')}`, { crash: 2 }, 0],
  ['lab link worker1 manager1,manager2 --loss 20 --mtu 1400; lab repair', { link: 1 }, 0],
  ['lab close-port manager1 2377/tcp; lab repair', { port: 1 }, 1],
  ['lab crash worker1; lab wipe worker1', { crash: 1, disk: 1 }, 0],
  ['lab registry down; lab repair', { registry: 1 }, 0],
  ['docker service create --name web --mode global nginx; docker kill $(docker ps -q)', { container: 1 }, 0],
  ['lab crash worker1; lab fork a; lab load-world a; lab pause worker2', { crash: 1, pause: 1 }, 0],
])('%s', async (line, byKind, leader) => {
  const { faults } = await runAndCheck(planOf({ managers: 3, workers: 2 }, '1', line.split('; ')));
  const total = Object.values<number>(byKind).reduce((sum, count) => sum + count, 0);
  expect(faults).toEqual({ total, byKind, leader });
});

test('counts add up, and print in a fixed order', () => {
  const sum = addFaultCounts(
    { total: 3, byKind: { drain: 1, cut: 2 }, leader: 1 },
    { total: 5, byKind: { crash: 4, cut: 1 }, leader: 1 },
  );
  expect(faultCountsText(sum)).toBe('8 (4 crash, 3 cut, 1 drain), 2 on the leader');
  expect(faultCountsText(noFaults)).toBe('none');
});
