// The page with one of the scenes in place of a worker: `?scene=election`. For whoever works on the page, and for tests of how it looks.
// With `?scene=none` a test plays the worker: it reads `said` and calls `take`.

import { start, take } from '../../../../src/apps/web/page/start.tsx';
import { compareWith } from '../../../../src/apps/web/page/state/comparison.ts';
import type { ToWorker } from '../../../../src/apps/web/protocol.ts';
import { type Scene, scenes } from './scenes.ts';

const name = new URLSearchParams(location.search).get('scene') ?? 'rest';
const scene: Scene = scenes[name as keyof typeof scenes] ?? scenes.rest;
const { frame } = scene;
const machine = frame.machines?.[0]?.[1].name ?? 'manager1';

/** What the page said, for tests. */
const said: ToWorker[] = [];
Object.assign(window, { said, take, frame });

function answer(message: Extract<ToWorker, { kind: 'ask' }>) {
  const { question } = message;
  const none = { refused: `This scene has no answer to ${question.about}.` };
  switch (question.about) {
    case 'why':
      return scene.why ?? none;
    case 'steps':
      return none;
    case 'completion':
      return { word: 'ser', candidates: ['service'] };
    case 'what-if':
      return { branch: 1 };
    case 'file':
      return { text: JSON.stringify({ swarmlab: 'plan' }), digest: 'abc' };
  }
}

const root = document.getElementById('page');
if (root !== null && name === 'none') start(root, { postMessage: (message) => void said.push(message) });
else if (root !== null) {
  start(root, {
    postMessage(message) {
      said.push(message);
      if (message.kind === 'ask') {
        queueMicrotask(() => take({ kind: 'answer', id: message.id, answer: answer(message) }));
      }
      if (message.kind === 'seek') {
        queueMicrotask(() => take({ kind: 'frame', frame: { ...frame, now: message.to, speed: 0 } }));
      }
      if (message.kind === 'speed') {
        queueMicrotask(() => take({ kind: 'frame', frame: { ...frame, speed: message.speed } }));
      }
    },
  });
  take({ kind: 'branches', branches: scene.branches ?? [{ id: 0, name: 'main' }], shown: 0 });
  take({ kind: 'frame', frame });
  take({ kind: 'output', machine, text: scene.terminal, all: true });
  for (const [, { name: at }] of frame.machines ?? [])
    take({ kind: 'prompt', machine: at, prompt: `${at}:~$ ` });
  if (frame.beside !== undefined) compareWith(1);
}
