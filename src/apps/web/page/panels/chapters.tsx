// The narration of a scenario: the current chapter with Back and Next, its results, and the list of chapters.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { chapterAt } from '../../../../lab/session/plan/narration.ts';
import { replayedEntries } from '../../../../tools/chapters/entries.ts';
import { linesOf } from '../../../../tools/chapters/lines.ts';
import { harnessFigure } from '../../../../tools/chapters/log-figure.ts';
import {
  chapter,
  chapterIndex,
  chapterText,
  goToChapter,
  narration,
  nextScenario,
  showScenario,
  textOf,
} from '../state/chapters.ts';
import { showLessons } from '../state/lesson.ts';
import { branches, marks, now, shown } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { showScenarios } from './dialogs.tsx';

const entries = computed(() =>
  chapter.value === undefined
    ? []
    : replayedEntries(
        chapter.value,
        marks.value.timelineEvents.filter((event) => event.what !== 'property'),
      ),
);
const pastEntries = computed(() => entries.value.filter(({ at }) => at <= now.value).length);

/** The logs of the standalone Raft nodes (`lab.raft`) in the current chapter, or in the first if none has begun. */
export const harnessLogs = computed(() => (chapter.value ?? narration.value?.chapters[0])?.logs);

/** Draws those logs in place of the swarm, which plays no part in such a chapter. */
export function HarnessLogs(): JSX.Element {
  const t = texts.value.scenarios;
  const {
    table: [head = [], ...rows],
    notes,
  } = harnessFigure(harnessLogs.value ?? [], t.generated);
  return (
    <>
      <div class="headline">
        <h1>{t.raftLogs}</h1>
      </div>
      <div class="harness-logs">
        <table>
          <tr>
            {head.map((cell) =>
              cell === '' ? (
                <td key={cell} />
              ) : (
                <th key={cell} scope="col">
                  {cell}
                </th>
              ),
            )}
          </tr>
          {rows.map(([name, ...cells], row) => {
            const { state, commit = 0, log = [] } = harnessLogs.value?.[row] ?? {};
            const first = cells.length - log.length;
            return (
              <tr key={name} data-state={state}>
                <th scope="row">{name}</th>
                {cells.map((cell, i) => (
                  <td key={i} data-committed={i < first ? undefined : String(i - first < commit)}>
                    {cell}
                  </td>
                ))}
              </tr>
            );
          })}
        </table>
        <p>{notes}</p>
      </div>
    </>
  );
}

export function ChapterCard(): JSX.Element | null {
  const t = texts.value.scenarios;
  if (narration.value === undefined) return <BackToScenario />;
  const { chapters } = narration.value;
  const title = t.generated.translated(narration.value) ?? narration.value.title;
  const index = chapterIndex.value;
  const text = chapterText.value ?? t.howToStart;
  const isOver = index + 1 === chapters.length && nextScenario.value === undefined;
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
        <button type="button" class="button" aria-disabled={isOver} onClick={() => goToChapter('next')}>
          {nextScenario.value === undefined ? t.next : t.nextScenario}
        </button>
      </div>
      <p class="chapter-text" aria-live="polite">
        {text}
      </p>
      {isOver && (
        <div class="row chapter-end">
          <button type="button" class="button" onClick={showLessons}>
            {t.toLessons}
          </button>
          <button type="button" class="button second" onClick={showScenarios}>
            {t.more}
          </button>
        </div>
      )}
    </section>
  );
}

/** A button that returns to the scenario, shown on a branch that the user's own commands have split off from it. */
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
  const lines = chapter.value
    ? linesOf(chapter.value, entries.value.slice(0, pastEntries.value), t.generated)
    : [];
  return (
    <>
      <div class="chapter-details">
        {lines.map(({ time, kind, text }, i) => (
          <p key={i} data-kind={kind}>
            <small>{time}</small>
            {kind === 'command' || kind === 'output' ? <code>{text}</code> : <span>{text}</span>}
          </p>
        ))}
        <small>{t.takeOver}</small>
      </div>
      <nav aria-label={t.chapters}>
        <h3 class="label">{t.chapters}</h3>
        {narration.value?.chapters.map((each, i) => (
          <button
            key={each.from}
            type="button"
            class="chapter-link"
            aria-current={i === chapterIndex.value ? 'step' : undefined}
            onClick={() => goToChapter(i)}
          >
            {i + 1}. {textOf(each)}
          </button>
        ))}
      </nav>
    </>
  );
}
