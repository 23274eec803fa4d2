// The comparison of the branch that is shown with the one beside it. Every frame has it for its own moment.

import { computed } from '@preact/signals';
import type { ViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { tab } from './preferences.ts';
import { tell } from './worker-link.ts';
import { beside, machines, swarm } from './world.ts';

/** The branch that is shown beside the other. */
export const other = computed(() => beside.value?.branch);

export function compareWith(branch: number | undefined): void {
  tell({ kind: 'beside', branch });
  tab.value = branch === undefined ? 'story' : 'compare';
}

/** The view model of the comparison branch, or else of the shown one. */
export function pictureOf(isBeside: boolean): ViewModel | undefined {
  return isBeside ? beside.value?.picture : swarm.value && { ...swarm.value, machines: machines.value };
}
