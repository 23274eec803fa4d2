// The sentence of a step, and how the picture moves to it.

import { batch, computed } from '@preact/signals';
import { sentenceOf } from '../../../../tools/chapters/steps/sentence.ts';
import type { Step } from '../../../../tools/chapters/steps/step.ts';
import { stepSubjects } from '../state/chapters.ts';
import { language, prefersReducedMotion } from '../state/preferences.ts';
import { showsEverything } from '../state/subject.ts';
import { tell } from '../state/worker-link.ts';
import { presentationTexts as en } from '../texts/en/presentation.ts';
import { texts } from '../texts/texts.ts';
import { presentationTexts as zh } from '../texts/zh/presentation.ts';
import { second } from '../timeline/format-time.ts';

export const words = computed(() => ({ en, zh })[language.value]);

export function stepSentence(step: Step): string {
  return sentenceOf(step, { ...words.value.steps, chapters: texts.value.scenarios.generated });
}

/** The wall-clock time in which a step is reached, in microseconds. Between two messages, that is slow motion. */
const shortMove = 0.8 * second;
/** The same after a wait of several seconds, so that timeouts are seen to run out. */
const longMove = 2 * second;
/** Of a longer wait, only the end is played. */
const maxPlayed = 30 * second;

/** @param previous the step from which to play. Without one, or with reduced motion, the picture jumps */
export function showStep({ at, subjects }: Step, previous?: Step): void {
  const from =
    previous === undefined || prefersReducedMotion.value ? at : Math.max(previous.at, at - maxPlayed);
  const speed = (at - from) / (at - from > 5 * second ? longMove : shortMove);
  batch(() => {
    showsEverything.value = false;
    stepSubjects.value = subjects;
  });
  tell({ kind: 'play', from, to: at, speed });
}
