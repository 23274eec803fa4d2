// Animates the card of a newly placed task to its machine. The card starts in the list of pending tasks (`.tray`) if
// the page shows one, and otherwise at the card of the task that it replaces.

import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { prefersReducedMotion } from '../../state/preferences.ts';
import { now } from '../../state/world.ts';

/** Wall-clock milliseconds. */
const duration = 700;

export function useTravel(scene: RefObject<HTMLElement | null>): void {
  const last = useRef<{ at: number; placed: Set<unknown>; pending: Map<unknown, DOMRect> }>(null);
  useLayoutEffect(() => {
    const all = (selector: string) => [...(scene.current?.querySelectorAll<HTMLElement>(selector) ?? [])];
    const [cards, [tray], before] = [all('.node .task'), all('.tray h2'), last.current];
    last.current = {
      at: now.peek(),
      placed: new Set(cards.map(({ dataset }) => dataset.task)),
      pending: new Map(all('.tray .task').map((card) => [card.dataset.task, card.getBoundingClientRect()])),
    };
    if (prefersReducedMotion.peek() || before === null || now.peek() < before.at) return;
    const { placed, pending } = before;
    for (const card of cards.filter(({ dataset }) => !placed.has(dataset.task) && dataset.wanted === 'run')) {
      const replaced = cards.findLast(
        ({ dataset }) =>
          dataset.slot === card.dataset.slot && dataset.wanted === 'stop' && placed.has(dataset.task),
      );
      // A task that was created and placed between two frames had no pending card, so it starts at the tray's heading.
      const origin = pending.get(card.dataset.task) ?? (tray ?? replaced)?.getBoundingClientRect();
      if (origin !== undefined) slide(card, origin);
    }
  });
}

function slide(card: HTMLElement, from: DOMRect): void {
  const to = card.getBoundingClientRect();
  // Percentages are the same at any zoom.
  const offset = `${(100 * (from.x - to.x)) / to.width}% ${(100 * (from.y - to.y)) / to.height}%`;
  card.animate({ translate: [offset, '0 0'], zIndex: [1, 1] }, { duration, easing: 'ease-in-out' });
}
