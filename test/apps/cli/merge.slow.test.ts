// A campaign passes only if it is complete and has injected faults, whether it runs as one command or as
// merged shards.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { campaignCommand } from '../../../src/apps/cli/campaign/campaign.ts';
import type { CampaignFlags } from '../../../src/apps/cli/campaign/flags.ts';
import { mergeCommand } from '../../../src/apps/cli/campaign/merge.ts';
import { seedsText } from '../../../src/tools/sweep/shard.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { withSteps } from '../../support/report-steps.ts';
import { inFullRun } from '../../support/tiers.ts';
import { captured } from './captured.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-merge-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const web = 'docker service create --name web nginx';
const tiny = file('tiny.sh', `lab cluster --managers 1 --workers 1 --seed 7\n${web}\n`);

const campaign = (setup: string, flags: Partial<CampaignFlags> = {}) =>
  captured(() =>
    campaignCommand(setup, {
      seeds: ['1', '2', '3', '4'],
      processes: 1,
      rounds: 1,
      verbose: true,
      ...withSteps(),
      ...flags,
    }),
  );

const shard = async (number: number, flags: Partial<CampaignFlags> = {}) =>
  (await campaign(tiny, { shard: { number, of: 2 }, json: true, ...flags })).out;

/** Merges a folder that has these texts as 1.json, 2.json and so on. */
async function merge(...texts: readonly string[]) {
  const shards = mkdtempSync(join(folder, 'shards-'));
  for (const [i, text] of texts.entries()) writeFileSync(join(shards, `${i + 1}.json`), text);
  const junit = join(shards, 'results.xml');
  writeFileSync(junit, 'the report of an earlier merge');
  const { code, out, err } = await captured(() =>
    mergeCommand([shards], { ...withSteps(), verbose: true, junit }),
  );
  return { code, out, err: err.replaceAll(`${shards}/`, ''), junit: readFileSync(junit, 'utf8') };
}

const linesOf = (text: string) => text.split(/(?<=\n)/);
const firstLines = (text: string, count: number) => linesOf(text).slice(0, count).join('');
const interleaved = (one: string, other: string) =>
  linesOf(one)
    .map((line, i) => line + (linesOf(other)[i] ?? ''))
    .join('');

describe('merge', () => {
  let one: string;
  let two: string;
  beforeAll(async () => {
    [one, two] = [await shard(1), await shard(2)];
  });

  test.each<[string, () => string[]]>([
    ['a file each', () => [one, two]],
    ['one log', () => [`npm warn something\n${interleaved(one, two)}`.replaceAll('\n', '\r\n')]],
    ['a shard that ran twice', () => [one, two, two]],
    ['a shard that was cut off, and ran again', () => [one, two.slice(0, 50), two]],
    ['the same in one log', () => [two.slice(0, 50) + one + two]],
  ])('passes for %s', async (_, texts) => {
    const { code, out, err, junit } = await merge(...texts());
    expect([code, err]).toEqual([0, '']);
    expect(out).toMatch(
      /^4 seeds: 4 passed, 0 failed \(.*\nTried .*\n(?:Not tried: .*\n)+Seeds run: 1\.\.4\nFaults injected: [1-9]/m,
    );
    expect(junit).toContain('tests="4" failures="0"');
  });

  const missing = 'shard 2/2 is missing (no result for seeds 2, 4): run it again';
  const cut = 'shard 2/2 is unfinished (no result for seed 4): run it again';

  test.each<[string, () => string[], number, string[]]>([
    ['an absent file', () => [one], 2, [missing]],
    ['an empty file', () => [one, ''], 2, [missing, '2.json: there is no result of']],
    ['a cut after a line', () => [one, firstLines(two, 1)], 3, [cut, '2.json is unfinished']],
    ['a cut in a line', () => [one, `${firstLines(two, 1)}{"seed":"4","pa`], 3, [cut, '2.json: line 2 ']],
    ['no summary line', () => [one, firstLines(two, 2)], 4, ['shard 2/2 is unfinished (no summary line)']],
    ['a cut in the summary line', () => [one, two.slice(0, -9)], 4, ['shard 2/2 is unfinished']],
    ['a lost line', () => [one, two.replace(/^\{"seed":"4".*\n/m, '')], 3, [cut]],
    ['a cut in one log', () => [interleaved(one, firstLines(two, 1))], 3, [cut]],
    ['concatenated files', () => [two.slice(0, 50) + one], 2, [missing, '1.json: line 1 ']],
    ['no summary line at all', () => [firstLines(one, 2)], 2, ['1.json is unfinished', 'seeds 1, 3']],
    ['the same shard twice', () => [one, one], 2, [missing]],
  ])('prints what it has and fails for %s', async (_, texts, seeds, messages) => {
    const { code, out, err, junit } = await merge(...texts());
    expect(code).toBe(1);
    expect(out).toContain(`${seeds} seeds: ${seeds} passed, 0 failed, INCOMPLETE`);
    for (const message of messages) expect(err).toContain(message);
    expect(junit).toMatch(/failures="[1-9]"/);
  });

  test('fails for shards of different campaigns', async () => {
    const otherProperty = await merge(one, await shard(2, { property: ['eventually web.running = 1'] }));
    expect(otherProperty.code).toBe(1);
    expect(otherProperty.err).toMatch(/different campaigns \(\w+ in 1\.json; \w+ in 2\.json\)/);
    const otherSeeds = await merge(one, await shard(2, { seeds: ['1', '2'] }));
    expect([otherSeeds.code, otherSeeds.err]).toEqual([1, `${cut}\n`]);
  });

  test('fails without any result, in JUnit too', async () => {
    expect(await merge('', '')).toMatchObject({ code: 1, junit: expect.stringContaining('failures="2"') });
    const absent = await captured(() => mergeCommand([file('1.json', one + two), 'nowhere.json'], {}));
    expect(absent).toMatchObject({ code: 1, err: 'nowhere.json: there is no such file or folder\n' });
    expect(absent.out).toContain('4 passed');
  });

  test('needs every shard of a campaign that runs for a time', async () => {
    const [first, second] = [await shard(1, { for: 1 }), await shard(2, { for: 1 })];
    expect((await merge(first, second)).code).toBe(0);
    expect(await merge(first)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^shard 2\/2 is missing/),
    });
  });

  const stored = readFileSync(new URL('stored-shard.jsonl', import.meta.url), 'utf8');

  test('reads stored shards that have no ID of their campaign', async () => {
    const { code, out, err } = await merge(`${firstLines(stored, 2)}{"seeds":2}\n`);
    expect([code, out]).toEqual([0, expect.stringContaining('Faults injected: not recorded for 2 seeds')]);
    expect(err).toMatch(/^note: 1\.json is from an earlier release, [^\n]*\n$/);
    expect((await merge(firstLines(stored, 2))).err).toContain('1.json is unfinished');
  });

  test('reports the failures of such a shard', inFullRun, async () => {
    // Without a password the database never starts, and each replay waits until its time limit.
    const released = stored.replaceAll(' postgres"', ' -e POSTGRES_PASSWORD=example postgres"');
    const { code, out, err } = await merge(released);
    expect(code).toBe(1);
    expect(out).toMatch(/^seed 20: db keeps its data: .*\n12 seeds: 10 passed, 2 failed \(/ms);
    expect(out).toContain('Faults injected: not recorded for 12 seeds');
    expect(err).toMatch(/^note: 1\.json is from an earlier release, [^\n]*\n$/);
  });
});

describe('a campaign', () => {
  test('reports the seeds that ran and the faults that they injected', async () => {
    const lines = linesOf((await campaign(tiny, { seeds: ['3', '5'], json: true })).out);
    const [first, second, summary] = lines.map((line) => JSON.parse(line));
    expect([first.seed, second.seed]).toEqual(['3', '5']);
    expect(Math.min(first.faults.total, second.faults.total)).toBeGreaterThan(0);
    const total = [first, second, ...summary.cases].reduce((sum, { faults }) => sum + faults.total, 0);
    expect(summary).toMatchObject({ verdict: 'held', finished: true, faults: { total } });
    const { out } = await campaign(tiny, { seeds: ['3', '5'] });
    expect(out).toMatch(
      new RegExp(
        `Seeds run: 3, 5\nFaults injected: ${total} \\(.+\\); the leader was hit ${summary.faults.leader} times\n`,
      ),
    );
  });

  test('that injects no fault is not tested', async () => {
    const lines = [{ at: '0s', type: 'docker swarm leave --force' }];
    const setup = file(
      'no-swarm.json',
      JSON.stringify({ swarmlab: 'plan', cluster: { managers: 1 }, lines }),
    );
    // A drain needs a swarm.
    const flags = { seeds: ['11'], faultKinds: ['drain'], property: ['managers 0'] };
    const { code, out, err } = await campaign(setup, flags);
    expect([code, err]).toEqual([1, expect.stringContaining('not tested: no fault was injected')]);
    expect(out).toMatch(/^1 seed: 0 passed, 0 failed, 1 not tested .*Faults injected: none/ms);
    expect((await merge((await campaign(setup, { ...flags, json: true })).out)).code).toBe(1);
  });

  test('without seeds is not tested', async () => {
    const { code, err } = await campaign(tiny, { shard: { number: 5, of: 5 } });
    expect([code, err]).toEqual([1, expect.stringContaining('shard 5/5 has no seeds')]);
  });

  test('that is interrupted fails, and so does its merge', inFullRun, async () => {
    needs('posix');
    const args = [cli, 'campaign', tiny, '--seeds', '1..9999', '--json'];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
    let out = '';
    child.stdout.on('data', (bytes) => {
      out += bytes;
    });
    child.stdout.once('data', () => child.kill('SIGINT'));
    expect(await once(child, 'close')).toEqual([1, null]);
    expect(JSON.parse(linesOf(out).at(-1) ?? '')).toMatchObject({ verdict: 'not tested', finished: false });
    const { code, err } = await merge(out);
    expect([code, err]).toEqual([
      1,
      expect.stringMatching(/is unfinished \(no result for seeds \d+\.\.9999\)/),
    ]);
  });
});

test('seeds are listed as ranges, and a long list is cut', () => {
  expect(seedsText(['10', 'a', '9', '2', '11', '007'])).toBe('2, 9, a, 10..11, 007');
  const odd = Array.from({ length: 50 }, (_, i) => String(2 * i + 1));
  expect(seedsText(odd)).toBe('1, 3, 5, 7, 9, 11, 13, 15, 17, 19, ..., 99');
});
