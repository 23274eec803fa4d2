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

/** The texts below some elements that a box cuts through, or that are drawn over another text. */
export function damagedTexts(page: Page, selector: string): Promise<string[]> {
  return page.evaluate((selector) => {
    const pieces = [...document.querySelectorAll(`:is(${selector}) *`)]
      .filter((element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .flatMap((element) =>
        [...element.childNodes].flatMap((node) => {
          if (!(node instanceof Text) || node.data.trim() === '') return [];
          const range = new Range();
          range.selectNode(node);
          // The box of a line is higher than its letters.
          return [...range.getClientRects()].map(({ x, y, width, height }) => ({
            element,
            name: `"${node.data.trim().slice(0, 20)}" in .${element.closest('[class]')?.classList[0]}`,
            box: new DOMRect(x, y + height / 5, width, height * 0.6),
          }));
        }),
      );
    const common = (a: DOMRect, b: DOMRect) => {
      const [x, y] = [Math.max(a.x, b.x), Math.max(a.y, b.y)];
      const [right, bottom] = [Math.min(a.right, b.right), Math.min(a.bottom, b.bottom)];
      return new DOMRect(x, y, Math.max(0, right - x), Math.max(0, bottom - y));
    };
    const problems: string[] = [];
    for (const piece of pieces)
      for (let parent: Element | null = piece.element; parent !== null; parent = parent.parentElement) {
        const { overflow, display, clipPath } = getComputedStyle(parent);
        // It is only for screen readers.
        if (clipPath === 'inset(50%)') piece.box = new DOMRect();
        if (overflow === 'visible' || display === 'contents' || piece.box.width * piece.box.height === 0)
          continue;
        const seen = common(piece.box, parent.getBoundingClientRect());
        // A reader expects to scroll a text, a table or a log, but not a picture.
        const scrolls = parent.matches('.lesson .text, pre, .log-box');
        if (!scrolls && (piece.box.width - seen.width > 1 || piece.box.height - seen.height > 1))
          problems.push(`${piece.name} is cut off by ${parent.id || parent.classList[0] || parent.tagName}`);
        piece.box = seen;
      }
    for (const [i, piece] of pieces.entries())
      for (const other of pieces.slice(0, i)) {
        const { width, height } = common(piece.box, other.box);
        if (width <= 1 || height <= 1) continue;
        // The first column of a log stays in place, and covers the cells that scroll below it.
        if (![piece, other].some(({ element }) => element.closest('.log-box tr > :first-child')))
          problems.push(`${piece.name} overlaps ${other.name}`);
      }
    return [...new Set(problems)];
  }, selector);
}
