// Each lesson of the course ends with a task.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { isTask } from '../../../src/tools/lessons/task.ts';

const files = course()
  .filter(({ isExercise }) => !isExercise)
  .flatMap(({ folder, name }) => ['en', 'zh'].map((language) => ({ name, language, folder })));

test.each(files)(
  '$name in $language ends with a task that has hints, and wrong solutions for the checker',
  ({ folder, language }) => {
    const lesson = readLesson(join(folder, `${language}.md`));
    const task = lesson.steps.at(-1);
    expect(isTask(lesson, { step: lesson.steps.length - 1 })).toBe(true);
    expect(task?.hints.length).toBeGreaterThanOrEqual(2);
    expect(task?.wrongRepairs.length !== 0).toBe(language === 'en');
  },
);
