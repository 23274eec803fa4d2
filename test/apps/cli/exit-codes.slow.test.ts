// The exit codes of `swarmlab shell`, as documented in docs/guides/shell.md.

import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { expect, test } from 'vitest';
import { cli } from '../../support/built.ts';

test.each([
  ['exit 3\n', [], 3, /^$/],
  ['false\n', [], 1, /^$/],
  [
    '',
    ['--load', 'nosuch.json'],
    1,
    /^warning: --managers does not apply with --load.*\n--load nosuch\.json: ENOENT: no such file or directory/s,
  ],
  [
    '',
    ['--save', 'nosuch/left.json'],
    1,
    /^--save nosuch\/left\.json: there is no folder nosuch to write to\n$/,
  ],
  ['', ['--speed', 'slow'], 2, /Give a number such as 1, 10 or 60, or max\./],
])('%j with %j: %i', (input, flags, status, complaint) => {
  const args = [cli, 'shell', '--managers', '1', '--workers', '0', ...flags];
  const ended = spawnSync(process.execPath, args, { input, encoding: 'utf8' });
  expect(ended).toMatchObject({ status, stdout: '' });
  expect(ended.stderr).toMatch(complaint);
});
