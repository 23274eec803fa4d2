// `swarmlab learn` as a process, with piped input.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, test } from 'vitest';
import { cli } from '../built.ts';
import { fence, lessonText } from '../lessons/lessons.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-learn-'));
afterAll(() => rmSync(folder, { recursive: true }));

function learn(args: readonly string[], lines: readonly string[] = [], env: Record<string, string> = {}) {
  return spawnSync(process.execPath, [cli, 'learn', ...args], {
    input: lines.map((line) => `${line}\n`).join(''),
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', XDG_STATE_HOME: folder, ...env },
  });
}

test('a lesson is played to its end over a damaged progress file, and is then listed as done', () => {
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
    '1',
    '',
  ];
  const { stdout, stderr, status } = learn(['first-service'], lines);
  expect([status, stderr]).toEqual([0, '']);
  const parts = [
    'Expected: `manager1` is a node of the swarm',
    'Hint: ',
    'Step 2 of 4',
    'Step 2 of 4',
    'prediction was wrong',
    'decisive moment',
    'Takeaway: ',
    'What-if: ',
    'Complete',
  ];
  expect(stdout).toMatch(new RegExp(parts.join('.*'), 's'));
  expect(JSON.parse(readFileSync(join(folder, 'swarmlab', 'progress.json'), 'utf8'))).toEqual({
    swarmlab: 'progress',
    version: 1,
    lessons: { '01-first-service': { step: 1, done: true } },
  });
  expect(learn([], [], { LC_ALL: 'zh_CN.UTF-8' }).stdout).toContain('第一个服务 [已完成]');
}, 60_000);

test('a lesson plays although the progress cannot be written', () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  const { stdout, status } = learn(['1', '--lang', 'zh', '--step', '3'], ['2', ''], { XDG_STATE_HOME: file });
  expect(stdout).toContain('预测正确');
  expect(status).toBe(0);
}, 60_000);

test('the check names the file and the line, and fails', () => {
  const [good, bad] = [join(folder, 'good.md'), join(folder, 'bad.md')];
  writeFileSync(good, `\ufeff${lessonText(fence('sh', 'ls'))}`, 'utf16le');
  writeFileSync(bad, lessonText(fence('sh', 'false')));
  const { stdout, status } = learn(['--check', good, bad, 'missing.md', '--seeds', '1..2']);
  expect(stdout).toContain('good.md: passed (2 seeds)');
  expect(stdout).toContain('bad.md:13: the command fails with exit code 1 (seed 1; 2 of 2 seeds fail)');
  expect(stdout).toContain('missing.md: there is no such lesson or file');
  expect(status).toBe(1);
}, 60_000);
