// Properties in the built page.

import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { en } from '../../../../src/apps/web/page/texts/en.ts';
import { zh } from '../../../../src/apps/web/page/texts/zh.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { barriers, describePage, onScreen, phone } from './in-browser.ts';

const property = 'web.running >= 1 within 5s';
const plan = {
  swarmlab: 'plan',
  cluster: { managers: 2, workers: 1 },
  lines: [
    { at: '0s', type: `lab property '${property}'; lab property 'has quorum'; lab property 'all converged'` },
    { at: '0s', type: 'docker service create -d --name web --constraint node.role==worker nginx' },
    { at: '10s', type: 'lab crash worker1' },
  ],
  until: '25s',
};

async function drop(page: Page, name: string, text: string): Promise<void> {
  await page.locator('.headline h1:not(.unseen)').waitFor();
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text], file.name));
      dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    { name, text },
  );
}

describePage('properties', 'vite.web.config.ts', (open) => {
  test(
    'the headline, the story and the timeline name the violation of an opened plan',
    inFullRun,
    async () => {
      const page = await open('/', { viewport: { width: 1366, height: 768 } });
      await drop(page, 'out.json', JSON.stringify(plan));
      await page.getByRole('heading', { level: 1, name: `“${property}” is violated.` }).waitFor();
      expect(await page.locator('.headline p').textContent()).toContain('worker1 has no power');
      expect(await page.locator('.story .last').textContent()).toContain(
        `${property} is violated: web runs 0 of 1 tasks: worker1 is off`,
      );
      expect(await page.locator('.property-lane .text').textContent()).toBe(`violated: ${property}`);
      expect(await page.locator('.property-lane .outage').count()).toBe(1);
      expect(await page.getByRole('button', { name: en.play, exact: true }).count()).toBe(1);
      await page.getByRole('button', { name: en.allProperties(3) }).click();
      expect(await page.locator('.properties').textContent()).toMatch(
        /violated at 00:15.*so far.*not checked/,
      );
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: en.showCauses }).click();
      await page
        .locator('.why')
        .getByText(/worker1/)
        .first()
        .waitFor();

      await drop(page, 'quorum.ts', 'export default {};');
      await page.getByText('swarmlab play quorum.ts').waitFor();
      expect(await barriers(page)).toEqual([]);
    },
  );

  test.each(
    tierItems([
      ["run shop.yml --faults 'crash worker1'", '“shop_db.running >= 1 within 2m” is violated.'],
      ['check shop.yml --play 1', /^shop_db has started empty on \w+, and its data stays behind on \w+\.$/],
    ]),
  )('`swarmlab %s` is shown on a new branch', inBothTiers, async (command, heading) => {
    const placement = command.startsWith('run')
      ? ', deploy: {placement: {constraints: [node.hostname == worker1]}}'
      : '';
    const stack = `services: {db: {image: "postgres:16", environment: [POSTGRES_PASSWORD=a], volumes: ["data:/var/lib/postgresql/data"]${placement}}}\nvolumes: {data: }`;
    const lines = [{ at: '0s', type: `echo '${stack}' > shop.yml` }];
    const page = await open('/');
    await drop(page, 'out.json', JSON.stringify({ swarmlab: 'plan', cluster: { managers: 1 }, lines }));
    await onScreen(page, '> shop.yml');
    await page.getByRole('textbox', { name: 'Terminal input' }).focus();
    await page.keyboard.type(`swarmlab ${command}\n`);
    await page.getByRole('heading', { level: 1, name: heading }).waitFor();
  });

  test('a Chinese phone shows it too', inFullRun, async () => {
    const page = await open('/', { ...phone, locale: 'zh-CN', colorScheme: 'dark' });
    await drop(page, 'out.json', JSON.stringify(plan));
    await page.getByRole('heading', { level: 1, name: `属性“${property}”被违反。` }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole('navigation', { name: zh.parts }).getByRole('button', { name: zh.story }).tap();
    await page.getByRole('button', { name: zh.showCauses }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });
});
