// Tasks that have just changed: they glow once.

import { effect, signal } from '@preact/signals';
import type { MachinePicture } from '../../../observe/view-model.ts';
import { calm } from '../state/preferences.ts';
import { machines, now } from '../state/world.ts';

/** How long a card glows, milliseconds of the page. */
const glow = 1_200;
/** If more change at once, the headline says it. */
const most = 10;

export const changedTasks = signal<ReadonlySet<string>>(new Set());

/** Watches the machines and lets what changes glow. */
export function watchChanges(): void {
  let before: readonly MachinePicture[] = [];
  let at = 0;
  let timer = 0;
  effect(() => {
    const after = machines.value;
    const moment = now.peek();
    const forward = moment >= at && moment - at < 60_000_000 && before.length > 0;
    const changed = forward ? differing(before, after) : [];
    before = after;
    at = moment;
    if (changed.length === 0 || changed.length > most) return;
    changedTasks.value = new Set(changed);
    clearTimeout(timer);
    // Where nothing moves, what is new keeps its frame until the next change.
    if (!calm.peek())
      timer = window.setTimeout(() => {
        changedTasks.value = new Set();
      }, glow);
  });
}

/** Tasks that are new or have another state. */
function differing(before: readonly MachinePicture[], after: readonly MachinePicture[]): string[] {
  return after.flatMap((machine, i) => {
    const former = before[i];
    if (former === machine || former === undefined) return [];
    const states = new Map(former.tasks.map(({ id, state }) => [id, state]));
    return machine.tasks.filter(({ id, state }) => states.get(id) !== state).map(({ id }) => id);
  });
}
