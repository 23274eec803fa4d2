// Which of the two detailed views are open: Raft on the whole stage, and the update of a service.

import { computed, effect, signal } from '@preact/signals';
import type { UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import { second } from '../timeline/format-time.ts';
import { lessonView } from './lesson.ts';
import { networkStage } from './network.ts';
import { now, updates } from './world.ts';

/** The index of the swarm whose Raft view takes the whole stage. */
export const raftStage = signal<number | undefined>(undefined);

/** The user's choice of an update, or of none. It lasts until another update starts. */
export const updateChoice = signal<{ readonly serviceId: string | undefined } | undefined>(undefined);

/** How long the view stays after an update has ended, unless it was paused. */
const afterglow = 30 * second;

/** Undefined outside a lesson. A string, so that it changes only with the lesson. */
const lessonViews = computed(() => lessonView.value?.lesson.views.join());
const newestStart = computed(() => updates.value[0]?.from);

effect(() => {
  raftStage.value = lessonViews.value?.includes('raft') ? 0 : undefined;
  networkStage.value = lessonViews.value?.includes('network') ?? false;
});
newestStart.subscribe(() => {
  updateChoice.value = undefined;
});

export const shownUpdate = computed((): UpdateViewModel | undefined => {
  const choice = updateChoice.value;
  if (choice !== undefined) return updates.value.find(({ serviceId }) => serviceId === choice.serviceId);
  if (lessonViews.value !== undefined)
    return lessonViews.value.includes('update') ? updates.value[0] : undefined;
  return updates.value.find(({ transitions, to }) => {
    const state = transitions.at(-1)?.to;
    return state !== undefined && (!state.endsWith('completed') || now.value - to < afterglow);
  });
});
