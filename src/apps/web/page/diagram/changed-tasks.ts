// Highlights the tasks that have just changed.

import { effect, signal } from '@preact/signals';
import type { MachineViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { prefersReducedMotion } from '../state/preferences.ts';
import { isCaptioned } from '../state/subject.ts';
import { machines, now } from '../state/world.ts';

/** How long a card is highlighted, in wall-clock milliseconds. */
const highlightDuration = 1_200;
/** If more tasks than this change at once, none is highlighted. */
const maxHighlighted = 10;
/** Nothing is highlighted after a jump of this many virtual microseconds or more. */
const longJump = 60_000_000;

export const changedTasks = signal<ReadonlySet<string>>(new Set());

/** Starts highlighting the tasks that change. */
export function watchChanges(): void {
  let before: readonly MachineViewModel[] = [];
  let previousTime = 0;
  let timer = 0;
  effect(() => {
    const after = machines.value;
    const time = now.peek();
    const isSmallAdvance = time >= previousTime && time - previousTime < longJump && before.length > 0;
    const changed = isSmallAdvance ? changedTaskIds(before, after) : [];
    before = after;
    previousTime = time;
    if (changed.length === 0 || changed.length > maxHighlighted) return;
    // Under a lesson's or replay's caption, a lasting highlight would be mistaken for the text's subject.
    changedTasks.value = new Set(prefersReducedMotion.peek() && isCaptioned.peek() ? [] : changed);
    clearTimeout(timer);
    // With reduced motion, the highlight stays until the next change.
    if (!prefersReducedMotion.peek())
      timer = window.setTimeout(() => {
        changedTasks.value = new Set();
      }, highlightDuration);
  });
}

/** The IDs of tasks that are new or have changed their state. */
function changedTaskIds(before: readonly MachineViewModel[], after: readonly MachineViewModel[]): string[] {
  return after.flatMap((machine, i) => {
    const former = before[i];
    if (former === machine || former === undefined) return [];
    const states = new Map(former.tasks.map(({ id, state }) => [id, state]));
    return machine.tasks.filter(({ id, state }) => states.get(id) !== state).map(({ id }) => id);
  });
}
