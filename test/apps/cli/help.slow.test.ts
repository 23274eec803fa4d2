// `swarmlab --help`, and the old forms that it hides. check/check.slow.test.ts runs `check` as a campaign.

import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inProcess } from './in-process.ts';

const swarmlab = (...args: readonly string[]) => inProcess(args);

/** This page has the help of every command, and test/docs/cli-page.slow.test.ts keeps it current. */
const page = readFileSync('docs/reference/cli.md', 'utf8');
const helpOf = (...words: readonly string[]): string =>
  page.split(`## ${['swarmlab', ...words].join(' ')}\n\n\`\`\`text\n`)[1]?.split('```')[0] ?? '';
const flagsIn = (help: string): string[] => help.match(/(?<=^ {2}(?:-\w, )?)--[\w-]+/gm) ?? [];

test('the commands are grouped by use, each with one line and an example, in 80 columns', () => {
  const help = helpOf();
  const groups = [...help.matchAll(/^(\S.*:)\n((?: {2}([a-z-]+) +\S.*\n +\$ swarmlab \3.*\n)+)\n/gm)];
  expect(groups.map(([, use, entries = '']) => [use, entries.match(/(?<=^ {2})\S+/gm)])).toEqual([
    ['Run a scenario:', ['run']],
    ['Learn how a swarm behaves:', ['learn', 'play', 'shell']],
    ['Test failure tolerance:', ['check', 'tolerance', 'campaign']],
    ['Test your own tool:', ['serve']],
    ['Other commands:', ['worker', 'self-test']],
  ]);
  expect(help.split('\n').filter((line) => line.length > 80)).toEqual([]);

  const paths = help.match(/(?:docs|sim-scenarios)\/\S+/g) ?? [];
  expect(paths).toContain('docs/README.md');
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);

  for (const [example, command = ''] of help.matchAll(/\$ swarmlab (\S+).*/g)) {
    const own = helpOf(command);
    expect(own).toContain(example);
    expect(flagsIn(own)).toEqual(expect.arrayContaining(example.match(/--[\w-]+/g) ?? []));
    // A visitor meets `--workers` only where it counts nodes.
    expect([command, own.includes('--workers')]).toEqual([command, ['shell', 'serve'].includes(command)]);
  }
});

test('the help of check has only the stack check, and that of merge the flags that it takes', () => {
  const help = helpOf('check');
  expect(help).not.toMatch(/campaign|self-test|merge </);
  expect(flagsIn(help).join(' ')).toBe(
    '--diff --show --env-file --swarm --verbose --html --help --compose-file --name --engine --survive --property --fail-on --write-baseline --json --markdown --junit --sarif --annotations --fixed --play --playground --port --no-open',
  );
  expect(flagsIn(helpOf('tolerance', 'merge')).join(' ')).toBe(
    '--require --verbose --html --help --json --playground --strict --fail-on',
  );
});

test.each(['run', 'check', 'tolerance', 'campaign'])('%s shows a few common flags first', (command) => {
  const [common = [], ...groups] = helpOf(command)
    .split('\n\n')
    .map(flagsIn)
    .filter(({ length }) => length > 0);
  expect(common).toContain('--verbose');
  expect(common.length).toBeLessThanOrEqual(command === 'run' ? 8 : 7);
  expect(groups.length).toBeGreaterThan(2);
});

test('`run --help` has only the common flags, and names the flag that shows all', async () => {
  expect(flagsIn((await swarmlab('run', '--help')).out).join(' ')).toBe(
    '--seed --seeds --faults --property --verbose --quiet --help-all --help',
  );
  expect(await swarmlab('run', '--help-all')).toMatchObject({ code: 0, out: helpOf('run') });
});

test('`help COMMAND` prints the help of a command', async () => {
  expect((await swarmlab('help', 'shell')).out).toBe(helpOf('shell'));
});

test('--processes counts the processes of a sweep', async () => {
  const { code, err } = await swarmlab('self-test', '--processes', '2', '--queue', 'unused');
  expect([code, err]).toEqual([2, expect.stringContaining("cannot be used with option '--processes")]);
  expect((await swarmlab('worker', '--processes', '0')).err).toMatch(/from 1 to 256/);
});
