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
