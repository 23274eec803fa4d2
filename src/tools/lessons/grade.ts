// Grades a prediction by the state of the learner's swarm.

import type { Question } from './lesson.ts';
import type { Moment } from './moments.ts';
import type { Sandbox } from './sandbox.ts';

export interface Grade {
  /** The indexes of the choices that are true in the learner's swarm: one, unless the phase is `differs`. */
  readonly right: readonly number[];
  /** Undefined if the learner did not answer, or ran another experiment. */
  readonly isCorrect: boolean | undefined;
  /**
   * The timed lines of the first block below `until` that has any, oldest first, up to the decisive one.
   * Complete in the phase `done`.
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

/** A grade that has its moments keeps them. */
export function withMoments(grade: Grade, moments: readonly Moment[]): Grade {
  return grade.moments.length > 0
    ? grade
    : { ...grade, moments, at: Math.max(grade.at, moments.at(-1)?.at ?? 0) };
}
