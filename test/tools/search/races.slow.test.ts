// Docker's races, from a plain run to the report of a search. The harmful outcomes are those of the recordings in
// test/conformance/real-swarm/trials.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseSchedule, scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { checkPlan } from '../../../src/lab/session/plan/read.ts';
import { planOf, plans } from '../../../src/testing.ts';
import { fromSaved } from '../../../src/tools/campaign/saved.ts';
import { shrinkSchedule } from '../../../src/tools/campaign/shrink-schedule.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../report/unwrapped.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { holds } = libraryWith('fix');

const { run, campaign, search, write } = commandsOnScripts('fix');
const cluster = 'lab cluster --managers 1 --workers 1';
const create = 'docker service create -q --name web --constraint node.role==manager';
const update = 'docker service update -d --image app:2 web';
const quick = { seeds: ['1'], faultKinds: ['clock'], targets: ['manager1'], rounds: 1, verbose: false };

const extraSlot = {
  race: 'extra-slot',
  caveat: 'extra-slot',
  fix: '--update-delay 10s',
  property: 'web.running >= 2 within 20s',
  setup: (flags = '') => ['lab image app:2 --unhealthy', `${create} --replicas 3 ${flags} app:1`],
  action: `${update}; sleep 90`,
};
const missingImage = {
  ...extraSlot,
  setup: (flags = '') => ['lab image app:2 --missing', `${create} --replicas 3 ${flags} app:1`],
};
const cases = [
  extraSlot,
  missingImage,
  {
    race: 'short-rollback',
    caveat: 'rollback-race',
    fix: '--restart-delay 0s',
    property: 'web.running >= 1 within 20s',
    setup: (flags = '') => [
      'lab image app:2 --exit 1 --after 1s',
      `${create} --update-failure-action rollback --restart-delay 1m ${flags} app:1`,
    ],
    action: `${update}; sleep 40`,
  },
  {
    race: 'leftover-tasks',
    caveat: 'leftover-tasks',
    fix: '--update-order stop-first',
    property: 'web.running <= 2 within 40s',
    setup: (flags = '') => [
      `${create} --replicas 2 --restart-delay 1s --update-order start-first --update-delay 3s ${flags} app:1`,
    ],
    action: `old=$(docker ps -q); ${update}; docker kill $old || true; sleep 60`,
  },
];
const linesOf = ({ setup, property, action }: typeof extraSlot, flags = '') => [
  ...setup(flags),
  `lab property '${property}'`,
  action,
];

describe.each(cases)('$race', (each) => {
  const { race, caveat, fix } = each;
  const script = [cluster, ...linesOf(each)];

  test('seed 1 passes, with a caveat that says how to try the harmful side', async () => {
    const { code, out } = await run(script, { json: true, quiet: true });
    expect(code).toBe(0);
    expect(JSON.parse(out.trim().split('\n').at(-1) ?? '').caveats).toContainEqual(
      expect.objectContaining({
        id: caveat,
        subject: 'web',
        remedy: `try it with \`lab race ${race} always\`, or in TypeScript \`lab.race('${race}', 'always')\``,
      }),
    );
  });

  const tier = each === missingImage ? inFullRun : {};

  test('a campaign finds it with one seed, and its command and its fix work', tier, async () => {
    const { code, text } = await campaign(script, quick);
    expect(code).toBe(1);
    const setting = fix.replace(/^--(\S+) /, '--set web.$1=');
    expect(unwrapped(text)).toMatch(new RegExp(`race ${race} at .* about \\d+% .*\\(${setting}\\)`));
    const [, faults = ''] = /--faults '(.*?)'/.exec(text) ?? [];
    expect(faults).toBe(`race ${race} always`);
    expect((await run(script, { faults, quiet: true })).code).toBe(1);
    expect((await campaign([cluster, ...linesOf(each, fix)], quick)).code).toBe(0);
  });

  test('the invariants allow it, and `lab explain` names it with a setting', async () => {
    const lines = [
      cluster,
      `lab race ${race} always`,
      ...each.setup(),
      each.action,
      'lab explain web',
      'lab race',
    ];
    const { code, text } = await run(lines, { invariants: true });
    expect(code).toBe(0);
    expect(unwrapped(text)).toContain(`To avoid the race ${race}, add ${fix}`);
    expect(text).toMatch(new RegExp(`^${race} +always +harmful`, 'm'));
    expect(text).not.toContain('try it with');
  });
});

test('a race whose harm a rollback has undone is not blamed for a later crash', async () => {
  const lines = [
    cluster,
    'lab race extra-slot always',
    ...extraSlot.setup('--update-failure-action rollback'),
    extraSlot.action,
  ];
  const { code, text } = await run([
    ...lines,
    "lab property 'web.running >= 1'; lab crash manager1; sleep 5",
  ]);
  expect([code, text]).toEqual([1, expect.not.stringContaining('extra-slot')]);
});

test('a search respects `never`, and keeps the caveat', async () => {
  const { code, text } = await campaign([cluster, 'lab race extra-slot never', ...linesOf(extraSlot)], {
    ...quick,
    verbose: true,
  });
  expect(code).toBe(0);
  expect(unwrapped(text)).toContain('lab race extra-slot always');
});

test('a property that fails only on the harmful side tolerates nothing', async () => {
  const { out } = await search([cluster, ...linesOf(extraSlot)], { json: true, verbose: false });
  expect(JSON.parse(out).tolerates).toBe(-1);
  expect(out).toContain('race extra-slot always');
});

test('a tolerance search combines the harmful side with each loss', inFullRun, async () => {
  const lines = [
    'lab cluster --managers 1 --workers 3',
    'lab image app:2 --unhealthy',
    'docker service create -q --name web --mode global --constraint node.role==worker app:1',
    `${update}; sleep 90; lab property 'web.running >= 1 within 20s'`,
  ];
  const { text } = await search(lines);
  expect(unwrapped(text)).toContain('only when a failing update of a service replaces one more task');
});

test('`holds` tries it in generated and in written plans', inFullRun, async () => {
  const setup = linesOf(extraSlot);
  const generated = plans({ managers: [1], workers: [1], setup }).map((plan) => ({ ...plan, seed: '1' }));
  await expect(holds().assert(generated, { numRuns: 1 })).rejects.toHaveProperty(
    'cause.message',
    expect.stringContaining('race extra-slot always'),
  );
  await expect(holds()(planOf({ managers: 1, workers: 1 }, '1', setup))).rejects.toThrow('extra-slot at');
});

test(
  'the seed decides in new plans and counterexamples, and older ones take the harmless side',
  inFullRun,
  async () => {
    const lines = linesOf(extraSlot).map((type) => ({ at: '0s', type }));
    const check = (data: object) => {
      const plan = checkPlan({ swarmlab: 'plan', cluster: { managers: 1, workers: 1 }, lines, ...data });
      return checkTest({ workload: planWorkload(plan), seed: plan.seed });
    };
    const runs = [];
    for (let seed = 2; seed <= 15; seed++) runs.push(await check({ seed, races: ['extra-slot'] }));
    const failed = runs.filter(({ broken }) => broken !== undefined);
    expect(failed.length).toBeLessThan(7);
    const { seed = '', races } = failed[0]?.run.plan() ?? {};
    expect(races).toEqual(['extra-slot']);
    expect((await check({ seed })).broken).toBeUndefined();

    const script = [cluster, ...linesOf(extraSlot)];
    const regressions = write('saved.json', '');
    await campaign(script, { ...quick, seeds: [seed], regressions });
    const [{ races: savedRaces, ...older }] = JSON.parse(readFileSync(regressions, 'utf8')).counterexamples;
    const workload = planWorkload(
      checkPlan({ swarmlab: 'plan', cluster: { managers: 1, workers: 1 }, lines }),
    );
    expect(
      (await checkTest({ workload, seed, faults: fromSaved({ ...older, races: savedRaces }) })).broken,
    ).toBeDefined();
    expect((await checkTest({ workload, seed, faults: fromSaved(older) })).broken).toBeUndefined();
  },
);

test('shrinking removes a side that does not matter', async () => {
  const found = parseSchedule(
    '',
    'crash a at 5s; race extra-slot always; race short-rollback never at 2s; slow-joins',
  );
  const needsSlot = async ({ races = [] }: typeof found) => races.some(({ name }) => name === 'extra-slot');
  expect(scheduleText(await shrinkSchedule(found, needsSlot, () => true))).toBe('race extra-slot always');
});

test.each(['race extra-slots always', 'race extra-slot', 'race extra-slot sometimes'])(
  '"%s" is rejected',
  async (words) => {
    expect(() => parseSchedule('--faults', words)).toThrow('extra-slot');
    expect((await run([cluster, `lab ${words}`])).code).not.toBe(0);
  },
);
