// Grades the learner's answer to a question in a lesson, by checking which choices are true in the learner's swarm.

import type { Question } from './lesson.ts';
import type { Moment } from './moments.ts';
import type { Sandbox } from './sandbox.ts';

export interface Grade {
  /** The indexes of the true choices. There is one, unless the learner's commands gave an unexpected outcome. */
  readonly right: readonly number[];
  /** Undefined if the learner did not answer, or ran another experiment. */
  readonly isCorrect: boolean | undefined;
  /**
   * The timed lines that explain the answer, oldest first, up to the decisive one. They come from the first command
   * block after the step's goal that prints any, so they are complete only when the step is `done`.
   */
  readonly moments: readonly Moment[];
  /** The virtual time at which the answer can be seen: the end of the step, or the last moment if that is later. */
  readonly at: number;
}

/** @param now the virtual time at which the step has ended */
export function gradeOf(
  { choices }: Question,
  answer: number | 'skipped' | undefined,
  sandbox: Sandbox,
  now: number,
): Grade {
  const right = choices.flatMap(({ condition }, i) => {
    sandbox.refresh();
    return sandbox.condition(condition.text).succeeded ? [i] : [];
  });
  return {
    right,
    isCorrect: typeof answer === 'number' ? right.includes(answer) : undefined,
    moments: [],
    at: now,
  };
}

/** Adds the moments to a grade, unless it already has some. */
export function withMoments(grade: Grade, moments: readonly Moment[]): Grade {
  return grade.moments.length > 0
    ? grade
    : { ...grade, moments, at: Math.max(grade.at, moments.at(-1)?.at ?? 0) };
}
