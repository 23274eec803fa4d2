// sqlite3, xan and html-to-markdown, through the built command. Each call starts a process.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, test } from 'vitest';
import { root } from '../../support/builds.ts';
import { cli } from '../../support/built.ts';
import { inFullRun } from '../../support/tiers.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-optional-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** @returns what the script prints, without the line of its outcome */
function run(script: string, { TZ = 'UTC', command = cli } = {}): string {
  const file = join(folder, 'script.sh');
  writeFileSync(file, `exec 2>&1; lab cluster --managers 1 --workers 0 > /dev/null\n${script}`);
  const options = { encoding: 'utf8', env: { ...process.env, TZ } } as const;
  return spawnSync(process.execPath, [command, 'run', file], options).stdout;
}

test('the tools read files and input, write files, and leave other input to the loop', inFullRun, () => {
  const output = run(`echo left | { sqlite3 a.db 'create table t(x); insert into t values (1)'; cat; }
    echo "insert into t values ('ö'); select * from t;" | sqlite3 -header a.db
    sqlite3 a.db 'select * from u'; echo $?
    printf 'a,b\\n1,2\\n' > d.csv; xan split -S 1 -o out d.csv > /dev/null; xan count < out/d_001.csv
    echo '<h1>Hé</h1>' | html-to-markdown`);
  expect(output).toBe('left\nx\n1\nö\nError: no such table: u\n1\n1\n# Hé\n');
});

test('time and randomness come from the world', inFullRun, () => {
  const script = `sleep 1000; date '+%F %T|%F %T'
    sqlite3 :memory: "select datetime('now'), datetime('now', 'localtime'); select random(), hex(randomblob(8))"`;
  const first = run(script);
  const [expected, times, random] = first.split('\n');
  expect(times).toBe(expected);
  expect(random).toMatch(/^-?\d+\|\w{16}$/);
  expect(run(script, { TZ: 'Asia/Tokyo' })).toBe(first);
});

test('without just-bash, scripts and yq run, and the tools say how to install it', () => {
  const installed = join(folder, 'installed');
  cpSync(dirname(cli), join(installed, 'dist'), {
    recursive: true,
    filter: (path) => !path.endsWith('.d.ts'),
  });
  writeFileSync(join(installed, 'package.json'), '{"type": "module"}');
  mkdirSync(join(installed, 'node_modules'));
  for (const name of ['immer', 'seedrandom'])
    symlinkSync(join(root, 'node_modules', name), join(installed, 'node_modules', name), 'junction');
  expect(
    run('yq -n 1+1; sqlite3 :memory: "select 1"; echo $?', { command: join(installed, 'dist/cli.js') }),
  ).toBe('2\nsqlite3: needs an optional package; install it with: npm install just-bash\n127\n');
});
