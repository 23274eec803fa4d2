// The diagram, the story and the suggestions at the end of real plans. The world runs in this process, which plays
// the page's worker. `SHOTS=folder` keeps screenshots of every plan in three sizes and both themes.

import { join } from 'node:path';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import type { ToPage } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import type { Plan } from '../../../../src/lab/session/plan/plan.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage, onScreen, phone } from './in-browser.ts';
import { plans } from './scenes-from-plans.ts';

const { SHOTS: shots } = process.env;
const laptop: BrowserContextOptions = { viewport: { width: 1366, height: 768 } };

describePage('the diagram', 'test/apps/web/page/vite.config.ts', (open) => {
  /** A page that shows the end of a plan, with time paused. */
  async function show(plan: Plan, options = laptop) {
    const page = await open('?scene=none', { ...options, reducedMotion: 'reduce' });
    const outbox: ToPage[] = [];
    let clock = 0;
    const playground = new Playground(
      (message) => outbox.push(message),
      () => clock,
    );
    const deliver = () =>
      page.evaluate(
        (text) => {
          for (const message of JSON.parse(text)) window.take(message);
        },
        JSON.stringify(outbox.splice(0)),
      );
    /** Passes on what the page has sent, and lets virtual time pass. */
    const run = async (seconds = 0) => {
      for (const message of await page.evaluate(() => window.said.splice(0))) await playground.take(message);
      await playground.take({ kind: 'speed', speed: 1 });
      clock += seconds * 1_000;
      await playground.turn(1_000);
      await playground.take({ kind: 'speed', speed: 0 });
      await deliver();
    };
    await playground.take({ kind: 'begin', world: { kind: 'plan', plan } });
    await deliver();
    await page.getByRole('status').filter({ hasText: /\S/ }).waitFor();
    return { page, run };
  }

  const textsOf = async (locator: Locator) =>
    (await locator.allTextContents()).map((text) => text.replace(/\s+/g, ' ').trim());
  const headline = (page: Page) => textsOf(page.locator('.headline > *'));
  const waitForHeadline = (page: Page, name: string) =>
    page.getByRole('heading', { level: 1, name }).waitFor();
  const suggestions = (page: Page) => page.locator('.side .try');
  const story = (page: Page) => textsOf(page.locator('.story li > :last-child'));
  const machine = (page: Page, name: string) => page.getByRole('article', { name });
  /** The elements that are cut off by the diagram's edge or by an ellipsis. */
  const clipped = (page: Page, selector: string) =>
    page.locator(selector).evaluateAll((elements) => {
      const bottom = document.getElementById('stage')?.getBoundingClientRect().bottom ?? 0;
      return elements
        .filter(
          (each) => each.getBoundingClientRect().bottom > bottom || each.scrollWidth > each.clientWidth + 1,
        )
        .map((each) => each.textContent);
    });

  test(
    'pending tasks have cards and a reason, and only Why suggests a machine for them',
    inFullRun,
    async () => {
      const { page, run } = await show(plans.pending);
      expect(await headline(page)).toEqual(['east is down: no node fits.', '0 of 3 tasks run.', 'Show all']);
      await page.getByRole('button', { name: 'Show all' }).click();
      expect(await headline(page)).toEqual(['east is down: no node fits.', '5 of 8 tasks run.', 'Show less']);
      expect(await textsOf(page.locator('.pending .name'))).toEqual(['east.1', 'east.2', 'east.3']);
      expect(await textsOf(page.locator('.pending p'))).toEqual([
        'no suitable node (scheduling constraints not satisfied on 6 nodes)',
      ]);
      expect(await textsOf(page.locator('.pending code'))).toEqual(['node.labels.region==east']);
      expect(await story(page)).toContain('Tasks of east are pending: no node fits.');
      expect(await barriers(page)).toEqual([]);
      expect(await suggestions(page).first().textContent()).toContain('lab explain east');
      await page.locator('[data-slot="east.1"]').click();
      await page.waitForFunction(() =>
        window.said.some((message) => message.kind === 'ask' && message.question.about === 'why'),
      );
      await run();
      await suggestions(page).filter({ hasText: '--label-add' }).click();
      await run(10);
      await waitForHeadline(page, 'All 8 tasks run.');
      expect(await textsOf(page.locator('.labels li'))).toEqual(['region=east']);
    },
  );

  test('a stack has readable names, one story entry, and fits on a laptop', inFullRun, async () => {
    const { page } = await show(plans.stack);
    expect(await textsOf(machine(page, 'worker2').locator('.name'))).toEqual(
      expect.arrayContaining(['database.1', 'monitor']),
    );
    expect(await page.locator('.task').count()).toBe(15);
    expect(await clipped(page, '.node, .task .name, .task .name bdi')).toEqual([]);
    expect(await textsOf(machine(page, 'worker2').locator('.volume'))).toEqual([
      'myshop_data has the data of myshop_database.1',
    ]);
    expect(await textsOf(page.locator('.share'))).toEqual(
      Array(3).fill(expect.stringMatching(/^0\.5\/[\d.]+ GiB$/)),
    );
    expect((await story(page)).filter((entry) => !entry.includes(' runs, '))).toEqual([
      expect.stringContaining('an image for every name, so also for myorg/api:1.0.'),
      'You deployed five services of the stack myshop.',
      'You labelled worker2: disk=ssd.',
    ]);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Raft' }).click();
    expect((await textsOf(page.locator('.log .entry'))).filter((entry) => entry.includes('myshop'))).toEqual(
      [],
    );
    expect(await textsOf(page.locator('.log .entry'))).toContain('running');
  });

  test(
    'a dead database is not counted, the story says so in sight, and its menu opens Why',
    inFullRun,
    async () => {
      const { page, run } = await show(plans['dead-node']);
      expect(await headline(page)).toEqual(['myshop_database is down: no node fits.', '13 of 14 tasks run.']);
      const services = await textsOf(page.locator('.svc'));
      expect(services).toContain('Ddatabase 0 of 1 (managers believe 1/1)');
      expect(services).toContain('Mmonitor 5 of 5 (managers believe 6/5)');
      expect(await textsOf(machine(page, 'worker2').locator('.belief, .volume'))).toEqual([
        'managers say down',
        'myshop_data has the data of myshop_database.1, not in use',
      ]);
      expect((await story(page)).slice(0, 3)).toEqual([
        expect.stringMatching(/ of worker2 (is|are) replaced on /),
        'Tasks of myshop_database are pending: no node fits.',
        'The managers mark worker2 as down.',
      ]);
      expect(await clipped(page, '.task, .volume b')).toEqual([]);
      expect((await page.locator('.story li').nth(2).boundingBox())?.y).toBeLessThan(700);
      expect(await textsOf(suggestions(page).first().locator('code'))).toEqual(['lab restart worker2']);
      expect(await barriers(page)).toEqual([]);
      await page.locator('.svc', { hasText: 'database' }).click();
      await page.getByRole('menuitem', { name: 'Why is myshop_database as it is?' }).click();
      await run();
      await page.getByRole('tab', { name: 'Why', selected: true }).waitFor();
    },
  );

  test('two swarms each have their own quorum, services and machines', inFullRun, async () => {
    const { page } = await show(plans['two-swarms']);
    expect(await headline(page)).toEqual([
      'There are two swarms.',
      'Each has its own managers and services.',
    ]);
    const summary = (name: string) =>
      textsOf(page.getByRole('region', { name, exact: true }).locator('.quorum b, .svc > b:not(.tile), h3'));
    expect(await summary('Swarm 1')).toEqual([
      '2 of 3 managers reachable',
      'web',
      'manager2',
      'manager3',
      'worker1',
      'worker2',
      'worker3',
      // Its old entry.
      'manager1',
    ]);
    expect(await summary('Swarm 2')).toEqual(['1 of 1 manager reachable', 'solo', 'manager1']);
    expect(await machine(page, 'manager1').locator('.task').count()).toBe(3);
    expect(await barriers(page)).toEqual([]);
  });

  test(
    'the ring opens for an election and folds after it, and living tasks stay in sight during a paused update',
    inFullRun,
    async () => {
      const { page, run } = await show(plans.election);
      expect(await page.locator('.ring-box').count()).toBe(1);
      await run(50);
      await waitForHeadline(page, 'now leads, in term');
      expect(await page.locator('.ring-box').count()).toBe(0);
      await page.getByRole('button', { name: 'Update to an image that fails' }).click();
      await run(25);
      await waitForHeadline(page, 'The update of web is paused.');
      await page.getByRole('button', { name: 'Close the update view' }).click();
      expect(await clipped(page, '.node')).toEqual([]);
      expect(
        await page.locator('.node li:has([data-reported="failed"]) ~ li [data-wanted="run"]').count(),
      ).toBe(0);
      expect(await textsOf(page.locator('.node .fold'))).toContainEqual(expect.stringMatching(/^\d failed/));
      expect(await textsOf(page.locator('.update'))).toEqual([
        expect.stringMatching(/^update paused, \d of 5 replaced and running$/),
      ]);
      expect(await textsOf(suggestions(page).first().locator('code'))).toEqual([
        'docker service rollback web',
      ]);
      expect(await barriers(page)).toEqual([]);
    },
  );

  test('a lost quorum is named, on a phone too, and both ways out are offered', async () => {
    const { page, run } = await show(plans['lost-quorum'], phone);
    expect(await headline(page)).toEqual([
      'The quorum is lost.',
      'No leader can be elected until one more manager is back. 3 of 5 tasks run.',
    ]);
    expect(await textsOf(page.locator('.quorum'))).toEqual(['1 of 3 managers reachable, quorum is 2']);
    expect(await machine(page, 'manager1').locator('.belief').allTextContents()).toEqual([
      'last recorded as ready',
    ]);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('button', { name: 'Story' }).click();
    // Each of these entries is an election in slow motion.
    expect((await story(page)).filter((entry) => entry.includes('asks for votes'))).toHaveLength(1);
    expect((await textsOf(suggestions(page).locator('code'))).slice(0, 2)).toEqual([
      'lab restart manager1',
      'docker swarm init --force-new-cluster',
    ]);
    await suggestions(page).nth(1).click();
    await run(90);
    await page.locator('.headline').getByText('All 5 tasks run.').waitFor();
  });

  test('the suggestions lead from no swarm through init to join', inFullRun, async () => {
    const { page, run } = await show(plans.fresh);
    await suggestions(page).first().click();
    await run(5);
    await waitForHeadline(page, 'The swarm has one node.');
    expect(await page.getByRole('region', { name: 'Not in the swarm' }).getByRole('article').count()).toBe(5);
    await suggestions(page).first().click();
    await run(5);
    await waitForHeadline(page, 'The swarm has two nodes.');
    expect(await story(page)).toEqual([
      'manager2 joins the swarm.',
      'manager1 leads in term 2.',
      'manager1 starts a new swarm.',
    ]);
    expect(await barriers(page)).toEqual([]);
  });

  test(
    'a failing health check and a plain container are drawn, and the first suggestion asks why',
    inFullRun,
    async () => {
      const { page } = await show(plans.sick);
      expect(await textsOf(page.locator('.task'))).toEqual(
        Array(2).fill(expect.stringMatching(/^Ssick\.\d starting check failed 1\/3$/)),
      );
      expect(await textsOf(machine(page, 'manager1').locator('.container'))).toEqual(['mine running']);
      expect(await textsOf(suggestions(page).first().locator('code'))).toEqual(['lab explain sick']);
      expect(await textsOf(suggestions(page))).not.toContainEqual(expect.stringContaining('scale'));
      expect(await clipped(page, '.task > *')).toEqual([]);
      expect(await barriers(page)).toEqual([]);
    },
  );

  test('a partition has two sides, in Chinese on a dark phone too', inFullRun, async () => {
    const { page } = await show(plans.partition, { ...phone, locale: 'zh-CN', colorScheme: 'dark' });
    const side = (name: string) => textsOf(page.getByRole('region', { name }).locator('h3'));
    expect(await side('分区 1：不足法定人数')).toEqual(['manager1', 'worker1']);
    expect(await side('分区 2：达到法定人数')).toEqual(['manager2', 'manager3', 'worker2', 'worker3']);
    expect(await barriers(page)).toEqual([]);
  });

  test(
    'a stopped daemon, an old entry, a network, the registry and a load balancer each have a mark',
    inFullRun,
    async () => {
      const { page } = await show(plans.surroundings);
      expect(await textsOf(machine(page, 'manager1').locator('.status'))).toEqual(['Docker is stopped']);
      expect(await page.getByRole('tab', { name: 'manager1 (Docker is stopped)' }).count()).toBe(1);
      await onScreen(page, '(Docker is stopped)');
      expect(await page.getByRole('button', { name: /^Switch to/ }).count()).toBe(0);
      expect(await textsOf(suggestions(page).first().locator('code'))).toEqual(['systemctl start docker']);
      expect(await textsOf(machine(page, 'Old entry of worker3').locator('.status'))).toEqual(['old entry']);
      expect(await textsOf(page.locator('.chip, .backend'))).toEqual([
        expect.stringMatching(/^shop · web \(VIP 10\.0\.1\.\d\)$/),
        expect.stringMatching(/^example\.com\/app:latest @[0-9a-f]{6}$/),
        'lb:80',
        'manager1:80 down',
        'manager2:80 up',
      ]);
      expect(await textsOf(machine(page, 'manager2').locator('.port'))).toEqual([':80']);
      expect(await barriers(page)).toEqual([]);
    },
  );

  test('in a frame of 900 pixels no name is cut off', inFullRun, async () => {
    const { page } = await show(plans.election, { viewport: { width: 900, height: 2_000 } });
    expect(await page.locator('.task .name').count()).toBeGreaterThan(4);
    expect(await clipped(page, '.node h3, .node h3 *, .task .name')).toEqual([]);
  });

  test.runIf(shots !== undefined).each(Object.entries(plans))(
    'screenshots of %s',
    inFullRun,
    async (name, plan) => {
      const { page } = await show(plan);
      for (const [width, height] of [
        [1366, 768],
        [1440, 900],
        [390, 844],
      ] as const) {
        await page.setViewportSize({ width, height });
        for (const colorScheme of ['light', 'dark'] as const) {
          await page.emulateMedia({ colorScheme });
          await page.screenshot({ path: join(shots ?? '', `${name}-${width}-${colorScheme}.png`) });
          expect.soft(await barriers(page), `${width} ${colorScheme}`).toEqual([]);
        }
      }
    },
  );
});
