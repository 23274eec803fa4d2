// The simulated swarms ("worlds") that a playground user can start with. The default, `firstWorld`, already
// runs a service and sends it requests. This file also tracks how far the user has got in that world.

import { computed, effect } from '@preact/signals';
import { emptyPlan, firstCommand, firstLoad, firstPlan } from '../../first-plan.ts';
import type { WorldSource } from '../../protocol.ts';
import { lessonView } from './lesson.ts';
import { isIdle } from './terminals.ts';
import { tell } from './worker-link.ts';
import { end, marks } from './world.ts';

export const firstWorld: WorldSource = { kind: 'plan', plan: firstPlan };

export const emptySwarm: WorldSource = { kind: 'plan', plan: emptyPlan };

const lines = computed(() => marks.value.timelineEvents.filter((event) => event.what === 'line'));

/** How many command lines the user has entered in `firstWorld`; -1 in any other world. */
const userLineCount = computed(() => {
  if (lines.value[0]?.line !== firstCommand || lessonView.value !== undefined) return -1;
  return lines.value.filter(({ line }) => line !== firstLoad.type).length - 1;
});

export const isFirstScreen = computed(() => userLineCount.value === 0);

/** True on the first screen, and while the only command is a clicked one, such as that screen's button. */
export const isFirstExperiment = computed(
  () => isFirstScreen.value || (userLineCount.value === 1 && lines.value.at(-1)?.clicked === true),
);

/**
 * Stops the requests of `firstWorld` after the first experiment, because they would hide the user's own. It waits for
 * time to pass, because a script cannot repeat what two terminals do in the same microsecond.
 */
export function followFirstLoad(): void {
  const shouldStopLoad = computed(
    () =>
      userLineCount.value > 0 &&
      !isFirstExperiment.value &&
      !isIdle(firstLoad.on) &&
      lines.value.every(({ at }) => at < end.value) &&
      lines.value.findLast(({ machine }) => machine === firstLoad.on)?.line === firstLoad.type,
  );
  effect(() => {
    if (shouldStopLoad.value) tell({ kind: 'interrupt', machine: firstLoad.on });
  });
}
