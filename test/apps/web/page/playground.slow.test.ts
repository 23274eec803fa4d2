// The terminal, files and first visit of the built playground, its size, and how it reports failures.
// `SHOTS=folder` keeps screenshots.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { release } from '../../../../src/lab/base/release.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import type { Plan, PlanLine } from '../../../../src/lab/session/plan/plan.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { testFailures } from './failures.ts';
import { barriers, describePage, phone } from './in-browser.ts';

const { SHOTS: shots } = process.env;
const laptop: BrowserContextOptions = { viewport: { width: 1366, height: 768 } };
const shop = 'services:\n  web:\n    image: nginx:1.28\n    command: ["sh", "-c", "echo $$HOME \'é\'"]\n';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const rows = async (page: Page) =>
  (await page.locator('.xterm-rows > div').allTextContents()).map((row) =>
    row.replaceAll('\u00a0', ' ').trimEnd(),
  );
/** Waits until the visible rows of the terminal match. */
const shows = (page: Page, pattern: RegExp) =>
  expect.poll(async () => (await rows(page)).join('\n')).toMatch(pattern);

/** Pastes text into the terminal, which is much faster than a key event for each character. */
function paste(page: Page, text: string): Promise<void> {
  return page.getByRole('textbox', { name: 'Terminal input' }).evaluate((input, data) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', data);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

async function audit(page: Page, name: string): Promise<void> {
  if (shots !== undefined) await page.screenshot({ path: join(shots, `${name}.png`) });
  expect(await barriers(page)).toEqual([]);
}

describePage('the playground', 'vite.web.config.ts', (open, folder) => {
  /** Opens a link, because links open with time paused. */
  async function openPaused(lines: readonly PlanLine[], seconds: number, options = laptop): Promise<Page> {
    const beginning = { seed: 'swarm', cluster: { managers: 3, workers: 3 }, fresh: false };
    const run = new Run({ kind: 'cluster', beginning });
    const typed = lines.map(({ at, type }) => ({
      at: Number.parseInt(at, 10) * 1e6,
      machine: 'manager1',
      text: type,
      clicked: false,
    }));
    await run.repeat(typed, seconds * 1e6);
    const plan: Plan = { swarmlab: 'plan', version: 1, ...beginning, lines, until: `${seconds}s` };
    const link = await linkText({ plan, digest: run.swarm.world.digest, release });
    const page = await open(`#${link}`, { reducedMotion: 'reduce', ...options });
    await page.getByRole('button', { name: `${t.branch} main` }).waitFor();
    return page;
  }

  test('the downloads keep to their budgets, in kilobytes after gzip', () => {
    const read = (path: string) => readFileSync(join(folder, path), 'utf8');
    const all = readdirSync(join(folder, 'assets')).map((name) => `assets/${name}`);
    const first = all.filter((path) => read('index.html').includes(path));
    for (const [name, paths, budget] of [
      ['download before the first render', first, 143],
      ['total download', all, 2_100],
    ] as const) {
      const value =
        ['index.html', ...paths].reduce((sum, path) => sum + gzipSync(read(path)).length, 0) / 1000;
      expect(value, name).toBeLessThanOrEqual(budget);
    }
  });

  test(
    'the terminal marks a dead machine, can be resized, and answers while paused and in the past',
    inFullRun,
    async () => {
      const page = await openPaused([{ at: '30s', type: 'lab crash manager1' }], 58);
      await page.getByRole('tab', { name: 'manager1 (powered off)' }).waitFor();
      await shows(page, /\(powered off\) manager1:~\$ .*Use manager2/);
      await audit(page, 'dead machine');
      await button(page, t.switchTo('manager2')).click();
      await paste(page, 'docker node ls\n');
      await shows(page, /HOSTNAME.*\n.*manager1 .*Unreachable(?:.*\n){5}.*worker3/);

      const divider = page.getByRole('separator', { name: t.terminalHeight });
      const rowCount = () => expect.poll(async () => (await rows(page)).length);
      const before = (await rows(page)).length;
      await divider.press('ArrowUp');
      await rowCount().toBeGreaterThan(before);
      await divider.hover();
      await page.mouse.down();
      await page.mouse.move(400, 400);
      await page.mouse.up();
      expect(await divider.getAttribute('aria-valuenow')).toBe('368');
      await page.getByRole('textbox', { name: 'Terminal input' }).press('Alt+Enter');
      await rowCount().toBeGreaterThan(25);
      await button(page, t.restoreTerminal).click();

      await page.getByRole('slider').press('Home');
      await page.getByText(t.pastBranches).waitFor();
      await shows(page, /^manager2:~\$\n/);
      await paste(page, 'docker node ls\n');
      await shows(page, /manager1 +Ready +Active +Leader/);
      expect(await page.locator('.branch b').textContent()).toBe('main');
      await paste(page, 'cd /tmp\nlab crash worker2\n');
      await page.getByRole('button', { name: `${t.branch} lab crash worker2` }).waitFor();
    },
  );

  test(
    'a stack file is opened, edited, checked and deployed, and is kept by a reload and a link',
    inFullRun,
    async () => {
      const page = await openPaused([], 4, {
        ...laptop,
        colorScheme: 'dark',
        reducedMotion: 'no-preference',
      });
      const content = (of: Page) => of.getByRole('textbox', { name: t.fileContent });
      const chooser = page.waitForEvent('filechooser');
      await button(page, t.open).click();
      await (await chooser).setFiles({
        name: 'My Shop.yml',
        mimeType: 'text/yaml',
        buffer: Buffer.from('services:\r\n  web: {}\r\n'),
      });
      expect(await content(page).inputValue()).toBe('services:\n  web: {}\n');
      await button(page, t.check.title).click();
      await page.getByRole('dialog', { name: t.check.title }).getByText('no image specified').waitFor();
      await button(page, t.check.toEditor).click();
      await audit(page, 'editor');
      await content(page).fill(shop);
      await button(page, t.deploy).click();
      await button(page, t.play).click();
      await shows(
        page,
        /docker stack deploy -d -c 'My Shop.yml' my-shop[\s\S]*Creating service my-shop_web\nmanager1:~\$/,
      );
      await button(page, t.pause).click();
      await button(page, t.share).click();
      await page.getByText(t.linkCopied).waitFor();
      const link = await page.evaluate(() => navigator.clipboard.readText());

      await page.reload();
      await shows(page, /Creating service my-shop_web\nmanager1:~\$/);
      await paste(page, 'vi other.yml\n');
      await button(page, 'My Shop.yml').click();
      expect(await content(page).inputValue()).toBe(shop);
      await page.close();

      const other = await open(link, laptop);
      await shows(other, /Creating service my-shop_web\nmanager1:~\$/);
      await button(other, t.files).click();
      expect(await content(other).inputValue()).toBe(shop);
      await other.keyboard.press('Escape');
      // The dialog loses its role before the page hears that it has closed, which would close the next file too.
      await other.locator('dialog').waitFor({ state: 'detached' });
      await paste(other, '#!/bin/bash\necho "from $0"\n');
      await button(other, t.runScript).click();
      await shows(other, /\nfrom script.sh\n/);
      expect(await other.getByRole('alert').count()).toBe(0);
    },
  );

  test('a first visit has help and definitions, and leads through init and join', async () => {
    const page = await openPaused([], 4);
    await shows(page, /manager1:~\$/);
    await paste(page, 'help | head -3\n');
    await shows(page, /docker node ls/);
    await page.getByRole('region', { name: t.newToSwarm }).getByRole('button', { name: 'quorum' }).focus();
    await page.getByText(t.glossary.quorum[1]).waitFor();
    await audit(page, 'first visit');

    await button(page, t.buildSwarm).click();
    await page.getByLabel(t.machineCounts.workers, { exact: true }).fill('3');
    await audit(page, 'build a swarm');
    await button(page, t.createMachines).click();
    await page.getByRole('button', { name: t.actions.initSwarm }).click();
    await page.getByRole('button', { name: t.actions.join('worker1', 'worker') }).click();
    await shows(page, /This node joined a swarm as a worker/);
    await button(page, t.pause).click();

    const [question, , discard] = t.loss({ what: 'swarm' });
    const startOver = async (answer: string) => {
      await page.getByRole('button', { name: `${t.branch} main` }).click();
      await page.getByRole('menuitem', { name: t.startOver }).click();
      await page.getByRole('dialog', { name: question }).getByRole('button', { name: answer }).click();
    };
    await startOver(t.cancel);
    expect(await page.getByRole('article').count()).toBe(4);
    await startOver(discard);
    await page.getByRole('article', { name: 'manager3' }).waitFor();
  });

  test(
    'on a phone a command that only prints shows its output, and the line being typed wraps',
    inFullRun,
    async () => {
      const page = await openPaused(
        [{ at: '4s', type: 'docker service create -d --name web nginx' }],
        9,
        phone,
      );
      await page.locator('.svc').tap();
      await page.getByRole('menuitem', { name: t.actions.tasks }).tap();
      await page.locator('.screen').waitFor();
      await shows(page, /web\.1 +nginx.*Running/);
      expect((await page.locator('.lines button').allTextContents()).slice(0, 3)).toEqual([
        'docker node ls',
        'docker service ls',
        'docker ps',
      ]);

      const line = 'docker service create -d --name east2 --replicas 3 --constraint node.labels';
      await page.locator('.shell').evaluate((shell) => shell.scrollTo({ left: 300 }));
      await paste(page, line);
      await shows(page, /node\.labels/);
      const typed = (await rows(page)).filter((row) => row !== '').slice(-2);
      expect(typed.join('').replaceAll(' ', '')).toBe(`manager1:~$${line}`.replaceAll(' ', ''));
      const cursor = await page.getByRole('textbox', { name: 'Terminal input' }).boundingBox();
      expect(cursor?.x).toBeGreaterThan(0);
      expect(cursor?.x).toBeLessThan(390);
      expect(await page.locator('.shell').evaluate((shell) => shell.scrollLeft)).toBe(0);
      await audit(page, 'phone terminal');
    },
  );

  describe('when something is wrong', inFullRun, () => testFailures(open, folder));
});
