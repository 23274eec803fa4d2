// The headline in the page's language. The caption of a subject takes its place.

import { computed } from '@preact/signals';
import { showsRaft } from '../state/lesson.ts';
import { recentViolation } from '../state/properties.ts';
import { caption } from '../state/subject.ts';
import { machines, marks, now, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { type Headline, headlineOf } from './headline.ts';

/** These say nothing about the cause of a violation. */
const calm: readonly Headline['what'][] = ['well', 'jobs', 'outside', 'empty'];

export const headline = computed<readonly [head: string, more: string]>(() => {
  const picture = swarm.value;
  if (picture === undefined) return ['', ''];
  if (caption.value !== undefined) return [caption.value, ''];
  // Only how long nobody leads changes with each moment.
  const moment = picture.leader === undefined ? now.value : picture.now;
  const known = showsRaft.value ? marks.value : { ...marks.value, timelineEvents: [] };
  const fact = headlineOf(picture, machines.value, known, moment);
  const usual = texts.value.headline(fact);
  const violation = recentViolation.value;
  if (violation === undefined) return usual;
  return texts.value.violationHeadline(violation, calm.includes(fact.what) ? undefined : usual);
});
