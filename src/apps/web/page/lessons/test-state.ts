// The state of the course's final test while a learner takes it. The answers are stored with the learner's progress,
// so that the test's rules hold across restarts, reloads and tabs.

import { computed, effect } from '@preact/signals';
import { equalData } from '../../../../simulation/model/equal.ts';
import { nextItem, withAttempt } from '../../../../tools/lessons/final-test.ts';
import { testFor, withTest } from '../../../../tools/lessons/progress.ts';
import { awaitsExercise, lessonView } from '../state/lesson.ts';
import { tell } from '../state/worker-link.ts';
import type { CourseLesson } from './course.ts';
import { currentProgress, progress, updateProgress } from './progress.ts';
import { closeLesson, course, openAs, shownScore, takeReloaded } from './state.ts';
import { savedTestWork, saveTestWork } from './test-work.ts';

/** The test that the open lesson is an item of. */
export const currentTest = computed(() => {
  const seed = lessonView.value?.record?.test;
  return seed === undefined ? undefined : testFor(progress.value, course.value, seed);
});

export const currentItem = computed(() =>
  currentTest.value?.items.find(({ name }) => name === lessonView.value?.name),
);

/** Whether the open item is a question that can still earn its point, and has no prediction yet. */
export const awaitsPrediction = computed(() => {
  const item = currentItem.value;
  const isOpen = item !== undefined && (item.answer ?? item.result) === undefined;
  return isOpen && lessonView.value?.isQuestionOpen === true;
});

/**
 * Opens the next item of a test, or the score of a finished one. After a reload, it opens the item that was open.
 * @param seed default: that of the open test, or of a new one
 */
export function continueTest(lessons: readonly CourseLesson[], seed?: string): void {
  const test = testFor(currentProgress(), lessons, seed);
  updateProgress((before) => withTest(before, test));
  const [item, left, reloaded] = [nextItem(test), savedTestWork(test.seed), takeReloaded()];
  const record = reloaded?.test === test.seed ? reloaded : left?.name === item?.name ? left : undefined;
  const lesson = lessons.find(({ name }) => name === (record ?? item)?.name);
  if (lesson !== undefined)
    openAs(lesson, record ?? { position: 'test', seed: item?.seed ?? '1', test: test.seed });
  else {
    awaitsExercise.value = false;
    shownScore.value = test.seed;
    closeLesson();
  }
}

/** Leaves an item for the next, or for the score. */
export function leaveTestItem(): void {
  continueTest(course.value, currentTest.value?.seed);
}

effect(() => {
  const view = lessonView.value;
  const seed = view?.record?.test;
  if (view?.record === undefined || seed === undefined || course.value.length === 0) return;
  const { name, lesson, state, record } = view;
  saveTestWork(seed, record);
  const before = testFor(currentProgress(), course.value, seed);
  const after = withAttempt(before, name, lesson, state);
  if (!equalData(before, after)) updateProgress((stored) => withTest(stored, after));
});

// Restores the learner's first prediction for a question after a restart, and in another tab.
const missingAnswer = computed(() => {
  const [view, answer] = [lessonView.value, currentItem.value?.answer];
  return view?.isQuestionOpen && view.state.answer !== answer ? answer : undefined;
});
effect(() => {
  const choice = missingAnswer.value;
  if (choice !== undefined) tell({ kind: 'lesson-action', action: { do: 'answer', choice } });
});
