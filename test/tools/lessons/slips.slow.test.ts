// What a lesson does after particular slips. `student.slow.test.ts` generates others.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findInCourse, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { differenceText } from '../../../src/tools/lessons/difference-text.ts';
import { type Lesson, plainText } from '../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { openDesk } from '../../../src/tools/lessons/student.ts';
import { feedbackText } from '../../../src/tools/lessons/unmet-text.ts';
import { inFullRun } from '../../support/tiers.ts';
import { fence, lessonText, open } from './lessons.ts';
import { openPageDesk } from './page-desk.ts';

const fileOf = (id: string) => `${findInCourse(id)?.folder}/en.md`;

/** @param step starts at 1 */
async function sit(lesson: Lesson | string, step = 1, seed = '1') {
  const desk = await openDesk(
    typeof lesson === 'string' ? readLesson(fileOf(lesson)) : lesson,
    seed,
    step - 1,
  );
  const { player } = desk;
  const type = async (...commands: string[]): Promise<void> => {
    player.answer('skipped');
    for (const command of commands) await desk.enter(command);
  };
  return {
    player,
    type,
    /** Types commands, waits, and expects the step to end. */
    finish: async (...commands: string[]): Promise<void> => {
      await type(...commands);
      await desk.wait();
      expect(player.state.phase, player.grader.unmet()?.expected.text).toMatch(/showing|done/);
      await desk.next();
    },
    /** Plays the remaining steps with their own commands. */
    solveRest: async (): Promise<void> => {
      do expect(await player.autoplay.solve(), player.grader.unmet()?.expected.text).toBe(true);
      while (player.next());
    },
    told: () => {
      const feedback = player.grader.feedback();
      const { expected, found, reason, deadEnd } = feedbackText(feedback ?? expect.unreachable(), true, 'en');
      const text = `${plainText(expected)} ${found.text} ${plainText(reason ?? [])}`;
      return { text, deadEnd };
    },
  };
}

const small = (...parts: string[]) => parseLesson('a.md', lessonText(...parts));
const createDb = 'docker service create -d --name db redis';

describe('a state from which a later step fails', () => {
  const lesson = small(
    fence('sh', createDb),
    fence('sh until', 'lab expect converged db'),
    '## Scale',
    fence('sh', 'docker service scale -d db=2'),
    fence('sh until', 'lab expect tasks db 2'),
  );
  const global = 'docker service create -d --name db --mode global redis';

  test('does not end its step until it is corrected', async () => {
    const { player, type, told, finish, solveRest } = await sit(lesson);
    await type(global);
    expect(await player.autoplay.wait()).toBe(false);
    expect(told()).toEqual({
      text: expect.stringMatching(/step 2 then failed.*You added --mode global to docker service create\.$/),
      deadEnd: undefined,
    });
    await finish('docker service rm db', createDb);
    await solveRest();
  });

  test('is not that of a learner who is still logged in to another machine', async () => {
    const { player, type } = await sit('2');
    await type(
      'ssh worker1',
      'docker swarm join --token $(ssh manager1 docker swarm join-token -q worker) manager1:2377',
    );
    expect([await player.autoplay.wait(), player.isAtLoginShell]).toEqual([true, false]);
  });

  test('ends a step that no other follows, as in the final test', async () => {
    const { player, type } = await open(lesson, { step: 0 }, '1', { isLastStep: true });
    await type(global);
    expect(await player.autoplay.wait()).toBe(true);
  });
});

test('a goal that the solution cannot reach any more demands no restart', async () => {
  const { type, told, finish } = await sit(
    small(fence('sh solution', 'docker service scale -d web=2'), fence('sh until', 'lab expect tasks web 2')),
  );
  await type('docker service rm web');
  expect(told()).toEqual({ text: expect.stringContaining('There is no service web.'), deadEnd: undefined });
  await finish('docker service create -d --name web --replicas 2 nginx');
});

test('a line of `sh always` ends a step for good, unless it has failed with an error', async () => {
  const { type, told } = await sit(
    small(fence('sh until', 'test -f done'), fence('sh always', 'test "$(cat log)" = fine # All is fine.')),
  );
  expect(told().deadEnd).toBeUndefined();
  await type('echo outage > log');
  expect(told()).toEqual({
    text: 'All is fine. That has been false during this step. That cannot be undone, so start again. ',
    deadEnd: true,
  });
});

test('a mistake is told only if it is true now, and lasts', async () => {
  const mistakes = [
    'test $(date +%s) -gt $(($(echo $STEP_START | cut -d. -f1) + 60)) # Later.',
    'test $(date +%s) -lt $(($(echo $STEP_START | cut -d. -f1) + 60)) # Passing.',
    'true # Lasting.',
  ];
  const { type, told } = await sit(small(fence('sh mistake', ...mistakes), fence('sh until', 'test -f a')));
  await type('touch b');
  expect(told().text).toMatch(/Lasting\.$/);
});

test('a correction finishes a step with a question, whose answer stays', async () => {
  const { player, type, finish } = await sit(
    small(
      '- [ ] Two. `lab expect tasks web 2`',
      '- [ ] Three. `lab expect tasks web 3`\n',
      fence('sh', 'docker service scale -d web=2'),
      fence('sh until', "lab expect 'web.running >= 2'", 'lab expect converged web'),
    ),
  );
  player.answer(1);
  await type(createDb, 'docker service rm db', 'docker service scael web=3', 'docker service scale web=3');
  expect(player.state.phase).toBe('differs');
  expect(differenceText(player.section, player.commands.ownCommands, 'en').map(plainText)).toEqual([
    'You ran docker service scale with web=3 instead of web=2.',
  ]);
  await type('docker service rm web');
  expect([player.state.phase, player.answer(0)]).toEqual(['working', false]);
  await finish('docker service create -d --name web --replicas 2 nginx');
  expect(player.state.grade).toMatchObject({ right: [0], isCorrect: false });
});

test('on the page, time passes only until a command has taken effect, and not while one is incomplete', async () => {
  const { enter, session } = await openPageDesk(lessonText(fence('sh until', 'test -f done')), 0, '1');
  const startedAt = session.swarm.world.now;
  for (const line of [createDb, 'cat > a <<END', 'text', 'END']) await enter(line);
  expect(session.swarm.world.now - startedAt).toBeLessThan(10_000_000);
});

describe('in the course', inFullRun, () => {
  const availability = (value: string, node: string) => `docker node update --availability ${value} ${node}`;
  const deploy = (image: string) => `docker service update -d --image ${image} app`;

  test('7: a drain that was taken back causes no later outage', async () => {
    const { finish, solveRest } = await sit('7', 2);
    await finish(
      availability('drain', 'worker2'),
      availability('active', 'worker2'),
      availability('drain', 'worker1'),
    );
    await solveRest();
  });

  test('7: neither does a drain in place of the pause', async () => {
    const { finish, solveRest } = await sit('7', 4);
    await finish(availability('drain', 'worker2'), 'docker service scale -d web=2');
    await solveRest();
  });

  test('7: nothing about the drain is ticked before it', async () => {
    const { player, type } = await sit('7', 6);
    await type(availability('active', 'worker2'), 'docker service scale web=4');
    expect(player.grader.checklist()).toEqual([false, false, true, false, true]);
  });

  test.each([2, 5])('15.%i: a wrong image is corrected, and the later steps work', async (step) => {
    const { finish, solveRest } = await sit('15', step);
    await finish(deploy('app:3'), 'lab wait 2m', deploy('app:2'));
    await solveRest();
  });

  test('5.3: a corrected command finishes the step, and the step before is not blamed', async () => {
    const { player, type, finish } = await sit('5', 2);
    const web = 'docker service create -d --name web --replicas 12 --constraint node.role==worker';
    await finish(
      'docker node update --label-add disk=sdd worker1',
      'docker node update --label-add disk=ssd worker1',
    );
    await type(`${web} nginx`, 'lab wait 30s');
    expect(differenceText(player.section, player.commands.ownCommands, 'en').map(plainText)).toEqual([
      'You ran docker service create without --placement-pref spread=node.labels.rack.',
    ]);
    await finish('docker service rm web', `${web} --placement-pref spread=node.labels.rack nginx`);
  });

  const backup = 'tar czf swarm.tgz -C /var/lib/docker swarm';
  test.each([
    [
      ['systemctl stop docker', 'tar czf swarm.tgz /var/lib/docker/swarm', 'systemctl start docker'],
      'with -C',
    ],
    [[backup], 'Docker was stopped'],
  ])('19.1 refuses %j, says why, and accepts a new backup', async (commands, why) => {
    const { type, told, finish } = await sit('19');
    await type(...commands, 'lab wait 1m');
    expect(told()).toEqual({ text: expect.stringContaining(why), deadEnd: undefined });
    await finish('systemctl stop docker', backup, 'systemctl start docker');
  });

  const seven = 'lab cluster --managers 7 --workers 0';
  test.each([
    ['21', 4, ['lab restart manager1', 'lab wait 30s', 'lab crash leader']],
    ['22', 5, ['lab isolate leader']],
    ['1', 5, ['docker service create -d --name api --replicas 2 nginx']],
    ['4', 6, ['docker service create -d --name report --replicas 4 alpine echo sent']],
    ['7', 4, [availability('pause', 'worker1')]],
    ['18', 6, [seven, 'lab crash manager4 manager5 manager6 manager7']],
    ['19', 2, ['lab crash worker1']],
  ])('%s.%i demands no restart after %j', async (id, step, commands) => {
    const { type, told } = await sit(id, step);
    await type(...commands);
    expect(told().deadEnd).toBeUndefined();
  });

  test.each([
    [5, 'lab cluster --managers 5 --workers 0', 'manager3 manager4 manager5', [true, true, false, false]],
    [6, seven, 'manager4 manager5 manager6 manager7', [true, true, false, false]],
    [6, seven, 'manager1 manager6 manager7', [true, false, true, true]],
  ])(
    '18.%i counts the managers after `%s` and the crash of %s',
    async (step, cluster, crashed, checklist) => {
      const { player, type } = await sit('18', step);
      await type(cluster, `lab crash ${crashed}`, 'lab wait 1m');
      expect([player.state.phase, player.grader.checklist()]).toEqual(['working', checklist]);
    },
  );

  const job = 'docker service create -d --name report --mode replicated-job';
  const local = ['sed -i s/=2/=3/ app/Dockerfile', 'docker build -q -t mine:3 app', deploy('mine:3')];
  test.each([
    ['4', 6, [`${job} --replicas 5 alpine echo sent`], /the count is 5\./],
    ['12', 6, local, /^All three nodes run version 3/],
    ['13', 6, [deploy('app:5'), 'lab wait 1m', deploy('app:2')], /does not have app:5 now/],
    ['e11', 1, ['docker stack rm edge'], /^(?!.*new config)/s],
  ])('%s.%i tells the truth after %j', async (id, step, commands, truth) => {
    const { type, told } = await sit(id, step);
    await type(...commands, 'lab wait 1m');
    expect(told().text).toMatch(truth);
  });

  test('a repair may run a local build of its application, and no other', async () => {
    const { player, type } = await sit('e10', 1, '3');
    await type('docker service update -d --image mailer:2 mailer');
    expect(player.grader.unmet()?.damage).toBeUndefined();
    await type('docker service update -d --image registry.example.com/other:1 mailer');
    expect(player.grader.unmet()?.damage?.kind).toBe('application replaced');
  });

  test('e10: no mail reaches the spool while no container runs', async () => {
    const { player, type } = await sit('e10', 1, '3');
    await type('docker service scale -d mailer=0', 'lab wait 10s');
    expect(player.grader.checklist().at(-1)).toBe(false);
  });

  test('19.6 does not suggest to restart the destroyed machine', async () => {
    const { player, type, output } = await open(readLesson(fileOf('19')), { step: 5 });
    player.runNext();
    await type('lab node add manager4; lab node add manager5');
    expect(output()).toMatch(/manager4 is the name of a machine that is off.*`lab restart manager5`/s);
    expect(output()).not.toContain('lab restart manager4');
  });

  test.each([
    [
      '21',
      4,
      ['lab restart manager1', 'lab wait 30s', 'lab crash manager2', 'lab timeout manager1 manager3'],
    ],
    [
      '22',
      5,
      [
        'old=$(docker node ls | awk "/Leader/ {print \\$2}"); lab isolate $old',
        'echo a | docker --context $old config create banner -',
        'lab wait has quorum',
        'lab heal',
      ],
    ],
  ])('%s.%i waits for a student who types slowly', async (id, step, commands) => {
    const desk = await openPageDesk(readFileSync(fileOf(id), 'utf8'), step - 1, '1');
    for (const command of commands) await desk.enter(command);
    await desk.wait();
    expect(desk.player.state.phase).toBe('done');
  });
});
