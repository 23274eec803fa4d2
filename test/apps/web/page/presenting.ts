// Follows a presentation in a browser, for its test and for the README's animation.

import type { Page } from 'playwright-core';

/** Waits until a step, counted from 1, has been reached and fitted. Returns the number of steps. */
export async function arrivalAt(page: Page, step: number): Promise<number> {
  await page
    .locator(`.presentation:has(progress[value="${step}"]) [data-arrived="true"]`)
    .waitFor({ state: 'attached' });
  return await page.evaluate(async () => {
    for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
    return document.querySelector('progress')?.max ?? 0;
  });
}

/** What is too small, cut off or covered. It runs in the page. */
export function flawsOnScreen(minFont: number): readonly string[] {
  const all = (selector: string) =>
    [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const flaws: string[] = [];
  for (const sentence of all('.presentation > header h1'))
    if (Number.parseFloat(getComputedStyle(sentence).fontSize) < minFont) flaws.push('the sentence is small');
  for (const box of all('html, #stage'))
    if (box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth)
      flaws.push(`${box.tagName} scrolls`);
  for (const part of all('h1, footer > *, .offers > *, .scene > *, .node, .ring text')) {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    if (left < 0 || top < 0 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5)
      flaws.push(`“${part.textContent}” is cut off`);
  }
  for (const node of all('.ring .face, .node')) {
    const a = node.getBoundingClientRect();
    // The corners of a circle's box are free.
    const inset = node.matches('.face') ? a.width * 0.15 : 1;
    for (const label of all('h1, .ring text:not(.in), .ring .pill, .election, .summary, .pending')) {
      const b = label.getBoundingClientRect();
      if (
        b.left < a.right - inset &&
        b.right > a.left + inset &&
        b.top < a.bottom - inset &&
        b.bottom > a.top + inset
      )
        flaws.push(`“${label.textContent}” covers a node`);
    }
  }
  return flaws;
}

export interface Layout {
  readonly chapter: string;
  /** The position and size of each machine, by its name and by whether it is a card or in the ring of managers. */
  readonly boxes: Readonly<Record<string, string>>;
  /** The size of the smallest text of a machine, in pixels on the screen. */
  readonly smallestText: number;
}

/** It runs in the page. */
export function layoutOnScreen(): Layout {
  const machines = [...document.querySelectorAll('.node, .mini, .ring g:has(> .face)')];
  const boxes = machines.map((machine) => {
    const face = machine.querySelector('.face');
    const { x, y, width, height } = (face ?? machine).getBoundingClientRect();
    const name = machine.getAttribute('data-machine') ?? machine.querySelector('.who')?.textContent;
    return [`${face ? 'circle' : 'card'} of ${name}`, [x, y, width, height].map(Math.round).join(' ')];
  });
  const sizes = [...document.querySelectorAll('.node *, .ring text')]
    .filter((each) => [...each.childNodes].some((child) => child instanceof Text && child.data.trim()))
    .filter((each) => each.checkVisibility() && !each.closest('.unseen'))
    .map((each) => {
      const scale = each instanceof SVGGraphicsElement ? each.getScreenCTM()?.a : each.currentCSSZoom;
      return Number.parseFloat(getComputedStyle(each).fontSize) * (scale ?? 1);
    });
  return {
    chapter: document.querySelector('footer span.wide')?.textContent ?? '',
    boxes: Object.fromEntries(boxes),
    smallestText: Math.min(...sizes),
  };
}

/** The machines that change their place or size within a chapter. @param layouts one for each step */
export function movesIn(layouts: readonly Layout[]): readonly string[] {
  return layouts.flatMap(({ chapter, boxes }, i) =>
    Object.entries(boxes).flatMap(([name, box]) => {
      const before = layouts.slice(0, i).findLast((each) => each.chapter === chapter && name in each.boxes);
      return before === undefined || before.boxes[name] === box ? [] : `the ${name} at step ${i + 1}`;
    }),
  );
}
