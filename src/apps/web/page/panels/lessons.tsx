// The ways into the lessons. They load the lesson code on first use.

import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { lessonsModule, lessonView, progressKey, withLessons } from '../state/lesson.ts';
import { load, phone } from '../state/preferences.ts';
import { marks } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

export function Lessons(): JSX.Element | null {
  useEffect(() => withLessons(), []);
  const loaded = lessonsModule.value;
  return loaded === undefined ? null : <loaded.LessonPanel />;
}

/** Takes the place of the diagram while it would show the cause of an exercise. */
export function DiagramCover(): JSX.Element {
  const [title, more] = texts.value.diagramCover;
  const Root = phone.value ? 'div' : 'main';
  return (
    <Root class="stage cover" id="stage">
      <div class="headline">
        <h1>{title}</h1>
        <p>{more}</p>
      </div>
    </Root>
  );
}

/** Invites a first-time user to lesson 1, until they start a lesson or use the swarm. */
export function FirstLesson(): JSX.Element | null {
  const t = texts.value;
  const isUnused = marks.value.timelineEvents.every(({ what }) => what === 'line');
  if (!isUnused || lessonView.value !== undefined || load(progressKey) !== null) return null;
  return (
    <div class="first-lesson">
      <p>{t.courseInvitation}</p>
      <button
        type="button"
        class="button"
        onClick={() => withLessons(({ openLink }) => openLink('#lesson=1'))}
      >
        {t.startFirstLesson}
      </button>
    </div>
  );
}
