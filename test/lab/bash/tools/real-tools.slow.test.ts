// Command lines of the forms found in Swarm scripts, run by the real tools of this machine and by ours. Each must give the same standard
// output and exit code, and write to standard error in both or in neither.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { has, isInstalled } from '../../../support/installed.ts';
import { runWith } from '../../shell/run.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const lines = readdirSync(new URL('lines', import.meta.url)).flatMap((file) =>
  read(`lines/${file}`).trimEnd().split('\n'),
);

/** What `--version` must print, and the Debian package. */
const required = {
  awk: ['GNU Awk', 'gawk'],
  column: ['util-linux', 'bsdextrautils'],
  diff: ['GNU', 'diffutils'],
  envsubst: ['GNU', 'gettext-base'],
  grep: ['GNU', 'grep'],
  jq: ['jq-1.', 'jq'],
  sed: ['GNU', 'sed'],
  sort: ['GNU', 'coreutils'],
  tar: ['GNU', 'tar'],
  xargs: ['GNU', 'findutils'],
} as const;

const missing = Object.entries(required)
  .filter(
    ([name, [version]]) => !spawnSync(name, ['--version'], { encoding: 'utf8' }).stdout?.includes(version),
  )
  .map(([, [, debianPackage]]) => debianPackage);
const hasTools = has('gnu') && isInstalled(missing.join(', '), missing.length === 0);

const separator = '-- end of a line --\n';
const script = [
  read('fixtures.sh'),
  'report() { echo "[exit code $?]"; [ -s stderr ] && echo "[wrote to stderr]"; echo "-- end of a line --"; }',
  ...lines.map((line, i) => `line=${i}; (${line}\n) 2> stderr; report`),
].join('\n');

function runReal(): string {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-tools-'));
  try {
    writeFileSync(join(cwd, 'script.sh'), script);
    const env = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8', TZ: 'UTC' };
    return spawnSync('bash', ['script.sh'], { cwd, env, encoding: 'utf8', input: '' }).stdout;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

describe.skipIf(!hasTools)('the same as the real tools', () => {
  let expected: readonly string[];
  let actual: readonly string[];

  beforeAll(async () => {
    expected = runReal().split(separator);
    actual = (await runWith(script)).all.split(separator);
    expect(expected).toHaveLength(lines.length + 1);
  });

  test.for(lines.map((line, i) => [line, i] as const))('%s', ([, i]) => {
    expect(actual[i]).toBe(expected[i]);
  });
});
