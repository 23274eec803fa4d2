// The bound of a pass is true, and the verdict does not depend on shards.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { mergeCommand } from '../../../src/apps/cli/campaign/merge.ts';
import { toleranceMergeCommand } from '../../../src/apps/cli/tolerance.ts';
import { setsOf } from '../../../src/lab/base/subsets.ts';
import { sleepUntil } from '../../../src/simulation/engine/fiber.ts';
import { checkDefinition } from '../../../src/tools/run/check-test.ts';
import { boundText } from '../../../src/tools/search/bound.ts';
import { caseOfSteps } from '../../../src/tools/search/case.ts';
import { planCases } from '../../../src/tools/search/plan.ts';
import { CaseRunner } from '../../../src/tools/search/runner.ts';
import { blocksOf, shareOf } from '../../../src/tools/tolerance/blocks.ts';
import { captured } from '../../apps/cli/captured.ts';
import { withSteps } from '../../support/report-steps.ts';
import { caseCount, cases, firstSeed, inBothTiers, inFullRun } from '../../support/tiers.ts';
import { casesOf, script } from '../campaign/harness.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

const { campaign, search, write } = commandsOnScripts();
const create = 'docker service create -q --name';
const seedsFrom = (first: number, length: number) => Array.from({ length }, (_, i) => String(first + i));
const crashes = { kinds: ['crash'], rounds: 1 } as const;
const sample = <T>(arbitrary: fc.Arbitrary<T>, numRuns: number) =>
  fc.sample(arbitrary, { seed: firstSeed, numRuns, unbiased: true });

test('both replicas are lost in a placement that only a late seed has', inFullRun, async () => {
  const workload = script(`lab cluster --managers 3 --workers 2
lab image cache:1 --healthy-after 5s
lab image front:1 --needs cache:6379
docker network create -d overlay inner
${create} cache --network inner cache:1
${create} front --replicas 2 --network inner front:1
lab property 'front.running >= 1 within 10s'`);
  expect((await casesOf({ workload }, crashes, seedsFrom(1, 20))).at(-1)?.passed).toBe(false);
});

test('a bound says if it covers only some of the seeds', inFullRun, async () => {
  const subject = { workload: script(`lab cluster --managers 1 --workers 1\n${create} web nginx`) };
  const textOf = async (seeds: number) => {
    const { bound } = await planCases(subject, seedsFrom(1, seeds), crashes);
    return bound && boundText(bound, 'random seeds', seeds, 0);
  };
  expect(await textOf(3)).toMatch(/loss(?:es)? of 1 machine and random/);
  expect(await textOf(101)).toContain('in the task placements of 100 of the seeds');
});

const systems = fc.record({
  managers: fc.constantFrom(1, 3),
  workers: fc.integer({ min: 2, max: 3 }),
  concurrent: fc.integer({ min: 1, max: 2 }),
  replicas: fc.oneof(fc.constant(1), fc.integer({ min: 2, max: 6 })),
  spare: fc.integer({ min: 0, max: 3 }),
  others: fc.integer({ min: 0, max: 3 }),
  flags: fc.constantFrom('', '', '--constraint node.role==worker', '--replicas-max-per-node 2'),
  // The machines of `other` have its image, so only the remaining machines pull it.
  pull: fc.constantFrom('', '200s'),
  // Without a slow pull, a replacement takes 15 to 60 s.
  within: fc.constantFrom('3s', '3m'),
  spared: fc.constantFrom('manager1', 'managers', 'worker1'),
  seed: fc.integer({ min: 1, max: 1_000_000 }),
});

/** With one of its seeds, the replacement lands on the only worker that lacks the image. */
const partlyCached = {
  managers: 1,
  workers: 3,
  concurrent: 1,
  replicas: 1,
  spare: 0,
  others: 2,
  flags: '--constraint node.role==worker',
  pull: '200s',
  within: '3m',
  spared: 'manager1',
  seed: 3,
};

test.each(cases([partlyCached], sample(systems, caseCount(8))))(
  'the search finds what brute force finds: %j',
  inBothTiers,
  async (system) => {
    const { managers, workers, concurrent, replicas, spare, others, flags, pull, within, spared } = system;
    const workload = script(`lab cluster --managers ${managers} --workers ${workers}
lab image app:1 ${pull && `--pull ${pull}`}
${create} log --replicas ${others} ${flags} fluentd
${create} other --replicas ${others} ${flags} app:1
${create} web --replicas ${replicas} ${flags} app:1
lab property 'web.running >= ${Math.max(1, replicas - spare)} within ${within}'`);
    const seeds = seedsFrom(system.seed, 8);
    const targets = [
      ...seedsFrom(1, managers === 1 || spared === 'managers' ? 0 : managers).map((n) => `manager${n}`),
      ...seedsFrom(1, workers).map((n) => `worker${n}`),
    ].filter((name) => name !== spared);
    // An explicit `concurrent` may cost the quorum.
    const sets = [...setsOf(targets, 1), ...(concurrent > 1 ? setsOf(targets, 2) : [])];
    const runner = new CaseRunner({ workload });
    let violation: string | undefined;
    for (const each of seeds.flatMap((seed) => sets.map((set) => caseOfSteps(seed, [`crash ${set} for 4m`]))))
      if (violation === undefined && (await runner.run(each)).broken?.verdict === 'violated')
        violation = each.name;
    const outcomes = await casesOf({ workload }, { ...crashes, targets, concurrent }, seeds);
    expect(
      outcomes.some(({ passed }) => !passed),
      violation,
    ).toBe(violation !== undefined);
  },
);

const oneReplica = (workers: number, limit: number) => [
  `lab cluster --managers 1 --workers ${workers}`,
  `${create} web --constraint node.role==worker nginx`,
  `lab property 'web.running >= 1 within ${limit}ms'`,
];

async function shardFile(
  of: number,
  run: (shard: { number: number; of: number }) => Promise<{ out: string }>,
) {
  const outputs: string[] = [];
  for (let number = 1; number <= of; number++) outputs.push((await run({ number, of })).out);
  return write('shards.json', ...outputs);
}

const nearLimits = fc.record({
  workers: fc.integer({ min: 2, max: 3 }),
  limit: fc.integer({ min: 21_000, max: 22_200 }),
  seed: fc.integer({ min: 1, max: 1_000 }),
  shards: fc.integer({ min: 2, max: 5 }),
});

test.each([{ workers: 2, limit: 21_500, seed: 22, shards: 4 }, ...sample(nearLimits, caseCount(3))])(
  'a campaign has the verdict of its merged shards: %j',
  inFullRun,
  async ({ workers, limit, seed, shards }) => {
    const lines = oneReplica(workers, limit);
    const flags = { seeds: seedsFrom(seed, 20), targets: ['workers'], json: true };
    const file = await shardFile(shards, (shard) => campaign(lines, { ...flags, shard }));
    const merged = await captured(() => mergeCommand([file], { ...withSteps(), json: true }));
    expect(merged.code).toBe((await campaign(lines, flags)).code);
  },
);

test('the shards of a tolerance search repeat the near misses of the whole search', inFullRun, async () => {
  const lines = oneReplica(2, 26_000);
  const flags = { seeds: [1, 2, 3], spare: ['managers'], json: true };
  const file = await shardFile(6, (shard) => search(lines, { ...flags, shard }));
  const merged = await captured(() => toleranceMergeCommand([file], { ...withSteps(), json: true }));
  const whole = JSON.parse((await search(lines, flags)).out);
  expect(whole.files[0].search.closerLook.seeds).toBeGreaterThan(20);
  expect(JSON.parse(merged.out).files[0].search).toEqual(whole.files[0].search);
});

test('each run of a large tolerance search belongs to one shard, which overlaps few blocks', () => {
  const candidates = seedsFrom(1, 40).map((n) => `worker${n}`);
  const seeds = [{ seed: '1', start: 0, machines: candidates.map((name) => [name]) }];
  const blocks = blocksOf({ fault: 'crash', candidates, upTo: 3, seeds });
  const shares = [1, 2, 3, 4].map((number) => shareOf(blocks, { number, of: 4 }));
  const owned = shares.flatMap((share) => share.flat().flatMap((isOwn, i) => (isOwn ? i : [])));
  expect([owned.length, new Set(owned).size, blocks.length]).toEqual([10_700, 10_700, 11]);
  for (const share of shares) expect(share.filter((block) => block.includes(true)).length).toBeLessThan(6);
});

test("a script's own crash of the leader is not reported as injected", inFullRun, async () => {
  const lines = [
    'lab cluster --managers 3 --workers 1',
    `${create} web --replicas 4 nginx`,
    'lab crash manager1',
    'lab wait 1m',
  ];
  const { text } = await campaign(lines, { targets: ['worker1'], faultKinds: ['crash'] });
  expect(text).toMatch(/leader\s+was\s+hit\s+0\s+times/);
});

test('an error in a source of faults ends the run', async () => {
  const { broken } = await checkDefinition(
    { workload: script('true') },
    {
      seed: '1',
      *faults(_, { swarm }) {
        yield* sleepUntil(swarm.world.now + 1);
        throw new Error('a bug');
      },
    },
  );
  expect(broken?.found).toBe('a bug');
});

test(
  'the near miss of a set of machines is repeated, also with seeds outside the campaign',
  inFullRun,
  async () => {
    // About one seed in ten violates the property, and only if two machines crash.
    const lines = [
      'lab cluster --managers 5 --workers 0',
      'lab image store:1 --healthy-after 5s',
      'lab image shop:1 --needs store:5432',
      'docker network create -d overlay back',
      `${create} store --network back store:1`,
      `${create} mail --replicas 2 --network back nginx`,
      `${create} shop --replicas 2 --network back -p 8080:80 shop:1`,
      "lab property 'shop responds within 1m'",
    ];
    const { code } = await campaign(lines, { seeds: ['1', '2'], faultKinds: ['crash', 'cut'], json: true });
    expect(code).toBe(1);
  },
);

test('a violation with a seed outside the campaign is reported, also by a merge', inFullRun, async () => {
  const flags = { seeds: ['1001', '1002'], targets: ['workers'], faultKinds: ['crash'] } as const;
  const lines = oneReplica(2, 21_000);
  expect(await campaign(lines, flags)).toMatchObject({
    code: 1,
    text: expect.stringMatching(/--seed \d{1,3} /),
  });
  const file = await shardFile(2, (shard) => campaign(lines, { ...flags, shard, json: true }));
  expect((await captured(() => mergeCommand([file], { ...withSteps(), json: true }))).code).toBe(1);
});
