// The final test, and the progress that holds its results.

import { expect, test } from 'vitest';
import { courseName, isNamedBy } from '../../../src/tools/lessons/course.ts';
import {
  drawTest,
  type FinalTest,
  nextItem,
  resultOf,
  scoreOf,
  withAttempt,
} from '../../../src/tools/lessons/final-test.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import {
  isNewerProgress,
  openTests,
  parseProgress,
  progressAt,
  progressText,
  testFor,
  withLesson,
  withoutBlankTests,
  withTest,
} from '../../../src/tools/lessons/progress.ts';
import type { PlayerState } from '../../../src/tools/lessons/step-state.ts';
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

const question = parseLesson('a.md', lessonText());

/** Plays the next item as a question whose first choice is right. */
function attempt(
  taken: FinalTest,
  answer: number | undefined,
  phase: PlayerState['phase'] = 'done',
): FinalTest {
  const grade = { right: [0], isCorrect: answer === 0, moments: [], at: 0 };
  const state = stateOf({
    phase,
    ...(answer !== undefined && { answer }),
    ...(phase === 'done' && { grade }),
  });
  return withAttempt(taken, nextItem(taken)?.name ?? '', question, state);
}

function stored(...tests: FinalTest[]) {
  return tests.reduce(
    (progress, each) => parseProgress(progressText(withTest(progress, each))),
    parseProgress(''),
  );
}

test.each([
  [{ answer: 'skipped' }, false],
  [{ commandsRun: 1 }, false],
  [{ answer: 1, commandsRun: 1 }, undefined],
] as const)('an open question with %j passes: %s', (fields, isPassed) => {
  expect(resultOf('05-a', question, stateOf({ phase: 'working', ...fields }))?.isPassed).toBe(isPassed);
});

test.each([
  [1, 0, false],
  [0, 1, true],
  [0, undefined, true],
])('the prediction %i counts after a reload and the prediction %s', (first, second, isPassed) => {
  const reloaded = testFor(stored(attempt(drawTest(course, '1'), first, 'working')), course);
  expect(attempt(reloaded, second).items[0]).toMatchObject({ answer: first, result: { isPassed } });
});

test('a tab with an outdated test replaces no answer', () => {
  const blank = drawTest(course, '1');
  for (const ahead of [attempt(attempt(blank, 1), 0), attempt(blank, 1, 'working')])
    expect(stored(ahead, attempt(blank, 0)).tests).toEqual([ahead]);
});

test('another test leaves the open one as it is, and a test without answers is not exported', () => {
  const [open, other] = [attempt(drawTest(course, '1'), 0), drawTest(course, '7')];
  const progress = stored(open, other);
  expect(openTests(progress, course)).toEqual([open, other]);
  expect([testFor(progress, course), testFor(progress, course, '1')]).toEqual([other, open]);
  expect(withoutBlankTests(progress).tests).toEqual([open]);
});

test('the score and the lessons to repeat are stored, and the next test has an unused seed', () => {
  let taken = drawTest(course, '2');
  const repeat = taken.items.slice(0, 2).map(({ name }) => Number.parseInt(name, 10));
  for (const i of taken.items.keys()) taken = attempt(taken, i > 1 ? 0 : 1);
  const score = { points: 8, of: 10, repeat };
  const progress = stored({ ...taken, seed: '3' }, taken);
  expect(progress.tests.map(scoreOf)).toEqual([score, score]);
  expect([testFor(progress, course, '2'), testFor(progress, course).seed]).toEqual([taken, '4']);
  const again = JSON.parse(progressText(withTest(progress, drawTest(course, '4'))));
  expect(again.tests.map((each: { score?: object }) => each.score)).toEqual([score, score, undefined]);
});

test('an exercise is done without its solution, and its next attempt has the next seed', () => {
  const after = (...states: Partial<PlayerState>[]) =>
    states
      .flatMap((fields) => progressAt(exercise, stateOf(fields), '4') ?? [])
      .reduce((progress, reached) => withLesson(progress, 'e', reached), parseProgress(''))
      .lessons.get('e');
  const solved = { step: 1, done: true, seed: '5', tasks: { 1: 'solved' } };
  expect(after({ phase: 'working' })).toEqual({ step: 1, done: false, seed: '4' });
  expect([after({}), after({}, { phase: 'working' })]).toEqual([solved, solved]);
  expect(after({ showsSolution: true })).toEqual({ ...solved, done: false, tasks: { 1: 'skipped' } });
});

test('stored progress is read, damaged entries are left out, and a later version is recognized', () => {
  const lessons = '"lessons":{"a":{"step":3,"done":true},"b":{"step":"x"},"c":null}';
  for (const text of [
    `{"version":1,${lessons}}`,
    `{"swarmlab":"progress","version":1,${lessons},"tests":[1,{"items":2}]}`,
  ]) {
    const { lessons: read, tests } = withLesson(parseProgress(text), 'a', { step: 2, done: false });
    expect([[...read], tests]).toEqual([[['a', { step: 3, done: true }]], []]);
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
