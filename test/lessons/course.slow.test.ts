// Plays every lesson of docs/lessons in both languages.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { course, readLesson } from '../../src/cli/lesson-files.ts';
import { playProblems } from '../../src/lessons/check.ts';
import { commandBlocks, questionOf } from '../../src/lessons/lesson.ts';
import { shapeProblems, translationProblem } from '../../src/lessons/lint.ts';
import { open } from './lessons.ts';

test('the lessons are numbered from 1, each number once', () => {
  const numbers = course().map(({ number }) => number);
  expect(numbers[0]).toBe(1);
  expect(new Set(numbers).size).toBe(numbers.length);
});

describe.each(course())('$name', ({ folder }) => {
  test.each(['en', 'zh'])(
    'plays in %s',
    async (language) => {
      const lesson = readLesson(join(folder, `${language}.md`));
      expect(lesson.language).toBe(language);
      expect(lesson.steps.filter((step) => questionOf(step) !== undefined)).toHaveLength(1);
      expect(translationProblem(lesson, readLesson(join(folder, 'en.md')), 'en.md')).toBeUndefined();
      const problems = [...shapeProblems(lesson), ...(await playProblems(lesson, ['1']))];
      expect(problems.filter(({ isWarning }) => !isWarning)).toEqual([]);
    },
    60_000,
  );

  test.each(['en', 'zh'])('names the moment that proves its answer in %s', (language) => {
    const step = readLesson(join(folder, `${language}.md`)).steps.find((each) => questionOf(each));
    const block = commandBlocks(step?.after ?? []).find(({ commands }) =>
      commands.some(({ text }) => text.startsWith('lab explain')),
    );
    expect(block?.expected?.length).toBeGreaterThan(0);
  });
});

const recreate = (name: string, options: string) =>
  `docker service rm ${name}; docker service create -d --name ${name} ${options}`;
const onWorker1 = '--constraint node.hostname==worker1';
const image = 'registry.example.com/app:latest';
const appConfig = '--config src=app_v1,target=/etc/app.conf';
const printConfig = "alpine sh -c 'cat /etc/app.conf; sleep infinity'";

test.each([
  [8, 1, recreate('web', `${onWorker1} -p 8080:80 nginx`)],
  [8, 4, recreate('web', `${onWorker1} -p published=8080,target=80,mode=host nginx`)],
  [9, 3, recreate('client', '--network shop --constraint node.role==manager alpine sleep infinity')],
  [
    11,
    2,
    `echo x | docker secret create db_password -; ${recreate('app', `${appConfig} --secret db_password ${printConfig}`)}`,
  ],
  [11, 3, 'echo color=green > app.conf; docker kill $(docker ps -q)'],
  [12, 3, recreate('app', `--mode global ${image}`)],
  [
    12,
    4,
    `sed -i s/=1/=2/ app/Dockerfile; docker build -t ${image} app; docker push ${image}; docker service update -d --env-add A=1 app`,
  ],
  [
    14,
    2,
    recreate(
      'web',
      "--replicas 2 -p 8080:80 --health-cmd 'wget -qO- localhost' --health-start-period 15s app:2",
    ),
  ],
  [
    16,
    5,
    'sed -i s/site_v1/site_v2/ shop.yml; docker service rm shop_web; docker stack deploy -d -c shop.yml shop',
  ],
])(
  'lesson %i, step %i ends after other commands than the suggested ones',
  async (number, step, commands) => {
    const folder = course().find((each) => each.number === number)?.folder ?? '';
    const lesson = readLesson(join(folder, 'en.md'));
    const { player, type } = await open(lesson, { step: step - 1 });
    await type(commands);
    expect(await player.wait(), player.unmet()?.expected.text).toBe(true);
    expect(player.state.grade?.right.length ?? 1).toBe(1);
  },
  60_000,
);
