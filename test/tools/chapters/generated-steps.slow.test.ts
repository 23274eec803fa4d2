// Checks the steps of generated runs, and of four scenarios that name no subjects, against those runs.

import fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { stepsOfBranch } from '../../../src/apps/web/worker/steps.ts';
import { openWorld } from '../../../src/apps/web/worker/worlds.ts';
import type { Scenario } from '../../../src/lab/api/scenario.ts';
import { chapterTexts } from '../../../src/tools/chapters/catalogue/en/chapters.ts';
import { stepTexts } from '../../../src/tools/chapters/catalogue/en/steps.ts';
import { sentenceOf } from '../../../src/tools/chapters/steps/sentence.ts';
import { caseSeeds, inBothTiers, tierItems } from '../../support/tiers.ts';
import big from './presented/big.ts';
import part from './presented/part.ts';
import place from './presented/place.ts';
import roll from './presented/roll.ts';
import { falsehoodsIn } from './step-facts.ts';
import { storyOf } from './story.ts';

/** @returns the sentences of the steps, one in each line */
async function checkSteps(content: string | Scenario): Promise<string> {
  const { branches: [branch] = [] } = await openWorld({ kind: 'plan', plan: storyOf(content).plan });
  assert(branch !== undefined);
  const steps = stepsOfBranch(branch);
  expect(falsehoodsIn(steps, branch.run), typeof content === 'string' ? content : content.title).toEqual([]);
  return steps.map((step) => sentenceOf(step, { ...stepTexts, chapters: chapterTexts })).join('\n');
}

const numbered = (role: string, length: number) => Array.from({ length }, (_, i) => `${role}${i + 1}`);

function scripts(managers: number, workers: number): fc.Arbitrary<string> {
  const machines = [...numbered('manager', managers), ...numbered('worker', workers)];
  const machine = fc.constantFrom(...machines);
  const service = fc.constantFrom('web', 'db');
  const flags = fc.subarray([
    '--update-order start-first',
    '--update-failure-action rollback --update-monitor 20s',
    '--update-parallelism 2',
    '--update-delay 4s',
    '--health-cmd true --health-interval 2s',
    '--constraint node.role==worker',
    '--placement-pref spread=node.labels.zone',
    '--replicas-max-per-node 2',
  ]);
  const creation = fc
    .tuple(fc.integer({ min: 1, max: 5 }), flags)
    .map(([replicas, chosen]) => `--replicas ${replicas} ${chosen.join(' ')} app:1`);
  const image = fc.constantFrom('app:2', 'app:crashes', 'app:unhealthy', 'app:missing');
  const update = fc
    .tuple(image, service)
    .map(([to, name]) => `docker service update -d --image ${to} ${name}`);
  const action = fc.oneof(
    { weight: 3, arbitrary: update },
    service.map((name) => `docker service rollback -d ${name}`),
    fc.tuple(service, fc.nat(6)).map(([name, replicas]) => `docker service scale -d ${name}=${replicas}`),
    fc
      .tuple(fc.constantFrom('drain', 'active'), machine)
      .map(([to, name]) => `docker node update --availability ${to} ${name}`),
    { weight: 2, arbitrary: machine.map((name) => `lab crash ${name}`) },
    fc
      .subarray(machines, { minLength: 1, maxLength: machines.length - 1 })
      .map((side) => `lab partition ${side} ${machines.filter((name) => !side.includes(name))}`),
    { weight: 2, arbitrary: fc.constant('lab repair') },
  );
  const line = fc
    .tuple(action, fc.constantFrom(0, 5, 20, 40))
    .map(([command, seconds]) => `${command} || true; sleep ${seconds}`);
  const chapter = fc
    .array(line, { minLength: 1, maxLength: 3 })
    .map((lines) => ['lab say Next', ...lines].join('\n'));
  return fc.tuple(creation, creation, fc.array(chapter, { minLength: 3, maxLength: 3 })).map(
    ([web, db, chapters]) => `lab cluster --managers ${managers} --workers ${workers}
      lab image app:crashes --exit 1 --after 6s; lab image app:unhealthy --unhealthy-after 8s; lab image app:missing --missing
      docker node update --label-add zone=a worker1
      docker service create -d --name web ${web}; docker service create -d --name db ${db}; sleep 10
      ${chapters.join('\n')}`,
  );
}

const runs = fc
  .tuple(fc.constantFrom(1, 3, 5), fc.integer({ min: 2, max: 4 }))
  .chain(([managers, workers]) => scripts(managers, workers));

test.each(caseSeeds(2, 20))('the steps of generated run %i are true', inBothTiers, async (seed) => {
  const [script = ''] = fc.sample(runs, { seed, numRuns: 1, unbiased: true });
  expect(await checkSteps(script)).not.toContain('undefined');
});

test('a manager that wins and loses its term within a moment is shown to win', async () => {
  const script = `lab cluster --managers 5 --workers 0 --seed 6
    lab say Cut; lab isolate manager1; sleep 40; lab say Repair; lab heal; sleep 70`;
  expect(await checkSteps(script)).toMatch(/(manager[2-5]) wins term.*\1 steps down/s);
});

const scenarios = [
  [
    roll,
    /waits for its health check.*shop.1 and shop.3 have started with shop:3.*shop.3 on worker3 has failed the health check.*rolls shop back.*falls to 0 of 3.*completed the rollback/s,
  ],
  [
    part,
    /two leaders now.*fails on manager1.*a majority is enough.*now run twice.*have not recovered yet.*answers a message of manager5 with term 7.*older log gets no vote.*manager5 wins term 10[^\n]*\n[^\n]*discards entry 30/s,
  ],
  [
    place,
    /by node.labels.zone, which now gives 3 tasks to east and 3 tasks to west.*Tasks of db are pending/s,
  ],
  [big, /worker4 and worker5 lose power.*worker3 is off, but not marked as down yet/s],
] as const;

test.each(tierItems(scenarios).map(([scenario, story]) => ({ title: scenario.title, scenario, story })))(
  'the steps of $title are true, and tell its story',
  inBothTiers,
  async ({ scenario, story }) => expect(await checkSteps(scenario)).toMatch(story),
);
