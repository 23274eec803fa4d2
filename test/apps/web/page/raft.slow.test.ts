// The Raft view and the update view in the built page, with the mouse alone.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage, onScreen, phone } from './in-browser.ts';
import { linkOf } from './sequence.ts';

const laptop = { viewport: { width: 1366, height: 768 } };

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

async function choose(page: Page, opener: string | RegExp, entry: RegExp): Promise<void> {
  await press(page, opener);
  await page.getByRole('menuitem', { name: entry }).click();
}

async function openRaftView(page: Page): Promise<void> {
  await press(page, 'Pause');
  await press(page, 'Raft');
}

const headline = (page: Page, name: RegExp) => page.getByRole('heading', { level: 1, name }).waitFor();

describePage('the Raft view and the update view', 'vite.web.config.ts', (open) => {
  test('a split vote, message by message, with one message dropped', async () => {
    // The link opens paused between two heartbeats, so the next messages are the vote requests.
    const page = await open(`#${await linkOf([], '20500ms')}`, laptop);
    await press(page, 'Raft');
    await choose(page, /^manager1: /, /^Lose power/);
    await choose(page, /^manager2: /, /^Make all election timeouts expire/);
    const request = page.locator('.in-flight li', { hasText: 'manager2 → manager3 vote request' });
    await page.getByRole('button', { name: /^manager3: asks/ }).waitFor();
    await press(page, 'Next message');
    expect(await request.textContent()).toMatch(/term 3, log ends at \d+ of term 2/);
    expect(await barriers(page)).toEqual([]);
    await request.getByRole('button', { name: 'Drop' }).click();
    await request.waitFor({ state: 'detached' });
    await choose(page, /^Speed/, /^0.01×/);
    await headline(page, /^The vote of term 3 is split/);
    const story = await page.locator('.story').textContent();
    expect(story).toContain('manager2 refuses manager3 its vote in term 3: it has voted for itself.');
    expect(story).toContain('The vote-request from manager2 to manager3 is dropped.');
    expect(story).not.toContain('manager3 refuses');
  });

  test('while time is paused, the dots are the messages that the list counts', inFullRun, async () => {
    const page = await open('/', laptop);
    await press(page, 'Raft');
    const dots = '.ring circle:is(.ask, .reply, .doomed)';
    /** Reads both in one task of the page, as soon as the list counts. */
    const counts = async () =>
      (
        await page.waitForFunction((selector) => {
          const text = document.querySelector('.in-flight p')?.textContent ?? '';
          const listed = document.querySelectorAll('.in-flight li').length;
          const lost = ['one', 'two'].indexOf(/and (\w+) lost/.exec(text)?.[1] ?? '') + 1;
          return (
            text.includes('in flight') && { drawn: document.querySelectorAll(selector).length, listed, lost }
          );
        }, dots)
      ).jsonValue();
    // At 1×, a message is drawn long after it has arrived.
    await page.locator('.ring circle.ask').first().waitFor();
    await page.locator('body').dispatchEvent('keydown', { key: ' ' });
    const seen = [await counts()];
    await choose(page, /^manager2: /, /^Lose power/);
    for (let i = 0; i < 6; i++) {
      await press(page, 'Next message');
      seen.push(await counts());
    }
    expect(seen.filter((each) => !each || each.drawn !== each.listed + each.lost)).toEqual([]);
  });

  test('an entry conflicts, stays in view, and is overwritten', inFullRun, async () => {
    const page = await open('/', { ...laptop, colorScheme: 'dark' });
    await openRaftView(page);
    await choose(page, /^manager1: /, /^Cut off/);
    await choose(page, /^manager1: /, /^Send it a change/);
    await choose(page, /^Speed/, /Slow motion for elections/);
    await choose(page, /^Speed/, /^10×/);
    const conflict = page.locator('.log .conflict');
    await page.getByText(/^manager1 has entry \d+ of term 2, from “docker config create note/).waitFor();
    const [cell, box] = [await conflict.boundingBox(), await page.locator('.log-box').boundingBox()];
    expect(cell && box && cell.x > box.x + 150 && cell.x + cell.width <= box.x + box.width).toBe(true);
    await choose(page, /^manager1: /, /^Restore the network/);
    await page
      .locator('.story')
      .getByText(/manager1 discards entry \d+ of term 2.*"docker config create note/)
      .waitFor();
    await press(page, 'Pause');
    expect(await conflict.count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });

  test(
    'lesson 23 tells a committed entry from one that can be lost, and its terms apart',
    inFullRun,
    async () => {
      const page = await open('/#lesson=23&step=2', { ...laptop, reducedMotion: 'reduce' });
      await page.locator('.choices button').first().click();
      await page.locator('button.typed').click();
      await page.locator('.lesson[data-phase="done"]').waitFor();
      await press(page, 'Show all');
      const colourOf = (term: RegExp) =>
        page
          .locator('.log .copy', { hasText: term })
          .first()
          .evaluate((cell) => getComputedStyle(cell).getPropertyValue('--term-fill'));
      expect(await colourOf(/^2 /)).not.toBe(await colourOf(/^[3-9] /));
      await page.locator('.evidence > summary').click();
      await page.locator('.evidence .when').last().click();
      await page.getByText(/is committed, but manager2 does not know/).waitFor();
      expect(await page.locator('.log .unconfirmed').count()).toBe(2);
      expect(await page.locator('.log .uncommitted').count()).toBe(0);
    },
  );

  test('lesson 15 keeps an update apart from its automatic rollback', async () => {
    const page = await open('/#lesson=15&step=5', { ...laptop, reducedMotion: 'reduce' });
    await page.locator('button.typed').click();
    await page.locator('.lesson[data-phase="done"]').waitFor();
    await press(page, 'Show all');
    expect(await page.locator('.settings b').allTextContents()).toEqual([
      expect.stringMatching(/^Failures of the update: 1 of 5/),
      expect.stringMatching(/^Failures of the rollback: 0 of/),
    ]);
    expect(await page.locator('.chart .legend').textContent()).toMatch(
      /app:1.*app:2.*monitor period \(5(?:\.0)? s, rollback 20 s\).*failure that counts/,
    );
    // The old version has the colour of the service, although the rollback has made it the new one.
    expect(await page.locator('.legend li', { hasText: 'app:1' }).locator('.later').count()).toBe(0);
  });

  test('nothing marks the stopped managers of exercise 2', inFullRun, async () => {
    const page = await open('/#lesson=e2&seed=1', laptop);
    await page.getByRole('heading', { name: 'Scale the service' }).waitFor();
    await page.getByRole('tab', { name: 'manager2', exact: true }).click();
    await onScreen(page, 'manager2:~$');
    expect(await page.locator('.hands .dead').count()).toBe(0);
    expect(await page.locator('.hands').textContent()).not.toMatch(/stopped|systemctl/);
  });

  test.each<readonly [string, object]>([
    ['a laptop', laptop],
    ['a phone', phone],
  ])('on %s, lesson 15 shows why a late crash is not rolled back', inFullRun, async (_, options) => {
    const page = await open('/#lesson=15&step=5&what-if=1', { ...options, reducedMotion: 'reduce' });
    await page
      .getByRole('button', { name: /^Run the commands/ })
      .first()
      .click();
    await press(page, 'Show all');
    const view = page.getByRole('region', { name: 'Update of app' });
    await view.getByText(/^app\.\d ended after 40 s, outside its monitor period/).waitFor();
    expect(await view.locator('.states .present').textContent()).toBe('completed');
    expect(await view.locator('.slots').count()).toBe(5);
    expect(await barriers(page)).toEqual([]);
    await press(page, 'Close the update view');
    await view.waitFor({ state: 'detached' });
    await choose(page, /^app /, /^Show its last update/);
    await view.waitFor();
  });
});
