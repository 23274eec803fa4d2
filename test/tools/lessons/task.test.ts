// Steps that the learner solves alone.

import { expect, test } from 'vitest';
import { playProblems } from '../../../src/tools/lessons/check.ts';
import { shapeProblems } from '../../../src/tools/lessons/lint.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { isTask } from '../../../src/tools/lessons/task.ts';
import { exerciseText, fence, lessonText, open } from './lessons.ts';

const firstStep = fence('sh', 'docker service scale -d web=2', 'lab wait converged web');
const solution = fence('sh solution', 'docker service scale -d web=3');
const goal = (flags: string) => fence(`sh ${flags}`, 'lab expect tasks web 3', 'lab expect converged web');
const withTask = (...parts: string[]) => parseLesson('a.md', lessonText(firstStep, '## Task', ...parts));
const messagesOf = async (...parts: string[]) =>
  (await playProblems(withTask(...parts), ['1'])).map(({ message }) => message);
const otherImage = 'docker service update -d --replicas 3 --image httpd web';

test('a task is a step with a hidden solution that is no repair', () => {
  const lesson = withTask(solution, goal('until'));
  expect([0, 1].map((step) => isTask(lesson, { step }))).toEqual([false, true]);
  const exercise = exerciseText.replace('## Repair', `$&\n${solution}`);
  expect(isTask(parseLesson('a.md', exercise), { step: 0 })).toBe(false);
});

test('the checklist follows the swarm', async () => {
  const { player, type } = await open(withTask(solution, goal('until guarded')), { step: 1 });
  expect(player.grader.checklist()).toEqual([false, true]);
  await type('docker service update -d --replicas 3 web');
  expect(await player.autoplay.wait()).toBe(true);
  expect(player.grader.checklist()).toEqual([true, true]);
  expect(player.state.tradeOffs).toBeUndefined();
});

test('a wrong solution is tried at its step, and only a guarded goal refuses another application', async () => {
  const wrong = fence('sh wrong', otherImage);
  expect(await messagesOf(solution, wrong, goal('until guarded'))).toEqual([]);
  expect(await messagesOf(solution, wrong, goal('until'))).toEqual([
    expect.stringMatching(/^the wrong repair counts/),
  ]);
});

test('the checker reports a task that is done by waiting', async () => {
  const start = fence('sh', 'docker service scale -d web=3');
  expect(
    await messagesOf(start, solution, fence('sh wrong', 'docker service rm web'), goal('until')),
  ).toEqual([expect.stringMatching(/^the task is done within 2m0s without a command/)]);
});

test('a closing task does not count among the six steps', () => {
  const steps = Array.from({ length: 5 }, () => '## More');
  const problems = (...last: string[]) => shapeProblems(parseLesson('a.md', lessonText(...steps, ...last)));
  expect(problems('## Task', solution, goal('until'))).toEqual([]);
  expect(problems('## More', '## Task', solution, goal('until'))).toHaveLength(1);
});

const tooFew = fence('sh wrong', 'docker service scale -d web=1');
const mistake = (...conditions: string[]) =>
  fence('sh mistake', ...conditions.map((each) => `${each} # Too few.`));

test('a mistake is told once the attempt has settled, and only if its condition holds', async () => {
  const { player, type } = await open(withTask(solution, mistake('lab expect tasks web 1'), goal('until')), {
    step: 1,
  });
  expect(player.goal.mistake()).toBeUndefined();
  await type('docker service scale -d web=1');
  expect(player.goal.mistake()).toBeUndefined();
  await player.autoplay.settle();
  expect(player.goal.mistake()?.comment).toBe('Too few.');
});

test.each([
  [[tooFew, mistake('lab expect tasks web 1')], []],
  [[tooFew, mistake('lab expect tasks web 9')], [/does not hold after the wrong attempt/]],
  [[tooFew, mistake('true')], [/also told to the solution/]],
  [
    [mistake('! lab expect tasks web 3'), tooFew, mistake('lab expect tasks web 1')],
    [/also told to the wrong attempt/],
  ],
])('the checker verifies who is told a mistake (%#)', async (parts, expected) => {
  expect(await messagesOf(solution, ...parts, goal('until'))).toEqual(
    expected.map((each) => expect.stringMatching(each)),
  );
});

test('a mistake needs a sentence', () => {
  expect(() => withTask(solution, fence('sh mistake', 'true'), goal('until'))).toThrow('needs a sentence');
});

test('the input of a hidden check is not printed', async () => {
  const { player } = await open(withTask(solution, fence('sh until', 'test "$(echo 2)" = 3 # Three run.')), {
    step: 1,
  });
  expect(player.goal.describedFailure()?.found).toBe('');
});
