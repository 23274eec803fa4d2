// Whether elements of the page can be seen without scrolling.

import type { Page } from 'playwright-core';

export const sizes = {
  phone: { width: 390, height: 844 },
  frame: { width: 640, height: 480 },
  laptop: { width: 1366, height: 768 },
};

export async function resize(page: Page, device: keyof typeof sizes): Promise<void> {
  await page.setViewportSize(sizes[device]);
  await page.locator(device === 'laptop' ? '.page' : '.phone').waitFor();
}

/**
 * The elements that are missing, or that the window or a scrolling box cuts off.
 * @param required selectors that have to match
 * @param optional selectors that need not
 */
export function outOfSight(
  page: Page,
  required: readonly string[],
  optional: readonly string[] = [],
): Promise<string[]> {
  return page.evaluate(
    async ({ required, optional }) => {
      // The page measures in one frame, and fits in the next.
      for (let frames = 0; frames < 4; frames++) await new Promise(requestAnimationFrame);
      const all = (selector: string) => [...document.querySelectorAll(selector)];
      const isInside = (inner: DOMRect, outer: DOMRect) =>
        inner.height > 0 &&
        Math.min(inner.top - outer.top, inner.left - outer.left) > -1 &&
        Math.min(outer.bottom - inner.bottom, outer.right - inner.right) > -1;
      const isInSight = (element: Element) =>
        ['#stage', '.log-box', '.lesson .text']
          .flatMap((box) => element.closest(box)?.getBoundingClientRect() ?? [])
          .concat(new DOMRect(0, 0, innerWidth, innerHeight))
          .every((box) => isInside(element.getBoundingClientRect(), box));
      return [
        ...required.filter((selector) => all(selector).length === 0).map((selector) => `no ${selector}`),
        ...[...required, ...optional].flatMap((selector) =>
          all(selector).flatMap((each) =>
            isInSight(each) ? [] : `${selector} ${each.textContent?.slice(0, 20)}`,
          ),
        ),
      ];
    },
    { required, optional },
  );
}

/** The texts below an element that are drawn smaller than a number of pixels, one for each size. */
export function smallTexts(page: Page, selector: string, minSize: number): Promise<string[]> {
  return page.evaluate(
    ({ selector, minSize }) => {
      const bySize = new Map<string, string>();
      for (const element of document.querySelectorAll(`${selector} :not(.unseen, .unseen *)`)) {
        const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
        if (!hasText || !element.checkVisibility()) continue;
        const scale =
          element instanceof SVGGraphicsElement ? element.getScreenCTM()?.a : element.currentCSSZoom;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * (scale ?? 1);
        if (size > 0 && size < minSize) bySize.set(size.toFixed(1), element.textContent ?? '');
      }
      return [...bySize].map(([size, text]) => `${size} px: ${text.slice(0, 20)}`);
    },
    { selector, minSize },
  );
}
