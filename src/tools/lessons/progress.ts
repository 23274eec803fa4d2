// A learner's progress, and the JSON in which the terminal and the page store and export it.
// An exercise is a lesson in which the learner repairs a broken swarm. A task here is a step that the learner
// solves without suggested commands. A final test is a quiz of questions and exercises from the course.

import { equalData } from '../../simulation/model/equal.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { isObject } from '../../simulation/model/is-record.ts';
import type { CourseName } from './course.ts';
import { drawTest, type FinalTest, isBegun, nextItem, scoreOf, type TestItem } from './final-test.ts';
import { isExercise, type Lesson } from './lesson.ts';
import { indexOf, nextSeed } from './seeds.ts';
import type { PlayerState } from './step-state.ts';
import { isRepair, isTask } from './task.ts';

export interface LessonProgress {
  /** The step to continue at, from 1. */
  readonly step: number;
  /** The numbers of the steps that are finished. Default: those before `step`. */
  readonly finished?: readonly number[];
  /** Whether the learner has ever solved the closing task or the repair, or finished every step of a lesson. */
  readonly done: boolean;
  /** The seed of the next attempt at an exercise. Default: 1. */
  readonly seed?: string;
  /** How each task has ended, by the number of its step. */
  readonly tasks?: Readonly<Record<string, TaskResult>>;
}

/** The progress that one state of a player stands for. */
interface PlayerProgress extends Omit<LessonProgress, 'finished'> {
  /** Set once `step` has ended. */
  readonly ended?: { readonly stepCount: number };
}

/** `skipped`: the learner revealed the lesson's solution. */
type TaskResult = 'solved' | 'skipped';

export interface Progress {
  /** By the name of the lesson's folder, or of a teacher's file. */
  readonly lessons: ReadonlyMap<string, LessonProgress>;
  /** Every final test that was started. The last is the one that was opened or answered last. */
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
        const { step, finished, done, seed, tasks } = fieldsOf(entry);
        if (!isCount(step)) return [];
        const optional = {
          ...(Array.isArray(finished) && { finished: listOf(finished).filter(isCount) }),
          ...(typeof seed === 'string' && { seed }),
          ...tasksOf(tasks),
        };
        return [[name, { step, done: done === true, ...optional }]];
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

/**
 * Merges what a player has reached into the progress. Nothing goes back: a lesson that was done stays done, a task
 * that was solved stays solved, and opening an earlier step or seed keeps the later one.
 */
export function withLesson(progress: Progress, name: string, reached: PlayerProgress): Progress {
  const before = progress.lessons.get(name) ?? { step: 1, done: false };
  const solved = Object.entries(before.tasks ?? {}).filter(([, result]) => result === 'solved');
  const [seed] = [reached.seed ?? [], before.seed ?? []].flat().sort((a, b) => indexOf(b) - indexOf(a));
  const { step, finished, done } = stepsAfter(before, reached);
  const after = {
    step,
    done: done || before.done,
    ...(!equalData(finished, stepsUpTo(step - 1)) && { finished }),
    ...(seed !== undefined && { seed }),
    ...tasksOf({ ...before.tasks, ...reached.tasks, ...Object.fromEntries(solved) }),
  };
  return { ...progress, lessons: new Map([...progress.lessons, [name, after]]) };
}

function stepsAfter(
  before: LessonProgress,
  { step, done, seed, ended }: PlayerProgress,
): Required<Pick<LessonProgress, 'step' | 'finished' | 'done'>> {
  const earlier = before.finished ?? stepsUpTo(before.step - 1);
  if (ended === undefined) return { step: Math.max(step, before.step), finished: earlier, done };
  const steps = stepsUpTo(ended.stepCount);
  const finished = steps.filter((each) => each === step || earlier.includes(each));
  const open = steps.filter((each) => !finished.includes(each));
  const next = open.find((each) => each > step) ?? open[0];
  const isLesson = seed === undefined;
  const startsOver = step === ended.stepCount && (done || before.done || !isLesson);
  return next === undefined || startsOver
    ? { step: 1, finished: [], done: done || (isLesson && next === undefined) }
    : { step: next, finished, done };
}

/** A damaged file may have any step, so the list is bounded. */
function stepsUpTo(last: number): number[] {
  return Array.from({ length: Math.min(last, 1_000) }, (_, i) => i + 1);
}

/**
 * Undefined in a what-if branch.
 * @param lesson the variant that is played with `seed`
 */
export function progressAt(lesson: Lesson, state: PlayerState, seed: string): PlayerProgress | undefined {
  const { position, phase, showsSolution } = state;
  if (position.whatIf !== undefined) return undefined;
  const [step, stepCount] = [position.step + 1, lesson.steps.length];
  if (phase !== 'done') return { step, done: false, ...(isExercise(lesson) && { seed }) };
  const isOwnWork = isTask(lesson, position) || isRepair(lesson, position);
  const isLast = step === stepCount;
  return {
    step,
    done: isLast && !showsSolution && (isOwnWork || isExercise(lesson)),
    ended: { stepCount },
    ...(isExercise(lesson) && { seed: isLast ? nextSeed(seed) : seed }),
    ...tasksOf(isOwnWork && { [step]: showsSolution ? 'skipped' : 'solved' }),
  };
}

/** The tests that were started and not finished, and whose items the course has. */
export function openTests({ tests }: Progress, course: readonly CourseName[]): FinalTest[] {
  return tests.filter((test) => nextItem(test) !== undefined && isPlayable(test, course));
}

/**
 * The test of a seed, with the answers that it has. Without a seed, it is the open test that was used last, or else a
 * new one with other items.
 */
export function testFor(progress: Progress, course: readonly CourseName[], seed?: string): FinalTest {
  const { tests } = progress;
  if (seed !== undefined)
    return tests.findLast((test) => test.seed === seed && isPlayable(test, course)) ?? drawTest(course, seed);
  let unused = tests.at(-1)?.seed ?? '1';
  while (tests.some((test) => test.seed === unused)) unused = nextSeed(unused);
  return openTests(progress, course).at(-1) ?? drawTest(course, unused);
}

function isPlayable({ items }: FinalTest, course: readonly CourseName[]): boolean {
  return items.every((item) => course.some(({ name }) => name === item.name));
}

/** Merges a test into the stored test with the same items. The stored answers win, and other tests are kept. */
export function withTest(progress: Progress, test: FinalTest): Progress {
  const idOf = ({ seed, items }: FinalTest): string => [seed, ...items.map(({ name }) => name)].join();
  const stored = progress.tests.findLast((each) => idOf(each) === idOf(test));
  const items = test.items.map((item, i) => {
    const first = stored?.items[i] ?? item;
    // Keep the stored item if it has a result, or if the new attempt has another prediction.
    return first.result !== undefined || (first.answer ?? item.answer) !== item.answer ? first : item;
  });
  const others = withoutBlankTests(progress).tests.filter((each) => each !== stored);
  return { ...progress, tests: [...others, { ...test, items }] };
}

/** Leaves out a test that was opened and has no answer. */
export function withoutBlankTests(progress: Progress): Progress {
  return { ...progress, tests: progress.tests.filter(isBegun) };
}

function tasksOf(value: unknown): Pick<LessonProgress, 'tasks'> {
  const entries = Object.entries(fieldsOf(value)).flatMap(([step, result]): [string, TaskResult][] =>
    result === 'solved' || result === 'skipped' ? [[step, result]] : [],
  );
  return entries.length === 0 ? {} : { tasks: Object.fromEntries(entries) };
}

function itemOf(value: unknown): TestItem[] {
  const { name, seed, answer, result } = fieldsOf(value);
  if (typeof name !== 'string' || typeof seed !== 'string') return [];
  const item = { name, seed, ...(typeof answer === 'number' && isCount(answer + 1) && { answer }) };
  const { isPassed, lessons } = fieldsOf(result);
  if (typeof isPassed !== 'boolean') return [item];
  return [{ ...item, result: { isPassed, lessons: listOf(lessons).filter(isCount) } }];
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
