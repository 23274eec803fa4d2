// Checks that `swarmlab play` of an installed package serves a playground that works: `installed.ts COMMAND`.

import { deepStrictEqual } from 'node:assert';
import { spawn } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { chromium } from 'playwright-core';
import { findChromium } from './browser.ts';

async function addressIn(output: Readable): Promise<string> {
  for await (const line of createInterface({ input: output })) {
    const [address] = /http:\S+/.exec(line) ?? [];
    if (address !== undefined) return address;
  }
  throw new Error('`swarmlab play` ended without printing an address');
}

const executablePath = findChromium();
const browser = await chromium.launch({ ...(executablePath !== undefined && { executablePath }) });
const server = spawn(process.argv[2] ?? 'swarmlab', ['play', '--port', '0', '--no-open'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
try {
  const page = await browser.newPage({ locale: 'en-GB', reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('response', (response) => {
    if (!response.ok()) errors.push(`${response.status()} ${response.url()}`);
  });
  await page.goto(await addressIn(server.stdout));
  await page.locator('.screen').getByText('manager1:~$').first().waitFor();
  await page.getByRole('textbox', { name: 'Terminal input' }).focus();
  await page.keyboard.type('echo "$(docker node ls -q -f role=manager | wc -l) managers respond"\n');
  await page.locator('.screen').getByText('3 managers respond').first().waitFor();
  deepStrictEqual(errors, []);
  process.stdout.write('the playground runs a command\n');
} finally {
  server.kill();
  await browser.close();
}
