// The scenario that is shown, and its current chapter.

import { computed, signal } from '@preact/signals';
import type { DiagramSubject } from '../../../../lab/observe/view-model/subject.ts';
import { type Caption, chapterAt } from '../../../../lab/session/plan/narration.ts';
import { texts } from '../texts/texts.ts';
import { tell } from './worker-link.ts';
import { branches, now, shown } from './world.ts';

export const narration = computed(() => branches.value[shown.value]?.narration);

/** -1 before the first chapter. */
export const chapterIndex = computed(() =>
  narration.value === undefined ? -1 : chapterAt(narration.value, now.value),
);

export const chapter = computed(() => narration.value?.chapters[chapterIndex.value]);

/** What the diagram focuses on while the presentation or a lesson shows a single step (a notable event) of the run. */
export const stepSubjects = signal<readonly DiagramSubject[] | undefined>(undefined);

/** What the diagram focuses on for that step, or else for the current chapter. */
export const toldSubjects = computed(() => stepSubjects.value ?? chapter.value?.subjects);

/** The branch with the next scenario of the same file, once the last chapter is reached. */
export const nextScenario = computed(() =>
  chapterIndex.value + 1 === narration.value?.chapters.length
    ? branches.value.find((branch) => branch.id > shown.value && branch.narration !== undefined)
    : undefined,
);

export function goToChapter(to: number | 'next' | 'back'): void {
  if (to === 'next' && nextScenario.value !== undefined) showScenario(nextScenario.value.id, -1);
  else tell({ kind: 'chapter', to, skipsWaits: matchMedia('(prefers-reduced-motion: reduce)').matches });
}

export function showScenario(branch: number, chapter: number): void {
  tell({ kind: 'branch', branch });
  tell({ kind: 'chapter', to: chapter, skipsWaits: true });
}

export function textOf(caption: Caption): string {
  return texts.value.scenarios.generated.translated(caption) ?? caption.text;
}

/** The text of the current chapter, in the page's language. */
export const chapterText = computed(() => chapter.value && textOf(chapter.value));
