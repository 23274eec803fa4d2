// A learner's progress, and the JSON in which the terminal and the page store and export it.
// An exercise is a lesson in which the learner repairs a broken swarm. A task here is a step that the learner
// solves without suggested commands. A final test is a quiz of questions and exercises from the course.

import { attempt } from '../../simulation/model/failure.ts';
import { isObject } from '../../simulation/model/is-record.ts';
import { type FinalTest, nextItem, scoreOf, type TestItem } from './final-test.ts';
import { isExercise, type Lesson } from './lesson.ts';
import type { PlayerState } from './player.ts';
import { nextSeed } from './seeds.ts';
import { isRepair, isTask } from './task.ts';

export interface LessonProgress {
  /** The step to continue at, from 1. */
  readonly step: number;
  /** Whether the learner has ever reached the end; in an exercise, without its solution. */
  readonly done: boolean;
  /** The seed of the next attempt at an exercise. Default: 1. */
  readonly seed?: string;
  /** How each task has ended, by the number of its step. */
  readonly tasks?: Readonly<Record<string, TaskResult>>;
}

/** `skipped`: the learner revealed the lesson's solution. */
type TaskResult = 'solved' | 'skipped';

export interface Progress {
  /** By the name of the lesson's folder, or of a teacher's file. */
  readonly lessons: ReadonlyMap<string, LessonProgress>;
  /** Every final test that was started, oldest first. */
  readonly tests: readonly FinalTest[];
}

const version = 1;

/** Damaged entries are left out, and so is everything of a later version. */
export function parseProgress(text: string): Progress {
  const fields = parseFields(text);
  const { lessons, tests } = fields.version === version ? fields : fieldsOf({});
  return {
    lessons: new Map(
      Object.entries(fieldsOf(lessons)).flatMap(([name, entry]) => {
        const { step, done, seed, tasks } = fieldsOf(entry);
        if (!isCount(step)) return [];
        return [
          [name, { step, done: done === true, ...(typeof seed === 'string' && { seed }), ...tasksOf(tasks) }],
        ];
      }),
    ),
    tests: listOf(tests).flatMap((test) => {
      const { seed, items } = fieldsOf(test);
      const valid = listOf(items).flatMap(itemOf);
      return typeof seed === 'string' && valid.length > 0 ? [{ seed, items: valid }] : [];
    }),
  };
}

/** Whether a later release has written the text, which must then be left as it is. */
export function isNewerProgress(text: string): boolean {
  const found = parseFields(text).version;
  return typeof found === 'number' && found > version;
}

/** A finished test also gets its score, for the reader of the file. */
export function progressText({ lessons, tests }: Progress): string {
  const scored = tests.map((test) => ({
    ...(nextItem(test) === undefined && { score: scoreOf(test) }),
    ...test,
  }));
  const content = {
    swarmlab: 'progress',
    version,
    lessons: Object.fromEntries(lessons),
    ...(tests.length > 0 && { tests: scored }),
  };
  return `${JSON.stringify(content, undefined, 2)}\n`;
}

/** A lesson that was done stays done, and a task that was solved stays solved. */
export function withLesson(progress: Progress, name: string, entry: LessonProgress): Progress {
  const before = progress.lessons.get(name);
  const solved = Object.entries(before?.tasks ?? {}).filter(([, result]) => result === 'solved');
  const tasks = tasksOf({ ...before?.tasks, ...entry.tasks, ...Object.fromEntries(solved) });
  const after = { ...before, ...entry, done: entry.done || before?.done === true, ...tasks };
  return { ...progress, lessons: new Map([...progress.lessons, [name, after]]) };
}

/**
 * The progress that a player's state stands for; undefined in a what-if branch.
 * @param lesson the variant that is played with `seed`
 */
export function progressAt(lesson: Lesson, state: PlayerState, seed: string): LessonProgress | undefined {
  const { position, phase, showsSolution } = state;
  if (position.whatIf !== undefined) return undefined;
  const stepsDone = position.step + (phase === 'done' ? 1 : 0);
  const hasTaskEnded = phase === 'done' && (isTask(lesson, position) || isRepair(lesson, position));
  const tasks = tasksOf(hasTaskEnded && { [stepsDone]: showsSolution ? 'skipped' : 'solved' });
  if (stepsDone < lesson.steps.length)
    return { step: stepsDone + 1, done: false, ...(isExercise(lesson) && { seed }), ...tasks };
  return isExercise(lesson)
    ? { step: 1, done: !showsSolution, seed: nextSeed(seed), ...tasks }
    : { step: 1, done: true, ...tasks };
}

/** The test that was started and not finished. */
export function openTest({ tests }: Progress): FinalTest | undefined {
  const last = tests.at(-1);
  return last !== undefined && nextItem(last) !== undefined ? last : undefined;
}

/** The seed of the next final test. It changes with each attempt, so that the items differ. */
export function nextTestSeed({ tests }: Progress): string {
  const last = tests.at(-1);
  return last === undefined ? '1' : nextSeed(last.seed);
}

/** Replaces the open test, or else adds one. */
export function withTest(progress: Progress, test: FinalTest): Progress {
  return { ...progress, tests: [...progress.tests.filter((each) => each !== openTest(progress)), test] };
}

function tasksOf(value: unknown): Pick<LessonProgress, 'tasks'> {
  const entries = Object.entries(fieldsOf(value)).flatMap(([step, result]): [string, TaskResult][] =>
    result === 'solved' || result === 'skipped' ? [[step, result]] : [],
  );
  return entries.length === 0 ? {} : { tasks: Object.fromEntries(entries) };
}

function itemOf(value: unknown): TestItem[] {
  const { name, seed, result } = fieldsOf(value);
  if (typeof name !== 'string' || typeof seed !== 'string') return [];
  const { isPassed, lessons } = fieldsOf(result);
  if (typeof isPassed !== 'boolean') return [{ name, seed }];
  return [{ name, seed, result: { isPassed, lessons: listOf(lessons).filter(isCount) } }];
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1;
}

function parseFields(text: string): Readonly<Record<string, unknown>> {
  return fieldsOf(attempt(SyntaxError, () => JSON.parse(text)));
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return isObject(value) ? { ...value } : {};
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
