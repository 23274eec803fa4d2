// The worlds that a user can start with.

import { computed } from '@preact/signals';
import { emptyPlan, firstCommand, firstPlan } from '../../first-plan.ts';
import type { WorldSource } from '../../protocol.ts';
import { lessonView } from './lesson.ts';
import { marks } from './world.ts';

export const firstWorld: WorldSource = { kind: 'plan', plan: firstPlan };

export const emptySwarm: WorldSource = { kind: 'plan', plan: emptyPlan };

/** Three machines that are in no swarm yet. */
export const bareMachines: WorldSource = {
  kind: 'plan',
  plan: { ...emptyPlan, cluster: { managers: 1, workers: 2 }, fresh: true },
};

/** Whether the first world is shown, and the user has typed nothing in it. */
export const isFirstScreen = computed(() => {
  const [first, ...others] = marks.value.timelineEvents.filter((event) => event.what === 'line');
  return first?.line === firstCommand && others.length === 0 && lessonView.value === undefined;
});
