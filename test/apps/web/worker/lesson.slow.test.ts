// A lesson in the playground's worker: its clock, its branch, and campaigns.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { plainText } from '../../../../src/tools/lessons/lesson.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { exerciseText, fence, lessonText } from '../../../tools/lessons/lessons.ts';
import { openLesson } from './open-lesson.ts';

const scaling = `# Scaling

\`\`\`sh
lab cluster --managers 1 --workers 0
docker service create -d --name web nginx
lab wait converged web
\`\`\`

## Look

\`\`\`sh
docker service ls
\`\`\`

## Scale

\`\`\`sh
docker service scale -d web=2
\`\`\`
\`\`\`sh until
lab expect tasks web 2
\`\`\`
`;

test('time stands still until a command needs it, and a typed command counts like a click', async () => {
  const { view, frame, type, act } = await openLesson(scaling);
  expect(frame()?.speed).toBe(0);
  await type('docker  service ls');
  expect(view()).toMatchObject({ state: { phase: 'done' }, outputs: [expect.stringContaining('1/1')] });
  await act({ do: 'next' });
  await type('docker service scale -d web=2');
  expect(view()).toMatchObject({ state: { phase: 'done' }, hasDetour: false });
  expect(frame()?.speed).toBe(0);
});

test('after other commands the lesson waits for the goal if they reach it, and else says what is missing', async () => {
  const { view, frame, type } = await openLesson(scaling, 1);
  await type('docker service update -d --replicas 0 web');
  expect(view()).toMatchObject({ unmet: { found: { kind: 'sentence' } }, hasDetour: true });
  expect(frame()?.speed).toBe(0);
  await type('docker service update -d --replicas 2 web');
  expect(view()?.state.phase).toBe('done');
  expect(frame()?.speed).toBe(0);
});

test("the terminal shows the setup without the conditions' functions", async () => {
  const { heard } = await openLesson(scaling.replace('lab wait', 'count() { docker ps | wc -l; }\nlab wait'));
  const output = heard.map((message) => (message.kind === 'output' ? message.text : '')).join('');
  expect(output).toContain('lab wait converged web');
  expect(output).not.toContain('count()');
});

test('the prompts of a lesson have whole seconds', async () => {
  const { output, type } = await openLesson(scaling);
  await type('docker service ls');
  await type('docker service scale -d web=2');
  expect(output()).toMatch(
    /\d\d:\d\d manager1:~\$ docker service ls.*:\d\d manager1:~\$ docker service scale/s,
  );
  expect(output()).not.toMatch(/\.\d{3} manager1:/);
});

test('the tables of a lesson fit the terminal of a laptop', async () => {
  const { output, type } = await openLesson(scaling, 1);
  await type('docker ps');
  expect(output()).toMatch(/^CONTAINER ID .* NAMES\n\w{5}… .* web\.1\.\w{5}…\n/m);
});

test('a wait for a goal that is out of reach ends, and shows what was found', async () => {
  const { view, frame, act } = await openLesson(scaling, 1);
  await act({ do: 'wait' });
  expect(view()?.unmet).toMatchObject({ found: { text: 'The managers count 1 running task.' } });
  expect(frame()?.speed).toBe(0);
});

test("a lesson keeps the user's branches, and a branch from its past does not count", async () => {
  const { view, send, type, act, branches, frame } = await openLesson(scaling, 1);
  await send({ kind: 'go-to-step', position: { step: 1 } });
  await send({ kind: 'seek', to: (frame()?.end ?? 0) - 1 });
  await type('docker service scale -d web=2');
  expect(branches()).toMatchObject({ shown: 2, branches: [{ name: 'main' }, { isLesson: true }, {}] });
  expect(view()?.state).toMatchObject({ phase: 'working', commandsRun: 0 });
  await act({ do: 'run' });
  expect(branches()?.shown).toBe(1);
  expect(view()?.state.phase).toBe('done');
});

test('a campaign runs in a lesson, and a link to its counterexample replays', async () => {
  const { heard, view, act, send } = await openLesson(readFileSync('test/tools/lessons/campaign.md', 'utf8'));
  await act({ do: 'run' });
  expect(view()?.outputs[0]).toContain('violated');
  await act({ do: 'next' });
  await act({ do: 'run' });
  expect(view()?.state).toMatchObject({ position: { step: 1 }, phase: 'done' });
  await send({ kind: 'ask', id: 1, question: { about: 'file', as: 'link' } });
  const answer = heard.findLast((message) => message.kind === 'answer')?.answer ?? {};
  await send({ kind: 'begin', world: { kind: 'link', text: 'text' in answer ? String(answer.text) : '' } });
  expect(heard.filter(({ kind }) => kind === 'notice')).toEqual([]);
  expect(view()).toBeUndefined();
});

test('nothing shows the setup of an exercise: not the past, a branch, an export or a restored page', async () => {
  const { heard, send, type, frame, output, answer, act, view } = await openLesson(exerciseText);
  const start = frame()?.end;
  await type('lab wait 1s');
  await send({ kind: 'speed', speed: 10 });
  await send({ kind: 'speed', speed: 0 });
  await send({ kind: 'seek', to: 0 });
  expect(frame()?.now).toBe(start);
  await type('lab story --all; lab explain web');
  await type('docker service scale -d db=2');
  await send({ kind: 'speed', speed: 1 });
  await type('lab explain web');
  for (const question of [
    { about: 'why', subject: 'web', branch: 2, at: start ?? 0 },
    { about: 'file', as: 'script' },
  ] as const) {
    await send({ kind: 'ask', id: 1, question });
    expect(answer()).toEqual({ refused: expect.any(String) });
  }
  await send({ kind: 'ask', id: 2, question: { about: 'file', as: 'page' } });
  const page = answer();
  await act({ do: 'check' });
  expect(view()).toMatchObject({ isCauseHidden: true, unmet: {} });
  expect(view()?.unmet?.reason).toBeUndefined();
  await send({
    kind: 'begin',
    world: { kind: 'file', name: 'page', text: 'text' in page ? String(page.text) : '' },
  });
  const marks = heard.map((message) => (message.kind === 'frame' ? message.frame.marks : undefined));
  expect(output().match(/comes with the last hint/g)?.length).toBeGreaterThanOrEqual(2);
  expect(JSON.stringify(marks)).toContain('db=2');
  expect(JSON.stringify(marks)).not.toMatch(/drain|service create/);
  // The restored page is no exercise any more, so its own `lab explain` answers.
  expect(output()).not.toMatch(/\$ docker (?:node update|service create)/);
});

test('a task lists its goal, and ticks each line once it holds', async () => {
  const task = [
    fence('sh solution', 'touch a', 'docker service scale -d web=2'),
    fence('sh until', 'test -f a # There is a file.', 'lab expect tasks web 2'),
  ];
  const { view, type } = await openLesson(lessonText(...task));
  const ticks = () => view()?.checklist?.map(({ isMet }) => isMet);
  expect(view()?.checklist?.[0]?.text).toMatchObject([{ text: 'There is a file.' }]);
  expect(ticks()).toEqual([false, false]);
  await type('touch a');
  expect(ticks()).toEqual([true, false]);
  await type('docker service scale -d web=2');
  expect(ticks()).toEqual([true, true]);
});

test('the explanation below a goal reaches the panel, and not the terminal', async () => {
  const { view, act, output } = await openLesson(`${scaling}${fence('sh', 'lab explain web')}`, 1);
  await act({ do: 'run' });
  expect(view()?.outputs[1]).toContain('web.2');
  expect(output()).not.toMatch(/lab explain|orchestrator/);
});

test('a failed command ends the wait at once', async () => {
  const { view, frame, type, act } = await openLesson(scaling, 1);
  await type('docker service rm web');
  const before = frame()?.end ?? 0;
  await act({ do: 'run' });
  expect(view()).toMatchObject({
    unmet: { found: { text: expect.stringContaining('not found') } },
  });
  expect((frame()?.end ?? 0) - before).toBeLessThan(2_000_000);
});

test('an election is shown in slow motion only where it is the subject', async () => {
  const speeds = async (title: string, subject: string) => {
    const text = `# Raft\n\n## ${title}\n\n${fence('subject', subject)}\n${fence('sh', 'lab crash manager1')}\n${fence('sh until', 'lab expect managers 2', 'lab expect has quorum')}`;
    const { heard, send, act } = await openLesson(text);
    await send({ kind: 'slow-elections', on: true });
    await act({ do: 'run' });
    return heard.map((message) => (message.kind === 'frame' ? message.frame.speed : 0));
  };
  expect(await speeds('Three managers', 'vote')).toContain(0.001);
  expect(await speeds('An election', 'quorum')).not.toContain(0.001);
});

test(
  'a campaign shows its line at once and stops at Ctrl-C, or else reports its progress',
  inFullRun,
  async () => {
    const { playground, output, type } = await openLesson(scaling);
    await type(
      `printf '%s\\n' 'lab cluster --managers 1 --workers 0' "lab property 'managers 1 within 1h'" > a.sh`,
    );
    const text = 'swarmlab campaign a.sh --seeds 1..200';
    await playground.take({ kind: 'line', machine: 'manager1', text, clicked: false });
    expect(output()).toContain(text);
    await playground.take({ kind: 'interrupt', machine: 'manager1' });
    await type('swarmlab campaign a.sh --seeds 1..11');
    expect(output()).toMatch(/\^C.*10 of at most 12 runs.*11 seeds: /s);
    expect(output()).not.toContain('200 seeds');
  },
);

test('the command with which a stack report ends replays its finding', async () => {
  const { type, output, branches } = await openLesson(scaling);
  await type(
    `echo 'services: {web: {image: nginx, deploy: {placement: {constraints: [node.role==nobody]}}}}' > shop.yml`,
  );
  await type('swarmlab check shop.yml --show 1');
  expect(output()).toMatch(/\nwhen .*shop_web/s);
  expect(output()).not.toContain('usage');
  await type('swarmlab check shop.yml --play 1');
  expect(branches()?.branches.at(-1)?.trial).toMatchObject({ service: 'shop_web', about: 'tasks' });
});

const openCourse = (folder: string, step: number) =>
  openLesson(readFileSync(`docs/lessons/${folder}/en.md`, 'utf8'), step - 1);

test('a reason follows the world', async () => {
  const { view, type, act } = await openCourse('05-placement', 2);
  await type('docker node update --label-add disk=sdd worker2');
  expect(plainText(view()?.unmet?.reason ?? [])).toMatch(/disk==ssd/);
  expect(view()?.unmet?.deadEnd).toBeUndefined();
  await type('docker node update --label-add disk=ssd worker2');
  await act({ do: 'wait' });
  expect(plainText(view()?.unmet?.reason ?? [])).toMatch(/^db already has another node/);
  expect(view()?.unmet?.deadEnd).toBeUndefined();
});

test("a wait of the learner's own speeds up, and a command without an end does not", async () => {
  const secondsIn8 = async (line: string) => {
    const { type, pass, frame } = await openLesson(scaling, 1);
    const before = frame()?.end ?? 0;
    await type(line);
    await pass(8);
    return Math.round(((frame()?.end ?? 0) - before) / 1_000_000);
  };
  expect(await secondsIn8('lab wait 45s')).toBe(45);
  expect(await secondsIn8('docker events')).toBeLessThan(10);
});

test('a cause disappears with its symptom', async () => {
  const { view, type, pass, send } = await openLesson(scaling, 1);
  await type('docker service update -d --image nginx:2 --update-monitor 40s web');
  await send({ kind: 'speed', speed: 1 });
  await pass(1);
  expect(plainText(view()?.unmet?.reason ?? [])).toContain('update');
  await pass(50);
  expect(view()?.unmet).toMatchObject({ found: { text: 'The managers count 1 running task.' } });
  expect(view()?.unmet?.reason).toBeUndefined();
});

test('a rollback that would return to the bad image is named', inFullRun, async () => {
  const { view, type, pass } = await openCourse('15-rollback', 3);
  await type('docker service update -d --image app:1 app; lab wait 20s');
  await pass(25);
  expect(plainText(view()?.unmet?.reason ?? [])).toMatch(/^Each update replaces the previous definition/);
  expect(view()?.unmet?.deadEnd).toBeUndefined();
});

test('a command that fails only until the next election is no dead end', inFullRun, async () => {
  const { view, type } = await openLesson(scaling.replace('--managers 1', '--managers 3'), 1);
  await type('lab crash manager1 manager2; lab restart manager1');
  expect(view()?.unmet).toBeDefined();
  expect(view()?.unmet?.deadEnd).toBeUndefined();
});

test('the error of a suggested command does not stay above the result', inFullRun, async () => {
  const { view, type, act } = await openCourse('05-placement', 1);
  await type('docker service create -d --name db redis');
  await act({ do: 'run' });
  expect(view()?.unmet?.found.text).toContain('AlreadyExists');
  await type('docker service update -d --constraint-add node.labels.disk==ssd db');
  expect(view()?.state.phase).toBe('done');
  expect(view()?.outputs.join()).not.toContain('AlreadyExists');
});
