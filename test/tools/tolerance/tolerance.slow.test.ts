// What a search says, for swarms whose answers follow from reasoning.

import { describe, expect, test } from 'vitest';
import { setsOf } from '../../../src/lab/base/subsets.ts';
import { toleranceText } from '../../../src/testing.ts';
import { Sweep } from '../../../src/tools/sweep/sweep.ts';
import { answerOf } from '../../../src/tools/tolerance/answer.ts';
import { prepareSearch } from '../../../src/tools/tolerance/prepare.ts';
import { EverySet } from '../../../src/tools/tolerance/search.ts';
import { groupSets } from '../../../src/tools/tolerance/set-groups.ts';
import { libraryWith, tolerance } from '../../support/brief-library.ts';
import { firstSeedWith } from '../../support/seeds.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { temporaryFolder } from './files.ts';

const { write } = temporaryFolder();

const small = 'lab cluster --managers 1 --workers 2';
const pinned =
  'docker service create -d --name db --constraint node.hostname==worker2 -e POSTGRES_PASSWORD=example postgres:17';
const web = 'docker service create -q --name web --constraint node.role==worker nginx:1.26';
const once = { seeds: ['1'], upTo: 1 };

test(
  'by default, the quorum and each long-running service are judged, once they are up',
  inFullRun,
  async () => {
    const file = write(
      'defaults.sh',
      small,
      'lab image postgres:17 --start 3m',
      'lab image migrate --exit 0 --after 1s',
      'docker service create -d --name once --restart-condition none migrate',
      'docker service create -d --name idle --replicas 0 nginx',
      pinned,
    );
    const report = await tolerance(file, once);
    expect(report.properties.map(({ property, minimalFailures }) => [property, minimalFailures])).toEqual([
      ['has quorum within 1m', [['manager1']]],
      ['db.running >= 1 within 2m', [['worker2']]],
      ['db keeps its data', [['worker2']]],
    ]);
    expect(report.properties[1]?.counterexamples[0]?.cause).toMatch(
      /^no container of db runs: .*no suitable node/,
    );
  },
);

test("the file's own properties count, but not those that have ended", async () => {
  const lines = [
    "lab property 'has quorum'",
    "lab property --end 'has quorum'",
    "lab property 'db.running >= 1'",
  ];
  const { properties, files } = await tolerance(write('own.sh', small, pinned, ...lines), once);
  expect(properties).toMatchObject([{ property: 'db.running >= 1', minimalFailures: [['worker2']] }]);
  expect(files[0]?.notes).toEqual([expect.stringContaining('"has quorum"')]);
});

test('an `eventually` property must come true while the machines stay lost', async () => {
  const report = await tolerance(write('a.sh', small, pinned), {
    ...once,
    properties: ['eventually db.running = 1 within 1m'],
  });
  expect(report.minimalFailures).toEqual([['worker2']]);
});

test.each(
  tierItems([
    ['db.running >= 2', 'violated', []],
    ['bd.running >= 1', 'not tested', []],
    ['db.running >= 1', 'not tested', ['sleep 20', 'docker service rm db']],
  ]),
)('%s, which is %s without faults, tolerates nothing', inBothTiers, async (property, verdict, more) => {
  const file = write('a.sh', small, pinned, ...more);
  const report = await tolerance(file, { ...once, properties: [property, 'has quorum'] });
  expect(report.tolerates).toBe(-1);
  expect(report.properties).toMatchObject([
    { tolerates: -1, counterexamples: [{ set: [], verdict }], sets: [] },
    { tolerates: 0, minimalFailures: [['manager1']] },
  ]);
  expect(toleranceText(report, { verbose: true })).toContain(`${verdict} even without a fault`);
});

test('a set that is survived with some seeds depends on placement', async () => {
  const file = write('a.sh', small, web);
  const { properties } = await tolerance(file, {
    properties: ['web.running >= 1'],
    upTo: 1,
    spare: ['manager1'],
    seeds: [...'12345678'],
  });
  expect(properties[0]?.counterexamples).toMatchObject([
    { set: ['worker1'], dependsOnPlacement: true },
    { set: ['worker2'], dependsOnPlacement: true },
  ]);
});

test('zones fail as a whole', async () => {
  const zones = ['manager1:zone=a', 'manager2:zone=a', 'manager3:zone=b', 'worker1:zone=c'];
  const file = write('a.sh', `lab cluster --managers 3 --workers 2 --label ${zones.join(' --label ')}`);
  const report = await tolerance(file, { seeds: ['1'], by: 'zone' });
  expect(report).toMatchObject({ tolerates: 0, minimalFailures: [['a']], complete: true });
  expect(report.files[0]).toMatchObject({
    search: { sets: { total: 7, tried: 4, skipped: 3 } },
    notes: ['Never failed, for lack of the label zone: worker2.'],
  });
});

test.each([
  ['isolate', [[['manager1'], ['manager2']], [], []]],
  ['drain', [[], [['worker2']], [['worker2']]]],
] as const)('%s', async (fault, expected) => {
  // A container goes on running on an isolated machine, and a drained manager goes on voting.
  // The database has no volume, so its data ends with its container.
  const { properties, complete } = await tolerance(
    write('a.sh', 'lab cluster --managers 2 --workers 2', pinned),
    { ...once, fault },
  );
  expect(properties.map(({ minimalFailures }) => minimalFailures)).toEqual(expected);
  expect(complete).toBe(true);
});

describe('after `lab faults begin`', () => {
  test('the moments are found at which one machine has the only replica', inFullRun, async () => {
    const file = write(
      'moments.sh',
      small,
      'docker service create -q --name web --replicas 2 --constraint node.role==worker nginx',
      'lab faults begin',
      'sleep 60',
      'docker node update --availability drain worker2',
      'sleep 20',
      'docker node update --availability active worker2',
    );
    const [answer] = (await tolerance(file, { ...once, properties: ['web.running >= 1'] })).properties;
    expect(answer?.minimalFailures).toEqual([['worker1']]);
    expect(answer?.moments?.map(({ after }) => after)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^Raft commits /),
        expect.stringMatching(/^web\.\d starts on worker1$/),
      ]),
    );
  });

  test('a fault may break a property only later', inFullRun, async () => {
    const file = write(
      'later.sh',
      small,
      web,
      'lab faults begin',
      'sleep 60',
      "lab property 'web.running >= 1'",
      'docker service update -d --label-add a=b web',
    );
    const report = await tolerance(file, { ...once });
    expect(report.properties[0]?.counterexamples).toMatchObject([
      { dependsOnMoment: true, dependsOnPlacement: false },
    ]);
    expect(toleranceText(report, { verbose: true })).toMatch(/worker\d breaks it at 1 of 1 moment: 1m/);
  });

  test('a command that waits for ever is abandoned, and assertions count', inFullRun, async () => {
    const file = write(
      'waits.sh',
      small,
      'lab faults begin',
      // Without the timeout, the command would be stopped as one that can never end.
      `timeout 23h ${pinned.replace('-d', '-q')}`,
      "lab expect 'db.running = 1'",
      "lab property 'has quorum'",
    );
    const report = await libraryWith('odds').tolerance(file, { ...once, momentSeeds: 0 });
    expect(report.properties).toMatchObject([
      { property: 'has quorum', tolerates: 0, complete: false },
      { property: 'the workload and its assertions succeed', minimalFailures: [['manager1'], ['worker2']] },
    ]);
    expect(report.properties[1]?.counterexamples[1]?.cause).toContain(
      'line 3 fails because of a fault: it still waits',
    );
    expect(report.properties[1]?.counterexamples[1]?.odds).toMatchObject({ failed: 10, seeds: 10 });
  });
});

test(
  'the answer claims nothing for runs that are missing, and ignores supersets that were run',
  inFullRun,
  async () => {
    const file = write('a.sh', 'lab cluster --managers 3 --workers 1');
    const prepared = await prepareSearch(file, { seeds: [1, 2] });
    const sweep = new Sweep(new EverySet(prepared));
    // All are handed out before the first outcome, as on a queue.
    for (const name of [...sweep.handOut()]) sweep.add(await sweep.strategy.run(name));
    const [{ plan }, { outcomes }] = [prepared, sweep];
    expect(outcomes).toHaveLength(40);
    expect((await tolerance(file, { seeds: ['1', '2'] })).files).toMatchObject([
      answerOf(plan, outcomes.toReversed()),
    ]);
    expect(answerOf(plan, [])).toMatchObject({ tolerates: 0, minimalFailures: [], complete: false });
    expect(answerOf(plan, outcomes.slice(1))).toMatchObject({ tolerates: 0, complete: false });
    const singles = answerOf(plan, outcomes.slice(0, 14));
    expect(singles).toMatchObject({ tolerates: 1, minimalFailures: [], complete: false });
    expect(toleranceText({ ...singles, files: [singles] }, { verbose: true })).toMatch(
      /^Incomplete: tried 4 of 14 sets.*\(more is not shown\)/ms,
    );
  },
);

test.each([
  [[...setsOf([...'abc'], 2)], ['any 2 of a, b, c']],
  [
    [
      ['a', 'b'],
      ['c', 'd'],
    ],
    ['a, b', 'c, d'],
  ],
  [
    [
      ['a', 'b'],
      ['a', 'c'],
    ],
    ['a and any 1 of b, c'],
  ],
  [
    [
      ['a', 'b', 'd'],
      ['a', 'c', 'd'],
      ['b', 'c', 'd'],
    ],
    ['d and any 2 of a, b, c'],
  ],
  [[['a'], ['c']], ['any 1 of a, c']],
])('%j are grouped as %j', (sets, texts) => {
  expect(groupSets(sets, [...'abcd']).map(({ text }) => text)).toEqual(texts);
});

test.each([
  [[small], { by: 'zone' }, 'no machine has the label zone'],
  [[small], { properties: ['sometimes has quorum'] }, 'no failure can break'],
  [[small], { maxRuns: 34 }, 'this needs up to 35 runs, and the limit is 34: lower --up-to'],
  [[small], { upTo: 0 }, 'upTo must be a whole number from 1'],
  [[small], { seeds: [] }, 'give at least one seed'],
  [[small], { name: 'shop' }, 'only a stack file or a project takes'],
  [[small, 'docker service crate', 'true'], {}, 'failed, and not because of a fault'],
  [[small, 'exit 3'], {}, 'fails even without faults'],
])('%j with %j is refused', async (lines, options, message) => {
  await expect(tolerance(write('a.sh', ...lines), options)).rejects.toThrow(message);
});

test('a search tries the slow side of joining an overlay, and says when only that breaks a limit', async () => {
  const file = write(
    'slow-join.sh',
    small,
    'docker network create -d overlay net',
    'docker service create -q --name edge --mode global --network net --constraint node.role==worker app:1',
    "lab property 'edge.running >= 2 within 20s'",
  );
  // The search forces the race only where a node has won it by itself.
  const report = await firstSeedWith(
    (seed) => tolerance(file, { fault: 'daemon-restart', seeds: [seed], upTo: 1, spare: ['manager1'] }),
    ({ properties }) =>
      properties.some(({ counterexamples }) =>
        counterexamples.some(({ faults }) => faults.includes('slow-joins at')),
      ),
  );
  expect(report.minimalFailures).toEqual([['worker1'], ['worker2']]);
  expect(toleranceText(report, { verbose: true })).toContain('only when a node waits 30s to join an overlay');
});
