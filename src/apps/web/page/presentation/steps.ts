// The sentence of a step, and the playback that leads to it. A step is one notable event of a run, which the
// presentation shows as a slide.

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

/** How long the playback from one step to the next takes, in wall-clock microseconds. */
const shortMove = 0.8 * second;
/** That duration if the steps are over 5 s of virtual time apart, so that the viewer sees timeouts run out. */
const longMove = 2 * second;
/** If two steps are further apart in virtual time, only this last part is played. */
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
