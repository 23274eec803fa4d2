// The shrinking passes, and the counterexamples that they produce.

import { expect, test } from 'vitest';
import { checkPlan } from '../../../src/lab/session/plan/read.ts';
import { runAndCheck } from '../../../src/tools/self-test/run-plan.ts';
import { shrink } from '../../../src/tools/self-test/shrink.ts';
import { passes } from '../../../src/tools/self-test/shrink-passes.ts';
import { inFullRun } from '../../support/tiers.ts';

type Line = readonly [at: string, type: string, on?: string];

function planOf(lines: readonly Line[]) {
  return checkPlan({
    swarmlab: 'plan',
    seed: '3',
    cluster: { managers: 3, workers: 4, nodes: { worker4: { cpus: 8 } } },
    lines: lines.map(([at, type, on]) => ({ at, type, ...(on !== undefined && { on }) })),
    until: '1m40s',
  });
}

const eventful = planOf([
  ['0s', "lab property 'web.running >= 3'"],
  ['4.3s', 'docker network create -d overlay net'],
  ['5.1s', 'docker service create -d --name web --publish 80:80 --replicas 5 --network net nginx'],
  ['7s', 'docker service create -d --name db --replicas 2 -e POSTGRES_PASSWORD=example postgres', 'worker4'],
  ['22.4s', 'lab crash worker1 worker2; sleep 3; lab pause worker3'],
  ['33s', 'lab heal'],
  ['41.7s', 'lab crash manager2 worker4'],
  ['50s', 'docker service scale -d db=5'],
]);

const candidates = passes.flatMap((pass) => [...pass(eventful)]);

test('every candidate is a valid plan that differs from the original', () => {
  expect(candidates.length).toBeGreaterThan(50);
  for (const plan of candidates) {
    expect(checkPlan(plan)).toEqual(plan);
    expect(plan).not.toEqual(eventful);
  }
});

test('removed machines appear in no line', () => {
  const few = candidates.filter(({ cluster }) => cluster.workers === 2 && cluster.managers === 3);
  expect(few.map(({ lines, cluster }) => [cluster.nodes, lines.map(({ type }) => type)])).toEqual([
    [
      undefined,
      expect.arrayContaining(['lab crash worker1 worker2; sleep 3', 'lab crash manager2', 'lab heal']),
    ],
  ]);
});

test('only the lines that violate the property remain, with round times', inFullRun, async () => {
  const found = await runAndCheck(eventful);
  expect(found.broken).toMatchObject({ property: 'web.running >= 3' });
  let runs = 0;
  const { plan, broken } = await shrink(found, runAndCheck, () => runs++ < 400);
  expect(broken).toMatchObject({ property: 'web.running >= 3' });
  expect(plan.lines.map(({ type }) => type)).toEqual([
    "lab property 'web.running >= 3'",
    expect.stringMatching(/^docker service create -d --name web --replicas \d nginx$/),
    expect.stringMatching(/^lab (?:crash|pause) \w+$/),
  ]);
  for (const { at } of plan.lines) expect(at).toMatch(/^\d+s$/);
});

test('a shorter plan that would run for a day is given up early, and the search ends by itself', async () => {
  const lines = [
    'lab image app --exit 1 --after 3s',
    "lab property 'eventually web.running >= 2 within 5s'",
    'timeout 23h docker service create --name web app',
  ].map((type) => ({ at: '0s', type }));
  const found = await runAndCheck({
    swarmlab: 'plan',
    version: 1,
    seed: '1',
    cluster: { managers: 1 },
    lines,
    until: '10s',
  });
  const stopped: number[] = [];
  await shrink(
    found,
    async (plan, limit) => {
      // Each line is needed here, so that the plan is also tried without its end.
      if (JSON.stringify(plan.lines) !== JSON.stringify(lines)) return { ...found, broken: undefined };
      const result = await runAndCheck(plan, limit);
      if (result.broken?.property === 'the run ends') stopped.push(result.events);
      return result;
    },
    () => true,
  );
  expect(stopped).not.toEqual([]);
  expect(Math.max(...stopped)).toBeLessThan(10_000);
});
