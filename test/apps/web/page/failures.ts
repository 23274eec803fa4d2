// The page reports what went wrong and keeps the current swarm.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { barriers, type Open, plainHost } from './in-browser.ts';

export function testFailures(open: Open, folder: string): void {
  const ready = (page: Page) => page.getByRole('heading', { level: 1, name: 'All 5 tasks run.' }).waitFor();
  const alerted = (page: Page, text: string | RegExp) => page.getByRole('alert').getByText(text).waitFor();
  const crashWorker = (page: Page) => page.getByRole('button', { name: 'Take the power of worker2' }).click();

  test('a link that cannot be opened leaves the user a swarm, at the start and later', async () => {
    const page = await open('#9~99.0.0~abc');
    await alerted(page, 'This comes from swarmlab 99.0.0, which is newer.');
    await ready(page);
    expect(await barriers(page)).toEqual([]);
    await crashWorker(page);
    const lost = page.getByRole('article').getByText('no power');
    await lost.waitFor();
    for (const [link, message] of [
      ['1~0.1.0~notalink', /the link is damaged/],
      [`1~0.1.0~${'a'.repeat(70_000)}`, /the link is too large/],
      ['9~99.0.0~abc', /which is newer/],
    ] as const) {
      await page.getByRole('alert').getByRole('button', { name: 'Close' }).click();
      await page.evaluate((hash) => {
        location.hash = hash;
      }, link);
      await alerted(page, message);
      expect(await lost.isVisible()).toBe(true);
    }
  });

  /** Reloads the page with this text as the world that its tab has stored. */
  async function reloadWith(page: Page, text: string): Promise<void> {
    await page.evaluate(async (stored) => {
      const request = indexedDB.open('swarmlab');
      await new Promise((resolve) => request.addEventListener('success', resolve));
      const transaction = request.result.transaction('worlds', 'readwrite');
      sessionStorage.setItem('swarmlab.tab', 'stored');
      transaction.objectStore('worlds').put({ tab: 'stored', at: 1, text: stored });
      // The page would store its own world over it: shortly after it has loaded, and when it is left.
      IDBObjectStore.prototype.put = () => {
        throw new Error('read-only');
      };
      await new Promise((resolve) => transaction.addEventListener('complete', resolve));
    }, text);
    await page.reload();
  }

  const storedPage = (branch: object) =>
    JSON.stringify({ swarmlab: 'page', version: 1, shown: 0, branches: [{ name: 'main', ...branch }] });

  test('a stored world whose replay throws is replaced by a new swarm', async () => {
    const page = await open('');
    await ready(page);
    await reloadWith(page, storedPage({ base: null }));
    await alerted(page, 'replaying it failed with an internal error');
    await ready(page);
  });

  test('a stored world whose replay does not end offers a fresh start', async () => {
    const page = await open('');
    await ready(page);
    const beginning = { seed: '1', cluster: { managers: 3, workers: 1 }, fresh: false };
    await reloadWith(page, storedPage({ base: { kind: 'cluster', beginning }, lines: [], end: 1e15 }));
    const button = page.getByRole('button', { name: 'Start over' });
    await button.waitFor();
    await button.click();
    await page.getByRole('button', { name: 'Discard and continue' }).click();
    await ready(page);
    expect(await page.getByRole('article').count()).toBe(6);
  });

  test('on plain HTTP, under any host name, a reload keeps the swarm', async () => {
    const page = await open('');
    await page.goto(page.url().replace('127.0.0.1', plainHost));
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await crashWorker(page);
    const isStored = () =>
      page.evaluate(async () => {
        const request = indexedDB.open('swarmlab');
        await new Promise((resolve) => request.addEventListener('success', resolve));
        const all = request.result.transaction('worlds').objectStore('worlds').getAll();
        await new Promise((resolve) => all.addEventListener('success', resolve));
        return JSON.stringify(all.result).includes('lab crash worker2');
      });
    await expect.poll(isStored, { timeout: 60_000 }).toBe(true);
    await page.reload();
    await page.getByRole('article', { name: 'worker2' }).getByText('no power').waitFor();
  });

  test('the page leaves no connection to its database open', async () => {
    const page = await open('', {}, () => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (value) {
        this.transaction.addEventListener('complete', () => document.body.classList.add('stored'));
        // The reference keeps the garbage collector from closing the connection.
        Object.assign(window, { connection: this.transaction.db });
        return put.call(this, value);
      };
    });
    await crashWorker(page);
    await page.locator('body.stored').waitFor();
    // A deletion waits until all connections are closed.
    const outcome = await page.evaluateHandle(() => indexedDB.deleteDatabase('swarmlab'));
    await expect
      .poll(() => outcome.evaluate(({ readyState }) => readyState), { timeout: 60_000 })
      .toBe('done');
  });

  test('a save that fails is reported, with a way to keep the swarm', async () => {
    const page = await open('', {}, () => {
      const { put } = IDBObjectStore.prototype;
      // As when the quota is exceeded: the request succeeds, and then the transaction is aborted.
      IDBObjectStore.prototype.put = function (value) {
        const request = put.call(this, value);
        request.addEventListener('success', () => this.transaction.abort());
        return request;
      };
    });
    await crashWorker(page);
    await alerted(page, 'This swarm could not be stored in the browser.');
    expect(await page.getByRole('alert').getByRole('button', { name: 'Save' }).count()).toBe(1);
  });

  test('opened as a file, the page says how to start it', async () => {
    const served = await open('');
    await ready(served);
    expect(await served.getByText('cannot start from a file').count()).toBe(0);
    const page = await served.context().newPage();
    await page.goto(pathToFileURL(join(folder, 'index.html')).href);
    await page.getByText('It cannot start from a file: run swarmlab play').waitFor();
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
    await alerted(page, 'disk.iso is larger than 200 MB.');
    await ready(page);
  });

  test('a browser that cannot run the swarm says so', async () => {
    const page = await open('', {}, () => Reflect.deleteProperty(window, 'Worker'));
    await alerted(page, 'This browser cannot run the swarm.');
    expect(await barriers(page)).toEqual([]);
  });
}
