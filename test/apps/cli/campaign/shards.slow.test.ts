// `swarmlab campaign` in child processes and in shards, and its errors for bad input.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli } from '../../../support/built.ts';
import { nodeFlags } from '../../../support/node-flags.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { inProcess } from '../in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-shards-'));
const shop = join(folder, 'shop.sh');
beforeAll(() => writeFileSync(shop, 'docker service create --name web --replicas 3 nginx\n'));
afterAll(() => rmSync(folder, { recursive: true }));

const campaign = (...args: readonly string[]) => inProcess(['campaign', ...args]);

const seedsOf = (out: string) =>
  out
    .split('\n')
    .filter((line) => line.startsWith('{"seed":'))
    .sort((a, b) => (a < b ? -1 : 1));

test('processes and shards give the results of a single run, and merge reports them', inFullRun, async () => {
  const args = [shop, '--property', 'web.running >= 3', '--seeds', '1..3', '--json'];
  const whole = await campaign(...args);
  expect(whole.code).toBe(1);
  const seeds = seedsOf(whole.out);
  expect(seeds).toHaveLength(3);
  const inProcesses = [...nodeFlags, cli, 'campaign', ...args, '--processes', '2'];
  expect(seedsOf(spawnSync(process.execPath, inProcesses, { encoding: 'utf8' }).stdout)).toEqual(seeds);
  const part = (await campaign(...args, '--shard', '2/3')).out;
  expect(seedsOf(part)).toEqual([seeds[1]]);
  const shards = join(folder, 'shards');
  mkdirSync(shards);
  writeFileSync(join(shards, 'all.json'), whole.out);
  writeFileSync(join(shards, 'again.json'), part);
  const junit = join(folder, 'results.xml');
  const merged = await campaign('merge', shards, '--junit', junit);
  expect(merged.code).toBe(1);
  expect(merged.out).toMatch(/web\.running >= 3: violated at /);
  expect(merged.out).toMatch(/\nFAILED .*: \d of 3 seeds/);
  expect(readFileSync(junit, 'utf8')).toContain('tests="3"');
});

describe('bad input gets a one-line error', () => {
  test.each([
    [['nowhere.json'], /^nowhere\.json: ENOENT|no such file/],
    [[shop, '--property', 'web'], /^--property: "web" is not a condition/],
    [[shop, '--shard', '3/2'], /Give a shard such as 3\/16\./],
    [['--for', 'soon'], /Give a time such as 30s, 10m or 2h\./],
    [['sim-scenarios/quorum-loss.ts'], /it has 4 scenarios: use a file that exports only one\n$/],
    [['merge', shop], /there is no result of `swarmlab campaign --json`/],
  ] as const)('%j', async (args, message) => {
    const { code, err, out } = await campaign(...args);
    expect([code, out]).toEqual([expect.any(Number), '']);
    expect(code).toBeGreaterThan(0);
    expect(err).toMatch(message);
  });
});
