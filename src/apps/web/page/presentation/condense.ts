// Fits content into boxes that keep their size. A box that overflows gets the levels "1", "1 2" and so on in its
// attribute `data-tight`, until its children fit. The style sheet says what each level leaves out.

import { useLayoutEffect } from 'preact/hooks';

const maxLevel = 6;

/** Fits the boxes after each rendering of the caller, and when the window changes. They must be positioned. */
export function useCondensed(selector: string): void {
  useLayoutEffect(() => {
    const condense = (): void => {
      let boxes = [...document.querySelectorAll<HTMLElement>(selector)];
      for (let level = 0; level <= maxLevel && boxes.length > 0; level++) {
        for (const { dataset } of boxes) dataset.tight = level === 0 ? '' : `${dataset.tight} ${level}`;
        // Unlike `scrollHeight`, offsets ignore a card that is on its way.
        boxes = boxes.filter((box) =>
          [...box.querySelectorAll<HTMLElement>(':scope > *')].some(
            (each) => each.offsetTop + each.offsetHeight > box.clientHeight,
          ),
        );
      }
    };
    condense();
    addEventListener('resize', condense);
    return () => removeEventListener('resize', condense);
  });
}
