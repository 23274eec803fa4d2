// The comparison of the branch that is shown with the one beside it.

import { computed, effect, signal } from '@preact/signals';
import type { Comparison, Explained } from '../../protocol.ts';
import { tab } from './preferences.ts';
import { askComparison, askWhy, type Refusal, tell } from './worker-link.ts';
import { beside, marks, shown } from './world.ts';

/** The branch that is shown beside the other. */
export const other = signal<number | undefined>(undefined);
export const comparison = signal<Comparison | Refusal | undefined>(undefined);

interface Reason {
  /** The branch beside, if it is of that one. */
  readonly branch: number | undefined;
  readonly explanation: Explained;
}

/** Why the two differ. */
export const reasons = signal<readonly Reason[]>([]);

/** How much has happened in the other branch. */
const happenedBeside = computed(() => beside.value?.marks.happenings.length);

/** How long after a happening the branches are compared anew, milliseconds. */
const pause = 400;

export function compareWith(branch: number | undefined): void {
  other.value = branch;
  comparison.value = undefined;
  reasons.value = [];
  tell({ kind: 'beside', branch });
  tab.value = branch === undefined ? 'story' : 'compare';
}

async function compare(a: number, b: number): Promise<void> {
  const isCurrent = () => shown.value === a && other.value === b;
  const answer = await askComparison(a, b);
  if (!isCurrent()) return;
  comparison.value = answer;
  if ('refused' in answer) return;
  const [ofA, ofB] = answer.subjects;
  const [inA, inB] = await Promise.all([
    ofA === undefined ? undefined : askWhy(ofA, { branch: a }),
    ofB === undefined ? undefined : askWhy(ofB, { branch: b }),
  ]);
  if (!isCurrent()) return;
  reasons.value = [
    ...(inA !== undefined && 'chain' in inA ? [{ branch: undefined, explanation: inA }] : []),
    ...(inB !== undefined && 'chain' in inB ? [{ branch: b, explanation: inB }] : []),
  ];
}

/** Compares again when something has happened. */
export function followComparison(): void {
  let timer = 0;
  let isBusy = false;
  const look = async (a: number, b: number): Promise<void> => {
    // One after the other, for causes take a while: the next is always about what is there then.
    if (isBusy) {
      timer = window.setTimeout(look, pause, a, b);
      return;
    }
    isBusy = true;
    await compare(a, b);
    isBusy = false;
  };
  effect(() => {
    const [a, b] = [shown.value, other.value];
    marks.value;
    happenedBeside.value;
    clearTimeout(timer);
    if (b !== undefined) timer = window.setTimeout(look, comparison.peek() === undefined ? 0 : pause, a, b);
  });
}
