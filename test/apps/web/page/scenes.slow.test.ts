// The page in a browser, with scenes in place of a worker: what it shows, by whom it can be used, and what it tells the worker.

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { Frame, ToPage, ToWorker } from '../../../../src/apps/web/protocol.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { barriers, describePage, phone } from './in-browser.ts';

declare global {
  interface Window {
    said: ToWorker[];
    take: (message: ToPage) => void;
    frame: Frame;
  }
}

describePage('the page', 'test/apps/web/page/vite.config.ts', (openPage) => {
  async function open(scene: string, options: Parameters<typeof openPage>[1] = {}): Promise<Page> {
    const page = await openPage(`?scene=${scene}`, options);
    await page.getByRole('status').filter({ hasText: /\S/ }).waitFor();
    return page;
  }

  test.each(
    tierItems([
      ['rest', 'api: all 3 tasks run.', {}],
      ['election', 'manager3 asks for votes.', { colorScheme: 'dark' as const }],
      ['update', 'The update of api is paused.', phone],
      ['cut', 'api.1 and web.4 run twice.', {}],
      ['compare', 'All tasks run in B; A is missing one task.', {}],
      ['many', '/ tasks run.', {}],
      ['rest', 'api：3 个任务全部运行中。', { locale: 'zh-CN' }],
    ]),
  )('%s says "%s" and has no barrier that axe finds', inBothTiers, async (scene, headline, options) => {
    const page = await open(scene, options);
    const said = await page.getByRole('heading', { level: 1 }).textContent();
    if (headline.startsWith('/')) expect(said).toContain(headline.slice(1));
    else expect(said).toBe(headline);
    expect(await barriers(page)).toEqual([]);
  });

  test.each(tierItems(['election', 'rest', 'compare', 'many']))(
    '%s at four times its size needs no scrolling sideways, and shows each machine by its whole name',
    inBothTiers,
    async (scene) => {
      const page = await open(scene, { viewport: { width: 320, height: 256 }, reducedMotion: 'reduce' });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
      const cut = await page
        .locator('.of-machine')
        .evaluateAll((names) => names.filter((name) => name.scrollWidth > name.clientWidth).length);
      expect(cut).toBe(0);
    },
  );

  test('by keyboard alone a menu types its line at a machine that has power', inFullRun, async () => {
    const page = await open('election');
    await page.getByRole('button', { name: 'manager1', exact: true }).focus();
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: /Give manager1 its power back/ }).waitFor();
    await page.keyboard.press('Enter');
    expect(await page.evaluate(() => window.said.filter(({ kind }) => kind === 'line'))).toMatchObject([
      { machine: 'manager2', text: 'lab restart manager1', clicked: true },
    ]);
  });

  test(
    'a line is typed, edited and completed in the terminal, and Tab leaves it when it is empty',
    inFullRun,
    async () => {
      const page = await open('rest');
      const input = page.getByRole('textbox', { name: 'Terminal input' });
      await input.waitFor({ state: 'attached' });
      await input.focus();
      await page.keyboard.type('docker ser');
      await page.keyboard.press('Tab');
      await page.waitForFunction(() => window.said.some(({ kind }) => kind === 'ask'));
      await page.keyboard.type('lz');
      await page.keyboard.press('Backspace');
      await page.keyboard.type('s');
      await page.keyboard.press('Enter');
      expect(await page.evaluate(() => window.said.find(({ kind }) => kind === 'line'))).toEqual({
        kind: 'line',
        machine: 'manager1',
        text: 'docker service ls',
        clicked: false,
      });
      await page.keyboard.press('Tab');
      expect(await input.evaluate((element) => element === document.activeElement)).toBe(false);
    },
  );

  test('a click on a task shows its causes and a remedy, and a cause leads to its moment', async () => {
    const page = await open('update');
    await page
      .getByRole('article', { name: 'manager3' })
      .getByRole('button', { name: /api\.1 failed/ })
      .click();
    await page.getByRole('button', { name: /Roll back to the previous version/ }).waitFor();
    await page.getByRole('button', { name: /^The operator types/ }).click();
    expect(await page.evaluate(() => window.said)).toContainEqual({ kind: 'seek', to: 36_500_000 });
    await page.getByText('00:36.5').first().waitFor();
  });

  test(
    'in Chinese causes and advice are Chinese, and a click types the line of an advice',
    inFullRun,
    async () => {
      const page = await open('update', { locale: 'zh-CN' });
      await page
        .getByRole('article', { name: 'manager3' })
        .getByRole('button', { name: /api\.1 失败/ })
        .click();
      await page.getByRole('heading', { name: '更新器暂停了 api 的更新：' }).waitFor();
      expect(await page.locator('main [lang="en"]').count()).toBe(0);
      await page.getByRole('button', { name: '回滚到上一个版本' }).click();
      expect(await page.evaluate(() => window.said.at(-1))).toMatchObject({
        kind: 'line',
        text: 'docker service rollback api',
      });
    },
  );

  test('the table of a comparison is that of the latest frame', inFullRun, async () => {
    const page = await open('compare');
    await page.getByRole('row', { name: 'Running tasks 7 of 8 8 of 8' }).waitFor();
    await page.evaluate(() => {
      const { frame, take } = window;
      if (frame.beside === undefined) return;
      const rows = [{ what: 'tasks', same: false, a: [6, 8], b: [8, 8] } as const];
      const comparison = { ...frame.beside.comparison, rows };
      take({ kind: 'frame', frame: { ...frame, beside: { ...frame.beside, comparison } } });
    });
    await page.getByRole('row', { name: 'Running tasks 6 of 8 8 of 8' }).waitFor();
  });

  test('a message is asked about by a click on it, or from a list', inFullRun, async () => {
    const page = await open('election');
    const asked = () =>
      page.evaluate(() =>
        window.said.flatMap((said) =>
          said.kind === 'ask' && said.question.about === 'why' ? [said.question.subject] : [],
        ),
      );
    await page.getByRole('tab', { name: 'Why' }).click();
    await page.getByRole('button', { name: 'manager3 → manager1: vote for me?' }).click();
    expect(await asked()).toEqual(['message vote? 1 manager1']);
    await page.locator('.ring button').last().click();
    expect(await asked()).toEqual(['message vote? 1 manager1', 'message yes 2 manager3']);
    await page.close();
  });

  test('the saved picture looks as on the page, in a window of any size', inFullRun, async () => {
    const page = await open('rest', { colorScheme: 'dark' });
    /** Where the cards and what is written on them stand, from the corner of the picture on. */
    const cards = (of: Page) =>
      of.evaluate(() => {
        const corner = document.querySelector('#stage')?.getBoundingClientRect();
        return [...document.querySelectorAll('[data-machine], [data-task] .state, .log th')].map((part) => {
          const { x, y, width } = part.getBoundingClientRect();
          const { color } = getComputedStyle(part);
          return [part.textContent, x - (corner?.x ?? 0), y - (corner?.y ?? 0), width, color];
        });
      });
    await page.getByRole('button', { name: 'Save' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: 'Picture, SVG' }).click();
    const content = readFileSync(await (await download).path(), 'base64');
    const file = await openPage(`data:image/svg+xml;base64,${content}`, {
      viewport: { width: 700, height: 500 },
      colorScheme: 'light',
    });
    expect(await cards(file)).toEqual(await cards(page));
  });

  test('a file that is dropped on the page is opened', inFullRun, async () => {
    const page = await open('rest');
    await page.evaluate(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['{"swarmlab": "plan"}'], 'mine.json'));
      const drop = (type: string) =>
        document
          .querySelector('#stage')
          ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
      drop('dragover');
      drop('drop');
    });
    await page.waitForFunction(() => window.said.some(({ kind }) => kind === 'begin'));
    expect(await page.evaluate(() => window.said.find(({ kind }) => kind === 'begin'))).toEqual({
      kind: 'begin',
      world: { kind: 'file', name: 'mine.json', text: '{"swarmlab": "plan"}' },
      speed: 1,
      keepsWork: true,
    });
    await page.close();
  });
});
