// Plays every lesson of docs/lessons in both languages.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { playProblems } from '../../../src/tools/lessons/check.ts';
import { resultOf } from '../../../src/tools/lessons/final-test.ts';
import { commandBlocks, isExercise, plainText, questionOf } from '../../../src/tools/lessons/lesson.ts';
import { shapeProblems, translationProblem } from '../../../src/tools/lessons/lint.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { causesOf, hasVariants, variantOf } from '../../../src/tools/lessons/variant.ts';
import { cases, inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { open } from './lessons.ts';

const lessons = course().filter(({ isExercise }) => !isExercise);
const exercises = course().filter(({ isExercise }) => isExercise);

test('the lessons and the exercises are numbered from 1, each number once', () => {
  expect([lessons[0]?.id, exercises[0]?.id]).toEqual(['1', 'e1']);
  expect(new Set(course().map(({ id }) => id)).size).toBe(course().length);
});

test.each(['en', 'zh'] as const)('no goal is shown as a command that succeeds or fails in %s', (language) => {
  const goals = course()
    .map(({ folder }) => readLesson(join(folder, `${language}.md`)))
    .flatMap((lesson) => ['1', '2', '3'].flatMap((seed) => variantOf(lesson, seed).steps))
    .flatMap((step) => [step, ...step.whatIfs].flatMap(({ until }) => until));
  const texts = goals.map((expected) =>
    plainText(unmetText({ expected, found: '', isInvalid: false }, true, language).expected),
  );
  expect(texts.filter((text) => / (?:succeeds|fails)\.$|执行(?:成功|失败)。$/.test(text))).toEqual([]);
});

const read = (folder: string, language: string) => readLesson(join(folder, `${language}.md`));
const errorsOf = <Problem extends { readonly isWarning?: boolean }>(problems: readonly Problem[]) =>
  problems.filter(({ isWarning }) => !isWarning);

describe.each(tierItems(exercises))('$name', inBothTiers, ({ number, folder }) => {
  test('is broken at the start, and its solution repairs it', async () => {
    const lesson = read(folder, 'en');
    // Consecutive seeds take each cause in turn.
    const seeds = Array.from({ length: cases(1, causesOf(lesson).length) }, (_, i) => String(number + i));
    expect(errorsOf(await playProblems(lesson, seeds))).toEqual([]);
  });
});

describe.each(exercises)('$name', ({ name, folder }) => {
  const [en, zh] = [read(folder, 'en'), read(folder, 'zh')];

  test('has the form of an exercise, with two wrong repairs', () => {
    expect(errorsOf([...shapeProblems(en), ...shapeProblems(zh)])).toEqual([]);
    expect(causesOf(en).flatMap(({ wrongRepairs }) => wrongRepairs).length).toBeGreaterThanOrEqual(2);
  });

  // `playProblems` tries the wrong repairs of only one cause.
  test('names two wrong repairs, which do not count', inFullRun, async () => {
    for (const i of causesOf(en).keys()) {
      for (const repair of variantOf(en, String(i + 1)).steps[0]?.wrongRepairs ?? []) {
        const { player, type } = await open(en, undefined, String(i + 1));
        for (const { text } of repair.commands) await type(text);
        expect(player.goal.isReachedByWaiting(), `line ${repair.line}`).toBe(false);
      }
    }
  });

  test('has a translation, varies with the seed, and names the lessons to repeat', () => {
    expect([en.language, zh.language, isExercise(en), hasVariants(en)]).toEqual(['en', 'zh', true, true]);
    expect(translationProblem(zh, en, 'en.md')).toBeUndefined();
    const givenUp = {
      position: { step: 0 },
      phase: 'working',
      startedAt: 0,
      commandsRun: 0,
      hintsShown: 0,
      showsSolution: true,
    } as const;
    for (const lesson of [en, zh])
      for (const seed of ['1', '2', '3', '4', '5', '6'])
        expect(resultOf(name, variantOf(lesson, seed), givenUp)?.lessons.length).toBeGreaterThan(0);
  });
});

describe.each(tierItems(lessons))('$name', inBothTiers, ({ folder }) => {
  test.each(['en', 'zh'])('plays in %s', async (language) => {
    expect(errorsOf(await playProblems(read(folder, language), ['1']))).toEqual([]);
  });
});

describe.each(lessons)('$name', ({ folder }) => {
  test.each(['en', 'zh'])('has the form of a lesson in %s', (language) => {
    const lesson = readLesson(join(folder, `${language}.md`));
    expect(lesson.language).toBe(language);
    expect(lesson.steps.filter((step) => questionOf(step) !== undefined)).not.toHaveLength(0);
    expect(translationProblem(lesson, readLesson(join(folder, 'en.md')), 'en.md')).toBeUndefined();
    expect(errorsOf(shapeProblems(lesson))).toEqual([]);
  });

  test.each(['en', 'zh'])('names the moment that proves its answer in %s', (language) => {
    // Without a goal, the output of the step's own command is the answer.
    const { steps } = readLesson(join(folder, `${language}.md`));
    const step = steps.find((each) => questionOf(each) && each.until.length > 0);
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

const otherCommands: readonly (readonly [lesson: number, step: number, commands: string])[] = [
  [8, 1, recreate('web', `${onWorker1} -p 8080:80 nginx`)],
  [8, 4, recreate('web', `${onWorker1} -p published=8080,target=80,mode=host nginx`)],
  [9, 2, recreate('client', '--network shop --constraint node.role==manager alpine sleep infinity')],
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
];

test.each(tierItems(otherCommands))(
  'lesson %i, step %i ends after other commands than the suggested ones',
  inBothTiers,
  async (number, step, commands) => {
    const folder = lessons.find((each) => each.number === number)?.folder ?? '';
    const lesson = readLesson(join(folder, 'en.md'));
    const { player, type } = await open(lesson, { step: step - 1 });
    await type(commands);
    expect(await player.autoplay.wait(), player.grader.unmet()?.expected.text).toBe(true);
    expect(player.state.grade?.right.length ?? 1).toBe(1);
  },
);

const leader = "$(docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ {print $1}')";

const otherSolutions: readonly (readonly [lesson: number, commands: string])[] = [
  [1, 'docker service create -d --name api nginx:1.28; docker service scale -d api=3'],
  [5, 'lab node add worker5'],
  [
    7,
    'docker node update --availability active worker2; docker service update -d --update-order start-first --constraint-add node.hostname==worker2 web; lab wait 1m; docker node update --availability drain worker1',
  ],
  [
    2,
    'docker node demote worker2; lab wait 10s; docker node rm --force worker2; ssh worker2 docker swarm leave --force',
  ],
  [
    4,
    'docker service create -d --name report --mode replicated-job --replicas 4 --max-concurrent 1 alpine echo sent',
  ],
  [6, 'lab heal; lab wait 1m; docker service scale -d web=2; lab wait 10s; docker service scale -d web=4'],
  [
    10,
    `ssh worker2 'docker run --rm -v data:/data alpine sh -c "echo 3 apples > /data/orders"'; ${recreate('db', '--constraint node.hostname==worker2 --mount src=data,dst=/data alpine sleep infinity')}`,
  ],
  [
    11,
    'docker service update --secret-rm db_password app; docker secret rm db_password; printf plum | docker secret create db_password -; docker service update -d --secret-add db_password app',
  ],
  [
    12,
    `sed -i s/=2/=3/ app/Dockerfile; docker build -t ${image} app; docker push ${image}; docker service update -d --image ${image} app`,
  ],
  [14, 'docker service update -d --health-retries 20 --image app:5 web'],
  [15, 'docker service update -d --update-monitor 45s --update-parallelism 0 --image app:4 app'],
  [17, `ssh ${leader} systemctl stop docker; lab wait 1m; docker --context manager1 service scale -d web=5`],
  [
    22,
    `old=${leader}; lab isolate $old; echo a | docker --context $old config create banner - & lab wait 1m; lab heal`,
  ],
  [23, 'lab crash manager2; lab wait 1m; lab restart manager1; lab timeout manager3'],
];

test.each(tierItems(otherSolutions))(
  'the task of lesson %i accepts `%s`',
  inBothTiers,
  async (number, commands) => {
    const folder = lessons.find((each) => each.number === number)?.folder ?? '';
    const lesson = readLesson(join(folder, 'en.md'));
    const { player, type } = await open(lesson, { step: lesson.steps.length - 1 });
    await type(commands);
    expect(await player.autoplay.wait(), player.grader.unmet()?.expected.text).toBe(true);
  },
);
