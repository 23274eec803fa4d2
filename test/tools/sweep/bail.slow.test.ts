// `--bail` stops at the first violation in the order of the plan, and nothing that it leaves out counts as shown.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { held, type RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { atFirstFailure, Sweep } from '../../../src/tools/sweep/sweep.ts';
import { inProcess, inProcessWith } from '../../apps/cli/in-process.ts';
import { libraryWith } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { temporaryFolder } from '../tolerance/files.ts';
import { countWork } from './count-work.ts';

const { tolerance } = libraryWith('odds');

const { folder, write } = temporaryFolder();
const swarmlab = (line: string) => inProcess(line.split(' '), folder);
const jsonLines = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

const script = (name: string, flags: string, limit = '2m') =>
  write(
    name,
    'lab cluster --managers 1 --workers 3 --label worker2:disk=ssd --label worker3:disk=ssd',
    `docker service create -q --name db ${flags} redis`,
    `lab property 'db.running >= 1 within ${limit}'`,
    "lab property 'db.running <= 2'",
  );
script('pinned.sh', '--constraint node.hostname==worker2');
const twoHosts = script('two.sh', '--constraint node.labels.disk==ssd');
const search = '--spare manager1 --seeds 1 --up-to 2 --bail --json';

test('the first failure in the order of the plan counts, whichever outcome arrives first', async () => {
  const outcome = (run: string, fails: boolean): RunOutcome => ({
    run,
    properties: [],
    workload: fails ? { verdict: 'violated', at: 0, cause: '' } : held,
  });
  const sweep = new Sweep(
    { runs: () => [...'abcde'], run: async (run) => outcome(run, false) },
    atFirstFailure,
  );
  const names = sweep.handOut();
  for (const _ of 'abcd') names.next();
  for (const run of 'cbad') sweep.add(outcome(run, run !== 'a'));
  await sweep.end();
  expect([sweep.outcomes.map(({ run }) => run), [...names], sweep.hasMore]).toEqual([['a', 'b'], [], false]);
});

test('a paused sweep continues with the next run of its list', () => {
  const sweep = new Sweep({ runs: () => 'abc', run: () => Promise.reject() });
  const names: string[] = [];
  for (const name of sweep.handOut()) sweep.isPaused = names.push(name) > 0;
  sweep.isPaused = false;
  expect([names, sweep.hasMore, [...sweep.handOut()], sweep.hasMore]).toEqual([
    ['a'],
    true,
    ['b', 'c'],
    false,
  ]);
});

test('a campaign plans no further seed, and each format says what was not tried', inFullRun, async () => {
  let lines: unknown[] = [];
  const { runs } = await countWork(async () => {
    const args = 'campaign pinned.sh --bail --json --junit a.xml --html a.html'.split(' ');
    lines = jsonLines((await inProcessWith('odds')(args, folder)).out);
  });
  // The baseline, the planner's run, the case, the timeline of the page, three for the outage, and for the odds
  // one to find each seed's placement and ten reruns.
  expect(runs).toBeLessThanOrEqual(4 + 3 + 11 + 10);
  expect(lines).toMatchObject([
    { seed: '1', passed: false, schedule: expect.stringContaining('crash worker2') },
    {
      passed: 0,
      failed: ['1'],
      verdict: 'violated',
      finished: false,
      notTried: { saved: 0, cases: true, seeds: { first: 1, last: 100 } },
      properties: [{ verdict: 'violated' }, { verdict: 'not tested' }],
    },
  ]);
  expect(lines.at(-1)).not.toHaveProperty('search');
  const notTried =
    /not tried.*further chosen faults and the random faults of seeds 1\.\.100, because --bail/is;
  for (const file of ['a.xml', 'a.html']) expect(readFileSync(join(folder, file), 'utf8')).toMatch(notTried);
  expect(readFileSync(join(folder, 'a.xml'), 'utf8')).toContain('tests="2" failures="1" skipped="1"');
  const { code, out } = await swarmlab('campaign pinned.sh --bail --verbose');
  expect([code, out.replace(/\s+/g, ' ')]).toEqual([1, expect.stringMatching(notTried)]);
});

test('a service on a machine that was not tried is not called independent of the targets', async () => {
  write(
    'both.sh',
    'lab cluster --managers 1 --workers 2',
    ...[1, 2].map(
      (n) => `docker service create -q --name db${n} --constraint node.hostname==worker${n} redis`,
    ),
  );
  const { out } = await swarmlab('tolerance both.sh --spare manager1 --seeds 1 --bail --json');
  expect(out).toContain('Not tried');
  expect(out).not.toContain('none of the chosen targets');
});

test('a campaign without a violation has the same results', async () => {
  const resultsOf = async (flag: string) => {
    const { out } = await swarmlab(
      `campaign two.sh --seeds 1..2 --fault-kinds crash --rounds 1 --json${flag}`,
    );
    return jsonLines(out).map((line) => ({ ...line, wallMilliseconds: 0 }));
  };
  const results = await resultsOf(' --bail');
  expect(results.at(-1)).toMatchObject({ verdict: 'held', finished: true });
  expect(results).toEqual(await resultsOf(''));
});

test.each([
  ['campaign', '--seeds 1..4 --bail --json'],
  ['tolerance', search],
])('a merge names the shard of a %s that has bailed', async (command, flags) => {
  const { code, out } = await swarmlab(`${command} pinned.sh ${flags} --shard 1/1`);
  write('shard.json', out);
  const merged = await swarmlab(`${command} merge shard.json --json`);
  expect([code, merged.code, merged.out + merged.err]).toEqual([
    1,
    1,
    expect.stringContaining('stopped at its first violation (--bail)'),
  ]);
});

test('a tolerance search claims nothing for other properties and later files', async () => {
  const { code, out } = await swarmlab(`tolerance pinned.sh two.sh ${search}`);
  const incomplete = { tolerates: 0, complete: false };
  expect([code, JSON.parse(out).files]).toMatchObject([
    1,
    [
      { minimalFailures: [['worker2']], properties: [incomplete, incomplete], search: { runs: 2 } },
      { ...incomplete, search: { runs: 0, hasBailed: true } },
    ],
  ]);
  expect(JSON.parse(out).files[0].notes[0]).toMatch(
    /^Not tried: runs of 4 sets \(worker3, worker1\+worker2, .*\), because --bail/,
  );
});

test('a set that has failed is not listed as untried, although it lacks its other seeds', async () => {
  const { out } = await swarmlab(`tolerance pinned.sh ${search.replace('--seeds 1', '--seeds 1..3')}`);
  const [{ minimalFailures, notes }] = JSON.parse(out).files;
  expect(minimalFailures).toEqual([['worker2']]);
  expect(notes[0]).toMatch(/^Not tried: /);
  expect(notes[0]).not.toMatch(/[( ]worker2[,)]/);
});

test('a set that is larger than --require does not stop the search', async () => {
  const { code, out } = await swarmlab(`tolerance two.sh ${search} --require 1`);
  expect([code, JSON.parse(out)]).toMatchObject([0, { tolerates: 1, complete: true }]);
});

test('a near miss that was not repeated shows no tolerance', inFullRun, async () => {
  const options = { bail: true, seeds: [1], upTo: 2, spare: ['manager1'] };
  const nearLimit = script('near.sh', '--constraint node.labels.disk==ssd', '25s');
  const reports = [await tolerance(twoHosts, options), await tolerance(nearLimit, options)];
  expect(reports.map(({ properties: [db] }) => db)).toMatchObject(
    [1, 0].map((tolerates) => ({ tolerates, minimalFailures: [['worker2', 'worker3']], complete: false })),
  );
});
