// The built playground discards nothing without a question, and a reload changes nothing. `SHOTS=folder` keeps
// screenshots.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { emptyPlan } from '../../../../src/apps/web/first-plan.ts';
import type { Loss } from '../../../../src/apps/web/page/state/replace.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { Visit } from '../worker/visit.ts';
import { barriers, describePage } from './in-browser.ts';

const { SHOTS: shots } = process.env;
const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const shop = `services:
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=x]
    volumes: [rows:/var/lib/postgresql/data]
volumes:
  rows:
`;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const content = (page: Page) => page.getByRole('textbox', { name: t.fileContent });
const alerted = (page: Page) => page.getByRole('alert').getByText('cannot be read').waitFor();
const isOff = (page: Page, name: string) =>
  page.getByRole('tab', { name: `${name} (powered off)` }).waitFor();
const momentOf = (page: Page) => page.getByRole('slider').getAttribute('aria-valuetext');

/** A link to a swarm whose worker1 has crashed. */
async function crashLink(): Promise<string> {
  const plan = { ...emptyPlan, lines: [{ at: '5s', type: 'lab crash worker1' }], until: '40s' };
  return `#${await (await Visit.of({ kind: 'plan', plan })).save('link')}`;
}

async function shoot(page: Page, name: string): Promise<void> {
  if (shots === undefined) return;
  for (const [width, height] of [
    [390, 720],
    [1366, 768],
  ] as const) {
    await page.setViewportSize({ width, height });
    await page.locator(width < 800 ? '.phone' : '.page').waitFor();
    await page.screenshot({ path: join(shots, `${name} ${width}.png`) });
  }
}

async function answer(page: Page, loss: Loss, discards: boolean): Promise<void> {
  const [question, , confirm] = t.loss(loss);
  const dialog = page.getByRole('dialog', { name: question });
  await dialog.waitFor();
  await shoot(page, `question about ${loss.what}`);
  await dialog.getByRole('button', { name: discards ? confirm : t.cancel }).click();
  await dialog.waitFor({ state: 'detached' });
}

function drop(page: Page, files: Record<string, string>): Promise<void> {
  return page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
  }, files);
}

/** Waits until the page has stored a world that contains the text. */
function isStored(page: Page, text: string): Promise<void> {
  const stored = () =>
    page.evaluate(async () => {
      const request = indexedDB.open('swarmlab');
      await new Promise((resolve) => request.addEventListener('success', resolve));
      const tab = sessionStorage.getItem('swarmlab.tab') ?? '';
      const world = request.result.transaction('worlds').objectStore('worlds').get(tab);
      await new Promise((resolve) => world.addEventListener('success', resolve));
      request.result.close();
      return String(world.result?.text);
    });
  return expect.poll(stored, { timeout: 60_000 }).toContain(text);
}

describePage('keeping work', 'vite.web.config.ts', (open) => {
  async function openWithWork(): Promise<Page> {
    const page = await open('', laptop);
    await page.getByRole('button', { name: 'Take the power of worker2' }).click();
    await isOff(page, 'worker2');
    return page;
  }

  test('a damaged link keeps the swarm, and a good one asks first and clears the error', async () => {
    const [page, link] = [await openWithWork(), await crashLink()];
    // Another query makes the browser load the page again.
    await page.goto(new URL(`?view=machines${link.slice(0, -40)}`, page.url()).href);
    await alerted(page);
    await isOff(page, 'worker2');
    await page.goto(new URL(link, page.url()).href);
    await answer(page, { what: 'swarm' }, false);
    await isOff(page, 'worker2');
    await page.goto(new URL(`?view=raft${link}`, page.url()).href);
    await page.getByRole('dialog').waitFor();
    await page.keyboard.press('Escape');
    await drop(page, { 'bad.json': '{' });
    await alerted(page);
    await page.goto(new URL(link, page.url()).href);
    await answer(page, { what: 'swarm' }, true);
    await isOff(page, 'worker1');
    expect(await page.getByRole('alert').count()).toBe(0);
    await page.reload();
    await isOff(page, 'worker1');
  });

  test('a dialog takes the keys, a session names its branch, and `lab cluster` asks first', async () => {
    const page = await open(await crashLink(), laptop);
    const typeLine = async (line: string): Promise<void> => {
      await page.getByRole('textbox', { name: 'Terminal input' }).focus();
      await page.keyboard.insertText(line);
      await page.keyboard.press('Enter');
    };
    await isOff(page, 'worker1');
    await page.getByRole('slider').press('ArrowLeft');
    await typeLine('lab crash worker2');
    await isOff(page, 'worker2');
    const moment = await momentOf(page);

    await page.getByRole('button', { name: `${t.branch} lab crash` }).click();
    await page.getByRole('menuitem', { name: t.rename }).click();
    await page.keyboard.type('no n\n');
    await button(page, `${t.branch} no n`).and(page.locator(':focus')).waitFor();
    await button(page, t.save).click();
    await page.getByRole('menuitem', { name: t.saveSessionOf('no n') }).press('Escape');

    await typeLine('lab cluster --managers 1');
    await page.getByRole('dialog').waitFor();
    await page.keyboard.type('n ');
    // The focus falls to the body when the element that has it is removed.
    await page.getByRole('dialog').blur();
    await page.keyboard.type('n ');
    await answer(page, { what: 'commands' }, false);
    await typeLine('lab crash worker3');
    await isOff(page, 'worker3');
    await isOff(page, 'worker2');
    expect(await momentOf(page)).toBe(moment);
    await typeLine('lab cluster --managers 1');
    await answer(page, { what: 'commands' }, true);
    await page.getByRole('tab', { name: 'manager2' }).waitFor({ state: 'detached' });
  });

  test('a file replaces another only after a question', inFullRun, async () => {
    const page = await open(await crashLink(), laptop);
    await isOff(page, 'worker1');
    await drop(page, { 'a.txt': 'A\n', 'b.txt': 'B\n' });
    await button(page, 'b.txt').waitFor();
    await page.getByRole('textbox', { name: t.fileName }).fill('b.txt');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Replace' }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await answer(page, { what: 'files', names: ['b.txt'] }, false);
    await button(page, t.discard).click();
    await drop(page, { 'a.txt': 'new\n' });
    await answer(page, { what: 'files', names: ['a.txt'] }, true);
    expect(await content(page).inputValue()).toBe('new\n');
    await content(page).fill('unsaved\n');
    await drop(page, { 'c.txt': 'C\n' });
    await button(page, 'a.txt').click();
    await expect.poll(() => content(page).inputValue()).toBe('unsaved\n');
    await button(page, 'b.txt').click();
    await expect.poll(() => content(page).inputValue()).toBe('B\n');
  });

  test('a reload keeps the moment, and the step of a talk', inFullRun, async () => {
    const page = await open(await crashLink(), laptop);
    await isOff(page, 'worker1');
    const end = await momentOf(page);
    await page.getByRole('slider').press('ArrowLeft');
    await expect.poll(() => momentOf(page)).not.toBe(end);
    const moment = await momentOf(page);
    await page.reload();
    await isOff(page, 'worker1');
    await expect.poll(() => momentOf(page)).toBe(moment);

    await page.getByRole('slider').press('Home');
    await page.getByRole('tab', { name: 'worker1', exact: true }).waitFor();
    await button(page, t.present).click();
    await page.locator('.presentation[data-step]').waitFor();
    await page.keyboard.press('ArrowRight');
    const secondStep = page.locator('.presentation progress[value="2"]');
    await secondStep.waitFor();
    const sentence = await page.getByRole('heading', { level: 1 }).textContent();
    await page.reload();
    await secondStep.waitFor();
    expect(await page.getByRole('heading', { level: 1 }).textContent()).toBe(sentence);
  });

  test('a duplicated tab has a world of its own, and a new tab has the last work', inFullRun, async () => {
    const page = await openWithWork();
    await isStored(page, 'lab crash worker2');
    // A window that the page opens gets a copy of the tab's storage, as a duplicated tab does.
    const [copy] = await Promise.all([
      page.waitForEvent('popup'),
      page.evaluate(() => void window.open(location.href)),
    ]);
    await isOff(copy, 'worker2');
    await drop(copy, { 'copy.txt': 'copy\n' });
    await isStored(copy, 'copy.txt');
    await copy.close();
    await page.reload();
    await isOff(page, 'worker2');
    await button(page, t.files).click();
    expect(await content(page).inputValue()).toContain('services:');

    const linked = await page.context().newPage();
    await linked.goto(new URL(await crashLink(), page.url()).href);
    await isOff(linked, 'worker1');
    await isStored(linked, 'lab crash worker1');
    const later = await page.context().newPage();
    await later.goto(page.url());
    await isOff(later, 'worker2');
    await button(later, t.files).click();
    expect(await content(later).inputValue()).toBe('copy\n');
  });

  test(
    'a check keeps its fix through answers and a reload, and a replay leads back to the files',
    inFullRun,
    async () => {
      const page = await openWithWork();
      const c = t.check;
      await drop(page, { 'shop.yml': shop });
      await button(page, c.title).click();
      await page
        .getByTitle(/ lost$/)
        .filter({ hasText: c.states['data is lost'] })
        .first()
        .click();
      await page.getByRole('button', { name: new RegExp(`^${t.branch} \\w+ lost`) }).waitFor();
      await button(page, t.files).click();
      expect(await content(page).inputValue()).toBe(shop);
      await button(page, t.deploy).click();
      await page.locator('#stage').getByText('shop_db').first().waitFor();

      await button(page, c.back).click();
      await button(page, c.apply).click();
      const status = (text: string) => page.getByRole('dialog').getByRole('status').getByText(text).waitFor();
      await status('passed');
      await page.getByLabel(c.amounts.workers, { exact: true }).fill('2');
      await button(page, c.submit).click();
      await status('2 workers');
      const label = page.getByRole('dialog').getByText('docker node update --label-add').first();
      await label.waitFor();
      await shoot(page, 'fix after answers');
      await page.reload();
      await status('2 workers');
      await label.waitFor();

      await button(page, c.toEditor).click();
      await button(page, t.discard).click();
      await button(page, t.files).click();
      await button(page, c.title).click();
      await answer(page, { what: 'check' }, false);
      await button(page, t.close).click();
      await button(page, c.back).click();
      await button(page, c.undo).click();
      await button(page, c.apply).waitFor();
      await status('2 workers');
    },
  );
});
