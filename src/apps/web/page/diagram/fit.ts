// Fits the picture to the stage. The scene of a subject is drawn as large as there is room. A whole view that is too
// tall is drawn smaller, and what is still too tall is scrolled to.

import { computed, effect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { ViewName } from '../../../../tools/lessons/views.ts';
import { namedInLesson } from '../state/lesson.ts';
import { phone } from '../state/preferences.ts';
import { subjects } from '../state/subject.ts';
import { isFitted, shownView } from '../state/views.ts';
import { speed } from '../state/world.ts';

/** What must be in sight in each view. The wide layout, `.page`, has room for more. */
const essentials: Readonly<Record<ViewName, string>> = {
  machines: '.node, .pending',
  raft: '.ring-box, .in-flight .row, .in-flight li:nth-child(-n + 2), .page .logs',
  log: '.logs, .log-note, .page .ring-box',
  update: '.states, .lanes, .verdict-note, .page .update-view, .page .node',
  network: '.net-turn, .net-step, .page .net',
};

/** Below the last, the smallest text is no longer legible. */
const scales = [1, 0.95, 0.9, 0.85, 0.8];
const sceneScales = [2.4, 2.1, 1.85, 1.65, 1.5, 1.35, 1.2, 1.1, 1, 0.95, 0.9, 0.85];
/** Pixels that stay free for the outline of what a lesson names. */
const margin = 4;

const isPaused = computed(() => speed.value === 0);

/** Keeps the element `#stage` fitted. */
export function useFit(): void {
  useEffect(
    () =>
      effect(() => {
        const stage = document.getElementById('stage');
        // A change of these starts again at full size.
        void [namedInLesson.value, isPaused.value];
        if (stage === null) return undefined;
        if (subjects.value.length > 0) {
          setScale(stage, 1);
          return follow(stage, (largest) => grow(stage, isPaused.peek() ? unlimited : largest));
        }
        if (isFitted.value) return follow(stage, viewFitter(stage, essentials[shownView.value]));
        setScale(stage, 1);
        return undefined;
      }),
    [phone.value],
  );
}

/** Applies a scale of at most `largest`, and returns it. */
type Fitter = (largest: number) => number;

const unlimited = Number.POSITIVE_INFINITY;

function grow(stage: HTMLElement, largest: number): number {
  const fitting = sceneScales.find((scale) => {
    if (scale > largest) return false;
    stage.style.setProperty('--grown', String(scale));
    return stage.scrollHeight <= stage.clientHeight && isWithinWidth(stage);
  });
  return fitting ?? Math.min(...sceneScales);
}

/** The parts of a scene are centred, so one that is too wide also sticks out to the left, where nothing scrolls. */
function isWithinWidth(stage: HTMLElement): boolean {
  const scene = stage.querySelector('.scene');
  return scene === null || scene.scrollWidth <= scene.clientWidth;
}

function viewFitter(stage: HTMLElement, selector: string): Fitter {
  let scrolledTo: number | undefined;
  return (largest) => {
    const { scrollTop } = stage;
    const scale = shrink(stage, `${selector}, .is-named`, largest);
    const wanted = scrollFor(stage, selector);
    // The user may have scrolled since.
    stage.scrollTop = wanted === scrolledTo ? scrollTop : wanted;
    scrolledTo = wanted;
    return scale;
  };
}

/** While the stage keeps its place, the scale only falls, so that a picture in motion does not pulse. */
function follow(stage: HTMLElement, fitter: Fitter): () => void {
  let [largest, frame] = [unlimited, 0];
  const fit = (): void => {
    largest = fitter(largest);
  };
  // A change of size inside an observer's callback is an error.
  const schedule = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(fit);
  };
  const sizes = new ResizeObserver(schedule);
  const observe = (): void => {
    sizes.disconnect();
    for (const element of [stage, ...stage.querySelectorAll(':scope > *, .scene > *')])
      sizes.observe(element);
  };
  const children = new MutationObserver(observe);
  const restart = (): void => {
    largest = unlimited;
    schedule();
  };
  // The room changes with the window, the terminal's height, and the part that a phone shows.
  const layout = new MutationObserver(restart);
  for (const parent of [stage, ...stage.querySelectorAll('.scene')])
    children.observe(parent, { childList: true });
  layout.observe(stage.closest('.page, .phone') ?? stage, { attributes: true });
  addEventListener('resize', restart);
  observe();
  return () => {
    cancelAnimationFrame(frame);
    for (const observer of [sizes, children, layout]) observer.disconnect();
    removeEventListener('resize', restart);
  };
}

/** Applies the largest scale at which the elements are in sight without scrolling, or else the smallest. */
function shrink(stage: HTMLElement, selector: string, largest: number): number {
  const fitting = scales.find((scale) => {
    if (scale > largest) return false;
    setScale(stage, scale);
    return (spanOf(stage, selector)?.bottom ?? 0) <= stage.clientHeight;
  });
  return fitting ?? Math.min(...scales);
}

function setScale(stage: HTMLElement, scale: number): void {
  if (scale === 1) stage.style.removeProperty('--fit');
  else stage.style.setProperty('--fit', String(scale));
}

/** The least scrolling that shows the elements. If it is too tall, what the lesson names comes first. */
function scrollFor(stage: HTMLElement, selector: string): number {
  const spans = [`${selector}, .is-named`, '.is-named', selector].flatMap(
    (each) => spanOf(stage, each) ?? [],
  );
  const span = spans.find(({ top, bottom }) => bottom - top <= stage.clientHeight) ?? spans[0];
  return span === undefined ? 0 : Math.max(0, Math.min(span.top, span.bottom - stage.clientHeight));
}

/** From the top of the stage's content, in its own pixels. Undefined if no such element is drawn. */
function spanOf(stage: HTMLElement, selector: string): { top: number; bottom: number } | undefined {
  const boxes = [...stage.querySelectorAll(selector)]
    .map((element) => element.getBoundingClientRect())
    .filter(({ height }) => height > 0);
  if (boxes.length === 0) return undefined;
  const { top, width } = stage.getBoundingClientRect();
  const own = (y: number): number => Math.round(((y - top) * stage.offsetWidth) / width + stage.scrollTop);
  return {
    top: own(Math.min(...boxes.map((box) => box.top))) - margin,
    bottom: own(Math.max(...boxes.map((box) => box.bottom))) + margin,
  };
}
