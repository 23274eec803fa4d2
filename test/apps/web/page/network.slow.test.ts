// The network view in the built page. `SHOTS=folder` keeps screenshots.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { lessonTexts as lessonEn } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { lessonTexts as lessonZh } from '../../../../src/apps/web/page/texts/zh/lessons.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { barriers, describePage } from './in-browser.ts';

const { SHOTS: shots } = process.env;

const sizes = {
  phone: { width: 390, height: 844 },
  frame: { width: 640, height: 480 },
  laptop: { width: 1366, height: 768 },
};

const laptop = { viewport: sizes.laptop, reducedMotion: 'reduce' } as const;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Opens a step of a lesson, and lets it play to its end. */
async function play(page: Page, lesson: number, step: number): Promise<void> {
  await page.evaluate((hash) => location.assign(hash), `#lesson=${lesson}&step=${step}`);
  await page.locator('.lesson[data-phase="working"] .buttons [aria-haspopup]').click();
  await page.getByRole('menuitem', { name: new RegExp(`${lessonEn.solve}|${lessonZh.solve}`) }).click();
  await page.locator('.lesson[data-phase="done"]').waitFor();
}

/** The machines in whose columns the elements are drawn. */
function machinesUnder(page: Page, selector: string): Promise<(string | undefined)[]> {
  return page.evaluate((wanted) => {
    const boxes = [...document.querySelectorAll(wanted)].map((element) => element.getBoundingClientRect());
    return [...document.querySelectorAll<HTMLElement>('.net-plate')]
      .filter((plate) => {
        const { left, right } = plate.getBoundingClientRect();
        return boxes.some((box) => box.left < right && left < box.right);
      })
      .map((plate) => plate.dataset.host);
  }, selector);
}

/** The selectors that match nothing, or something that is cut off. */
function outOfSight(page: Page, selectors: readonly string[]): Promise<string[]> {
  return page.evaluate(async (all) => {
    // The map measures in one frame, and draws in the next.
    for (let frames = 0; frames < 4; frames++) await new Promise(requestAnimationFrame);
    const isCut = (element: Element) => {
      const own = element.getBoundingClientRect();
      return [element.closest('#stage'), element.closest('.net-map')].some((outer) => {
        const box = outer?.getBoundingClientRect() ?? own;
        return (
          Math.min(own.top - box.top, own.left - box.left, box.bottom - own.bottom, box.right - own.right) <
          -1
        );
      });
    };
    return all.filter((selector) => {
      const found = [...document.querySelectorAll(selector)];
      return found.length === 0 || found.some(isCut);
    });
  }, selectors);
}

/** Looks at the page in each size, and leaves it in that of a laptop. */
async function inspect(page: Page, name: string, selector: string): Promise<void> {
  for (const [device, size] of Object.entries(sizes)) {
    await page.setViewportSize(size);
    await page.locator(device === 'laptop' ? '.page .net-grid' : '.phone .net-grid').waitFor();
    const hidden = await outOfSight(page, [selector, '.net-turn', '.net-step']);
    if (shots !== undefined) await page.screenshot({ path: join(shots, `network ${name} ${device}.png`) });
    expect.soft(hidden, device).toEqual([]);
    if (device !== 'frame') expect.soft(await barriers(page), device).toEqual([]);
  }
}

describePage('the network view', 'vite.web.config.ts', (open) => {
  test('lesson 9 goes from the lost packet through the tunnel to the name', inFullRun, async () => {
    const page = await open('/#lesson=9', laptop);
    const map = page.locator('.net-map');
    await play(page, 9, 1);
    await map.locator('.net-underlay').getByText('lost: no machine has 10.0.1.3').waitFor();
    expect(await machinesUnder(page, '.net-band')).toEqual(['worker1']);

    await play(page, 9, 2);
    await map.getByText('does not have shop').waitFor();
    expect(await machinesUnder(page, '.net-band')).toEqual(['manager1', 'worker1']);

    await play(page, 9, 3);
    expect(await map.locator('.net-packet.outer').textContent()).toMatch(
      /^Outer packet \(VXLAN\) 192\.168\.99\.100 → 192\.168\.99\.101:4789\/udp Inner packet 10\.0\.1\.\d+ → 10\.0\.1\.3:80$/,
    );
    expect(await map.textContent()).toMatch(/Machines' network.*Overlay network shop/);
    expect(await map.textContent()).not.toMatch(/DNS|Virtual IP|worker2/i);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await press(page, en.network.replay);
    const [from = 0, to = 0] = await map.locator('.net-token.wrapped').evaluate((token) =>
      token.getAnimations().flatMap((animation) => {
        const { delay = 0, duration } = animation.effect?.getComputedTiming() ?? {};
        return [0.1, 0.9].map((share) => {
          animation.currentTime = delay + share * Number(duration);
          return token.getBoundingClientRect().left;
        });
      }),
    );
    expect(to - from).toBeGreaterThan(150);
    await page.emulateMedia({ reducedMotion: 'reduce' });

    await play(page, 9, 4);
    await map.getByText('DNS: api is 10.0.1.2').waitFor();
    expect(await map.locator('.net-service').textContent()).toBe('api Virtual IP 10.0.1.2');
    expect(await machinesUnder(page, '.net-service')).toEqual([]);
  });

  test('after a step of lesson 9, a request is followed step by step', inFullRun, async () => {
    const page = await open('/#lesson=9&step=5', laptop);
    await press(page, en.showAll);
    await page.locator('.net-step').getByText('wants to connect to').waitFor();
    const titles: (string | null)[] = [];
    for (let i = 0; i < 4; i++) {
      await press(page, en.network.next);
      await page
        .locator('.net-turn')
        .getByText(`${i + 2} of 8`)
        .waitFor();
      titles.push(await page.locator('.net-turn h2').textContent());
    }
    expect(titles).toEqual(['DNS 2 of 8', 'Virtual IP 3 of 8', 'Chosen task 4 of 8', 'VXLAN 5 of 8']);
    await inspect(page, 'tunnel', '.net-packet');

    await page.getByRole('combobox', { name: en.network.request }).selectOption({ index: 2 });
    await page.locator('.net-step').getByText('No machine has that address').waitFor();
  });

  test('in lesson 24, in Chinese, the picture shows what the words are about', inFullRun, async () => {
    const page = await open('/#lesson=24', { ...laptop, locale: 'zh-CN', colorScheme: 'dark' });
    const outcomes = () => page.locator('.net-outcomes li').allTextContents();
    await play(page, 24, 1);
    await expect.poll(outcomes).toEqual(['✕ manager1 → shop.example:80: HTTP 502']);
    const colours = await page
      .locator('.net-band')
      .evaluateAll((bands) => bands.map((band) => getComputedStyle(band).backgroundColor));
    expect(new Set(colours).size).toBe(2);

    await play(page, 24, 3);
    await expect.poll(() => machinesUnder(page, '.net-note.alarm')).toEqual(['worker1', 'worker2']);
    expect(await page.locator('.net-map').getByText(zh.swarmSays(zh.beliefs.ready)).count()).toBe(2);
    expect(await barriers(page)).toEqual([]);

    await play(page, 24, 5);
    await expect
      .poll(async () => (await outcomes()).sort())
      .toEqual([expect.stringMatching(/^✓ [56] × .*HTTP 200$/), expect.stringMatching(/^✕ [56] × .*超时$/)]);
    expect(await machinesUnder(page, '.net-note.alarm')).toEqual(['worker2']);
  });

  test('it opens once a service has a port, and sends a request through the routing mesh', async () => {
    const page = await open('/', laptop);
    await page.getByRole('textbox', { name: 'Terminal input' }).focus();
    await page.keyboard.type('docker service rm hello\n');
    await page.getByRole('heading', { level: 1, name: 'The swarm is ready.' }).waitFor();
    expect(await page.getByRole('button', { name: en.network.view }).count()).toBe(0);
    await page.keyboard.type('docker service create -d --name web --replicas 2 -p 8080:80 nginx\n');
    await page.getByRole('heading', { level: 1, name: /^(All 2|Both) tasks run/ }).waitFor();
    await press(page, en.network.view);
    await press(page, en.network.send);
    await page.getByRole('menuitem', { name: /^From outside/ }).click();
    // A click is lost if the page changes under it, as it does until the command has ended.
    await page
      .getByText(/by web\.\d: 1/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: /Delivery/ }).click();
    await page.getByRole('heading', { level: 2, name: /^Delivery/ }).waitFor();
    await inspect(page, 'mesh', '.net-member.is-here');
    await press(page, en.network.close);
    await page.locator('.node').first().waitFor();
  });
});
