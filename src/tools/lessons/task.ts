// Tells the steps that the learner solves alone from those that suggest commands.

import { isExercise, type Lesson, type Position, sectionAt, solutionOf } from './lesson.ts';

/** Whether a position is the first step of an exercise, in which the learner repairs a broken swarm. */
export function isRepair(lesson: Lesson, { step, whatIf }: Position): boolean {
  return step === 0 && whatIf === undefined && isExercise(lesson);
}

/** Whether a step shows a goal in place of commands. False for a repair, whose goal would reveal the cause. */
export function isTask(lesson: Lesson, position: Position): boolean {
  const section = sectionAt(lesson, position);
  return section !== undefined && solutionOf(section).length > 0 && !isRepair(lesson, position);
}
