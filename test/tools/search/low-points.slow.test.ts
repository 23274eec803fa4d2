// The search aims at the moments at which a service has the fewest machines or replicas.

import { expect, test } from 'vitest';
import type { FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { planCases } from '../../../src/tools/search/plan.ts';
import { CaseRunner } from '../../../src/tools/search/runner.ts';
import { script } from '../campaign/harness.ts';

const single: FaultOptions = { kinds: ['crash'], concurrent: 1, rounds: 1 };
const onNodes = (flags: string, ...nodes: number[]) =>
  nodes.map((n) => `docker node update ${flags} worker${n}`).join('; ');

/** Runs the cases with a fault during the steps, and returns the machines that each failing one hits. */
async function search(steps: string, within: string, options = single) {
  const workload = script(`lab cluster --managers 1 --workers 3
${onNodes('--label-add web=yes', 1, 2, 3)}
docker service create -q --name web --replicas 3 --constraint node.labels.web==yes nginx
lab property 'web.running >= 1 within ${within}'
lab faults begin
${steps}`);
  const { stages } = await planCases({ workload }, ['1'], options);
  const cases = stages.flat().filter(({ schedule }) => schedule?.includes('worker'));
  const runner = new CaseRunner({ workload }, options);
  const failing: string[] = [];
  for (const each of cases) {
    const { broken, run } = await runner.runOnce(each);
    if (broken) failing.push(run.session.faults.schedule.faults.flatMap(({ targets }) => targets).join());
  }
  return { failing, runs: cases.length };
}

const drain = (...nodes: number[]) =>
  `sleep 20; ${onNodes('--availability drain', ...nodes)}; sleep 65; ${onNodes('--availability active', ...nodes)}; sleep 60`;

test.each([
  ['a drain', drain(1, 2)],
  [
    'a change of labels',
    `sleep 20; ${onNodes('--label-rm web', 1, 2)}; sleep 65; ${onNodes('--label-add web=yes', 1, 2)}; sleep 60`,
  ],
  [
    'a shutdown',
    `sleep 20; lab crash worker1 worker2; sleep 65; lab restart worker1; lab restart worker2; sleep 60`,
  ],
])('the last machine of a service crashes during %s', async (_, steps) => {
  expect((await search(steps, '1m')).failing).toEqual(['worker3']);
});

test('as many of the remaining machines crash as may fail together', async () => {
  expect((await search(drain(1), '1m')).failing).toEqual([]);
  expect((await search(drain(1), '1m', { ...single, concurrent: 2 })).failing).toEqual(['worker2,worker3']);
});

test('the last replica crashes while the service is scaled down', async () => {
  const scale = (replicas: number) => `docker service scale -d web=${replicas}`;
  const { failing } = await search(`sleep 20; ${scale(1)}; sleep 15; ${scale(3)}; sleep 60`, '5s');
  expect(failing).toHaveLength(1);
});

test('a low point replaces a moment of the grid', async () => {
  expect((await search(drain(1, 2), '1m')).runs).toBeLessThanOrEqual((await search('sleep 145', '1m')).runs);
});
