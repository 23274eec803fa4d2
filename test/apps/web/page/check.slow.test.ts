// From a pasted stack file to its failure and its fix, in the built playground. `SHOTS=folder` keeps screenshots.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { inProcess } from '../../cli/in-process.ts';
import { serveFolder } from './browser.ts';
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

const letters = [...'abcdefgh'];
const externals = letters.map((name) => `${name}: { external: true }`).join(', ');

/** Ten services, whose networks, configs and secrets would fill the stage. The routes of its proxy are not there. */
const crowded = `services:
  front:
    image: nginx
    ports: ['80:80']
    configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }]
${letters.map((name) => `  service-with-a-long-name-${name}: { image: acme/app, networks: [${name}], configs: [${name}], secrets: [${name}] }`).join('\n')}
${shop.replace('services:\n', '')}
networks: { ${externals} }
secrets: { ${externals} }
configs: { ${externals}, site: { file: ./site.conf } }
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

/** The caption, the volume that has the data and the empty one are in sight, and nothing else is drawn. */
async function expectLossInSight(page: Page): Promise<void> {
  const stage = page.locator('#stage');
  const caption = stage.getByRole('heading', { level: 1, name: /^stack_db has started empty on/ });
  for (const part of [
    caption,
    stage.locator('.off .volume.has-data'),
    stage.locator('.volume:not(.has-data)'),
  ])
    await expect.poll(() => isInSight(part)).toBe(true);
  expect(new Set(await stage.locator('.task .name').allTextContents())).toEqual(new Set(['db.1']));
  expect(await stage.locator('.objects').count()).toBe(0);
}

async function expectReadableServices(page: Page): Promise<void> {
  const rows = await page.locator('.counts tr').evaluateAll((all) =>
    all.map((row) => ({
      isWhole: row.getBoundingClientRect().right <= innerWidth - 12,
      patterns: [...row.querySelectorAll('.tile')].map((tile) => getComputedStyle(tile).backgroundImage),
    })),
  );
  expect(rows).toEqual(Array(10).fill({ isWhole: true, patterns: ['none'] }));
}

describePage('the failure grid', 'vite.web.config.ts', (open, built) => {
  test(
    'a red cell plays its loss of data, the form sets the machines, and the fix turns the loss into a wait',
    inFullRun,
    async () => {
      const t = en.check;
      const page = await open('', { viewport: { width: 1366, height: 768 } });
      const grid = page.getByRole('region', { name: t.byMachine });
      await paste(page, crowded);
      await button(page, t.title).click();
      await grid
        .getByTitle(/ lost$/)
        .filter({ hasText: t.states['data is lost'] })
        .first()
        .click();
      await page.getByRole('button', { name: new RegExp(`^${en.branch} \\w+ lost`) }).waitFor();
      await page.getByRole('tab', { name: /powered off/ }).waitFor();
      await expectLossInSight(page);
      await expectReadableServices(page);
      await audit(page, 'lost data');
      await page.setViewportSize({ width: 390, height: 844 });
      await page.locator('.phone').waitFor();
      await expectLossInSight(page);

      await button(page, t.back).click();
      await page.getByText(t.sideways).waitFor();
      const form = page.getByRole('form', { name: t.questions });
      await form.getByLabel(t.amounts.workers, { exact: true }).fill('1');
      // An answer that is not submitted yet survives the replay of a cell.
      await grid.getByRole('button').first().click();
      await button(page, t.back).click();
      expect(await form.getByLabel(t.amounts.workers, { exact: true }).inputValue()).toBe('1');
      const address = grid.getByRole('row', { name: 'front:80' });
      expect(await address.getByText(t.behind('front')).count()).toBe(7);
      expect(await grid.locator('.is-held', { hasText: /\d/ }).count()).toBe(0);
      expect(await page.getByRole('dialog').textContent()).not.toMatch(/--env-file|--name/);
      await page.getByRole('textbox', { name: en.fileContent }).fill(shop);
      await button(page, t.submit).click();
      await page.getByRole('status').getByText('3 managers and 1 worker').waitFor();
      await button(page, t.apply).waitFor();
      await audit(page, 'grid');
      await grid.scrollIntoViewIfNeeded();
      expect(await isInSight(grid.getByText(t.redCells(2)).first())).toBe(true);
      await button(page, t.apply).click();
      await page.getByRole('status').getByText('stack: passed').waitFor();
      expect(await isInSight(page.getByText('--label-add stack_db=yes'))).toBe(true);
      expect(await grid.getByRole('button', { name: t.states['waits for its machine'] }).count()).toBe(2);
      expect(await grid.getByText(t.states['data is lost']).count()).toBe(0);
      expect(await page.getByRole('textbox', { name: en.fileContent }).inputValue()).toContain(
        'node.labels.stack_db',
      );
    },
  );

  test('with reduced motion, a cell opens at its end, with its own update', inFullRun, async () => {
    const page = await open('', { viewport: { width: 1366, height: 640 }, reducedMotion: 'reduce' });
    await paste(
      page,
      shop.replace('\nvolumes:', '\n  web: { image: nginx, deploy: { replicas: 4 } }\nvolumes:'),
    );
    await button(page, en.check.title).click();
    await page
      .getByTitle(en.check.playCell('web', en.check.groups['bad image']))
      .filter({ hasText: en.check.states['update is paused'] })
      .click();
    const update = page.getByRole('region', { name: en.updateOf('stack_web') });
    await update.waitFor();
    await expect.poll(() => isInSight(update)).toBe(true);
    expect(await page.locator('#stage').getByText('db.1').count()).toBe(0);
    await audit(page, 'trial of an update');
  });

  test("a report's link opens on a playground at another port, below a path", inFullRun, async () => {
    const { address, server } = await serveFolder(built, '/class/swarm/');
    onTestFinished(() => void server.close());
    const folder = folderWith({
      'web.sh': `lab cluster --managers 1 --workers 1
docker service create -q --name web --constraint node.role==worker nginx
lab property 'web.running >= 1 within 40s'`,
    });
    const flags = ['--faults', 'crash worker1 at 0s for 40s', '--html', 'report.html'];
    await inProcess(['run', 'web.sh', ...flags, '--playground', `${address}/`], folder);
    // The page of `open` may only request its own origin.
    const page = await (await open('about:blank')).context().newPage();
    const failed: string[] = [];
    page.on('response', (response) => response.ok() || failed.push(response.url()));
    await page.setContent(readFileSync(join(folder, 'report.html'), 'utf8'));
    await page.getByRole('link', { name: 'Open it in the playground' }).click();
    await page.locator('#stage').getByText('no power', { exact: true }).first().waitFor();
    expect([page.url().startsWith(`${address}/`), failed]).toEqual([true, []]);
  });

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
