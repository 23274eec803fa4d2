// Phone-only parts: the navigation bar, a summary above the terminal, and the Why sheet.

import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { maxDetailedMachines } from '../../../../lab/observe/view-model/view-model.ts';
import { plainText } from '../../../../tools/lessons/lesson.ts';
import { headline } from '../diagram/headline-text.ts';
import { narration } from '../state/chapters.ts';
import { phoneParts } from '../state/embedding.ts';
import { chosen, forget } from '../state/explanation.ts';
import { isFirstScreen } from '../state/first-world.ts';
import { lessonView } from '../state/lesson.ts';
import { type Part, part } from '../state/preferences.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { ActionButton } from './menu.tsx';
import { suggestions } from './suggestions.ts';
import { Why } from './why.tsx';

const iconPaths = {
  terminal: 'M3 4h16v14H3zM6.5 8.5l3 2.5-3 2.5M12 14h4',
  story: 'M4 5h14M4 11h14M4 17h8',
  lessons: 'M11 6C9 4.5 6 4 3 4.5V17c3-.5 6 0 8 1.5 2-1.5 5-2 8-1.5V4.5C16 4 13 4.5 11 6v12',
};

function Icon({ of }: { readonly of: Part }): JSX.Element {
  return (
    <svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
      {of === 'picture' ? (
        <>
          <circle cx="11" cy="5" r="3" />
          <circle cx="5" cy="16" r="3" />
          <circle cx="17" cy="16" r="3" />
        </>
      ) : (
        <path d={iconPaths[of]} />
      )}
    </svg>
  );
}

export function Bar(): JSX.Element | null {
  const t = texts.value;
  if (phoneParts.length === 1) return null;
  return (
    <nav class="bar" aria-label={t.parts}>
      {phoneParts.map((each) => (
        <button
          key={each}
          type="button"
          aria-current={each === part.value ? 'page' : undefined}
          onClick={() => {
            part.value = each;
          }}
        >
          <Icon of={each} />
          {t[each]}
        </button>
      ))}
    </nav>
  );
}

/** The headline and the machines in one line. A tap opens the diagram. */
export function Glance(): JSX.Element {
  const unmet = lessonView.value?.checklist?.filter(({ isMet }) => !isMet) ?? [];
  // Show the unmet goals here, because a learner who types in the terminal cannot see the lesson's panel.
  const [head, more] =
    unmet.length > 0
      ? [texts.value.goal, unmet.map(({ text }) => plainText(text)).join(' ')]
      : headline.value;
  return (
    <button
      type="button"
      class="glance"
      onClick={() => {
        part.value = 'picture';
      }}
    >
      <span>
        <b>{head}</b> {more}
      </span>
      {machines.value.length <= maxDetailedMachines && (
        <span class="mini-nodes" aria-hidden="true">
          {machines.value.map(({ name, truth, leads }) => (
            <i key={name} class={truth === 'on' ? (leads ? 'lead' : '') : 'off'} />
          ))}
        </span>
      )}
    </button>
  );
}

/** A button for the first suggested action. Hidden in lessons and scenarios, and on the first screen. */
export function FirstSuggestion(): JSX.Element | null {
  const [action] = suggestions.value;
  return action === undefined ||
    lessonView.value !== undefined ||
    narration.value !== undefined ||
    isFirstScreen.value ? null : (
    <div class="one-try">
      <ActionButton action={action} />
    </div>
  );
}

/** The Why panel as a bottom sheet. Its subject stays visible above it. */
export function Sheet(): JSX.Element | null {
  const t = texts.value;
  const subject = chosen.value;
  useEffect(() => {
    if (subject !== undefined) document.querySelector('.is-chosen')?.scrollIntoView({ block: 'center' });
  }, [subject]);
  if (subject === undefined) return null;
  return (
    <section class="sheet" aria-label={t.why}>
      <button type="button" class="quiet close" onClick={forget}>
        {t.close}
      </button>
      <div class="panel">
        <Why />
      </div>
    </section>
  );
}
