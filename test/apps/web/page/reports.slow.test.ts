// The HTML reports in Chromium. Their files, properties and labels have names that look like markup.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inBothTiers, tierItems } from '../../../support/tiers.ts';
import { inProcess } from '../../cli/in-process.ts';
import { barriers, hasBrowser, launchBrowser, phone } from './in-browser.ts';

const hostile = '<img/src=x/onerror=alert(1)>';
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-reports-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return name;
}

async function reportOf(args: readonly string[]): Promise<string> {
  const html = file('report.html', '');
  await inProcess([...args, '--html', html], folder);
  return readFileSync(join(folder, html), 'utf8');
}

const stack = file(
  '<script>.yml',
  `services:
  web:
    image: nginx
    volumes: ['/srv/${hostile}:/data']
    deploy:
      resources: {reservations: {memory: 9000G}}
`,
);
const script = file(
  `"'<script>.sh`,
  `lab cluster --managers 3 --workers 1
docker service create -q --name db --constraint node.hostname==worker1 nginx
lab property 'db.running >= 1 within 20s'
docker service create -q --name web -p 80:80 nginx
lab property 'web responds within 1m'
lab property 'never image web ${hostile}'
for node in manager1 manager2; do docker node update --label-add zone=${'x'.repeat(200)} $node; done
docker node update --label-add zone= manager3
docker node update --label-add 'zone="${hostile}' worker1
`,
);

describe.skipIf(!hasBrowser)('the report of', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  test.each(
    tierItems(
      [
        [
          'a campaign',
          [
            'campaign',
            script,
            ...'--seeds 1..2 --targets worker1 --fault-kinds crash --fault-duration 1m'.split(' '),
          ],
          '.timeline',
        ],
        [
          'a tolerance search',
          ['tolerance', script, ...'--by zone --up-to 1 --seeds 1'.split(' ')],
          '.timeline',
        ],
        ['a stack check', ['check', stack], '.command'],
      ],
      { inGate: (_, i) => i === 2 },
    ),
  )(
    '%s is accessible, fits a phone, loads nothing, and shows names as text',
    inBothTiers,
    async (_, args, part) => {
      const page = await browser.newPage();
      const problems: string[] = [];
      page.on('request', (request) => problems.push(request.url()));
      page.on('console', (message) => problems.push(message.text()));
      await page.setContent(await reportOf(args));
      expect(await page.locator(part).count()).toBeGreaterThan(0);
      expect(await page.locator('script, img, link, [onerror]').count()).toBe(0);
      expect(await page.locator('main').textContent()).toContain(hostile);
      for (const summary of await page.locator('summary').all()) await summary.click();
      expect(await barriers(page)).toEqual([]);
      await page.emulateMedia({ colorScheme: 'dark' });
      await page.setViewportSize(phone.viewport ?? { width: 0, height: 0 });
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBe(0);
      const ink = () => page.evaluate(() => getComputedStyle(document.body).color);
      expect(await ink()).toBe('rgb(238, 238, 234)');
      await page.emulateMedia({ media: 'print' });
      expect(await ink()).toBe('rgb(26, 28, 30)');
      expect(problems).toEqual([]);
    },
  );
});
