// Panels, menus and views of the built page follow the branch and the moment that are shown.

import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import type { ToWorker } from '../../../../src/apps/web/protocol.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage } from './in-browser.ts';
import { addProbe, choose, linkOf, machineIn, paused } from './sequence.ts';

const create = (flags: string) => ({ at: '4s', type: `docker service create -d --name web ${flags}` });
const crash = { at: '12s', type: 'lab crash worker2' };
const panel = (page: Page) => page.getByRole('tabpanel', { name: /Why|Compare/ });
const item = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name });

async function compareWithoutCrash(page: Page): Promise<Locator> {
  await machineIn(page, 'worker2').click();
  await item(page, /had not lost power/).click();
  const other = page.getByRole('region', { name: 'B', exact: true });
  await other.waitFor();
  return other;
}

describePage('the shown moment', 'vite.web.config.ts', (open) => {
  async function openAt(
    until: string,
    lines: Parameters<typeof linkOf>[0],
    workers = 3,
    query = '',
  ): Promise<Page> {
    const page = await open(`${query}#${await linkOf(lines, until, workers)}`, paused, addProbe);
    await page.getByRole('button', { name: `${t.branch} main` }).waitFor();
    return page;
  }

  describe('in the browser', inFullRun, () => {
    test('an explanation follows the timeline and the branch, and stays while its causes are visited', async () => {
      const page = await openAt('40s', [create('--replicas 6 nginx'), crash]);
      await compareWithoutCrash(page);
      await machineIn(page, 'worker2').click();
      await item(page, t.actions.why('worker2')).click();
      const cause = panel(page).getByRole('button', { name: /worker2 loses power/ });
      await cause.waitFor();
      await page.getByRole('slider').press('Home');
      await cause.waitFor({ state: 'detached' });
      await page.getByRole('slider').press('End');
      await cause.waitFor();
      await choose(page, /^worker2 keeps its power/);
      await panel(page)
        .getByRole('heading', { level: 2, name: /worker2/ })
        .waitFor();
      await cause.waitFor({ state: 'detached' });
      await choose(page, /^main/);
      await cause.click();
      await panel(page).getByText(t.asOf(40e6)).waitFor();
      await page.locator('.clock').getByText('00:12.0').waitFor();
      await choose(page, /^worker2 keeps its power/);
      await panel(page).getByText(t.nothingChosen).waitFor();
    });

    test('a menu in pane B has the state of B, and changes B, also with 25 machines', async () => {
      const page = await openAt('40s', [create('--replicas 30 nginx'), crash], 22);
      const other = await compareWithoutCrash(page);
      expect(await other.locator('[data-machine]').count()).toBe(25);
      expect(await other.locator('.same[data-machine="worker2"]').count()).toBe(0);
      expect(await barriers(page)).toEqual([]);
      await machineIn(page, 'worker2', 'B').click();
      await item(page, /lab crash worker2/).waitFor();
      await page.keyboard.press('Escape');
      await machineIn(page, 'worker1', 'B').click();
      await item(page, /lab crash worker1/).click();
      await other.locator('.off[data-machine="worker1"]').waitFor();
      expect(await page.locator('[data-future="A"] .off').allTextContents()).toEqual([
        expect.stringContaining('worker2'),
      ]);
    });

    test('a what-if undoes the crash of one machine of two, and a click on a command only goes to its time', async () => {
      const page = await openAt('40s', [{ at: '12s', type: 'lab crash worker1 worker2' }]);
      const other = await compareWithoutCrash(page);
      expect(await other.locator('.off[data-machine]').allTextContents()).toEqual([
        expect.stringContaining('worker1'),
      ]);
      expect(await page.locator('.future h2').allTextContents()).toEqual([
        'lab crash worker1 worker2',
        'worker2 keeps its power',
      ]);
      await panel(page)
        .getByRole('button', { name: /lab crash worker1$/ })
        .click();
      await page.locator('.clock').getByText('00:12.0').waitFor();
      expect(await page.locator('.top .branch b').allTextContents()).toEqual([
        'main',
        'worker2 keeps its power',
      ]);
    });

    test('an update that keeps the image is not announced by its image', async () => {
      const page = await openAt('90s', [
        create('nginx:1.28'),
        { at: '12s', type: 'docker service update -d --env-add A=1 web' },
      ]);
      await page.getByRole('heading', { level: 1, name: 'The update of web is complete.' }).waitFor();
    });

    test('an open menu follows the time', async () => {
      const page = await openAt('40s', [crash]);
      await page.getByRole('slider').press('Home');
      await page.getByText(t.pastBranches).waitFor();
      await machineIn(page, 'worker2').click();
      await item(page, /lab crash worker2/).waitFor();
      // A click with the pointer would close the menu.
      await page.getByRole('button', { name: t.untilEvent }).dispatchEvent('click');
      await item(page, /lab restart worker2/).waitFor();
    });

    test('machines whose tasks differ only in their image are not the same, and show their versions', async () => {
      const update = { at: '12s', type: 'docker service update -d --image nginx:1.29 web' };
      const other = { ...update, type: update.type.replace('1.29', '1.30') };
      const page = await openAt('40s', [create('nginx:1.28'), { at: '11s', type: 'true' }, update], 0);
      await page.getByRole('slider').press('Home');
      await page.getByText(t.pastBranches).waitFor();
      await page.getByRole('button', { name: t.untilEvent }).click();
      await page.getByRole('button', { name: t.untilEvent }).click();
      await page.locator('.screen').click();
      await page.keyboard.type(`${other.type}\n`);
      await page.getByRole('button', { name: `${t.branch} ${other.type}` }).waitFor();
      await choose(page, /^main/);
      await page.getByRole('button', { name: `${t.branch} main` }).waitFor();
      await choose(page, /^Compare with/);
      await page.getByRole('row', { name: 'Images web: nginx:1.29 web: nginx:1.30' }).waitFor();
      await page.setViewportSize({ width: 1366, height: 768 });
      const name = page.locator('.top .branch b').last();
      expect(
        await page
          .locator('.top .branch b')
          .first()
          .evaluate((main) => main.scrollWidth - main.clientWidth),
      ).toBe(0);
      expect(await name.evaluate(({ clientHeight }) => clientHeight)).toBeLessThan(30);
      expect(await page.locator('.node:not(.same) .version').allTextContents()).toEqual([
        'nginx:1.29',
        'nginx:1.30',
      ]);
    });

    test.each<[string, ToWorker]>([
      [
        'at the next change',
        { kind: 'line', machine: 'manager1', text: 'lab crash worker2', clicked: false },
      ],
      ['after 30 s', { kind: 'catch-up', to: 120e6 }],
    ])('the update view of a link closes %s, and leaves the address', async (_, message) => {
      const update = { at: '12s', type: 'docker service update -d --image nginx:1.29 web' };
      const page = await openAt('90s', [create('nginx:1.28'), update], 3, '?view=update');
      await page.locator('.update-view').waitFor();
      await page.evaluate((message) => window.probe.tell(message), message);
      await machineIn(page, 'worker2').waitFor();
      expect(new URL(page.url()).search).toBe('');
    });

    test('"Kill its container" kills one container, whose name is a prefix of others', async () => {
      const page = await openAt('20s', [create('--replicas 12 --constraint node.hostname==worker1 nginx')]);
      const running = () =>
        page
          .locator('.node [data-reported="running"]')
          .evaluateAll((cards) => cards.map(({ dataset }) => dataset.task));
      const before = await running();
      await page.locator('[data-slot="web.1"]').click();
      await page.getByRole('button', { name: t.actions.kill }).click();
      await page.getByRole('button', { name: t.untilEvent }).click();
      await page.locator('[data-slot="web.1"][data-reported="failed"]').waitFor();
      await page.getByRole('button', { name: t.untilEvent }).click();
      await page.locator('[data-slot="web.1"][data-reported="running"]').waitFor();
      expect((await running()).filter((id) => before.includes(id))).toHaveLength(11);
    });

    test('long names stay within their rows of the chart', async () => {
      const image = 'example.com/team/payment-gateway-service:2024.11.03-release-candidate';
      const update = { at: '12s', type: `docker service update -d --image ${image}-2 web` };
      const page = await openAt('20s', [create(`--replicas 6 ${image}-1`), update]);
      await page.locator('.slots').first().waitFor();
      const overflows = await page
        .locator('.slots')
        .evaluateAll((rows) =>
          rows.map((row) => (row.lastElementChild?.clientHeight ?? 0) > row.clientHeight),
        );
      expect(overflows).toEqual(Array(6).fill(false));
    });
  });
});
