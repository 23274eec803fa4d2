// The clumsy student plays the course in the playground's worker, and checks a teacher's lesson.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Session } from '../../../src/lab/session/session.ts';
import { slipProblems } from '../../../src/tools/lessons/check.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { slipsOf } from '../../../src/tools/lessons/slips.ts';
import { playClumsily } from '../../../src/tools/lessons/student.ts';
import { firstSeed, inBothTiers, tierItems } from '../../support/tiers.ts';
import { fence, lessonText } from './lessons.ts';
import { openPageDesk } from './page-desk.ts';

const folders = tierItems(readdirSync('docs/lessons'), {
  inGate: (folder) => folder.startsWith('e01'),
});

test.each(folders)('%s survives a clumsy student', inBothTiers, async (folder) => {
  const [text, seed] = [readFileSync(`docs/lessons/${folder}/en.md`, 'utf8'), String(firstSeed)];
  const falseClaims: string[] = [];
  const open = (step: number) =>
    openPageDesk(text, step, seed, (_feedback, claims) => falseClaims.push(...claims));
  const { findings } = await playClumsily(open, seed);
  expect([...findings.filter(({ kind }) => kind !== 'explained'), ...falseClaims]).toEqual([]);
});

test.each([
  [
    'docker service create -d --name a --mode global app:1 sleep -n 1',
    [
      ['docker service create -d --name a --mode global pap:1 sleep -n 1', 'docker service rm a'],
      ['docker service create -d --name a --mode global app:2 sleep -n 1', 'docker service rm a'],
      ['docker service create -d --name a app:1 sleep -n 1', 'docker service rm a'],
    ],
  ],
  ['docker service update -d --force a', [['docker service update -d a', undefined]]],
  ['lab crash worker1', [['lab crash manager1', 'lab restart manager1']]],
  ['lab crash worker1; lab wait 1s', []],
])('the slips of %s', (text, expected) => {
  const { swarm } = new Session({ seed: '1', cluster: { managers: 1, workers: 1 }, fresh: true });
  expect(slipsOf([{ line: 1, text }], swarm).map(({ typed, undo }) => [typed, undo])).toEqual(expected);
});

test.each([
  [
    'docker service create -d --name a --constraint node.hostname==worker1 -e A=1 -e B=2 --mode global app',
    [
      '--image app',
      '--constraint-rm node.hostname==manager1 --constraint-add node.hostname==worker1',
      '--constraint-add node.hostname==worker1',
      '--env-add A=1',
      '--env-add B=2',
    ].map((flags) => `docker service update -d ${flags} a`),
  ],
  ['lab node add manager2 --role manager', ['docker node promote manager2']],
])('the repairs of the slips in %s', (text, expected) => {
  const { swarm } = new Session({ seed: '1', cluster: { managers: 1, workers: 1 }, fresh: true });
  expect(slipsOf([{ line: 1, text }], swarm).flatMap(({ repair }) => repair ?? [])).toEqual(expected);
});

test('the student notices a reason that is false at the moment of the finding', async () => {
  const text = lessonText(fence('sh mistake', 'true # `manager1` is off.'), fence('sh until', 'test -f a'));
  const falseClaims: string[] = [];
  const desk = await openPageDesk(text, 0, '1', (_feedback, claims) => falseClaims.push(...claims));
  await desk.enter('touch b');
  expect(falseClaims).toEqual(['step 1, after `touch b`: manager1 is off']);
});

test('the check tells a teacher the step, the slip and the remedy', async () => {
  const problems = (since: string) => {
    const text = lessonText(
      fence('sh', 'docker service create -d --name db redis'),
      fence('sh until', "docker service ls | grep -q 'db .* redis'"),
      '## Touch',
      fence('sh', 'touch a'),
      fence(
        'sh until',
        'test -f a',
        `! docker events --since ${since} --until 0s | grep -q 'service remove'`,
      ),
    );
    return slipProblems(parseLesson('a.md', text), ['1']);
  };
  expect(await problems('0')).toEqual([
    {
      line: 24,
      message: expect.stringMatching(
        /^step 1 refuses its right commands after a student has corrected `docker service create -d --name db erdis` in step 1: this line then fails in step 2; .*\$STEP_START.* \(seed 1\)$/,
      ),
    },
  ]);
  expect(await problems('$STEP_START')).toEqual([]);
});
