// Every failure gets a replay file of its own, in a folder that only the user can access.

import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { planOf } from '../../../src/apps/testing/generators.ts';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { withProperties } from '../../../src/lab/session/plan/with-properties.ts';
import { reportOf } from '../../../src/tools/campaign/report/plan-text.ts';
import { needs } from '../../support/installed.ts';

let temporary: string;
let usual: string;
beforeEach(() => {
  temporary = mkdtempSync(join(tmpdir(), "swarmlab's report "));
  usual = join(temporary, `swarmlab-${process.getuid?.()}`);
  vi.stubEnv('TMPDIR', temporary);
  needs('posix');
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(temporary, { recursive: true });
});

const plan = (seed: string) => planOf({ managers: 1 }, seed, ['docker service create --name web nginx']);
const neverTrue = (property: string) => ({ property, never: true, at: 0, found: '', subject: '' }) as const;
const report = (property: string, seed = '1') =>
  reportOf(withProperties(plan(seed), [property]), neverTrue(property), 'swarmlab run');

/** The argument of the printed command, as a shell reads it. */
function fileOf(text = ''): string {
  const [, , file = '', ...more] = splitCommandLine(text.split('\n').at(-1) ?? '');
  expect(more).toEqual([]);
  return file;
}

test('different failures have different files, even at the same time', async () => {
  const reports = await Promise.all([
    report('web.running >= 3'),
    report('web.running = 3'),
    report('web.running = 3', '2'),
  ]);
  const files = reports.map((text) => fileOf(text));
  expect(new Set(files).size).toBe(3);
  expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual([
    expect.stringMatching(/--seed 1\n.*'web\.running >= 3'/s),
    expect.stringMatching(/--seed 1\n.*'web\.running = 3'/s),
    expect.stringMatching(/--seed 2\n.*'web\.running = 3'/s),
  ]);
  expect(fileOf(await report('web.running = 3'))).toBe(files[1]);
  expect(readdirSync(usual)).toHaveLength(3);
  expect(statSync(usual).mode & 0o777).toBe(0o700);
});

test.each([
  ['a file', () => writeFileSync(usual, '')],
  ['a symbolic link', () => symlinkSync(temporary, usual)],
  [
    'open to everyone',
    () => {
      mkdirSync(usual);
      chmodSync(usual, 0o777);
    },
  ],
])('the usual folder is not used if it is %s', async (_, prepare) => {
  prepare();
  const folder = dirname(fileOf(await report('web.running = 3')));
  expect(folder.startsWith(`${usual}-`)).toBe(true);
  expect(statSync(folder).mode & 0o777).toBe(0o700);
  expect(dirname(fileOf(await report('web.running = 4')))).toBe(folder);
});

test('a folder that another user has made is not used', async () => {
  const taken = join(temporary, 'swarmlab-54321');
  mkdirSync(taken, { mode: 0o700 });
  vi.spyOn(process, 'getuid').mockReturnValue(54_321);
  expect(dirname(fileOf(await report('web.running = 3')))).toMatch(/swarmlab-54321-\w+$/);
  expect(readdirSync(taken)).toEqual([]);
});

test('the report is complete when no file can be written', async () => {
  writeFileSync(usual, '');
  vi.stubEnv('TMPDIR', usual);
  expect(await report('web.running = 3')).toMatch(
    /docker service create --name web nginx.*swarmlab run replay\.sh {2}# first save .*ENOTDIR/s,
  );
});

test('the last events have no glossary lines, which are for learners', async () => {
  const text = await report('web.running = 3');
  expect(text).toMatch(/^The last events.* scheduler /ms);
  expect(text).not.toContain('the leader component that');
});
