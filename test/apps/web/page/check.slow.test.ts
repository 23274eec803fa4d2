// From a pasted stack file to its failure and its fix, in the built playground. `SHOTS=folder` keeps screenshots.

import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { isFullRun } from '../../../full-run.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { barriers, describePage, phone } from './in-browser.ts';

const { SHOTS: shots } = process.env;
const shop = `services:
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=x]
    ports: ['5432:5432']
    volumes: [rows:/var/lib/postgresql/data]
volumes:
  rows:
`;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function audit(page: Page, name: string): Promise<void> {
  if (shots !== undefined) await page.screenshot({ path: join(shots, `${name}.png`) });
  expect(await barriers(page)).toEqual([]);
}

async function paste(page: Page, text: string): Promise<void> {
  await page.locator('.top').waitFor();
  await page.evaluate((data) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', data);
    document.body.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);
}

/** Whether nothing has to be scrolled to see its middle. */
function isInSight(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
}

describePage('the failure grid', 'vite.web.config.ts', (open) => {
  test('a red cell plays its failure, and the fix turns it into a wait', async () => {
    const t = en.check;
    const page = await open('', { viewport: { width: 1366, height: 768 } });
    const grid = page.getByRole('region', { name: t.byMachine });
    await paste(page, shop);
    await button(page, t.title).click();
    await grid
      .getByTitle(/ lost$/)
      .filter({ hasText: t.states['data is lost'] })
      .first()
      .click();
    await page.getByRole('button', { name: new RegExp(`^${en.branch} \\w+ lost`) }).waitFor();
    await page.getByRole('tab', { name: /powered off/ }).waitFor();
    await button(page, t.back).click();
    await button(page, t.apply).waitFor();
    await audit(page, 'grid');
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByText(t.sideways).waitFor();
    expect(await isInSight(grid.getByText(t.redCells(2)).first())).toBe(true);
    await button(page, t.apply).click();
    await page.getByRole('status').getByText('stack: passed').waitFor();
    expect(await grid.getByRole('button', { name: t.states['waits for its machine'] }).count()).toBe(2);
    expect(await grid.getByText(t.states['data is lost']).count()).toBe(0);
    expect(await page.getByRole('textbox', { name: en.fileContent }).inputValue()).toContain(
      'node.labels.stack_db',
    );
  });

  test.runIf(isFullRun)(
    'with reduced motion, a cell opens at its violation, with its own update',
    async () => {
      const page = await open('', { viewport: { width: 1366, height: 640 }, reducedMotion: 'reduce' });
      await paste(
        page,
        shop.replace('\nvolumes:', '\n  web: { image: nginx, deploy: { replicas: 12 } }\nvolumes:'),
      );
      await button(page, en.check.title).click();
      await page
        .getByTitle(en.check.playCell('db', en.check.groups['bad image']))
        .filter({ hasText: '✕' })
        .click();
      await page.getByRole('region', { name: en.updateOf('stack_db') }).waitFor();
      await page.locator('#stage[style*="--fit"]').waitFor();
      expect(await isInSight(page.getByRole('heading', { level: 1, name: /violated/ }))).toBe(true);
      await audit(page, 'violated trial');
    },
  );

  test('a cancelled check of a folder has no verdict, and its missing cells are not tested', async () => {
    const t = zh.check;
    const page = await open('', { ...phone, locale: 'zh-CN', colorScheme: 'dark' });
    const folder = folderWith({
      'swarmlab.yml': 'workers: 30\nstacks: { shop: shop/stack.yml }',
      'shop/stack.yml': shop,
    });
    await paste(page, 'services:\n');
    const chooser = page.waitForEvent('filechooser');
    await button(page, t.openFolder).tap();
    await (await chooser).setFiles(folder);
    await page.getByRole('columnheader', { name: t.lost('worker30') }).waitFor();
    await button(page, zh.cancel).tap();
    expect(await page.getByRole('dialog').getByRole('status').textContent()).toBe(t.cancelled);
    expect(
      await page.getByRole('region', { name: t.byMachine }).getByText(t.states['not tested']).count(),
    ).toBeGreaterThan(0);
    await audit(page, 'cancelled grid');
  });
});
