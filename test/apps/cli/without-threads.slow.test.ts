// The permission model of Node.js can forbid worker threads, one of which receives Ctrl-C.

import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { expect, test } from 'vitest';
import { cli } from '../../support/built.ts';
import { folderWith } from '../../tools/project/folders.ts';

test('a script runs without the right to start threads', () => {
  const model = process.allowedNodeEnvironmentFlags.has('--permission')
    ? '--permission'
    : '--experimental-permission';
  const flags = [model, '--allow-fs-read=*', '--allow-fs-write=*', '--allow-child-process'];
  const { status, stderr } = spawnSync(process.execPath, [...flags, cli, 'run', 'a.sh', '--seeds', '1..2'], {
    cwd: folderWith({ 'a.sh': 'lab cluster --managers 1 --workers 1\nlab expect has quorum' }),
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
});
