// The comparison of the branch that is shown with the one beside it.

import { computed, effect, signal } from '@preact/signals';
import type { Comparison, PageExplanation, Refusal } from '../../protocol.ts';
import { tab } from './preferences.ts';
import { askComparison, askWhy, tell } from './worker-link.ts';
import { beside, marks, shown } from './world.ts';

/** The branch that is shown beside the other. */
export const other = signal<number | undefined>(undefined);
export const comparison = signal<Comparison | Refusal | undefined>(undefined);

interface Reason {
  /** The comparison branch, if the explanation belongs to it. */
  readonly branch: number | undefined;
  readonly explanation: PageExplanation;
}

/** Why the two differ. */
export const reasons = signal<readonly Reason[]>([]);

/** The number of events in the comparison branch. */
const happenedBeside = computed(() => beside.value?.marks.timelineEvents.length);

/** The delay between an event and the next comparison, in milliseconds. */
const delay = 400;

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
    ...(inA !== undefined && 'en' in inA ? [{ branch: undefined, explanation: inA }] : []),
    ...(inB !== undefined && 'en' in inB ? [{ branch: b, explanation: inB }] : []),
  ];
}

/** Repeats the comparison after each event. */
export function followComparison(): void {
  let timer = 0;
  let isBusy = false;
  const refresh = async (a: number, b: number): Promise<void> => {
    // Explanations are slow, so only one comparison runs at a time.
    if (isBusy) {
      timer = window.setTimeout(refresh, delay, a, b);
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
    if (b !== undefined)
      timer = window.setTimeout(refresh, comparison.peek() === undefined ? 0 : delay, a, b);
  });
}
