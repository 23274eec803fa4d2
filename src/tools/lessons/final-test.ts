// The final test of the course: a seed picks questions from the lessons and some exercises. Also computes the score.

import { stableStream } from '../../simulation/sim/random.ts';
import { type CourseName, courseName, linkedEntry } from './course.ts';
import { inlinesIn, isExercise, type Lesson, type Position, questionOf } from './lesson.ts';
import type { PlayerState } from './step-state.ts';

export interface TestItem {
  /** The folder of a lesson, whose first question is asked, or of an exercise. */
  readonly name: string;
  readonly seed: string;
  /** The index of the learner's first prediction. It counts in every later attempt at the question. */
  readonly answer?: number;
  /** Absent until the item is passed or failed. Only the first result counts. */
  readonly result?: TestResult;
}

export interface TestResult {
  readonly isPassed: boolean;
  /** The numbers of the lessons that teach the item. */
  readonly lessons: readonly number[];
}

export interface FinalTest {
  readonly seed: string;
  readonly items: readonly TestItem[];
}

export interface Score {
  readonly points: number;
  readonly of: number;
  /** The numbers of the lessons to repeat, ascending. */
  readonly repeat: readonly number[];
}

const itemCount = 10;
const exerciseCount = 3;
/** Exercises get one of this many seeds. */
const seedCount = 1_000;

/** Picks the items of a test. The questions come first, in the order of the course, and then the exercises. */
export function drawTest(course: readonly CourseName[], seed: string): FinalTest {
  // A link to a test has only its seed, and must give the same items in every release.
  const random = stableStream(seed, 'final-test');
  const draw = (isExercise: boolean, count: number): CourseName[] => {
    const rest = course.filter((entry) => entry.isExercise === isExercise);
    while (rest.length > count) rest.splice(random.draw(rest.length), 1);
    return rest;
  };
  const exercises = draw(true, exerciseCount);
  const items = [
    ...draw(false, itemCount - exercises.length).map(({ name }) => ({ name, seed: '1' })),
    ...exercises.map(({ name }) => ({ name, seed: String(1 + random.draw(seedCount)) })),
  ];
  return { seed, items };
}

/** The step of a lesson that the test plays. */
export function testPosition(lesson: Lesson): Position {
  return { step: isExercise(lesson) ? 0 : Math.max(0, lesson.steps.findIndex(questionOf)) };
}

/**
 * A question passes with the right prediction, and an exercise with a repair before the last hint and the
 * solution. A question fails as soon as its commands run without a prediction. Undefined while the result is open.
 * @param lesson the variant that is played
 */
export function resultOf(name: string, lesson: Lesson, state: PlayerState): TestResult | undefined {
  const { phase, answer, grade, commandsRun, hintsShown, showsSolution } = state;
  const hasEnded = phase === 'showing' || phase === 'done';
  const [step] = lesson.steps;
  if (!isExercise(lesson) || step === undefined) {
    const lessons = [courseName(name)?.number ?? []].flat();
    const isSkipped = answer === 'skipped' || (answer === undefined && commandsRun > 0);
    return hasEnded || isSkipped ? { isPassed: grade?.isCorrect === true, lessons } : undefined;
  }
  const hasGivenUp = showsSolution === true || hintsShown === step.hints.length;
  const prose = step.after.flatMap((block) => (block.kind === 'prose' ? [block.prose] : []));
  const lessons = inlinesIn(prose).flatMap((inline) => {
    const entry = inline.kind === 'link' ? linkedEntry(inline.href) : undefined;
    return entry === undefined || entry.isExercise ? [] : [entry.number];
  });
  return hasEnded || hasGivenUp ? { isPassed: !hasGivenUp, lessons } : undefined;
}

/**
 * Records the prediction and the result of an attempt at an item. Only the first of each counts, so an attempt
 * after a restart is graded by the first prediction.
 * @param lesson the variant that is played
 */
export function withAttempt(test: FinalTest, name: string, lesson: Lesson, state: PlayerState): FinalTest {
  const items = test.items.map((item) => {
    if (item.name !== name || item.result !== undefined) return item;
    const answer = item.answer ?? state.answer;
    const counted = typeof answer === 'number' ? withAnswer(state, answer) : state;
    const result = resultOf(name, lesson, counted);
    return { ...item, ...(typeof answer === 'number' && { answer }), ...(result && { result }) };
  });
  return { ...test, items };
}

function withAnswer(state: PlayerState, answer: number): PlayerState {
  const { grade } = state;
  return { ...state, answer, ...(grade && { grade: { ...grade, isCorrect: grade.right.includes(answer) } }) };
}

/** Whether the learner has answered anything. */
export function isBegun({ items }: FinalTest): boolean {
  return items.some(({ answer, result }) => (answer ?? result) !== undefined);
}

/** The first item without a result; undefined when the test is over. */
export function nextItem({ items }: FinalTest): TestItem | undefined {
  return items.find(({ result }) => result === undefined);
}

export function scoreOf({ items }: FinalTest): Score {
  const results = items.flatMap(({ result }) => result ?? []);
  const repeat = new Set(results.flatMap(({ isPassed, lessons }) => (isPassed ? [] : lessons)));
  return {
    points: results.filter(({ isPassed }) => isPassed).length,
    of: items.length,
    repeat: [...repeat].sort((a, b) => a - b),
  };
}
