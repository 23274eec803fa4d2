// Recording the file that `swarmlab play` starts from.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { recordFile } from '../../../../src/apps/cli/run/record-file.ts';
import { readPlan } from '../../../../src/lab/session/plan/read.ts';
import { captured } from '../captured.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-record-'));
afterAll(() => rmSync(folder, { recursive: true }));

const scenario = (body: string) =>
  `module.exports = { title: 't', cluster: { managers: 1, workers: 1 }, script(lab) {\n${body}\n} };`;

test.each([
  ['good.sh', 'echo hello; lab crash worker1', undefined],
  ['bad.sh', 'lab crash worker1; printf oops >&2; exit 3', /^oops\n.*bad\.sh: exit code 3\n$/],
  ['good.cjs', scenario("lab.crash('worker1');"), undefined],
  ['bad.cjs', scenario("lab.crash('worker1');\nthrow new Error('oops');"), /^.*bad\.cjs:3:\d+: .*oops\n$/],
])('%s is recorded, and only a failure is printed', async (name, content, message) => {
  const file = join(folder, name);
  writeFileSync(file, content);
  const { code, out, err } = await captured(async () => {
    const { text, hasFailed } = await recordFile(file);
    expect(readPlan(text).lines.map(({ type }) => type)).toContain('lab crash worker1');
    // The last chapter shows the failure, so the page needs no warning.
    expect(JSON.stringify(readPlan(text).narration).includes('oops')).toBe(hasFailed);
    return Number(hasFailed);
  });
  expect([code, out]).toEqual([message === undefined ? 0 : 1, '']);
  expect(err).toMatch(message ?? /^$/);
});
