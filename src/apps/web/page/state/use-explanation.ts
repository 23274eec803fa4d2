// Keeps an explanation current while its component is on the page.

import { computed, effect, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { PageExplanation, Refusal } from '../../protocol.ts';
import { askWhy } from './worker-link.ts';
import { beside, branches, now, speed, swarm } from './world.ts';

export interface DatedExplanation {
  /** The virtual time that it explains. Until the next answer arrives, that is not the time that is shown. */
  readonly at: number;
  readonly answer: PageExplanation | Refusal;
}

/** While time runs, an answer stays for this many milliseconds, so that it can be read. */
const minPause = 2_000;
/** Answers are costly, so the pause after one is at least this many times as long as the answer took. */
const pauseFactor = 4;

const isPaused = computed(() => speed.value === 0);

/**
 * Undefined until the first answer about this subject in this branch has arrived.
 * @param at default: the moment that is shown
 */
export function useExplanation(subject: string, branch: number, at?: number): DatedExplanation | undefined {
  const latest = useSignal<(DatedExplanation & { readonly topic: string }) | undefined>(undefined);
  const topic = `${branch} ${subject}`;
  // Ask again when the list of branches changes, because the same index may now be another run.
  const list = branches.value;
  useEffect(
    () =>
      follow(subject, branch, at, (dated) => {
        latest.value = { ...dated, topic };
      }),
    [topic, at, list],
  );
  return latest.value?.topic === topic ? latest.value : undefined;
}

/** Asks one question at a time, whenever the moment has changed. Returns a function that stops this. */
function follow(
  subject: string,
  branch: number,
  at: number | undefined,
  onAnswer: (dated: DatedExplanation) => void,
): () => void {
  // A command can change the world while no time passes.
  const moment = computed(() => at ?? [now.value, swarm.value?.events, beside.value?.picture.events].join());
  let asked: typeof moment.value | undefined;
  let state: 'idle' | 'asking' | 'stopped' = 'idle';
  let [pauseEnd, timer] = [0, 0];
  const refresh = async (): Promise<void> => {
    clearTimeout(timer);
    if (state !== 'idle' || asked === moment.peek()) return;
    const started = performance.now();
    if (!isPaused.peek() && started < pauseEnd) {
      timer = window.setTimeout(refresh, pauseEnd - started);
      return;
    }
    [state, asked] = ['asking', moment.peek()];
    const time = at ?? now.peek();
    const answer = await askWhy(subject, branch, time);
    if (state !== 'asking') return;
    state = 'idle';
    pauseEnd = performance.now() + Math.max(minPause, pauseFactor * (performance.now() - started));
    onAnswer({ at: time, answer });
    await refresh();
  };
  const stop = effect(() => {
    void [moment.value, isPaused.value];
    void refresh();
  });
  return () => {
    state = 'stopped';
    clearTimeout(timer);
    stop();
  };
}
