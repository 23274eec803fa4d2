// The included scenarios in the built playground, served as a static site.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { assert, expect, test } from 'vitest';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { catalogue, included } from '../included.ts';
import { barriers, describePage, phone } from './in-browser.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const shows = (page: Page, text = '') =>
  expect.poll(() => page.locator('.chapter-text').textContent()).toBe(text);

describePage('scenarios', 'vite.web.config.ts', (open) => {
  async function choose(name: string) {
    const listed = included.find((each) => each.name === name);
    assert(listed !== undefined);
    const { chapters } = catalogue.record(listed);
    const page = await open('', { reducedMotion: 'reduce' });
    await button(page, t.scenarios.title).click();
    await page.getByRole('button', { name: listed.title }).click();
    await page.getByRole('heading', { name: listed.title }).waitFor();
    await shows(page, t.scenarios.howToStart);
    return { page, texts: chapters.map(({ text }) => text) };
  }

  async function playAll(name: string, next: (page: Page) => Promise<void>) {
    const { page, texts } = await choose(name);
    for (const text of texts) {
      await next(page);
      await shows(page, text);
    }
    return { page, texts };
  }

  const clickNext = (page: Page) => button(page, t.scenarios.next).click();

  test(
    'the list says when its download fails, shows progress, and cancels a recording when it is closed',
    inFullRun,
    async () => {
      // The recorder never gets the choice, so the recording lasts until it is cancelled.
      const page = await open('', { reducedMotion: 'reduce' }, () => {
        const { postMessage } = Worker.prototype;
        Worker.prototype.postMessage = function (message) {
          if (message.name !== 'tour') postMessage.call(this, message);
        };
      });
      const broken = { contentType: 'text/javascript', body: 'cut off {' };
      await page.context().route('**/scenario-files-*', (route) => route.fulfill(broken), { times: 1 });
      await button(page, t.scenarios.title).click();
      await page.getByText(t.scenarios.notLoaded).waitFor();
      await page.keyboard.press('Escape');

      await button(page, t.scenarios.title).click();
      await page
        .locator('.scenario-list')
        .getByRole('button', { name: / tour$/ })
        .click();
      await page.getByRole('progressbar', { name: t.scenarios.recording('tour') }).waitFor();
      expect(await page.locator('.scenario-list button').count()).toBe(included.length);
      expect(await barriers(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await expect.poll(() => page.workers().length).toBe(1);
    },
  );

  test('the arrow keys move through the chapters', async () => {
    const { page, texts } = await playAll('label-constraints', ({ keyboard }) =>
      keyboard.press('ArrowRight'),
    );
    await page.keyboard.press('ArrowLeft');
    await shows(page, texts.at(-2));
    expect(await page.locator('#stage').getAttribute('data-subject')).toBe('service db');
    expect(await barriers(page)).toEqual([]);
  });

  test.each([
    ['a laptop', {}],
    ['a phone', phone],
  ])(
    'on %s, the first screen offers the tour, and its end offers the lessons',
    inFullRun,
    async (_, options) => {
      const page = await open('', { reducedMotion: 'reduce', ...options });
      await button(page, t.scenarios.watchTour).click();
      await shows(page, t.scenarios.howToStart);
      expect(await page.locator('.chapter h2').textContent()).toMatch(/^The tour/);
      expect(await button(page, t.scenarios.toLessons).count()).toBe(0);
      await page.getByRole('slider').press('End');
      await button(page, t.scenarios.more).waitFor();
      expect(await barriers(page)).toEqual([]);
      await button(page, t.scenarios.toLessons).click();
      await page.locator('.course .next').waitFor();
    },
  );

  test(
    'a figure of the Raft paper has its logs in place of the swarm, and its picture has the caption',
    inFullRun,
    async () => {
      const { page, texts } = await playAll('figure-8', clickNext);
      const stage = await page.locator('#stage').textContent();
      expect([stage?.includes('S5leader5[1][3][5]'), stage?.includes('manager1')]).toEqual([true, false]);
      expect(await barriers(page)).toEqual([]);
      await button(page, t.save).click();
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByText(t.saveSvg).click(),
      ]);
      expect(readFileSync(await download.path(), 'utf8')).toContain(texts.at(-1));
    },
  );

  test('the learner can take over, and return', inFullRun, async () => {
    const { page, texts } = await playAll('drain', clickNext);
    await button(page, t.scenarios.back).click();
    await shows(page, texts.at(-2));
    await page.getByRole('textbox', { name: 'Terminal input' }).pressSequentially('lab crash worker1\n');
    await button(page, t.scenarios.resume).click();
    await shows(page, texts.at(-2));
  });

  test('a link keeps the narration and the chapter, also on a phone', inFullRun, async () => {
    const { page, texts } = await playAll('sixty-seconds', clickNext);
    await button(page, t.share).click();
    await page.getByText(t.linkCopied).waitFor();
    const shared = await open(await page.evaluate(() => navigator.clipboard.readText()), phone);
    await shows(shared, texts.at(-1));
    expect(await barriers(shared)).toEqual([]);
  });
});
