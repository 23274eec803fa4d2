// Progress records how each task has ended, and which steps are finished.

import { expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { parseProgress, progressAt, progressText, withLesson } from '../../../src/tools/lessons/progress.ts';

const lesson = readLesson(`${course()[0]?.folder}/en.md`);
const task = { position: { step: 4 }, startedAt: 0, phase: 'done', commandsRun: 0, hintsShown: 0 } as const;

/** The exported tasks after attempts at the closing task. */
function exported(...attempts: readonly ('solve' | 'skip')[]) {
  let progress = parseProgress('');
  for (const attempt of attempts) {
    const reached = progressAt(lesson, { ...task, ...(attempt === 'skip' && { showsSolution: true }) }, '1');
    if (reached !== undefined) progress = parseProgress(progressText(withLesson(progress, 'first', reached)));
  }
  return progress.lessons.get('first')?.tasks;
}

test('a solved task and a skipped one differ, and a solved one stays solved', () => {
  expect(exported('solve')).toEqual({ 5: 'solved' });
  expect(exported('skip')).toEqual({ 5: 'skipped' });
  expect(exported('skip', 'solve')).toEqual({ 5: 'solved' });
  expect(exported('solve', 'skip')).toEqual({ 5: 'solved' });
});

test('a step with suggested commands is no task', () => {
  expect(progressAt(lesson, { ...task, position: { step: 0 } }, '1')).not.toHaveProperty('tasks');
});

/** The stored entry after visits such as `open 5`, `finish 1` and `skip 5`. */
function entryAfter(visits: string, stored = '') {
  let progress = parseProgress(stored);
  for (const [verb, step] of visits.split(', ').map((visit) => visit.split(' '))) {
    const state = {
      ...task,
      position: { step: Number(step) - 1 },
      phase: verb === 'open' ? 'working' : 'done',
      ...(verb === 'skip' && ({ showsSolution: true } as const)),
    } as const;
    const reached = progressAt(lesson, state, '1');
    if (reached !== undefined) progress = parseProgress(progressText(withLesson(progress, 'first', reached)));
  }
  return progress.lessons.get('first');
}

test.each([
  ['finish 1', 2, false],
  ['finish 1, finish 2, open 1', 3, false],
  ['finish 1, finish 2, finish 3, finish 1', 4, false],
  ['open 5, finish 1', 2, false],
  ['open 5, skip 5', 1, false],
  ['finish 1, open 5, skip 5', 2, false],
  ['open 5, finish 5', 1, true],
  ['finish 1, finish 2, finish 3, finish 4, skip 5', 1, true],
  ['skip 5, finish 1, finish 2, finish 3, finish 4', 1, true],
  ['finish 5, finish 1', 2, true],
])('after %s, the lesson continues at step %i, and is done: %s', (visits, step, done) => {
  expect(entryAfter(visits)).toMatchObject({ step, done });
});

test('an entry that lists no finished steps has finished those before its step', () => {
  const stored = '{"version":1,"lessons":{"first":{"step":5,"done":false}}}';
  expect(entryAfter('skip 5', stored)).toEqual({ step: 1, done: true, tasks: { 5: 'skipped' } });
});
