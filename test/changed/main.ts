// `npm run test:changed -- [COMMIT] [--fast] [--list]`: runs the tests that the changes since a commit can affect,
// and stops at the first failure.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { Command } from 'commander';
import { startVitest } from 'vitest/node';
import { root } from '../support/builds.ts';
import { affectedTests } from './affected.ts';
import { isSlow, stagesOf } from './stages.ts';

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
// A catalogue, such as the lessons, adds its changed items to those of the gate (test/support/tiers.ts).
process.env.CHANGED_FILES = [...changed, ...added].join('\n');
const chosen = tests.filter((file) => !(fast && isSlow(file)));

if (unused.length > 0) process.stderr.write(`Not tested, because no test names them: ${unused.join(', ')}\n`);
process.stderr.write(
  `Changed files: ${changed.length + added.length}. Affected test files: ${tests.length}` +
    `${fast ? `, of which ${tests.length - chosen.length} slow ones are left out` : ''}.\n`,
);
for (const stage of stagesOf([...changed, ...added], chosen)) {
  if (list) process.stdout.write(stage.tests.map((file) => `${file}\n`).join(''));
  else {
    process.stderr.write(`${stage.name}: ${stage.tests.length} of ${chosen.length} files\n`);
    await startVitest('test', [...stage.tests], { root, reporters: ['minimal'], bail: 1 });
    // Vitest has set it if a test has failed.
    if (process.exitCode) break;
  }
}
