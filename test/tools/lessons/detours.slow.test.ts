// What the lessons of the course do when the learner mistypes a command, or breaks something on the way.

import { expect, test } from 'vitest';
import { findInCourse, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import { playProblems } from '../../../src/tools/lessons/check.ts';
import { differenceText } from '../../../src/tools/lessons/difference-text.ts';
import { plainText, solutionOf } from '../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { reasonText } from '../../../src/tools/lessons/reason.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { fence, lessonText, open } from './lessons.ts';

const lessonOf = (id: string) => readLesson(`${findInCourse(id)?.folder}/en.md`);
const openStep = (id: string, step: number) => open(lessonOf(id), { step: step - 1 });
const spread =
  'docker service create -d --name web --replicas 12 --constraint node.role==worker --placement-pref';

test.each(
  tierItems([
    ['5', 3, 2, `${spread} spread=rack nginx`, 'with spread=rack instead of spread=node.labels.rack'],
    [
      '15',
      2,
      0,
      'docker service update -d --update-failure-action rollback --image app:2 app',
      'You added --update-failure-action rollback',
    ],
    [
      '4',
      2,
      2,
      'docker service ls\ndocker service rm agent\nlab node add worker2',
      'You also ran docker service rm agent.',
    ],
  ] as const),
)(
  'lesson %s.%i does not grade another experiment',
  inBothTiers,
  async (id, step, choice, commands, difference) => {
    const { player, type } = await openStep(id, step);
    player.answer(choice);
    for (const command of commands.split('\n')) await type(command);
    await player.autoplay.wait();
    const { phase, grade } = player.state;
    expect([phase, grade?.isCorrect, player.nextBlock]).toEqual(['differs', undefined, undefined]);
    expect(differenceText(player.section, player.commands.ownCommands, 'en').map(plainText)).toEqual([
      expect.stringContaining(difference),
    ]);
  },
);

test('the same experiment in other words is graded', async () => {
  const { player, type } = await openStep('15', 2);
  player.answer(1);
  await type('docker service update app --image=app:2 --detach');
  await player.autoplay.wait();
  expect(player.state).toMatchObject({ phase: 'showing', grade: { right: [0], isCorrect: false } });
});

test.each(
  tierItems([
    ['15', 2, 'lab expect update app paused'],
    ['2', 3, "docker node ls | grep -q 'worker1 .*Ready'"],
    ['17', 2, 'lab expect has quorum'],
  ] as const),
)('lesson %s.%i pauses where its effect is visible', inBothTiers, async (id, step, effect) => {
  const { player } = await openStep(id, step);
  await player.autoplay.solve();
  player.sandbox.refresh(player.state.grade?.at);
  expect(player.sandbox.condition(effect).succeeded).toBe(true);
  player.sandbox.refresh(player.state.grade?.moments[0]?.at);
  expect(player.sandbox.condition(effect).succeeded).toBe(false);
});

test('the checker reports a proving moment at which the right answer is false', async () => {
  const text = lessonText(
    '- [ ] One. `lab expect tasks web 1`',
    '- [ ] None. `lab expect tasks web 0`',
    '',
    fence('sh until', 'true'),
    fence('sh', 'docker service scale web=2 > /dev/null', 'lab explain web'),
  );
  const problems = await playProblems(parseLesson('a.md', text), ['1']);
  expect(problems.map(({ message }) => message)).toContainEqual(
    expect.stringContaining('the right choice is false at'),
  );
});

test('lesson 5.1 shows a mistyped constraint, and 5.2 soon gives up with the reason', async () => {
  const { player, type, session } = await openStep('5', 1);
  await type('docker service create -d --name db --constraint node.labels.disk==sdd redis');
  expect(await player.autoplay.wait()).toBe(false);
  expect(player.grader.unmet()?.found).toContain('disk==sdd');
  player.next();
  const startedAt = session.swarm.world.now;
  expect(await player.autoplay.solve()).toBe(false);
  expect(session.swarm.world.now - startedAt).toBeLessThan(minute);
  const [reason] = player.grader.feedback()?.reasons ?? [];
  expect(plainText(reason ? reasonText(reason, 'en') : [])).toMatch(/disk==sdd.*disk==ssd/);
});

test('lesson 8.3 is not done without its service, and 8.4 does not wait after its command has failed', async () => {
  const { player, type, session } = await openStep('8', 3);
  await type('docker service rm web');
  expect(await player.autoplay.solve()).toBe(false);
  player.next();
  player.runNext();
  await player.finishCommands();
  const failedAt = session.swarm.world.now;
  expect([await player.autoplay.wait(), player.grader.isStuck, session.swarm.world.now]).toEqual([
    false,
    true,
    failedAt,
  ]);
  expect(player.grader.unmet()?.commandError).toContain('service web not found');
});

test('a step without a goal is not done if the learner has made its command fail', async () => {
  const isDone = async (own: string, ...shown: string[]) => {
    const text = lessonText(fence('sh', 'docker service ps api'), ...shown);
    const { player, type } = await open(parseLesson('a.md', text));
    await type(own);
    return await player.autoplay.solve();
  };
  expect(await isDone('docker service rm web')).toBe(false);
  expect(await isDone('docker service rm web', fence('text', 'no such service'))).toBe(true);
  expect(await isDone('')).toBe(true);
});

test('lesson 19.1 names the file that it expects', async () => {
  const { player, type } = await openStep('19', 1);
  await type('tar czf backup.tgz -C /var/lib/docker swarm');
  const unmet = player.grader.unmet();
  const text = unmet && unmetText(unmet, true, 'en');
  expect([plainText(text?.expected ?? []), text?.found.text]).toEqual([
    'The file swarm.tgz exists.',
    'There is no such file.',
  ]);
});

test.each([
  ['2', 2],
  ['5', 5],
  ['18', 5],
])('the task of lesson %s.%i hides its solution', (id, step) => {
  expect(
    lessonOf(id)
      .steps.slice(step - 1, step)
      .flatMap(solutionOf),
  ).toHaveLength(1);
});

test('entities are decoded in text, and not in code', () => {
  const { title } = parseLesson('a.md', '# A &mdash; 2 &times; &#51; &amp;lt; &nosuch; `&amp;`\n## B');
  expect(title).toBe('A — 2 × 3 &lt; &nosuch; &amp;');
});
