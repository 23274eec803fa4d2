// `swarmlab check` as it is typed.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli } from '../built.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-check-'));
const shop = join(folder, 'shop.sh');
beforeAll(() => writeFileSync(shop, 'docker service create --name web --replicas 3 nginx\n'));
afterAll(() => rmSync(folder, { recursive: true }));

function check(...args: readonly string[]) {
  const options = { encoding: 'utf8' } as const;
  const found = spawnSync(process.execPath, [cli, 'check', ...args], options);
  return { code: found.status, out: found.stdout, err: found.stderr };
}

const seedsOf = (out: string) =>
  out
    .split('\n')
    .filter((line) => line.startsWith('{"seed":'))
    .sort((a, b) => (a < b ? -1 : 1));

test('workers and shards find what one run finds, and merge tells it', () => {
  const asked = [shop, '--promise', 'web.running >= 3', '--seeds', '1..3', '--json'];
  const whole = check(...asked);
  expect(whole.code).toBe(1);
  const seeds = seedsOf(whole.out);
  expect(seeds).toHaveLength(3);
  expect(seedsOf(check(...asked, '--workers', '2').out)).toEqual(seeds);
  const part = check(...asked, '--shard', '2/3').out;
  expect(seedsOf(part)).toEqual([seeds[1]]);
  const shards = join(folder, 'shards');
  mkdirSync(shards);
  writeFileSync(join(shards, 'all.json'), whole.out);
  writeFileSync(join(shards, 'again.json'), part);
  const junit = join(folder, 'results.xml');
  const merged = check('merge', shards, '--junit', junit);
  expect(merged.code).toBe(1);
  expect(merged.out).toMatch(/^seed \d: web\.running >= 3: violated at /);
  expect(merged.out).toMatch(/\n3 seeds: \d passed, \d failed \(/);
  expect(readFileSync(junit, 'utf8')).toContain('tests="3"');
});

describe('what cannot be checked is said in a sentence', () => {
  test.each([
    [['nowhere.json'], /^nowhere\.json: ENOENT|no such file/],
    [[shop, '--promise', 'web'], /^--property: "web" is not a condition/],
    [[shop, '--shard', '3/2'], /Give a part such as 3\/16\./],
    [['--for', 'soon'], /Give a time such as 30s, 10m or 2h\./],
    [['sim-scenarios/quorum-loss.ts'], /it has 4 scenarios: use a file that exports only one\n$/],
    [['merge', shop], /there is no result of `swarmlab check --json`/],
  ] as const)('%j', (args, said) => {
    const { code, err, out } = check(...args);
    expect([code, out]).toEqual([expect.any(Number), '']);
    expect(code).toBeGreaterThan(0);
    expect(err).toMatch(said);
  });
});

test('a stack file whose services are mistyped is refused as docker does', () => {
  const file = join(folder, 'typo.yml');
  writeFileSync(file, 'servces:\n  web: { image: nginx }\n');
  expect(check(file)).toMatchObject({
    code: 1,
    err: expect.stringContaining('Additional property servces is not allowed'),
  });
});
