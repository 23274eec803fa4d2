// `npm run test:changed -- [COMMIT] [--fast] [--list]`: runs the tests that the changes since a commit can affect.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { Command } from 'commander';
import { startVitest } from 'vitest/node';
import { root } from '../support/builds.ts';
import { affectedTests } from './affected.ts';

const command: Command = new Command('npm run test:changed --')
  .argument('[commit]', 'compare with the point where the branch left this commit', 'HEAD')
  .option('--fast', 'leave out the slow tests')
  .option('--list', 'print the test files, and run nothing')
  .parse();
const { fast, list } = command.opts<{ fast?: true; list?: true }>();

function git(...args: readonly string[]): string[] {
  const { stdout, stderr, status, error } = spawnSync('git', args, { encoding: 'utf8' });
  if (status !== 0) command.error(`cannot list the changes: ${error?.message ?? stderr.trim()}`);
  return stdout.split('\0').filter((name) => name !== '');
}

process.chdir(root);
const added = git('ls-files', '-z', '--others', '--exclude-standard');
const changed = git(
  'diff',
  '-z',
  '--name-only',
  '--no-renames',
  '--merge-base',
  command.args[0] ?? 'HEAD',
  '--',
);
const { tests, unused } = affectedTests([...changed, ...added], {
  files: [...git('ls-files', '-z'), ...added].filter(existsSync),
  read: (file) => readFileSync(file, 'utf8'),
});
const chosen = tests.filter((file) => !(fast && file.endsWith('.slow.test.ts')));

if (unused.length > 0) process.stderr.write(`Not tested, because no test names them: ${unused.join(', ')}\n`);
process.stderr.write(
  `Changed files: ${changed.length + added.length}. Affected test files: ${tests.length}` +
    `${fast ? `, of which ${tests.length - chosen.length} slow ones are left out` : ''}.\n`,
);
if (list) process.stdout.write(chosen.map((file) => `${file}\n`).join(''));
else if (chosen.length > 0) await startVitest('test', chosen, { root, reporters: ['minimal'] });
