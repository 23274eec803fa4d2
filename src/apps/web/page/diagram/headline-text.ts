// The headline in the page's language.

import { computed } from '@preact/signals';
import { showsRaft } from '../state/lesson.ts';
import { machines, marks, now, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { headlineOf } from './headline.ts';

export const headline = computed<readonly [head: string, more: string]>(() => {
  const picture = swarm.value;
  if (picture === undefined) return ['', ''];
  // Only how long nobody leads changes with each moment.
  const moment = picture.leader === undefined ? now.value : picture.now;
  const known = showsRaft.value ? marks.value : { ...marks.value, timelineEvents: [] };
  return texts.value.headline(headlineOf(picture, machines.value, known, moment));
});
