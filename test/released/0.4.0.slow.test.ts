// The files that release 0.4.0 wrote, and a program that was written against it.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { Project } from '../docs/project.ts';
import { needs } from '../support/installed.ts';

const folder = join(import.meta.dirname, '0.4.0');
const project = new Project();
cpSync(folder, project.folder, { recursive: true });
beforeEach(() => needs('posix'));
afterAll(() => project.remove());

const printing = (exitCode: number, text: RegExp) => ({ exitCode, output: expect.stringMatching(text) });

test('a session that was saved during a reboot and an update goes on', () => {
  const lines = 'sleep 300; docker service ls; docker node ls | grep -c Ready';
  expect(project.run(`echo '${lines}' | swarmlab shell --load rebooting.json.gz`)).toEqual(
    printing(0, /web +replicated +4\/4 +nginx:1\.28.*\n6\n$/s),
  );
});

test('the shards of a campaign have the same passed and failed seeds', () => {
  const summaries = [1, 2].map((n) =>
    JSON.parse(
      readFileSync(join(folder, `campaign-${n}.json`), 'utf8')
        .trim()
        .split('\n')
        .at(-1) ?? '',
    ),
  );
  const { output } = project.run('swarmlab check merge campaign-1.json campaign-2.json --json');
  expect(JSON.parse(output)).toMatchObject({
    passed: summaries[0].passed + summaries[1].passed,
    failed: summaries.flatMap(({ failed }) => failed).sort((a, b) => a - b),
  });
});

test('the shards of a search have their answer', () => {
  const { exitCode, output } = project.run(
    'swarmlab tolerance merge tolerance-1.json tolerance-2.json --json',
  );
  expect([exitCode, JSON.parse(output)]).toMatchObject([
    0,
    { minimalFailures: [['worker1']], complete: true },
  ]);
});

test('a baseline accepts its finding', () => {
  expect(project.run('swarmlab check shop.yml')).toEqual(printing(0, /accepted/));
});

test('the program works', () => {
  // Its search prints a caveat to stderr.
  expect(project.run('node program.mjs 2>/dev/null')).toEqual({ exitCode: 0, output: 'ok\n' });
});

test('schedules keep their names', () => {
  const faults = 'cut worker1 at 0s for 30s; one-way worker2 at 40s for 5s; restart worker3 at 50s';
  expect(project.run(`swarmlab run deploy.sh --faults '${faults}'`)).toEqual(
    printing(0, /deploy\.sh: passed/),
  );
});
