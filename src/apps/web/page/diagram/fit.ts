// Zooms the scene (the drawing of the swarm) to the largest size that fits the stage (the page's main area,
// `#stage`). A scene that is too tall even at the smallest size scrolls.
//
// The sizes are tried in order, and the first that fits is kept. While time runs, the search starts at the
// current size, so that the scene does not pulse. For example, if new task cards shrink it from 1.5 to 1.35,
// it stays at 1.35 when those cards are gone, until a pause, a command, a new subject or a layout change.

import { computed, effect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { phone } from '../state/preferences.ts';
import { isCaptioned, subjects } from '../state/subject.ts';
import { marks, speed } from '../state/world.ts';

/** Zoom factors, largest first. Below 1, subject.css keeps text at 11 px or more. */
const scales = [2.4, 2.1, 1.85, 1.65, 1.5, 1.35, 1.2, 1.1, 1, 0.95, 0.9, 0.85];

interface Size {
  readonly scale: number;
  /** The number of rows of machine cards, if there are five or more cards. */
  readonly rows: number;
}

const inOneRow = scales.map((scale): Size => ({ scale, rows: 1 }));
/** These come first at every scale, so that machines keep their places until two rows would have to scroll. */
const inTwoRows = scales.map((scale): Size => ({ scale, rows: 2 }));

const isPaused = computed(() => speed.value === 0);
const lastLineAt = computed(() => marks.value.timelineEvents.findLast(({ what }) => what === 'line')?.at);

/** Keeps the scenes in the element `#stage` fitted. */
export function useFit(): void {
  useEffect(
    () =>
      effect(() => {
        const stage = document.getElementById('stage');
        // Read these signals so that a change of any of them restarts the search at the largest size.
        void [subjects.value, isPaused.value, lastLineAt.value];
        const sizes = isCaptioned.value || phone.value ? inOneRow : [...inTwoRows, ...inOneRow];
        return stage === null ? undefined : keepFitted(stage, sizes);
      }),
    [phone.value],
  );
}

/** Applies a size to the stage, and returns whether the scene then fits. */
function fitsAt(stage: HTMLElement, { scale, rows }: Size): boolean {
  stage.style.setProperty('--grown', String(scale));
  stage.dataset.rows = String(rows);
  // Check the width too: a scene is centred, so it also overflows to the left, where it cannot be scrolled.
  // Without a caption (`.free`), a scale above 1 is also rejected if it truncates a name.
  const boxes = scale > 1 ? '.scene, .free .node :is(h3, .name, .middle > *)' : '.scene';
  const isNarrowEnough = [...stage.querySelectorAll(boxes)].every(
    ({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth,
  );
  return isNarrowEnough && stage.scrollHeight <= stage.clientHeight;
}

/** Fits the scene again whenever it or the stage changes size. Returns a function that stops this. */
function keepFitted(stage: HTMLElement, sizes: readonly Size[]): () => void {
  let [sizeIndex, frame] = [0, 0];
  const fit = (): void => {
    const fitting = sizes.findIndex((size, i) => (i >= sizeIndex || isPaused.peek()) && fitsAt(stage, size));
    sizeIndex = fitting < 0 ? sizes.length - 1 : fitting;
  };
  // Wait for the next frame, because resizing inside a ResizeObserver's callback is an error.
  const schedule = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(fit);
  };
  const boxes = new ResizeObserver(schedule);
  const children = new MutationObserver(() => observe());
  const observe = (): void => {
    boxes.disconnect();
    for (const element of [stage, ...stage.querySelectorAll(':scope > *, .scene > *')])
      boxes.observe(element);
    for (const parent of [stage, ...stage.querySelectorAll('.scene')])
      children.observe(parent, { childList: true });
  };
  const restart = (): void => {
    sizeIndex = 0;
    schedule();
  };
  // The available space depends on the window, the terminal's height, and the tab that a phone shows.
  const layout = new MutationObserver(restart);
  layout.observe(stage.closest('.page, .phone') ?? stage, { attributes: true });
  addEventListener('resize', restart);
  observe();
  return () => {
    cancelAnimationFrame(frame);
    for (const observer of [boxes, children, layout]) observer.disconnect();
    removeEventListener('resize', restart);
  };
}
