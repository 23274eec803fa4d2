// The ways into the lessons. They load the lesson code on first use.

import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { lessonsModule, withLessons } from '../state/lesson.ts';
import { phone } from '../state/preferences.ts';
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
