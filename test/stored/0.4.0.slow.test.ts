// The files that release 0.4.0 wrote, and a program that was written against it.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Project } from '../docs/project.ts';
import { needs } from '../support/installed.ts';
import { inFullRun } from '../support/tiers.ts';
import { filesOf } from './files.ts';

const { released, folder, shell, swarmlab, withPassword } = filesOf('0.4.0');

test('a session that was saved during a reboot and an update goes on', async () => {
  const lines = await shell(
    'rebooting.json',
    'sleep 300; docker service ls; docker node ls | grep -c Ready\n',
  );
  expect(lines.join('\n')).toMatch(/web +replicated +4\/4 +nginx:1\.28.*\n6\n$/s);
});

test('the shards of a campaign have the same passed and failed seeds', async () => {
  const summaries = [1, 2].map((n) =>
    JSON.parse(
      readFileSync(join(folder, `campaign-${n}.json`), 'utf8')
        .trim()
        .split('\n')
        .at(-1) ?? '',
    ),
  );
  const { out } = await swarmlab('check', 'merge', 'campaign-1.json', 'campaign-2.json', '--json');
  expect(JSON.parse(out)).toMatchObject({
    passed: summaries[0].passed + summaries[1].passed,
    failed: summaries.flatMap(({ failed }) => failed).sort((a, b) => a - b),
  });
});

test('the shards of a search have their answer', async () => {
  const { code, out } = await swarmlab(
    'tolerance',
    'merge',
    'tolerance-1.json',
    'tolerance-2.json',
    '--json',
  );
  expect([code, JSON.parse(out)]).toMatchObject([0, { minimalFailures: [['worker1']], complete: true }]);
});

test('a baseline accepts its finding', async () => {
  expect(await swarmlab('check', 'shop.yml')).toMatchObject({
    code: 0,
    out: expect.stringContaining('accepted'),
  });
});

test('the program works', inFullRun, ({ onTestFinished }) => {
  needs('posix');
  const project = new Project();
  onTestFinished(() => project.remove());
  cpSync(released, project.folder, { recursive: true });
  // Its search prints a caveat to stderr.
  expect(project.run('node program.mjs 2>/dev/null')).toEqual({ exitCode: 0, output: 'ok\n' });
});

test('schedules keep their names', async () => {
  const faults = 'cut worker1 at 0s for 30s; one-way worker2 at 40s for 5s; restart worker3 at 50s';
  const { code, out, err } = await swarmlab('run', withPassword('deploy.sh'), '--faults', faults);
  expect([code, out + err]).toEqual([0, expect.stringContaining('deploy.sh: passed')]);
});
