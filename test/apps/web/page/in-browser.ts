// The harness of the browser tests: it serves a build of the page, and opens it in Chromium.

import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest';
import { builds, root } from '../../../support/builds.ts';
import { isInstalled } from '../../../support/installed.ts';
import { batchFrames } from './batched-frames.ts';
import { findChromium, serveFolder } from './browser.ts';

declare global {
  interface Window {
    axe: { run: (options: object) => Promise<{ violations: { id: string; nodes: { html: string }[] }[] }> };
  }
}

/**
 * Opens the page in a new browser context. @param at a relative or absolute URL @param before runs in the page
 * first
 */
export type Open = (at: string, options?: BrowserContextOptions, before?: () => void) => Promise<Page>;

export const phone: BrowserContextOptions = {
  viewport: { width: 390, height: 844 },
  isMobile: true,
  hasTouch: true,
};

/** Chromium maps this name to the tests' own server. Unlike 127.0.0.1, it is no secure context. */
export const plainHost = 'classroom.test';

const timeout = 120_000;

const executablePath = findChromium();
export const hasBrowser = isInstalled(
  'chromium (on the path, or named in CHROMIUM)',
  executablePath !== undefined,
);

export function launchBrowser(): Promise<Browser> {
  return chromium.launch({
    args: [
      // Pages live for seconds, too briefly for the top tier of the compiler to pay off.
      '--js-flags=--max-opt=2 --single-threaded-gc',
      // Without a graphics card, emulating one costs more than drawing in software.
      '--disable-gpu',
      '--disable-software-rasterizer',
      `--host-resolver-rules=MAP ${plainHost} 127.0.0.1`,
    ],
    ...(executablePath !== undefined && { executablePath }),
  });
}

/** A suite of browser tests. Each test also fails if the page logs an error or requests another origin. */
export function describePage(
  name: string,
  configFile: string,
  tests: (open: Open, folder: string) => void,
): void {
  const build = builds.find(({ config }) => config === configFile);
  if (build === undefined) throw new Error(`test/support/builds.ts has no build for ${configFile}`);
  describe.skipIf(!hasBrowser)(name, () => {
    const folder = join(root, build.folder);
    let browser: Browser;
    let server: Server;
    let address: string;
    const errors: string[] = [];

    beforeAll(async () => {
      ({ address, server } = await serveFolder(folder));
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

    tests(async (at, options, before = () => {}) => {
      const context = await browser.newContext({
        viewport: { width: 1440, height: 900 },
        locale: 'en-GB',
        permissions: ['clipboard-read', 'clipboard-write'],
        ...options,
      });
      // The timeout is generous, because CI machines can be very slow.
      context.setDefaultTimeout(timeout);
      const page = await context.newPage();
      page.on('request', (request) => {
        const url = request.url();
        const isOwnFile = url.startsWith('file:') && request.isNavigationRequest();
        if (
          !isOwnFile &&
          !/^(?:data|blob):/.test(url) &&
          !url.replace(plainHost, '127.0.0.1').startsWith(address)
        )
          errors.push(url);
      });
      page.on('pageerror', ({ message }) => errors.push(message));
      page.on('console', (message) => {
        if (message.type() === 'error') errors.push(message.text());
      });
      await page.addInitScript(batchFrames);
      await page.addInitScript(before);
      await page.goto(new URL(at, address).href);
      return page;
    }, folder);
  });
}

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The accessibility violations that axe-core finds on the page. */
export async function barriers(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe);
  const violations = await page.evaluate(
    async () =>
      (await window.axe.run({ resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } }))
        .violations,
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}

/** Waits for text in the terminal. The page has up to three copies of it, of which two are for screen readers. */
export function onScreen(page: Page, text: string): Promise<void> {
  return page.locator('.screen').getByText(text).first().waitFor();
}
