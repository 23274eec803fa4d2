// A short introduction for a first visit: the main terms, and other ways to start.

import type { JSX } from 'preact';
import { editNewest } from '../state/editor.ts';
import { withLessons } from '../state/lesson.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { showBuildSwarm } from './dialogs.tsx';
import { TourButton } from './first-step.tsx';
import { Term } from './term.tsx';

export function Intro(): JSX.Element {
  const t = texts.value;
  return (
    <section class="stack tight intro" aria-label={t.newToSwarm}>
      <h3 class="label">{t.newToSwarm}</h3>
      <p class="soft">
        {t.intro.map((part) =>
          typeof part === 'string' ? (
            part
          ) : (
            <Term key={part.term} of={part.term}>
              {part.text}
            </Term>
          ),
        )}
      </p>
      <div class="row">
        <TourButton />
        <button
          type="button"
          class="button second"
          onClick={() => withLessons(({ openLink }) => openLink('#lesson=1'))}
        >
          {t.startFirstLesson}
        </button>
        {machines.value.some(({ role }) => role !== 'none') && (
          <>
            <button type="button" class="button second" onClick={showBuildSwarm}>
              {t.buildSwarm}
            </button>
            <button type="button" class="button second" onClick={editNewest}>
              {t.ownStack}
            </button>
          </>
        )}
      </div>
    </section>
  );
}
