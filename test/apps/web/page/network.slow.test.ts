// The network view in the built page. `SHOTS=folder` keeps screenshots.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { barriers, describePage } from './in-browser.ts';

const { SHOTS: shots } = process.env;

const sizes = {
  phone: { width: 390, height: 844 },
  frame: { width: 640, height: 480 },
  laptop: { width: 1366, height: 768 },
};

const laptop = { viewport: sizes.laptop, reducedMotion: 'reduce' } as const;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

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
  test('in lesson 9, a request is followed step by step', async () => {
    const page = await open('/#lesson=9&step=5', laptop);
    const step = page.locator('.net-step');
    await step.getByText('wants to connect to').waitFor();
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
    expect(await page.locator('.net-packet').textContent()).toMatch(
      /:4789\/udpVXLAN: shop.* → 10\.0\.1\.\d+:80$/,
    );
    await inspect(page, 'tunnel', '.net-lines .head');

    await page.getByRole('combobox', { name: en.network.request }).selectOption({ index: 4 });
    await step.getByText('they share no network').waitFor();
  });

  test('in lesson 24, in Chinese, a request dies at a closed port', async () => {
    const page = await open('/#lesson=24&step=4', { ...laptop, locale: 'zh-CN', colorScheme: 'dark' });
    await page.locator('.net-step').getByText('的防火墙丢弃了数据包').waitFor();
    expect(await page.locator('.net-host').getByText(zh.network.closed('4789/udp')).count()).toBe(2);
    await inspect(page, 'closed port', '.net-lines .death');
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
    await page.getByRole('button', { name: /Delivery/ }).click();
    await inspect(page, 'mesh', '.net-member.is-here');
    await press(page, en.network.close);
    await page.locator('.node').first().waitFor();
  });
});
