// The example of docs/guides/programs.md, with real bash and the real docker client.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { cli } from '../../support/built.ts';
import { isInstalled } from '../../support/installed.ts';
import { nodeFlags } from '../../support/node-flags.ts';
import { inFullRun } from '../../support/tiers.ts';
import { unwrapped } from '../../tools/report/unwrapped.ts';

const page = readFileSync('docs/guides/programs.md', 'utf8');
const [setup = '', flawed = '', command = '', corrected = ''] = Array.from(
  page.matchAll(/^```\w+ test=\S+\n(.*?)^```$/gms),
  ([, code]) => code,
);
const hasDocker = isInstalled('the docker client', spawnSync('docker', ['--version']).status === 0);
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-programs-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function run(line: string, script: string) {
  writeFileSync(join(folder, 'setup.sh'), setup);
  writeFileSync(join(folder, 'deploy.sh'), script);
  const [, ...args] = splitCommandLine(line.trim());
  return spawnSync(process.execPath, [...nodeFlags, cli, ...args], { cwd: folder, encoding: 'utf8' });
}

test.runIf(hasDocker)(
  'the flawed script is caught, and the command in the report repeats that',
  inFullRun,
  () => {
    const claim = 'it reports success, but "image web nginx:1.28" is false';
    const { status, stdout } = run(command, flawed);
    expect(unwrapped(stdout)).toContain(`fails because of a fault: ${claim}`);
    expect(stdout).toMatch(/\n {2}output .* deployed\n/s);
    expect(status).toBe(1);
    const [replay = ''] = /swarmlab campaign .*--faults .*/.exec(stdout) ?? [];
    expect(unwrapped(run(replay, flawed).stdout)).toContain(claim);
  },
);

test.runIf(hasDocker)('the corrected script passes', inFullRun, () => {
  const { status, stdout } = run(command, corrected);
  expect(stdout).toMatch(/^\d\d runs: \d\d passed, 0 failed/m);
  expect(unwrapped(stdout)).toContain('it exits with 1, which is allowed');
  expect(status).toBe(0);
});
