// A lesson in the playground's worker, with a page that only keeps what the worker sends.

import type { LessonAction, ToPage, ToWorker } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';

export async function openLesson(text: string, step = 0, seed = '1') {
  const heard: ToPage[] = [];
  let clock = 0;
  const playground = new Playground(
    (message) => heard.push(message),
    () => clock,
  );
  const view = () => heard.findLast((message) => message.kind === 'lesson')?.view;
  const turn = async (milliseconds = 500): Promise<void> => {
    clock += milliseconds;
    await playground.turn(10);
  };
  const send = async (message: ToWorker): Promise<void> => {
    await playground.take(message);
    do await turn();
    while (view()?.isDriving);
  };
  const plan = { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1 }, lines: [] } as const;
  await playground.take({ kind: 'begin', world: { kind: 'plan', plan } });
  await send({
    kind: 'open-lesson',
    file: { name: 'a.md', text },
    position: { step },
    seed,
    skipsWaits: false,
  });
  return {
    heard,
    playground,
    output: () => heard.map((message) => (message.kind === 'output' ? message.text : '')).join(''),
    answer: () => heard.findLast((message) => message.kind === 'answer')?.answer ?? {},
    view,
    send,
    act: (action: LessonAction) => send({ kind: 'lesson-action', action }),
    type: (line: string) => send({ kind: 'line', machine: 'manager1', text: line, clicked: false }),
    /** Lets wall-clock seconds pass. */
    pass: async (seconds: number) => {
      for (let turns = 0; turns < 2 * seconds; turns++) await turn();
    },
    /** Like `pass`, with a single frame. */
    pause: (seconds: number) => turn(1_000 * seconds),
    frame: () => heard.findLast((message) => message.kind === 'frame')?.frame,
    branches: () => heard.findLast((message) => message.kind === 'branches'),
  };
}
