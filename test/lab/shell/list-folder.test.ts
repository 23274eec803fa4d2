// `ls` lists entries of a script's folder that the script cannot open.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../support/installed.ts';
import { runScript } from '../../support/run-script.ts';

test('ls -l lists a link that leaves the folder and a file over 64 MiB', async () => {
  needs('symlinks');
  const parent = mkdtempSync(join(tmpdir(), 'swarmlab-ls-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, 'project');
  mkdirSync(folder);
  writeFileSync(join(parent, 'other'), 'text');
  symlinkSync('../other', join(folder, 'out'));
  writeFileSync(join(folder, 'huge'), '');
  truncateSync(join(folder, 'huge'), 65 * 2 ** 20);
  writeFileSync(join(folder, '.script.sh'), 'ls -l && ls -lhS huge out');
  let all = '';
  const print = (text: string): void => {
    all += text;
  };
  const { exitCode } = await runScript(join(folder, '.script.sh'), { seed: '1', out: print, err: print });
  expect(all).toMatch(/^total \d+\n.* 68157440 .* huge\n.* out\n.* 65M .* huge\n.* out\n$/);
  expect(exitCode).toBe(0);
});
