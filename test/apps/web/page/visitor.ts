// Kinds of user: a language, a screen and an input device. `visit.slow.test.ts` has what they do.

import type { BrowserContextOptions, CDPSession, Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import type { Part } from '../../../../src/apps/web/page/state/preferences.ts';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import type { Texts } from '../../../../src/apps/web/page/texts/texts.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { rangeOf } from '../../../../src/apps/web/page/timeline/track-layout.ts';
import { phone } from './in-browser.ts';

export interface Visitor {
  readonly texts: Texts;
  readonly options: BrowserContextOptions;
  press(thing: Locator): Promise<void>;
  /** Opens a part of the page. A phone shows one at a time. */
  turnTo(page: Page, part: Part): Promise<void>;
  /** Focuses the open terminal. */
  typeAt(page: Page): Promise<void>;
  /** Drags the timeline to a time in seconds. */
  dragTo(page: Page, second: number): Promise<void>;
}

export const mouse: Visitor = {
  texts: en,
  options: {},
  press: (thing) => thing.click(),
  turnTo: async () => {},
  typeAt: (page) => page.locator('.screen').click(),
  async dragTo(page, second) {
    const [from, to] = await way(page, second);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 8 });
    await page.mouse.up();
  },
};

/** A keyboard user, who needs a visible focus. */
export const keyboard: Visitor = {
  texts: en,
  options: {},
  async press(thing) {
    await tabTo(thing, (await thing.getAttribute('role')) === 'menuitem' ? 'ArrowDown' : 'Tab');
    await thing.page().keyboard.press('Enter');
  },
  turnTo: async () => {},
  typeAt: (page) => tabTo(page.getByRole('textbox', { name: 'Terminal input' }), 'Tab'),
  async dragTo(page, second) {
    const slider = page.getByRole('slider');
    await tabTo(slider, 'Tab');
    const at = async () => Number(await slider.getAttribute('aria-valuenow'));
    const press = async (key: string) => {
      const before = await slider.getAttribute('aria-valuetext');
      await page.keyboard.press(key);
      await page.waitForFunction(
        (text) => document.querySelector('[role="slider"]')?.getAttribute('aria-valuetext') !== text,
        before,
      );
    };
    while ((await at()) > second) await press('ArrowLeft');
    // A step is a hundredth of the time line, which may be some seconds.
    if ((await at()) < second) await press('ArrowRight');
  },
};

export const thumb: Visitor = {
  texts: zh,
  options: { ...phone, locale: 'zh-CN' },
  press: (thing) => thing.tap(),
  async turnTo(page, part) {
    await page.getByRole('navigation', { name: zh.parts }).getByRole('button', { name: zh[part] }).tap();
  },
  typeAt: (page) => page.locator('.screen').tap(),
  async dragTo(page, second) {
    const [from, to] = await way(page, second);
    const fingers = await page.context().newCDPSession(page);
    // The touch events are backdated: after a fast flick, the browser would use the next tap to stop scrolling.
    const ago = [0.8, 0.6, 0.4, 0.2, 0.1];
    await touch(fingers, 'touchStart', [from], 1);
    for (const [i, part] of [0.25, 0.5, 0.75, 1, 1].entries())
      await touch(fingers, 'touchMove', [{ x: from.x + part * (to.x - from.x), y: to.y }], ago[i]);
    await touch(fingers, 'touchEnd', []);
  },
};

interface Point {
  readonly x: number;
  readonly y: number;
}

/** @param ago the age of the event, in seconds */
function touch(
  fingers: CDPSession,
  type: 'touchStart' | 'touchMove' | 'touchEnd',
  touchPoints: Point[],
  ago = 0,
) {
  return fingers.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: Date.now() / 1000 - ago });
}

/** The positions of the knob and of a time in seconds. */
async function way(page: Page, second: number): Promise<readonly [from: Point, to: Point]> {
  const slider = page.getByRole('slider');
  const box = await slider.boundingBox();
  if (box === null) throw new Error('the time line is not in sight');
  const end = Number(await slider.getAttribute('aria-valuemax'));
  const now = Number(await slider.getAttribute('aria-valuenow'));
  const range = rangeOf(end * 1_000_000) / 1_000_000;
  const at = (time: number) => ({ x: box.x + (time / range) * box.width, y: box.y + box.height / 3 });
  return [at(now), at(second)];
}

/** The maximum number of key presses to reach an element. */
const maxKeys = 120;

/** Presses a key until an element has the focus, and checks that the focus is visible at each step. */
async function tabTo(thing: Locator, key: 'Tab' | 'ArrowDown'): Promise<void> {
  await thing.waitFor({ state: 'attached' });
  const page = thing.page();
  // Finding an element by its role is slow, so it is found again only if the page has replaced it.
  let element = await thing.elementHandle();
  for (let keys = 0; keys < maxKeys; keys++) {
    const focus = await element?.evaluate(focusAround);
    if (keys > 0) expect(focus?.hidden).toBeUndefined();
    if (focus?.isOnTarget) return;
    if (focus?.hasTarget) await page.keyboard.press(key);
    else element = await thing.elementHandle();
  }
  throw new Error(`no key leads to ${thing}`);
}

/** Where the focus is. `hidden` is the focused element's HTML if its focus is not visible. */
function focusAround(target: Element): { hasTarget: boolean; isOnTarget: boolean; hidden?: string } {
  const focused = document.activeElement;
  const place = { hasTarget: target.isConnected, isOnTarget: focused === target };
  if (focused === null || focused === document.body) return place;
  // The terminal shows the focus by its cursor, and a field by the frame around it.
  const frame = focused.closest('.xterm, .find') ?? focused;
  const { outlineStyle, outlineWidth } = getComputedStyle(frame);
  const { left, top, width, height } = frame.getBoundingClientRect();
  const there = document.elementFromPoint(left + width / 2, top + height / 2);
  const isSeen = there !== null && (frame.contains(there) || there.contains(frame));
  const isMarked = frame.matches('.xterm') || (outlineStyle !== 'none' && outlineWidth !== '0px');
  return isSeen && isMarked ? place : { ...place, hidden: focused.outerHTML.slice(0, 200) };
}
