// Lets the card of a new task slide out of the card of the task that it replaces.

import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { prefersReducedMotion } from '../../state/preferences.ts';

/** Wall-clock milliseconds. */
const duration = 700;

export function useReplacements(scene: RefObject<HTMLElement | null>): void {
  const known = useRef<ReadonlySet<string | undefined>>(new Set());
  useLayoutEffect(() => {
    const cards = [...(scene.current?.querySelectorAll<HTMLElement>('.node .task') ?? [])];
    const before = known.current;
    known.current = new Set(cards.map(({ dataset }) => dataset.task));
    if (prefersReducedMotion.peek()) return;
    for (const card of cards.filter(({ dataset }) => !before.has(dataset.task))) {
      const replaced = cards.findLast(
        ({ dataset }) =>
          dataset.slot === card.dataset.slot && dataset.wanted === 'stop' && before.has(dataset.task),
      );
      if (replaced !== undefined) slide(card, replaced);
    }
  });
}

function slide(card: HTMLElement, origin: HTMLElement): void {
  const [from, to] = [origin.getBoundingClientRect(), card.getBoundingClientRect()];
  // Percentages are the same at any zoom.
  const offset = `${(100 * (from.x - to.x)) / to.width}% ${(100 * (from.y - to.y)) / to.height}%`;
  card.animate({ translate: [offset, '0 0'], zIndex: [1, 1] }, { duration, easing: 'ease-in-out' });
}
