import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { inFullRun } from '../../support/tiers.ts';
import { fence, lessonText, open } from './lessons.ts';

const first = readLesson('docs/lessons/01-first-service/en.md');

test.each([
  [0, false],
  [1, true],
  ['skipped', undefined],
] as const)('the simulator grades the answer %s', async (answer, isCorrect) => {
  const { player, session } = await open(first, { step: 2 });
  const startedAt = session.swarm.world.now;
  expect(player.answer(3)).toBe(false);
  if (answer !== 'skipped') expect(player.answer(2)).toBe(true);
  expect(player.answer(answer)).toBe(true);
  player.runNext();
  expect(player.answer(2)).toBe(false);
  await player.finishCommands();
  expect(await player.autoplay.solve()).toBe(true);
  const { grade } = player.state;
  expect(grade).toMatchObject({ right: [1], isCorrect });
  expect(grade?.moments[0]?.text).toContain('docker kill');
  expect(grade?.at).toBeGreaterThan(startedAt);
});

test('other commands finish a step, and until then it says what is missing', async () => {
  const { player, type } = await open(first, { step: 1 });
  expect(player.grader.unmet()?.found).toContain('there is no service web');
  await type('docker service create --name web nginx');
  expect(await player.poll()).toBe(false);
  expect(player.grader.isOnItsWay()).toBe(false);
  expect(player.grader.unmet()).toMatchObject({
    expected: { text: 'lab expect tasks web 2' },
    found: expect.stringContaining('count 1'),
  });
  await type('docker service update -d --replicas 2 web');
  expect(player.grader.isOnItsWay()).toBe(true);
  expect(await player.autoplay.wait()).toBe(true);
  expect(player.nextBlock?.commands[0]?.text).toBe('docker service ps web');
  await player.autoplay.solve();
  player.next();
  expect(player.grader.unmet()?.found).toMatch(/^ID +NAME.*\n.*web\.1 .*Running/);
});

test('a silent test shows what its pipeline gave', async () => {
  const until = fence('sh until', 'test "$(docker node ls -q | wc -l)" = 99');
  const { player } = await open(parseLesson('a.md', lessonText(until)));
  expect(player.grader.unmet()?.found).toMatch(/^\d$/);
});

test('conditions leave no trace, even those that send requests', async () => {
  const until = fence(
    'sh until',
    'docker service logs web',
    'lab expect web responds',
    'curl -s manager1:80',
    'false',
  );
  const { player, session, type } = await open(parseLesson('a.md', lessonText(until)));
  await type('docker service update --publish-add 80:80 web');
  const before = session.save();
  expect(player.grader.unmet()?.expected.text).toBe('false');
  expect(player.grader.isOnItsWay()).toBe(false);
  expect(session.save()).toBe(before);
  expect(session.checks.failed).toEqual([]);
});

test("conditions see the setup's functions, and do not depend on the learner's machine", async () => {
  const setup = fence('sh', 'nodes() { docker node ls | grep -c Down; }');
  const { player, type } = await open(
    parseLesson('a.md', `# A\n${setup}\n## B\n${fence('sh until', 'test "$(nodes)" = 1')}`),
  );
  await type('export DOCKER_CONTEXT=worker1; lab crash manager1');
  await type('ssh worker2');
  expect(player.isAtLoginShell).toBe(false);
  expect(await player.autoplay.wait()).toBe(true);
});

test('a step without a goal ends when its commands have run, typed or not', async () => {
  const { player, type } = await open(
    parseLesson('a.md', lessonText(fence('sh', 'docker ps', 'docker node ls'))),
  );
  await type('docker  ps');
  expect(await player.poll()).toBe(false);
  expect(player.grader.unmet()?.expected.text).toBe('docker node ls');
  player.runNext();
  await player.finishCommands();
  expect(await player.poll()).toBe(true);
});

test('a what-if branch starts in the world in which its step starts', async () => {
  const played = await open(first);
  for (let i = 0; i < 2; i++) {
    await played.player.autoplay.solve();
    played.player.next();
  }
  const branch = await open(first, { step: 2, whatIf: 0 });
  expect(branch.session.swarm.world.digest).toBe(played.session.swarm.world.digest);
  expect(branch.player.next()).toBe(false);
});

test('lab explain answers in the language of the lesson', async () => {
  const { player, output } = await open(readLesson('docs/lessons/01-first-service/zh.md'), { step: 2 });
  await player.autoplay.solve();
  expect(output()).toContain('调度器');
  expect(player.state.grade?.moments[0]?.text).toContain('命令');
});

test('a lesson can run a campaign, and replay its counterexample', inFullRun, async () => {
  const { player, session, type, output } = await open(
    parseLesson('a.md', readFileSync('test/tools/lessons/campaign.md', 'utf8')),
  );
  const { now } = session.swarm.world;
  expect(await player.autoplay.solve()).toBe(true);
  expect(session.swarm.world.now).toBe(now);
  expect(output()).toMatch(/violated[\s\S]*5 seeds: \d passed, [1-5] failed/);
  await type('swarmlab campaign missing.sh');
  expect(output()).toContain('swarmlab: missing.sh: there is no such file');
  player.next();
  expect(await player.autoplay.solve()).toBe(true);
});

test('the decisive event is the one that the expected output names', async () => {
  const text = lessonText(
    '- [ ] Yes. `true`',
    '- [ ] No. `false`',
    '',
    fence('sh', 'docker service scale -d web=2'),
    fence('sh until', 'lab expect tasks web 2'),
    fence('sh', 'lab explain web'),
    fence('text', 'orchestrator creates web.2'),
  );
  const { player, output } = await open(parseLesson('a.md', text));
  await player.autoplay.solve();
  const { moments = [], at } = player.state.grade ?? {};
  expect(output()).toContain('runs web.2');
  expect(moments.at(-1)?.text).toBe('The orchestrator creates web.2 with nginx:latest.');
  expect(moments.at(-1)?.at).toBeLessThan(at ?? 0);
});

test('a goal sees the events from before it is evaluated', async () => {
  const goal = fence('sh until', 'docker events --since 0 --until 0s | grep -q replicas.new=2');
  const text = lessonText(fence('sh', 'docker service scale -d web=2'), goal);
  const { player, type } = await open(parseLesson('a.md', text));
  expect(player.grader.unmet()?.found).toContain('service create');
  await type('docker service scale -d web=2');
  expect(await player.autoplay.wait()).toBe(true);
});
