// Checks that `swarmlab play` of an installed package serves a playground that works, and writes one as a file: `installed.ts COMMAND`.
// It opens the first two listed scenarios, a module and a script. With FULL_RUN, it opens all of them.

import { deepStrictEqual } from 'node:assert';
import { execFileSync, spawn } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { cases } from '../../../support/tiers.ts';
import { findChromium } from './browser.ts';

async function addressIn(output: Readable): Promise<string> {
  for await (const line of createInterface({ input: output })) {
    const [address] = /http:\S+/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error('`swarmlab play` ended without printing an address');
}

/** Returns how many scenarios it has opened. */
async function openScenarios(page: Page): Promise<number> {
  const listed = page.locator('.scenario-list button');
  let count = 2;
  for (let i = 0; i < count; i++) {
    await page.getByRole('button', { name: 'Scenarios', exact: true }).click();
    await listed.first().waitFor();
    count = cases(count, await listed.count());
    const name = await listed.nth(i).evaluate(({ firstChild }) => firstChild?.textContent ?? '');
    await listed.nth(i).click();
    await page.getByRole('heading', { name, exact: true }).waitFor();
  }
  return count;
}

const executablePath = findChromium();
const browser = await chromium.launch({ ...(executablePath !== undefined && { executablePath }) });
const command = process.argv[2] ?? 'swarmlab';
const server = spawn(command, ['play', '--port', '0', '--no-open'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
try {
  const address = await addressIn(server.stdout);
  const errors: string[] = [];
  const visit = async (url: string): Promise<Page> => {
    const page = await browser.newPage({ locale: 'en-GB', reducedMotion: 'reduce' });
    page.setDefaultTimeout(120_000);
    page.on('pageerror', ({ message }) => errors.push(message));
    page.on('response', (response) => {
      if (!response.ok()) errors.push(`${response.status()} ${response.url()}`);
    });
    await page.goto(url);
    await page.locator('.screen').getByText('manager1:~$').first().waitFor();
    return page;
  };
  execFileSync(command, ['play', '--html', 'playground.html']);
  for (const url of [address, pathToFileURL('playground.html').href]) {
    const page = await visit(url);
    await page.getByRole('textbox', { name: 'Terminal input' }).focus();
    await page.keyboard.type('echo "$(docker node ls -q -f role=manager | wc -l) managers respond"\n');
    await page.locator('.screen').getByText('3 managers respond').first().waitFor();
    await page.close();
  }
  const opened = await openScenarios(await visit(address));
  deepStrictEqual(errors, []);
  process.stdout.write(`the playground runs a command, also as one file, and opens ${opened} scenarios\n`);
} finally {
  server.kill();
  await browser.close();
}
