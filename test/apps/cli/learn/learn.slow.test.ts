// `swarmlab learn` as a process, with piped input.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, test } from 'vitest';
import { course } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { drawTest } from '../../../../src/tools/lessons/final-test.ts';
import { cli } from '../../../support/built.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { fence, lessonText } from '../../../tools/lessons/lessons.ts';
import { inProcess } from '../in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-learn-'));
afterAll(() => rmSync(folder, { recursive: true }));

function learn(args: readonly string[], lines: readonly string[] = [], env: Record<string, string> = {}) {
  return spawnSync(process.execPath, [cli, 'learn', ...args], {
    input: lines.map((line) => `${line}\n`).join(''),
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', XDG_STATE_HOME: folder, ...env },
  });
}

test(
  'a lesson is played to its end over a damaged progress file, and is then listed as done',
  inFullRun,
  () => {
    mkdirSync(join(folder, 'swarmlab'));
    writeFileSync(join(folder, 'swarmlab', 'progress.json'), '{"version": 1, "less');
    const lines = [
      'why',
      'hint',
      '',
      '',
      'docker swarm leave --force',
      'again',
      '',
      '',
      '3',
      '',
      '',
      'skip',
      '',
      'skip',
      '1',
      '',
    ];
    const { stdout, stderr, status } = learn(['first-service'], lines);
    expect([status, stderr]).toEqual([0, '']);
    const parts = [
      'Expected: `manager1` is a node of the swarm',
      'Hint: ',
      'Step 2 of 5',
      'Step 2 of 5',
      'prediction was wrong',
      'Goal:',
      'Takeaway: ',
      'What-if: ',
      'Complete',
    ];
    expect(stdout).toMatch(new RegExp(parts.join('.*'), 's'));
    expect(JSON.parse(readFileSync(join(folder, 'swarmlab', 'progress.json'), 'utf8'))).toEqual({
      swarmlab: 'progress',
      version: 1,
      lessons: { '01-first-service': { step: 1, done: true, tasks: { 5: 'skipped' } } },
    });
    expect(learn([], [], { LC_ALL: 'zh_CN.UTF-8' }).stdout).toContain('第一个服务 [已完成]');
  },
);

test('a lesson plays although the progress cannot be written', () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  const { stdout, status } = learn(['1', '--lang', 'zh', '--step', '3'], ['2', ''], { XDG_STATE_HOME: file });
  expect(stdout).toContain('预测正确');
  expect(status).toBe(0);
});

test('the check names the file and the line, and fails', async () => {
  const [good, bad] = [join(folder, 'good.md'), join(folder, 'bad.md')];
  writeFileSync(good, `\ufeff${lessonText(fence('sh', 'ls'))}`, 'utf16le');
  writeFileSync(bad, lessonText(fence('sh', 'false')));
  const { out, code } = await inProcess(['learn', '--check', good, bad, 'missing.md', '--seeds', '1..2']);
  expect(out).toContain('good.md: passed (2 seeds)');
  expect(out).toContain('bad.md:13: the command fails with exit code 1 (seed 1; 2 of 2 seeds fail)');
  expect(out).toContain('missing.md: there is no such lesson or file');
  expect(code).toBe(1);
});

test('an exercise hides its setup, and shows its cause and solution at the end', inFullRun, () => {
  const { stdout } = learn(
    ['e1', '--seed', '2'],
    ['lab story', 'docker node update --label-add disk=ssd worker3', ''],
  );
  const [before, after] = stdout.split('Repaired.');
  expect(before).not.toMatch(/sdd|mistyped|worker1/);
  expect(after).toMatch(/mistyped.*One solution:.*disk=ssd worker1.*learn e1 --seed 3/s);
});

test('the final test records each result, which is exported', inFullRun, () => {
  const env = { XDG_STATE_HOME: join(folder, 'test') };
  const drawn = drawTest(course(), '1');
  const { stdout } = learn(['test'], ['', 'hint', 'skip', ''], env);
  expect(stdout).toMatch(/1 of 10.*no more hints.*What happened.*2 of 10/s);
  const file = join(folder, 'export.json');
  expect(learn(['--export', file], [], env).status).toBe(0);
  const { items } = JSON.parse(readFileSync(file, 'utf8')).tests[0];
  expect(items[0]).toEqual({
    ...drawn.items[0],
    result: { isPassed: false, lessons: [Number.parseInt(items[0].name, 10)] },
  });
  expect(items.slice(1)).toEqual(drawn.items.slice(1));
  expect(learn(['--export', join(file, 'x')], [], env)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('cannot be written'),
  });
});

test('a whole final test ends with its score', inFullRun, () => {
  const { stdout } = learn(['test'], Array.from({ length: 10 }, () => ['skip', '']).flat());
  expect(stdout).toMatch(/10 of 10.*Score: 0 of 10.*Lessons to repeat:/s);
});

test('Enter restarts a step only once its goal can no longer become true', inFullRun, () => {
  const output = (args: string[], ...lines: string[]) =>
    learn(args, lines, { XDG_STATE_HOME: join(folder, 'dead-end') }).stdout.replace(/\s+/g, ' ');
  const open = output(['5', '--step', '2'], 'docker service rm db', '', '');
  expect(open).toMatch(/There is no service db.*Type `hint`/);
  expect(open).not.toContain('Press Enter to restart');
  expect(output(['7', '--step', '5'], 'docker service scale -d web=0', '', '', '')).toMatch(
    /That cannot be undone.*Press Enter to restart the step.*Step 5 of 6.*Step done/,
  );
});
