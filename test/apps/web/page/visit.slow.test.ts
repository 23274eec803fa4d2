// An end-to-end visit to the built playground, from the first service to two branches and a share link, with
// different input devices, screens and languages. `SHOTS=folder` keeps a screenshot of each stage.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { ToPage } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage } from './in-browser.ts';
import { compareAllPrograms } from './programs.ts';
import { keyboard, mouse, thumb, type Visitor } from './visitor.ts';

const { SHOTS: shots } = process.env;

describePage('a visit', 'vite.web.config.ts', (open) => {
  const visitors = [
    ['on a phone, in Chinese', thumb],
    ['by mouse', mouse],
    ['by keyboard alone', keyboard],
  ] as const;

  test.each(visitors)('%s', inFullRun, async (how, visitor) => {
    const { texts: t } = visitor;
    const page = await open('', visitor.options);
    const button = (name: string) => page.getByRole('button', { name });
    const headline = (text: string) => page.getByRole('heading', { level: 1, name: text }).waitFor();
    const machine = (name: string, of = page) => of.getByRole('article', { name });
    const look = async (stage: string) => {
      if (shots !== undefined) await page.screenshot({ path: join(shots, `${how} ${stage}.png`) });
      expect(await barriers(page)).toEqual([]);
    };
    const choose = async (opener: string, choice: string) => {
      await visitor.press(button(opener));
      await visitor.press(page.getByRole('menuitem', { name: choice, exact: true }));
    };
    const nodes = { managers: 3, machines: 6, outages: [], oldNodes: [] };
    const [whole] = t.headline({ what: 'well', tasks: 5, ...nodes });

    await headline(whole);
    expect(await page.getByRole('article').count()).toBe(6);
    expect(await page.locator('.try b, .button:not(.second)').allTextContents()).toEqual([
      t.actions.crashMachine('worker2'),
    ]);
    await look('1 a swarm');
    await choose(t.branch, `${t.startOver} ${t.startOverMore}`);
    await headline(t.headline({ what: 'empty', isIdle: true, ...nodes })[0]);

    await visitor.turnTo(page, 'terminal');
    await visitor.typeAt(page);
    await page.keyboard.type('docker service create --replicas 5 nginx\n');
    await visitor.turnTo(page, 'picture');
    await headline(whole);
    const allRun = Number(await page.getByRole('slider').getAttribute('aria-valuenow')) + 1;
    await look('2 five tasks');
    const [victim = '', survivor = ''] = await page
      .locator('[data-machine^="worker"]:has(.task) h3')
      .allTextContents();

    // The slider tells rounded seconds, so a drag may be off by one step of its range, a quarter. Its aim needs room on both sides.
    const before = Math.ceil(allRun * 1.25);
    await choose(t.speed, '10×');
    await page.waitForFunction(
      (least) => Number(document.querySelector('[role=slider]')?.getAttribute('aria-valuenow')) > least,
      before * 1.25,
    );
    await visitor.turnTo(page, 'story');
    const votes = page.getByRole('heading', { level: 1, name: /manager[23]/ });
    await Promise.all([votes.waitFor(), visitor.press(button(t.actions.crashLeader))]);
    await machine('manager1').getByText(t.taskStates.silent).waitFor();
    await look('3 votes');
    await page.locator('.headline').getByText(whole).waitFor();
    await look('4 replaced');

    // Pause, or the crash would be replayed.
    await visitor.press(button(t.pause));
    await visitor.dragTo(page, before);
    await headline(whole);
    await visitor.press(machine(victim).getByRole('button', { name: victim }));
    await visitor.press(page.getByRole('menuitem', { name: `${t.actions.crash} $` }));
    await machine(victim).getByText(t.noPower).waitFor();
    await choose(t.branch, t.compareWith('main'));
    await headline(t.oneWhole('B', 'A', 1));
    await look('5 two futures');
    await visitor.press(button(t.stopComparing));
    await page.getByRole('region', { name: 'B', exact: true }).waitFor({ state: 'detached' });

    const card = machine(survivor).getByRole('button', { name: t.taskStates.running });
    await card.waitFor();
    const [task = 'no card'] = await card.locator('.name').allTextContents();
    await visitor.press(card);
    await page.getByRole('heading', { level: 2, name: task.replace(/\s/g, '') }).waitFor();
    await look('6 why');

    await visitor.press(button(t.share));
    await page.getByText(t.linkCopied).waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await seesTheSame(page, await open(link, visitor.options), visitor);
    await expectSameDigest(new URL(link).hash);
  });

  test('every program of the shell prints the same as in Node.js', () => compareAllPrograms(open));

  /** The recipient of a link sees the same machines and tasks. */
  async function seesTheSame(page: Page, other: Page, { texts: t }: Visitor): Promise<void> {
    const machines = (of: Page) => of.getByRole('region', { name: t.machines }).textContent();
    await other.getByRole('article').getByText(t.noPower).waitFor();
    expect(await machines(other)).toBe(await machines(page));
  }
});

/** Node.js replays a link to the same digest. Otherwise there would be a notice. */
async function expectSameDigest(link: string): Promise<void> {
  const heard: ToPage[] = [];
  const beside = new Playground(
    (message) => heard.push(message),
    () => 0,
  );
  await beside.take({ kind: 'begin', world: { kind: 'link', text: link } });
  expect(heard.filter(({ kind }) => kind === 'notice')).toEqual([]);
  expect(heard.some(({ kind }) => kind === 'frame')).toBe(true);
}
