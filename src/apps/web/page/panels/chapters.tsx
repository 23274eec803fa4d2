// The narration of a scenario: the current chapter with Back and Next, its results, and the list of chapters.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { chapterAt } from '../../../../lab/session/plan/narration.ts';
import { chapterIndex, goToChapter, narration, nextScenario, showScenario } from '../state/chapters.ts';
import { branches, now, shown } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

const chapter = computed(() => narration.value?.chapters[chapterIndex.value]);
const hasEnded = computed(() => now.value >= (chapter.value?.to ?? 0));

export function ChapterCard(): JSX.Element | null {
  const t = texts.value.scenarios;
  if (narration.value === undefined) return <BackToScenario />;
  const { title, chapters } = narration.value;
  const index = chapterIndex.value;
  const text = chapter.value?.text ?? t.howToStart;
  return (
    <section class="chapter" aria-label={title}>
      <h2>{title}</h2>
      <div class="chapter-steps">
        <button
          type="button"
          class="button second"
          aria-disabled={index < 0}
          onClick={() => goToChapter('back')}
        >
          {t.back}
        </button>
        <span>{t.position(index + 1, chapters.length)}</span>
        <button
          type="button"
          class="button"
          aria-disabled={index + 1 === chapters.length && nextScenario.value === undefined}
          onClick={() => goToChapter('next')}
        >
          {nextScenario.value === undefined ? t.next : t.nextScenario}
        </button>
      </div>
      <p class={`chapter-text ${text.includes('\n') ? 'lines' : ''}`} aria-live="polite">
        {text}
      </p>
    </section>
  );
}

/** Shown on a branch on which the user has taken over. */
function BackToScenario(): JSX.Element | null {
  const { parted } = branches.value[shown.value] ?? {};
  const original = parted && branches.value[parted.from]?.narration;
  if (parted === undefined || original === undefined) return null;
  return (
    <div class="chapter">
      <button
        type="button"
        class="button second"
        onClick={() => showScenario(parted.from, chapterAt(original, parted.at))}
      >
        {texts.value.scenarios.resume}
      </button>
    </div>
  );
}

export function ChapterDetails(): JSX.Element {
  const t = texts.value.scenarios;
  const { actions = [], changes = [], checks = [] } = chapter.value ?? {};
  return (
    <>
      <div class="chapter-details">
        {actions.map((action, i) => (
          <code key={i}>{action}</code>
        ))}
        {hasEnded.value && changes.map((change) => <p key={change}>{change}.</p>)}
        {hasEnded.value &&
          checks.map(({ text, held }, i) => (
            <p key={i} class={held ? '' : 'failed'}>
              <b role="img" aria-label={held ? t.held : t.failed}>
                {held ? '✓' : '✕'}
              </b>{' '}
              {text}
            </p>
          ))}
        <small>{t.takeOver}</small>
      </div>
      <nav aria-label={t.chapters}>
        <h3 class="label">{t.chapters}</h3>
        {narration.value?.chapters.map(({ text, from }, i) => (
          <button
            key={from}
            type="button"
            class="chapter-link"
            aria-current={i === chapterIndex.value ? 'step' : undefined}
            onClick={() => goToChapter(i)}
          >
            {i + 1}. {text}
          </button>
        ))}
      </nav>
    </>
  );
}
