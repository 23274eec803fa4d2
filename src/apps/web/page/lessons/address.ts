// Opens the lesson of an address, and keeps the address at the current step. A lesson is one entry in the browser's
// history, so Back leads to the list.

import { effect } from '@preact/signals';
import { isNamedBy } from '../../../../tools/lessons/course.ts';
import { isLessonLink, lessonView, showLessons } from '../state/lesson.ts';
import type { PageNotice } from '../state/notices.ts';
import { language } from '../state/preferences.ts';
import { type Replacement, replace } from '../state/replace.ts';
import { loadCourse } from './course.ts';
import { type LessonLink, readFragment } from './link.ts';
import { isPacked, ownLessons, readOwnLesson } from './own-lesson.ts';
import { closeLesson, fragment, inPlaceOfLesson, openLesson, openOwn, reachedIn } from './state.ts';
import { continueTest } from './test-state.ts';

export async function openLink(text: string): Promise<void> {
  showLessons();
  // A link that was not opened has left a second entry of the open step in the history.
  if (text === fragment.value) return;
  if (!(await replace(() => contentOf(readFragment(text)))))
    history.replaceState(null, '', addressOf(fragment.value));
}

async function contentOf(link: LessonLink): Promise<Replacement | PageNotice> {
  if (link.lesson === '') return { loss: undefined, apply: showList };
  const lessons = await loadCourse(language.value);
  const packed = isPacked(link.lesson)
    ? ownLessons.value.find(({ name }) => name === link.lesson)
    : undefined;
  const lesson = packed ?? lessons.find((each) => isNamedBy(each, link.lesson));
  // A teacher's file with one lesson opens where the learner left it.
  const { step = 1 } = (packed && reachedIn(packed)) ?? {};
  if (lesson !== undefined)
    return inPlaceOfLesson(() => openLesson(lesson, link.position ?? { step: step - 1 }, link.seed));
  if (link.lesson === 'test') return inPlaceOfLesson(() => continueTest(lessons, link.seed));
  const file = await readOwnLesson(link);
  return typeof file === 'string'
    ? { what: 'damaged', reason: file }
    : inPlaceOfLesson(() => openOwn(file, link));
}

function showList(): void {
  history.replaceState(null, '', addressOf());
  closeLesson();
}

function addressOf(hash = ''): string {
  return location.href.replace(/#.*/, '') + hash;
}

let wasOpen = false;
effect(() => {
  const isOpen = fragment.value !== undefined;
  // Leave the address alone while no lesson is open, because it may be a link that is still being opened.
  if (!isOpen && !wasOpen) return;
  wasOpen = isOpen;
  if (isOpen !== isLessonLink(location.hash)) history.pushState(null, '', addressOf(fragment.value));
  else if (isOpen) history.replaceState(null, '', addressOf(fragment.value));
});

// A link to a swarm is opened by main.tsx, which takes it out of the address.
addEventListener('hashchange', ({ newURL }) => {
  if (new URL(newURL).hash === '' && lessonView.value !== undefined) closeLesson();
});
