// What a learner reads about a step that is not done. The findings come from the real `lab expect`.

import { expect, test } from 'vitest';
import { goalText } from '../../../src/tools/lessons/goal-text.ts';
import { plainText } from '../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { fence, open } from './lessons.ts';

test.each([
  ['lab expect tasks web 2 worker1', 'web has 2 running tasks on worker1.'],
  ["lab expect 'web.running >= 1'", 'web has at least 1 running container.'],
  ['lab expect --not leader', 'This is no longer true: A manager is the leader.'],
  ["docker node ls | grep -q 'worker1 .*Down'", 'docker node ls prints a line that matches worker1 … Down.'],
  ['! grep -q cache: shop.yml', 'shop.yml has no line that matches cache:.'],
  ['test "$(docker ps -q | wc -l)" -ge 3', 'docker ps -q | wc -l prints at least 3.'],
  ['! curl -s lb', 'curl -s lb fails.'],
  ['lab expect tasks $name 2', 'lab expect tasks $name 2 succeeds.'],
  ['lab expect nonsense', 'lab expect nonsense succeeds.'],
  ['false && ls | grep -q a', 'false && ls | grep -q a succeeds.'],
])('the goal %s', (command, text) => {
  expect(plainText(goalText(command, 'en'))).toBe(text);
});

test('every finding is a sentence in the language of the lesson', async () => {
  const setup = ['lab cluster --managers 3 --workers 0', 'docker service create --name web nginx'];
  const { player, type } = await open(parseLesson('a.md', `# A\n${fence('sh', ...setup)}\n## B\n`));
  const found = (condition: string): string[] => {
    const expected = { line: 1, text: `lab expect ${condition}` };
    player.sandbox.refresh();
    const result = player.sandbox.condition(expected.text);
    const unmet = { ...result, expected, found: result.error };
    return (['en', 'zh'] as const).map((language) => unmetText(unmet, true, language).found.text);
  };
  const expectTranslated = (...conditions: string[]): void => {
    for (const condition of conditions) {
      const [english = '', chinese = ''] = found(condition);
      expect(english).toMatch(/^(?!lab expect|No output).*\.$/);
      expect(chinese).toMatch(/^(?!.*[a-z] [a-z]).*。$/);
    }
  };

  expect(found('tasks wbe 1')).toEqual([
    'There is no service wbe; the closest name is web.',
    '没有名为 wbe 的服务，只有名称相近的 web。',
  ]);
  expectTranslated('tasks database 1', 'node manager4 ready', 'node database ready', 'node manager1 down');
  expectTranslated('tasks web 2', 'tasks web 2 manager1', "'web.running = 2'", 'web responds', 'managers 1');
  expectTranslated('update web paused', 'failed web', 'image web redis', 'leader manager2');
  expectTranslated('--not has quorum', '--not converged web', '--not converged');
  await type('docker service update -d --image nginx:1.28 web; lab wait update web updating');
  expectTranslated('update web paused', 'converged web', 'converged');
  await type('lab isolate manager1');
  expectTranslated('has quorum');
  await type('lab crash manager1 manager2');
  expectTranslated('has quorum', 'leader');
  await type('lab crash manager3');
  expectTranslated('tasks web 1');
});
