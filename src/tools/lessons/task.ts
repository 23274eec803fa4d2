// Tells the steps that the learner solves alone from those that suggest commands.

import { isExercise, type Lesson, type Position, sectionAt, solutionOf } from './lesson.ts';

/** Whether a position is the repair of an exercise. */
export function isRepair(lesson: Lesson, { step, whatIf }: Position): boolean {
  return step === 0 && whatIf === undefined && isExercise(lesson);
}

/** Whether the learner gets a goal in place of commands. That of a repair is not listed, because it tells the cause. */
export function isTask(lesson: Lesson, position: Position): boolean {
  const section = sectionAt(lesson, position);
  return section !== undefined && solutionOf(section).length > 0 && !isRepair(lesson, position);
}
