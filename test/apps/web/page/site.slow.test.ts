// The built site, served under a sub-path. `.ci/full site` builds it and runs these tests; `SHOTS=folder` keeps screenshots.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { join, posix } from 'node:path';
import process from 'node:process';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { serveFolder } from './browser.ts';
import { barriers, launchBrowser, onScreen, phone } from './in-browser.ts';

const folder = 'site/dist';

describe.runIf(process.env.TEST_SITE)('the site', () => {
  let browser: Browser;
  let server: Server;
  let address: string;
  const errors: string[] = [];

  beforeAll(async () => {
    const served = await serveFolder('.');
    server = served.server;
    address = `${served.address}/${folder}/`;
    browser = await launchBrowser();
  });

  afterEach(async () => {
    await Promise.all(browser.contexts().map((context) => context.close()));
    expect(errors.splice(0)).toEqual([]);
  });

  afterAll(async () => {
    await browser?.close();
    server?.close();
  });

  async function open(path: string, options: BrowserContextOptions): Promise<Page> {
    const page = await (
      await browser.newContext({ locale: 'en-GB', reducedMotion: 'reduce', ...options })
    ).newPage();
    page.setDefaultTimeout(60_000);
    page.on('request', (request) => {
      if (!/^(?:data|blob):/.test(request.url()) && !request.url().startsWith(address))
        errors.push(request.url());
    });
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.goto(address + path, { waitUntil: 'networkidle' });
    return page;
  }

  async function shot(page: Page, name: string): Promise<void> {
    if (process.env.SHOTS) await page.screenshot({ path: join(process.env.SHOTS, `site-${name}.png`) });
  }

  test('every link and anchor exists', () => {
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.html'),
    );
    const pages = new Map(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
    const broken = [...pages].flatMap(([file, html]) =>
      [...html.matchAll(/<[^<>]* (?:href|src)="(?!https?:|data:)([^"#]*)(?:#([^"]*))?"/g)].flatMap(
        ([, path, anchor]) => {
          const target = path ? posix.join(posix.dirname(file), path.replace(/\/$/, '/index.html')) : file;
          const needsAnchor = anchor && !target.startsWith('playground/');
          const exists = needsAnchor
            ? pages.get(target)?.includes(` id="${decodeURIComponent(anchor)}"`)
            : existsSync(join(folder, target));
          return exists && !path?.startsWith('/') ? [] : [`${file}: ${path}#${anchor ?? ''}`];
        },
      ),
    );
    expect(pages.get('docs/reference/api/raft.html')).toContain('SWARM_CONFIG');
    expect(pages.get('index.html')).toContain('playground/swarmlab.html" download');
    expect([...new Set(broken)]).toEqual([]);
  });

  const laptop = { viewport: { width: 1366, height: 768 } };
  describe.each([
    ['laptop', laptop],
    ['phone', phone],
  ])('on a %s', (device, options) => {
    test.each(['quorum', 'rollback'])('search finds "%s"', async (word) => {
      const page = await open('', options);
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill(word);
      const first = page.locator('.VPLocalSearchBox .result').first();
      await expect(first.textContent()).resolves.toMatch(new RegExp(word, 'i'));
      await shot(page, `${device}-search`);
      expect(await barriers(page)).toEqual([]);
      await first.click();
      await page.waitForURL(/\/docs\/.*#/);
      await page
        .locator('.VPDoc')
        .getByText(new RegExp(word, 'i'))
        .filter({ visible: true })
        .first()
        .waitFor();
    });

    test('search finds a lesson, and the playground leads back to the manual', async () => {
      const page = await open('', options);
      await page.getByRole('button', { name: 'Search' }).click();
      await page.locator('#localsearch-input').fill('health check');
      await page.locator('.VPLocalSearchBox .result', { hasText: 'Lesson 14' }).click();
      await page.getByRole('link', { name: 'Start lesson 14' }).click();
      await page.waitForURL(/playground\/index\.html#lesson=14/);
      if ('isMobile' in options) await page.getByRole('button', { name: 'Menu' }).click();
      await page.getByRole('isMobile' in options ? 'menuitem' : 'link', { name: 'Manual' }).click();
      await page.waitForURL(/\/docs\/index\.html$/);
      expect(await page.locator('link[rel="icon"]').getAttribute('href')).toMatch(/^data:/);
    });

    test('a lesson opens from the start page', async () => {
      const page = await open('', options);
      await page.getByRole('link', { name: 'Start the course' }).click();
      const [, title = 'no title'] =
        /^# (.*)/.exec(readFileSync('docs/lessons/01-first-service/en.md', 'utf8')) ?? [];
      await page.getByText(title).filter({ visible: true }).first().waitFor();
      expect(page.url()).toContain('playground/index.html#lesson=1');
      await shot(page, `${device}-lesson`);
    });

    test.each([
      ['index', 'light'],
      ['index', 'dark'],
      ['zh', 'light'],
      ['docs/index', 'light'],
      ['docs/guides/campaigns', 'light'],
      ['docs/guides/projects', 'dark'],
      ['docs/reference/api/testing', 'light'],
    ] as const)('%s has no barrier and fits the screen, in the %s theme', async (name, colorScheme) => {
      const page = await open(`${name}.html`, { ...options, colorScheme });
      await shot(page, `${device}-${posix.basename(name === 'docs/index' ? 'manual' : name)}-${colorScheme}`);
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(options.viewport?.width);
    });
  });

  test('an example opens in the playground, and runs as it did for the link', async () => {
    const page = await open('docs/getting-started/tutorial.html', laptop);
    await page.getByRole('link', { name: 'Open in the playground' }).nth(1).click();
    await onScreen(page, 'Reachable');
    await shot(page, 'example');
    expect(await page.locator('body').textContent()).not.toContain('produced a different run');
  });
});
