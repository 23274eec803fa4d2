// A learner's work in a lesson is repeated after a reload, and in another language.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { course } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { widthOf } from '../../../../src/lab/base/wrap.ts';
import { commandBlocks } from '../../../../src/tools/lessons/lesson.ts';
import { inBothTiers, rotated, tierItems } from '../../../support/tiers.ts';
import { exerciseText } from '../../../tools/lessons/lessons.ts';
import { openLesson } from './open-lesson.ts';

type Page = Awaited<ReturnType<typeof openLesson>>;

function fileOf(id: string, language: string) {
  const folder = course().find((each) => each.id === id)?.folder;
  return { name: 'a.md', text: readFileSync(`${folder}/${language}.md`, 'utf8') };
}

/** Plays a step with the first choice, and types the hidden solution. */
async function play({ view, act, type }: Page): Promise<void> {
  await act({ do: 'answer', choice: 0 });
  for (const { commands, hidden } of commandBlocks(
    view()?.lesson.steps[view()?.state.position.step ?? 0]?.before ?? [],
  ))
    if (hidden) for (const { text } of commands) for (const line of text.split('\n')) await type(line);
    else await act({ do: 'run' });
  await act({ do: 'wait' });
}

const ids = ['1', ...rotated(course().slice(1), 6).map(({ id }) => id)];

test.each(tierItems(ids))('the record of lesson %s restores each of its steps', inBothTiers, async (id) => {
  const file = fileOf(id, 'en');
  const page = await openLesson(file.text);
  for (const _ of page.view()?.lesson.steps ?? []) {
    await page.act({ do: 'next' });
    await page.type('docker node ls');
    await play(page);
    const before = page.view();
    expect(before?.state.phase).toBe('done');
    if (before?.record === undefined) throw new Error('the view has no record');
    await page.send({ ...before.record, file });
    expect(page.view()).toEqual(before);
  }
});

test('the evidence of a finished step follows the language', async () => {
  const page = await openLesson(fileOf('1', 'en').text, 2);
  await play(page);
  const before = page.view();
  const evidence = () => page.view()?.state.grade?.moments ?? [];
  const times = evidence().map(({ at }) => at);
  expect(times).not.toEqual([]);
  await page.send({ kind: 'translate-lesson', file: fileOf('1', 'zh') });
  expect(evidence().map(({ at }) => at)).toEqual(times);
  for (const { text } of evidence()) expect(text).toMatch(/\p{Script=Han}/u);
  await page.send({ kind: 'translate-lesson', file: fileOf('1', 'en') });
  expect(page.view()).toEqual(before);
});

test('an item of the final test leaves no swarm behind that would explain it', async () => {
  const page = await openLesson(exerciseText);
  await page.send({
    kind: 'open-lesson',
    file: { name: 'e.md', text: exerciseText },
    position: 'test',
    skipsWaits: true,
  });
  await page.send({ kind: 'seek', to: 1 });
  await page.type('touch fork');
  expect(page.branches()?.branches).toHaveLength(3);
  await page.send({ kind: 'close-lesson' });
  expect(page.branches()).toMatchObject({ branches: [{ id: 0 }], shown: 0 });
});

test("`lab log` fits a lesson's terminal", async () => {
  const page = await openLesson(fileOf('17', 'en').text, 1);
  const rows = page.output().split('INDEX')[1]?.split('\n') ?? [];
  expect(rows.length).toBeGreaterThan(3);
  expect(Math.max(...rows.map(widthOf))).toBeLessThanOrEqual(116);
  expect(rows.join()).not.toMatch(/[\da-f]{13}/);
});

const names = (page: Page) => page.branches()?.branches.map(({ name }) => name);
const own = 'docker service create -d --name precious nginx';
const opening = (id: string) =>
  ({ kind: 'open-lesson', file: fileOf(id, 'en'), position: { step: 0 }, skipsWaits: false }) as const;

test('the next lesson keeps free play as a branch, and nothing of a lesson as it is written', async () => {
  const page = await openLesson(fileOf('1', 'en').text, 4);
  await play(page);
  await page.send({ ...opening('1'), position: { step: 4 } });
  expect(names(page)).toEqual(['main', 'lesson']);
  await play(page);
  await page.type(own);
  await page.send(opening('2'));
  expect(names(page)).toEqual(['main', own, 'lesson']);
});

test('an attempt that the learner has left stays as a branch when the exercise starts again', async () => {
  const page = await openLesson(fileOf('e1', 'en').text);
  await page.type(own);
  await page.send({ kind: 'close-lesson' });
  await page.send(opening('e1'));
  expect(names(page)).toEqual(['main', own, 'lesson']);
});

test('the stored world lacks an item of the final test, which a new tab would show', async () => {
  const page = await openLesson(fileOf('e1', 'en').text);
  const stored = async () => {
    await page.send({ kind: 'ask', id: 1, question: { about: 'file', as: 'page' } });
    return JSON.parse(Reflect.get(page.answer(), 'text')).branches.length;
  };
  expect(await stored()).toBe(2);
  await page.send({ ...opening('e1'), position: 'test', test: '7' });
  expect(await stored()).toBe(1);
});
