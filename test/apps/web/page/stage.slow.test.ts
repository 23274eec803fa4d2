// The stage outside the course is as readable as in it, and a process is drawn before its result.
// `SHOTS=folder` keeps screenshots.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { firstCommand } from '../../../../src/apps/web/first-plan.ts';
import { lessonTexts } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { describePage } from './in-browser.ts';
import { outOfSight, resize, sizes, smallTexts } from './in-sight.ts';

const { SHOTS: shots } = process.env;
const laptop = { viewport: sizes.laptop };
const still = { ...laptop, reducedMotion: 'reduce' } as const;

const headline = (page: Page, name: string | RegExp) =>
  page.getByRole('heading', { level: 1, name }).waitFor();

async function type(page: Page, line: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Terminal input' }).focus();
  await page.keyboard.type(`${line}\n`);
}

/** With reduced motion, the button would only skip to the next event. */
async function resume(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.getByRole('button', { name: 'Play', exact: true }).click();
}

/** Texts below 11 px, names and versions that are cut, and parts that are out of sight. */
async function problemsOf(page: Page, name: string, parts: readonly string[]): Promise<string[]> {
  const hidden = await outOfSight(page, parts);
  const cut = await page
    .locator('#stage :is(.node h3, .task .name, .task .more, .slots > b, .slots > span)')
    .evaluateAll((all) =>
      all.flatMap((each) => (each.scrollWidth > each.clientWidth + 1 ? each.textContent : [])),
    );
  if (shots !== undefined) await page.screenshot({ path: join(shots, `stage ${name}.png`) });
  return [...hidden, ...cut, ...(await smallTexts(page, '#stage', 11))];
}

describePage('the stage', 'vite.web.config.ts', (open) => {
  /** Opens a plan whose lines are typed 10 s apart, and pauses at its end. */
  async function openPlan(
    lines: readonly string[],
    until: string,
    cluster = { managers: 3, workers: 3 },
  ): Promise<Page> {
    const page = await open('', still);
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    const typed = lines.map((line, i) => ({ at: `${10 * i}s`, on: 'manager2', type: line }));
    const plan = {
      swarmlab: 'plan',
      seed: 'swarm',
      cluster,
      lines: typed,
      until,
    };
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'plan.json'));
      dispatchEvent(new DragEvent('drop', { dataTransfer }));
    }, JSON.stringify(plan));
    return page;
  }

  test(
    'the first screen is filled and at work, and its button shows one event after the other',
    inFullRun,
    async () => {
      const page = await open('', laptop);
      await page.locator('.requests').getByText('heartbeat').first().waitFor({ state: 'attached' });
      await page.locator('.requests .ask').first().waitFor({ state: 'attached' });
      expect(await problemsOf(page, 'first screen', ['.node'])).toEqual([]);
      const [stage, cards] = [
        await page.locator('#stage').boundingBox(),
        await page.locator('.nodes').boundingBox(),
      ];
      expect((cards?.height ?? 0) / (stage?.height ?? 1)).toBeGreaterThan(0.55);

      // Records every state, because a busy computer can skip a short one between two polls.
      const states = await page.evaluateHandle(() => {
        const seen = new Set<string>();
        new MutationObserver(() => {
          const belief = document.querySelector('[data-machine="worker2"] .belief')?.textContent;
          const isReplaced = document.querySelector('[data-machine="worker1"] .task') !== null;
          if (belief) seen.add(isReplaced ? 'replaced' : belief);
        }).observe(document.body, { childList: true, characterData: true, subtree: true });
        return seen;
      });
      await page.getByRole('button', { name: /Take the power of worker2/ }).click();
      await page.locator('[data-machine="worker1"] .task').waitFor();
      expect(await states.evaluate((seen) => [...seen])).toEqual([
        'managers say ready',
        'managers say down',
        'replaced',
      ]);
      expect(await problemsOf(page, 'replaced', ['.node'])).toEqual([]);

      await type(page, 'docker service ls');
      await page.getByRole('tab', { name: 'worker3' }).click();
      // The first command of the user stops the requests, which then print their totals.
      await page.locator('.xterm-rows').getByText('by hello.').first().waitFor();
      expect(await page.locator('.xterm-rows').textContent()).not.toContain('$ ^C');
    },
  );

  test('a failing update tells its versions apart, in its chart and on the machines', async () => {
    const update =
      'lab image nginx:1.29 --exit 1 --after 2s && docker service update -d --image nginx:1.29 hello';
    const page = await openPlan([firstCommand, update], '25s');
    await headline(page, 'The update of hello is paused.');
    expect(await problemsOf(page, 'update', ['.states', '.slots', '.settings'])).toEqual([]);
    expect(await page.locator('.chart .legend').textContent()).toMatch(/nginx:1.28.*nginx:1.29/);
    await page.getByRole('button', { name: 'Close the update view' }).click();
    expect(await problemsOf(page, 'updated machines', ['.node'])).toEqual([]);
  });

  test('after a partition, the headline counts the cards that run', inFullRun, async () => {
    const page = await openPlan(
      [firstCommand, 'lab partition manager1,worker1 manager2,manager3,worker2,worker3'],
      '70s',
    );
    await headline(page, 'hello.4 runs twice.');
    expect(await page.locator('.task[data-reported="running"]').count()).toBe(6);
    expect(await page.locator('.headline p').textContent()).toMatch(/^6 containers run for 5 tasks\./);
    expect(await page.locator('.svc').textContent()).toContain('6 of 5');
    expect(await problemsOf(page, 'partition', ['.node'])).toEqual([]);
  });

  test(
    'a partitioned leader gets the ring, and leads beside its successor until it steps down',
    inFullRun,
    async () => {
      const page = await openPlan(
        [firstCommand, 'sleep 2; lab partition manager1,worker1 manager2,manager3,worker2,worker3'],
        '27s',
      );
      await headline(page, /is the new leader/);
      expect(await page.locator('.headline p').textContent()).toBe(
        'manager1 still thinks it leads, but cannot commit.',
      );
      expect(await problemsOf(page, 'two leaders', ['.ring .who', '.node'])).toEqual([]);
      await resume(page);
      await page.getByText('steps down: it reaches no majority').filter({ visible: true }).first().waitFor();
      await headline(page, /now leads, in term 3/);
    },
  );

  test('nineteen machines, and the logs of seven managers, are in sight', inFullRun, async () => {
    const page = await openPlan([firstCommand], '10s', { managers: 7, workers: 12 });
    await page.locator('.plates .tile').first().waitFor();
    expect(await problemsOf(page, 'nineteen', ['.mini'])).toEqual([]);
    await page.getByRole('button', { name: 'Raft', exact: true }).click();
    expect(await problemsOf(page, 'seven logs', ['.ring .who', '.log .owner'])).toEqual([]);
  });

  test(
    'an update of ten replicas is in sight, and the headline states how it has ended',
    inFullRun,
    async () => {
      const update = 'docker service update -d --update-parallelism 2 --image nginx:1.29 hello';
      const page = await openPlan([firstCommand, 'docker service scale -d hello=10', update], '60s');
      await headline(page, /^hello .* nginx:1.29/);
      expect(await problemsOf(page, 'ten', ['.slots', '.legend', '.settings'])).toEqual([]);
    },
  );

  test(
    'the menu of a machine labels, adds, drains and splits, and the story and headline follow',
    inFullRun,
    async () => {
      const page = await openPlan([firstCommand, 'docker node update --label-add zone=a worker2'], '15s');
      const choose = async (...entries: string[]) => {
        await page.locator('[data-machine="worker2"] .of-machine').click();
        for (const name of entries) await page.getByRole('menuitem', { name }).click();
      };
      await page.locator('.labels').getByText('zone=a').waitFor();
      await resume(page);
      await choose('Add the label');
      await page.locator('.labels').getByText('disk=ssd').waitFor();
      await choose('Remove the label');
      await page.getByText('You removed the label disk').filter({ visible: true }).first().waitFor();
      await choose('Add a machine', 'A service on every node');
      await page.locator('.svc').getByText('app1').waitFor();
      await choose('Add a machine', 'A worker');
      await headline(page, 'worker4 has joined.');
      expect(await page.getByText('no node fits').count()).toBe(0);
      const tops = await page
        .locator('.node[data-machine^="worker"]')
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
      expect(new Set(tops).size).toBe(1);
      await choose('Drain');
      await headline(page, /^worker2 is drained/);
      await choose('Split it off');
      await page.locator('.sides').waitFor();
      await page.waitForFunction(() => document.activeElement !== document.body);
    },
  );

  test(
    'the first button is an early tab stop, and a reload keeps the pause and the last command',
    inFullRun,
    async () => {
      const page = await open('', laptop);
      await page.locator('.requests').getByText('client').first().waitFor({ state: 'attached' });
      const first = page.getByRole('button', { name: /Take the power of worker2/ });
      const isFocused = () => first.evaluate((button) => button === document.activeElement);
      for (let stop = 0; stop < 20 && !(await isFocused()); stop++) await page.keyboard.press('Tab');
      expect(await isFocused()).toBe(true);
      await page.keyboard.press('Enter');
      await first.waitFor({ state: 'detached' });
      await page.waitForFunction(() => document.activeElement !== document.body);
      await page.getByRole('button', { name: 'Pause', exact: true }).click();
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
      await type(page, 'lab crash worker3');
      await page.reload();
      await page.locator('[data-machine="worker3"]').getByText('no power').waitFor();
      await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    },
  );

  test(
    'an election has the ring beside the machines, and its messages and logs are one click away',
    inFullRun,
    async () => {
      const page = await openPlan([firstCommand, 'lab crash manager1'], '15s');
      await headline(page, /^No leader/);
      expect(await problemsOf(page, 'election', ['.ring .who', '.node'])).toEqual([]);
      await page.getByRole('button', { name: 'Raft', exact: true }).click();
      expect(await problemsOf(page, 'logs', ['.ring .who', '.log .owner'])).toEqual([]);
    },
  );

  test("a link to a violation is about the property's service", inFullRun, async () => {
    const create = 'docker service create -d --constraint node.hostname==worker1 --name';
    const lines = [
      `${create} web --replicas 2 nginx; ${create} db redis`,
      "lab property 'web.running >= 2'",
      'lab crash worker1',
    ];
    const sender = await openPlan(lines, '30s');
    await headline(sender, /is violated/);
    await sender.getByRole('button', { name: 'Share', exact: true }).click();
    await sender
      .locator('.notices')
      .getByText(/copied/i)
      .waitFor();
    const page = await open(await sender.evaluate(() => navigator.clipboard.readText()), still);
    await headline(page, '“web.running >= 2” is violated.');
    expect(await page.locator('.headline p').textContent()).toMatch(/^web is down/);
    expect(await page.locator('.task .name').allTextContents()).toEqual(['web.1', 'web.2']);
    expect(await problemsOf(page, 'link', ['.node'])).toEqual([]);
  });

  test('a packet arrives before its outcome is shown', inFullRun, async () => {
    const page = await open('#lesson=9&step=3', laptop);
    await page.locator('button.typed').click();
    await page.waitForFunction(() => {
      const outcome = document.querySelector('.net-outcomes');
      return (
        outcome?.textContent?.includes('HTTP 200') && !outcome.checkVisibility({ visibilityProperty: true })
      );
    });
    await page.getByText('HTTP 200').waitFor();
    await headline(page, 'The packet travels inside another packet.');
    await page.getByRole('button', { name: 'Next step' }).waitFor();
    await page.reload();
    await page.getByRole('button', { name: 'Next step' }).waitFor();
  });

  test(
    'a wrong attempt shows its cause and not the step before, and a phone has the goal above the terminal',
    inFullRun,
    async () => {
      const page = await open('#lesson=8&step=5', still);
      await headline(page, 'There is no request yet.');
      await type(page, 'docker service scale -d web=3');
      await headline(page, /^web wants 3 tasks and runs 1/);
      await type(page, 'lab wait 1s');
      await headline(page, 'web wants 3 tasks and runs 1: no node fits.');
      expect(await page.locator('.pending .task').count()).toBe(2);
      await page.getByText('web runs 1 container.').waitFor();
      await resize(page, 'phone');
      await page.getByRole('button', { name: 'Terminal', exact: true }).click();
      expect(await page.locator('.glance').textContent()).toMatch(/^Goal: web has 3 running containers\./);
    },
  );

  test(
    'a failed check names the goal in the caption, and quotes no vote of an earlier step',
    inFullRun,
    async () => {
      const network = await open('#lesson=9&step=6', still);
      await network.locator('.goal').waitFor();
      await type(network, 'docker service create -d --name stock --network shop nginx');
      await headline(network, /^The goal is not met yet: /);
      await network.close();
      const vote = await open('#lesson=21&step=4', still);
      await vote.getByRole('button', { name: 'Check my result' }).click();
      expect(await vote.locator('.unmet').textContent()).not.toContain('term 3');
    },
  );

  test(
    'on a phone, a lesson opens at its introduction, and its button brings all choices into sight',
    inFullRun,
    async () => {
      const page = await open('#lesson=9', { ...still, viewport: sizes.phone });
      await page.locator('.has-subject .net-host').first().waitFor();
      expect(await page.locator('.lesson .text').evaluate(({ scrollTop }) => scrollTop)).toBe(0);
      await page.getByRole('button', { name: lessonTexts.choose, exact: true }).click();
      expect(await outOfSight(page, ['.choices button'])).toEqual([]);
    },
  );
});
