// The final test, and the progress that holds its results.

import { expect, test } from 'vitest';
import { courseName, isNamedBy } from '../../../src/tools/lessons/course.ts';
import { drawTest, nextItem, resultOf, scoreOf, withResult } from '../../../src/tools/lessons/final-test.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import type { PlayerState } from '../../../src/tools/lessons/player.ts';
import {
  isNewerProgress,
  openTest,
  parseProgress,
  progressAt,
  progressText,
  withLesson,
  withTest,
} from '../../../src/tools/lessons/progress.ts';
import { variantOf } from '../../../src/tools/lessons/variant.ts';
import { exerciseText, lessonText } from './lessons.ts';

const numbered = (prefix: string, length: number) => Array.from({ length }, (_, i) => `${prefix}${i + 1}-a`);
const course = [...numbered('', 20), ...numbered('e', 12)].flatMap((name) => courseName(name) ?? []);
const exercise = variantOf(parseLesson('a.md', exerciseText), '1');
const stateOf = (fields: Partial<PlayerState>): PlayerState => ({
  position: { step: 0 },
  startedAt: 0,
  phase: 'done',
  commandsRun: 0,
  hintsShown: 0,
  ...fields,
});

test('a test has seven questions and three exercises, and the seeds reach the whole course', () => {
  const drawn = Array.from({ length: 60 }, (_, i) =>
    drawTest(course, String(i)).items.map(({ name }) => name),
  );
  for (const names of drawn)
    expect([new Set(names).size, names.filter((name) => name.startsWith('e')).length]).toEqual([10, 3]);
  expect(new Set(drawn.flat()).size).toBe(course.length);
  expect(drawTest(course, '7')).toEqual(drawTest(course, '7'));
});

test.each([
  [{ phase: 'working', hintsShown: 2 }, undefined],
  [{ hintsShown: 2 }, true],
  [{ phase: 'working', hintsShown: 3 }, false],
  [{ phase: 'working', showsSolution: true }, false],
] as const)('an exercise with %j passes: %s', (fields, isPassed) => {
  const expected = isPassed === undefined ? undefined : { isPassed, lessons: [7] };
  expect(resultOf('e1-a', exercise, stateOf(fields))).toEqual(expected);
});

test.each([
  ['done', true, true],
  ['done', false, false],
  ['done', undefined, false],
  ['differs', undefined, undefined],
] as const)('a question that ends as %s, correct: %s, passes: %s', (phase, isCorrect, isPassed) => {
  const state = stateOf({ phase, grade: { right: [0], isCorrect, moments: [], at: 0 } });
  expect(resultOf('05-a', parseLesson('a.md', lessonText()), state)?.isPassed).toBe(isPassed);
});

test('only the first result counts, and the score and the lessons to repeat are stored', () => {
  let progress = withTest(parseProgress(''), drawTest(course, '1'));
  for (let [i, open] = [0, openTest(progress)]; open !== undefined; [i, open] = [i + 1, openTest(progress)]) {
    const name = nextItem(open)?.name ?? '';
    const once = withResult(open, name, { isPassed: i > 1, lessons: [12, 3 + i] });
    progress = parseProgress(
      progressText(withTest(progress, withResult(once, name, { isPassed: true, lessons: [] }))),
    );
  }
  const score = { points: 8, of: 10, repeat: [3, 4, 12] };
  expect(progress.tests.map(scoreOf)).toEqual([score]);
  const again = JSON.parse(progressText(withTest(progress, drawTest(course, '2'))));
  expect(again.tests.map((each: { score?: object }) => each.score)).toEqual([score, undefined]);
});

test('an exercise is done without its solution, and its next attempt has the next seed', () => {
  expect(progressAt(exercise, stateOf({ phase: 'working' }), '4')).toEqual({
    step: 1,
    done: false,
    seed: '4',
  });
  expect(progressAt(exercise, stateOf({}), '4')).toEqual({
    step: 1,
    done: true,
    seed: '5',
    tasks: { 1: 'solved' },
  });
  expect(progressAt(exercise, stateOf({ showsSolution: true }), '4')).toEqual({
    step: 1,
    done: false,
    seed: '5',
    tasks: { 1: 'skipped' },
  });
});

test('stored progress is read, damaged entries are left out, and a later version is recognized', () => {
  const lessons = '"lessons":{"a":{"step":3,"done":true},"b":{"step":"x"},"c":null}';
  for (const text of [
    `{"version":1,${lessons}}`,
    `{"swarmlab":"progress","version":1,${lessons},"tests":[1,{"items":2}]}`,
  ]) {
    const { lessons: read, tests } = withLesson(parseProgress(text), 'a', { step: 2, done: false });
    expect([[...read], tests]).toEqual([[['a', { step: 2, done: true }]], []]);
  }
  expect([isNewerProgress('{"version":2}'), isNewerProgress('{"version":1}'), isNewerProgress('{')]).toEqual([
    true,
    false,
    false,
  ]);
});

test.each([
  ['05-placement', ['5', '05', 'placement', '05-placement']],
  ['e05-outage', ['e5', 'e05', 'outage']],
])('%s has the names %j', (name, names) => {
  const words = ['5', '05', 'placement', '05-placement', 'e5', 'e05', 'outage', '5-x.md', '50', ''];
  const entry = courseName(name);
  expect(words.filter((word) => entry && isNamedBy(entry, word))).toEqual(names);
});
