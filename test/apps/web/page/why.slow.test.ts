// The Why panel in the built page, with real explanations. `SHOTS=folder` saves screenshots.

import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { openWorld } from '../../../../src/apps/web/worker/worlds.ts';
import { release } from '../../../../src/lab/base/release.ts';
import { linkText } from '../../../../src/lab/session/plan/link.ts';
import type { Plan } from '../../../../src/lab/session/plan/plan.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage, phone } from './in-browser.ts';

const { SHOTS: shots } = process.env;

/** Five web servers, then one more line. With this seed, a crash of the leader also marks worker1 down. */
function planWith(type: string, until: string): Plan {
  const create = 'docker service create --name web --replicas 5 --publish 80:80 nginx:1.28';
  return {
    swarmlab: 'plan',
    version: 1,
    seed: 'playground',
    cluster: { managers: 3, workers: 3 },
    lines: [
      { at: '9.162737s', type: create },
      { at: '36.471s', type },
    ],
    until,
  };
}

const update = 'docker service update -d --image nginx:1.29 web';
const failedUpdate = planWith(`lab image nginx:1.29 --exit 1 --after 2s && ${update}`, '47s');
const leaderCrash = planWith('lab crash manager1', '82.5s');

describePage('the Why panel', 'vite.web.config.ts', (open) => {
  /** Opens a plan at its end. With reduced motion, the page starts paused. */
  async function openPaused(plan: Plan, options: BrowserContextOptions = {}): Promise<Page> {
    const { branches } = await openWorld({ kind: 'plan', plan });
    const link = await linkText({ plan, digest: branches?.[0]?.run.swarm.world.digest ?? '', release });
    return await open(`#${link}`, {
      viewport: { width: 1366, height: 768 },
      reducedMotion: 'reduce',
      ...options,
    });
  }

  async function chainOf(page: Page, name: string): Promise<readonly string[]> {
    const links = page.locator('ol.why li .go');
    await links.first().waitFor();
    if (shots !== undefined) await page.screenshot({ path: join(shots, `why ${name}.png`) });
    return await links.allTextContents();
  }

  test(
    'a failed task leads back to the update and the image, and offers the rollback',
    inFullRun,
    async () => {
      const page = await openPaused(failedUpdate);
      await page.getByRole('button', { name: 'Close the update view' }).click();
      const machine = page.getByRole('article', { name: 'manager1' });
      await machine.getByText(/1 failed/).click();
      await machine.getByRole('button', { name: /web\.\d failed/ }).click();
      const chain = await chainOf(page, 'failed task');
      expect(chain[0]).toBe(`The operator types "${update}" on manager1.`);
      expect(chain.join()).toContain('runs image nginx:1.29, which exits with code 1 after 2.0 s');
      await page.getByRole('button', { name: /Roll back to the previous version/ }).waitFor();
    },
  );

  test(
    'a healthy worker that is marked down leads back to the crash, and its rule opens',
    inFullRun,
    async () => {
      const page = await openPaused(leaderCrash);
      await page.getByRole('button', { name: /worker1 as down/ }).click();
      await page.getByRole('button', { name: 'R-R156' }).click();
      await page
        .locator('.rule-text')
        .getByText(/unknown/)
        .first()
        .waitFor();
      const chain = await chainOf(page, 'healthy worker');
      expect(chain[0]).toBe('manager1 loses power: an injected fault.');
      expect(chain.join()).toContain('is running but has lost its session');
      expect(await barriers(page)).toEqual([]);
    },
  );

  test('a fault that is in force is listed below the chain, with what happens next', inFullRun, async () => {
    const page = await openPaused(planWith('lab slow-disk worker1 --latency 2s; lab crash worker1', '40s'));
    await page.locator('button.svc').first().click();
    await page.getByRole('menuitem', { name: en.actions.why('web') }).click();
    await page.getByRole('heading', { name: en.faultsInForce }).waitFor();
    expect((await chainOf(page, 'fault in force')).at(-1)).toMatch(/^The disk of worker1/);
    await page.getByText(/the dispatcher marks worker1 down/).waitFor();
  });

  test.each([
    ['in English', en, {}, /its update is paused, because nginx:1.29 .* "task: non-zero exit \(1\)"/],
    ['on a phone, in Chinese', zh, { ...phone, locale: 'zh-CN' }, /更新已暂停.*nginx:1.29/],
  ])('"Why?" in the menu of a service opens the panel %s', inFullRun, async (name, texts, options, title) => {
    const page = await openPaused(failedUpdate, options);
    await page.locator('button.svc').first().click();
    await page.getByRole('menuitem', { name: texts.actions.why('web') }).click();
    await page.getByRole('heading', { level: 2, name: title }).waitFor();
    expect((await chainOf(page, name))[0]).toContain(update);
  });
});
