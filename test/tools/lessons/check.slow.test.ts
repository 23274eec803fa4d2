import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playProblems } from '../../../src/tools/lessons/check.ts';
import { needsOwnRun, shapeProblems, translationProblem } from '../../../src/tools/lessons/lint.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { inFullRun } from '../../support/tiers.ts';
import { fence, lessonText } from './lessons.ts';

async function check(text: string, seeds = ['1']): Promise<string[]> {
  const lesson = parseLesson('a.md', text);
  const problems = [...shapeProblems(lesson), ...(await playProblems(lesson, seeds))];
  return problems.map(({ line, message, isWarning }) => `${line}: ${isWarning ? 'warning: ' : ''}${message}`);
}

const scale = fence('sh', 'docker service scale -d web=2');
const until = (...lines: string[]) => fence('sh until', ...lines);
const choices = (...commands: string[]) => `${commands.map((each) => `- [ ] A. \`${each}\``).join('\n')}\n`;

test('the examples of the manual pass', inFullRun, async () => {
  const pages = ['docs/guides/writing-lessons.md', 'docs/reference/lessons.md'];
  const manual = pages.map((page) => readFileSync(page, 'utf8')).join('\n');
  const examples = [...manual.matchAll(/`````markdown \S+\n(.*?)`````/gs)];
  expect(examples).toHaveLength(2);
  for (const [, example = ''] of examples) expect(await check(example, ['1', '2'])).toEqual([]);
});

test.each([
  [[scale, until('true', 'lab expect tasks web 3')], /^17: the step is unreachable: .*count 2/],
  [[scale, until('lab expect tasks web 1')], /^16: the step is done before it starts/],
  [[fence('sh', 'touch a'), scale, until('test -f a')], /^15: the step is done before these commands run/],
  [[scale, until('docker service rm web')], /^16: invalid condition: a condition must be read-only/],
  [[scale, until('dokcer ps')], /^16: invalid condition: .*command not found/],
  [[choices('false', 'false'), scale], /^12: no choice is right/],
  [[choices('true', 'false', 'true'), scale], /^12: more than one choice is right: 1 and 3/],
  [[choices('true', 'lab expect taks web 2'), scale], /^13: invalid condition/],
  [[choices('true', 'tset 1'), scale], /^13: invalid condition/],
  [
    [fence('sh', 'ls', 'docker service rm api', 'ls')],
    /^14: the command fails with exit code 1: .*not found/,
  ],
  [[fence('sh', 'test 1 = 2')], /^13: the command fails with exit code 1/],
  [[fence('sh', 'docker service rm api', 'echo a'), fence('text', 'a b')], /^13: the command fails/],
  [[fence('sh', 'docker service logs -f web')], /^13: the command waits for input, or does not end/],
  [
    [fence('sh', 'docker service ls'), fence('text', 'web ... 1/1', 'web ... 2/2')],
    /^17: `web ... 2\/2` is not in the output/,
  ],
  [[scale, '<!--', 'true', 'false', '-->'], /^17: the proof fails/],
  [[scale, '', '### What if', until('false')], /^18: the step has no commands.*add an `sh solution` block/],
  [[scale, '', 'It takes 47 seconds, as in lesson 9.'], /^16: warning: the number 47/],
  [[fence('subject', 'service web', 'volume data'), scale], /^11: the subject `volume data` exists neither/],
  [['**任务（task）**是'], /^12: warning: `\*\*` is shown as text/],
  [Array.from({ length: 6 }, () => '## More'), /^17: a lesson has at most 6 steps/],
])('%#: %j is reported', async (parts, problem) => {
  expect(await check(lessonText(...parts))).toEqual([expect.stringMatching(problem)]);
});

test('a failing setup, a missing introduction and a missing takeaway are reported', async () => {
  expect(await check(`# A\n${fence('sh', 'true', 'lab crash worker9')}\n## B`)).toEqual([
    expect.stringMatching(/^2: the lesson needs an introduction/),
    expect.stringMatching(/^6: the lesson has no takeaway/),
    expect.stringMatching(/^4: the command fails .*worker9/),
  ]);
});

test('an answer that depends on the seed is reported', async () => {
  const text = lessonText(fence('sh', 'seed=$(lab seed)'), choices('test $seed = 1', 'test $seed != 1'));
  expect(await check(text, ['1', '2', '3'])).toEqual([
    '15: choice 2 is right, but with seed 1 it is choice 1 (seed 2; 2 of 3 seeds fail)',
  ]);
});

test('a command may fail if the lesson shows its error', async () => {
  expect(
    await check(lessonText(fence('sh', 'docker service rm api'), fence('text', 'api not found'))),
  ).toEqual([]);
});

test('a proof changes only its copy of the world, and passes variables to later proofs', async () => {
  const parts = ['<!--', 'id=$(docker service ps -q web)', 'docker service rm web', '-->', scale];
  expect(
    await check(lessonText(...parts, '<!-- test -n "$id" && docker service ps -q web | grep -q "$id" -->')),
  ).toEqual([]);
});

test('a translation may differ only in its text and in the output of lab explain', () => {
  const text = lessonText(
    scale,
    fence('text', 'scaled'),
    fence('sh', 'lab explain web'),
    fence('text', 'runs'),
  );
  const problem = (from: string, to: string) =>
    translationProblem(parseLesson('zh.md', text.replace(from, to)), parseLesson('en.md', text), 'en.md');
  expect(problem('Introduction.', '简介。\n\n第二段。')).toBeUndefined();
  expect(problem('runs', '运行')).toBeUndefined();
  expect(needsOwnRun(parseLesson('zh.md', text))).toBe(true);
  expect(needsOwnRun(parseLesson('zh.md', lessonText(scale)))).toBe(false);
  expect(problem('web=2', 'web=3')).toEqual({
    line: 13,
    message:
      'the translation has the command `docker service scale -d web=3`, but en.md:13 has the command `docker service scale -d web=2`',
  });
  expect(problem('scaled', '扩容')?.line).toBe(16);
  expect(problem('## Step', '## Step\n> [!TIP]\n> A.\n')?.message).toContain('a step with 1 hint');
  expect(problem('Title', 'Raft')?.message).toContain('"Raft"');
});
