// What goes wrong is said in the page, with what still works, and what was there stays.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { barriers, describePage } from './in-browser.ts';

describePage('when something is wrong', 'vite.web.config.ts', (open) => {
  const ready = (page: Page) =>
    page.getByRole('heading', { level: 1, name: 'The swarm is ready.' }).waitFor();
  const said = (page: Page, text: string) => page.getByRole('alert').getByText(text).waitFor();

  test.each([
    ['damaged', '1~0.1.0~notalink', 'the link is damaged or truncated: copy the whole link again'],
    [
      'too large',
      `1~0.1.0~${'a'.repeat(70_000)}`,
      'the link is too large: swarmlab never creates links this long',
    ],
    ['of a newer version', '9~99.0.0~abc', 'This comes from swarmlab 99.0.0, which is newer.'],
  ])('a link that is %s leaves the visitor a swarm, at the start and later', async (_, link, words) => {
    const page = await open(`#${link}`);
    await said(page, words);
    await ready(page);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Run five web servers' }).click();
    const whole = page.getByRole('heading', { level: 1, name: 'All 5 tasks run.' });
    await whole.waitFor();
    await page.getByRole('alert').getByRole('button', { name: 'Close' }).click();
    await page.evaluate((hash) => {
      location.hash = hash;
    }, link);
    await said(page, words);
    expect(await whole.isVisible()).toBe(true);
  });

  /** Reloads the page with this text as the world that its tab has stored. */
  async function reloadWith(page: Page, text: string): Promise<void> {
    await page.evaluate(async (stored) => {
      const request = indexedDB.open('swarmlab');
      await new Promise((resolve) => request.addEventListener('success', resolve));
      const transaction = request.result.transaction('worlds', 'readwrite');
      sessionStorage.setItem('swarmlab.tab', 'stored');
      transaction.objectStore('worlds').put({ tab: 'stored', at: 1, text: stored });
      await new Promise((resolve) => transaction.addEventListener('complete', resolve));
      // The page would store its own world when it is left.
      IDBObjectStore.prototype.put = () => {
        throw new Error('read-only');
      };
    }, text);
    await page.reload();
  }

  const storedPage = (branch: object) =>
    JSON.stringify({ swarmlab: 'page', version: 1, shown: 0, branches: [{ name: 'main', ...branch }] });

  test('a stored world whose replay throws is replaced by a new swarm', async () => {
    const page = await open('');
    await ready(page);
    await reloadWith(page, storedPage({ base: null }));
    await said(page, 'replaying it failed with an internal error');
    await ready(page);
  });

  test('a stored world whose replay does not end offers a fresh start', async () => {
    const page = await open('');
    await ready(page);
    const beginning = { seed: '1', cluster: { managers: 3, workers: 1 }, fresh: false };
    await reloadWith(page, storedPage({ base: { kind: 'cluster', beginning }, lines: [], end: 1e15 }));
    const button = page.getByRole('button', { name: 'Begin anew' });
    await button.waitFor();
    await button.click();
    await ready(page);
    expect(await page.getByRole('article').count()).toBe(6);
  });

  test('a file that is too large is not read', async () => {
    const page = await open('');
    await ready(page);
    await page.evaluate(() => {
      const file = new File([], 'disk.iso');
      Object.defineProperty(file, 'size', { value: 300_000_000 });
      const event = new DragEvent('drop', { cancelable: true });
      Object.defineProperty(event, 'dataTransfer', { value: { files: [file] } });
      dispatchEvent(event);
    });
    await said(page, 'disk.iso is larger than 200 MB.');
    await ready(page);
  });

  test('a browser that cannot run the swarm says so', async () => {
    const page = await open('', {}, () => Reflect.deleteProperty(window, 'Worker'));
    await said(page, 'This browser cannot run the swarm.');
    expect(await barriers(page)).toEqual([]);
  });
});
