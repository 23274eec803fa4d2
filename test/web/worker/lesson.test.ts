// A lesson in the playground's worker: its clock, its branch, and campaigns.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { LessonAction, ToPage, ToWorker } from '../../../src/web/protocol.ts';
import { Playground } from '../../../src/web/worker/playground.ts';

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

async function openLesson(text: string, step = 0) {
  const heard: ToPage[] = [];
  let clock = 0;
  const playground = new Playground(
    (message) => heard.push(message),
    () => clock,
  );
  const view = () => heard.findLast((message) => message.kind === 'lesson')?.view;
  const send = async (message: ToWorker): Promise<void> => {
    await playground.take(message);
    do {
      clock += 500;
      await playground.turn(10);
    } while (view()?.isDriving);
  };
  const plan = { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: [] } as const;
  await playground.take({ kind: 'begin', world: { kind: 'plan', plan } });
  await send({ kind: 'open-lesson', file: { name: 'a.md', text }, position: { step }, skipsWaits: false });
  return {
    heard,
    view,
    send,
    act: (action: LessonAction) => send({ kind: 'lesson-action', action }),
    type: (line: string) => send({ kind: 'line', machine: 'manager1', text: line, clicked: false }),
    frame: () => heard.findLast((message) => message.kind === 'frame')?.frame,
    branches: () => heard.findLast((message) => message.kind === 'branches'),
  };
}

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
  expect(frame()?.speed).toBe(1);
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
  const { heard, view, act, send } = await openLesson(readFileSync('test/lessons/campaign.md', 'utf8'));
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
