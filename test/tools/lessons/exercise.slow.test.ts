// Exercises: their format, what stays hidden, what counts as a repair, and what the checker finds.

import { describe, expect, test } from 'vitest';
import { playProblems } from '../../../src/tools/lessons/check.ts';
import { explainCommandIn, isExercise, solutionOf } from '../../../src/tools/lessons/lesson.ts';
import { shapeProblems, translationProblem } from '../../../src/tools/lessons/lint.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { variantOf } from '../../../src/tools/lessons/variant.ts';
import { inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { exerciseText, fence, lessonText, open } from './lessons.ts';

const parse = (text: string) => parseLesson('a.md', text);
const exercise = parse(exerciseText);
const repair = 'docker node update --availability active worker1';

async function check(text: string, seeds = ['1']): Promise<string[]> {
  const problems = await playProblems(parse(text), seeds);
  return problems.map(({ message }) => message);
}

test('consecutive seeds take each cause in each place', () => {
  const solutions = ['1', '2', '3', '4', '5'].map((seed) => {
    const [step] = variantOf(exercise, seed).steps;
    return step && solutionOf(step)[0]?.commands[0]?.text;
  });
  expect(solutions).toEqual([
    repair,
    'lab restart worker1',
    'docker node update --availability active worker2',
    'lab restart worker2',
    repair,
  ]);
  expect(JSON.stringify(variantOf(exercise, 'any text'))).not.toContain('{{node}}');
});

test('the story, the plan and the explanation do not show the setup, until the last hint explains it', async () => {
  const { player, type, output } = await open(exercise);
  const from = output().length;
  await type(
    'lab story --all; history; lab plan; lab save saved; lab explain web; lab why-not web; lab status; lab log',
  );
  expect(output().slice(from)).not.toMatch(/drain|worker1/);
  expect(
    output()
      .slice(from)
      .match(/comes with the last hint/g),
  ).toHaveLength(4);
  expect(player.nextBlock).toBeUndefined();
  const hints = [player.hint(), player.hint()];
  expect(JSON.stringify(hints)).toMatch(/General hint.*Hint about the drain/);
  expect(player.step.isCauseHidden).toBe(true);
  expect(explainCommandIn(player.hint() ?? [])).toBe('lab explain web');
  expect([player.step.isCauseHidden, player.hint(), player.nextBlock]).toEqual([false, undefined, undefined]);
  await type('lab explain web');
  expect(output().slice(from)).toContain('drain');
});

describe('a repair', () => {
  test('counts although it is not the solution', async () => {
    const { player, type } = await open(exercise);
    await type('docker service update -d --constraint-rm node.hostname==worker1 web');
    expect(await player.autoplay.wait()).toBe(true);
    expect(player.state.showsSolution).toBeUndefined();
    expect(player.step.isCauseHidden).toBe(false);
  });

  test.each(
    tierItems([
      [`${repair}; docker service rm db`, 'The service db no longer runs.', false],
      [`${repair}; docker service scale -d db=0`, 'The service db no longer runs.', false],
      [
        'docker service rm web; docker service create -d --name web httpd',
        'The service web runs another application now.',
        false,
      ],
      [
        `${repair}; docker service update -d --constraint-add node.id==x db`,
        'The service db no longer runs.',
        false,
      ],
      [
        `${repair}; docker exec $(docker ps -q -f name=db) rm /data/orders`,
        'Data in data was deleted.',
        true,
      ],
      [
        'lab cluster --managers 1 --workers 0; docker service create -d --name web nginx',
        'The swarm was replaced by another.',
        true,
      ],
    ] as const),
  )('does not count with `%s`', inBothTiers, async (commands, reason, isStuck) => {
    const { player, type } = await open(exercise);
    await type(`${commands}; lab wait 15s`);
    player.sandbox.refresh();
    expect(player.sandbox.condition("lab expect 'web.running >= 1'").succeeded).toBe(true);
    expect(await player.poll()).toBe(false);
    const unmet = player.grader.unmet();
    expect(unmet && unmetText(unmet, true, 'en').found.text).toContain(reason);
    expect(player.grader.isStuck).toBe(isStuck);
  });

  test('does not count while the task keeps crashing', async () => {
    const { player, type } = await open(exercise);
    await type(`lab image nginx --exit 1 --after 10s; ${repair}; lab wait 'web.running >= 1'`);
    expect(await player.poll()).toBe(false);
    expect(player.grader.unmet()?.isLater).toBe(true);
  });

  test('must survive a restart only if the goal says so', async () => {
    const marked = exerciseText.replace(
      /(?<=sh until\n).*/,
      'docker exec $(docker ps -q -f name=db) cat /tmp/mark',
    );
    const outcomes = [];
    for (const text of [marked, marked.replace('sh until', '$& restarted')]) {
      const { player, type } = await open(parse(text));
      await type('docker exec $(docker ps -q -f name=db) touch /tmp/mark');
      const unmet = player.grader.unmet();
      outcomes.push(unmet && unmetText(unmet, true, 'en').found.text);
    }
    expect(outcomes).toEqual([
      undefined,
      'That is true now, but would not be again if the containers were killed.',
    ]);
  });

  test('may remove what the solution removes', async () => {
    const { player } = await open(
      parse(exerciseText.replace('availability active {{node}}', '$&; docker service rm db')),
    );
    expect(await player.autoplay.solve()).toBe(true);
  });
});

test.each(
  tierItems([
    ['drain {{node}}', 'active {{node}}', /the exercise is not broken/],
    [
      'docker node update --availability drain {{node}}',
      'lab crash {{node}}; lab restart --boot 1m {{node}}',
      /the exercise is not broken/,
    ],
    ['sh solution\ndocker', 'yaml\ndocker', /the exercise has no solution/],
    ['docker node update --availability drain', 'docker node update --availability dry', /the command fails/],
    [
      'active {{node}}',
      '$&; docker exec $(docker ps -q -f name=db) rm /data/orders',
      /the solution does harm/,
    ],
    ['General hint', '`lab explain shop`', /the last hint, `lab explain shop`, fails/],
  ] as const),
)('the checker reports an exercise with `%s` replaced by `%s`', inBothTiers, async (from, to, problem) => {
  expect(await check(exerciseText.replace(from, to))).toEqual([
    expect.stringMatching(problem),
    'this cause was not checked; the seeds 1..2 cover every cause',
  ]);
});

test('the checker passes a good exercise', async () => {
  expect(await check(exerciseText, ['1', '4'])).toEqual([]);
});

test('a translation keeps the hidden parts', () => {
  const problem = (from: string, to: string) =>
    translationProblem(parse(exerciseText.replace(from, to)), exercise, 'en.md')?.message;
  expect(problem('Drained', '排空')).toBeUndefined();
  expect(problem('lab restart', 'lab resume')).toContain('lab resume');
  expect(problem('lab crash', 'lab pause')).toContain('lab pause');
  expect(problem('worker1 worker2', 'worker2')).toContain('node: worker2');
  expect(problem('sh hidden', 'sh')).toContain('a hidden setup');
});

test('an ordinary step can hide its solution, and a lesson can ask several questions', async () => {
  const question = '- [ ] Yes. `true`\n- [ ] No. `false`\n';
  const task = [
    fence('sh until', 'lab expect tasks web 2'),
    fence('sh solution', 'docker service scale -d web=2'),
  ];
  const lesson = parse(lessonText(...task, '## Second', question, '## Third', question));
  expect([isExercise(lesson), ...shapeProblems(lesson), ...(await playProblems(lesson, ['1']))]).toEqual([
    false,
  ]);
  const { player } = await open(lesson);
  expect(player.nextBlock).toBeUndefined();
  player.revealSolution();
  expect(player.nextBlock?.commands[0]?.text).toBe('docker service scale -d web=2');
});

test.each([
  [lessonText(fence('sh hidden', 'ls')), 'a.md:12: a hidden setup belongs above the first step'],
  [lessonText(fence('sh solution', 'ls')), 'a.md:12: a solution needs a goal'],
  [lessonText('### Cause', fence('sh hidden', 'ls')), 'a.md:11: the step needs a goal'],
  [lessonText('## Second', '### Cause', fence('sh hidden', 'ls')), 'a.md:13: a cause'],
  [lessonText(fence('vary', 'node worker1')), 'a.md:13: a line of a `vary` block is a name and its values'],
  [lessonText(fence('vary', 'a: 1', 'a: 2')), 'a.md:14: `a` already has values'],
  [`# A\n${fence('sh solution', 'ls')}\n## B`, 'a.md:2: a solution belongs in a step'],
])('%#: a malformed exercise is rejected', (text, message) => {
  expect(() => parse(text)).toThrow(message);
});

describe('shortcuts', () => {
  const withGoal = (goal: string) =>
    parse(
      exerciseText
        .replace('lab wait converged', "$&\nis_up() { lab expect 'web.running >= 1'; }\nleast=1")
        .replace(/(?<=sh until\n).*/, goal),
    );

  test.each([
    ['is_up', 'is_up() { true; }'],
    ['is_up', 'lab() { :; }'],
    ['lab expect "web.running >= $least"', 'least=0'],
  ])('the goal `%s` does not use `%s`', async (goal, command) => {
    const { player, type } = await open(withGoal(goal));
    await type(command);
    expect(player.grader.unmet()?.expected.text).toBe(goal);
    await type(repair);
    expect(await player.autoplay.wait()).toBe(true);
  });

  test.each([
    ['--image httpd', 'application replaced'],
    ["--args 'sleep infinity'", 'application replaced'],
    ['--image nginx:1.28', undefined],
  ])('after %s, the damage is %s', async (flags, damage) => {
    const { player, type } = await open(exercise);
    await type(`${repair}; docker service update ${flags} web`);
    expect([player.grader.unmet()?.damage?.kind, player.goal.isLost]).toEqual([damage, false]);
  });

  test('lab repair is refused', async () => {
    const { session, type, output } = await open(exercise, undefined, '2');
    await type('lab repair');
    expect([output().includes('this swarm is an exercise'), session.swarm.world.isUp('worker1')]).toEqual([
      true,
      false,
    ]);
  });

  test('the checker reports a wrong repair that counts, or whose commands fail', inFullRun, async () => {
    const checkWrong = (command: string) =>
      check(exerciseText.replace('### Off', `${fence('sh wrong', command)}\n$&`), ['1', '2']);
    expect(await checkWrong('docker service scale -d web=2')).toEqual([]);
    expect(await checkWrong('docker service update -d --constraint-rm node.hostname=={{node}} web')).toEqual([
      expect.stringMatching(/^the wrong repair counts/),
    ]);
    expect(await checkWrong('docker service scale -d wbe=2')).toEqual([
      expect.stringMatching(/^the command fails/),
    ]);
    expect(() => parse(`# A\n\nText.\n\n## B\n\n${fence('sh wrong', 'true')}`)).toThrow(
      'belongs in a step that has a solution',
    );
  });

  test("a goal's comment is its sentence, and a removed service is not said never to have existed", async () => {
    const { player } = await open(withGoal("echo ' # ' | grep -q x # `web` is up on {{node}}."));
    const unmet = player.grader.unmet();
    expect(unmet?.expected.text).toBe("echo ' # ' | grep -q x");
    expect(unmet && unmetText(unmet, true, 'en').expected).toEqual([
      { kind: 'code', text: 'web' },
      { kind: 'text', text: ' is up on worker1.' },
    ]);
    player.sandbox.script('docker service rm web');
    expect(player.sandbox.condition('lab expect tasks web 1').observation?.en).toBe(
      'There is no service web.',
    );
  });
});
