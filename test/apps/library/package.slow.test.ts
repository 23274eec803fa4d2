// The built main entry in a user's project: in Node.js, under vitest, and bundled for a browser.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { chromium } from 'playwright-core';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { codeBlocks } from '../../../site/markdown.ts';
import { root } from '../../support/builds.ts';
import { cli } from '../../support/built.ts';
import { isInstalled } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { inFolderWith } from '../testing/folder.ts';
import { findChromium, serveFolder } from '../web/page/browser.ts';

const executablePath = findChromium();
const hasBrowser = isInstalled('chromium (on the path, or named in CHROMIUM)', executablePath !== undefined);

const guide = codeBlocks(readFileSync(join(root, 'docs/reference/scenario-api.md'), 'utf8'));

inFolderWith({
  'board.js': guide.find(({ code }) => code.includes('document.'))?.code ?? '',
  'digest.mjs': `
    import { createLab } from 'swarmlab';
    const lab = createLab({ managers: 3, workers: 2, seed: 5 });
    lab.image('web:v1', { pull: '1s' });
    lab.docker('stack deploy -c - shop', { stdin: 'services: { web: { image: "web:1", ports: ["80:80"] } }' });
    lab.untilConverged();
    lab.property('shop_web responds within 2m');
    lab.crash('manager1');
    try { lab.next('update', '1s'); } catch (error) { console.log(error.message); }
    console.log(lab.finish().digest);`,
  'main.js': "import './digest.mjs'; import './board.js';",
  'index.html': '<link rel="icon" href="data:,"><body><script type="module" src="main.js"></script>',
  'esbuild/index.html': '<link rel="icon" href="data:,"><body><script type="module" src="main.js"></script>',
});

beforeAll(() => {
  mkdirSync('node_modules/swarmlab', { recursive: true });
  cpSync(join(root, 'package.json'), 'node_modules/swarmlab/package.json');
  for (const name of ['index.js', 'chunks'])
    cpSync(join(dirname(cli), name), `node_modules/swarmlab/dist/${name}`, { recursive: true });
  for (const name of ['vite', 'esbuild'])
    symlinkSync(join(root, 'node_modules', name), `node_modules/${name}`, 'junction');
});

function node(...args: readonly string[]) {
  const result = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(result.status, result.stdout + result.stderr).toBe(0);
  return result;
}

test.skipIf(!hasBrowser).each([
  [
    'esbuild',
    ['-e', "require('esbuild').buildSync({ entryPoints: ['main.js'], bundle: true, outdir: 'esbuild' })"],
  ],
  ['vite', ['node_modules/vite/bin/vite.js', 'build', '--outDir', 'vite']],
])(
  'a bundle of %s runs in Chromium as in Node.js, and draws the example of the reference',
  inFullRun,
  async (folder, args) => {
    expect(node(...args).stderr).not.toContain('externalized');
    const { address, server } = await serveFolder(resolve(folder));
    const browser = await chromium.launch({ ...(executablePath !== undefined && { executablePath }) });
    onTestFinished(async () => {
      await browser.close();
      server.close();
    });
    const page = await browser.newPage();
    const printed = { stdout: '', stderr: '' };
    page.on('console', (message) => {
      printed[message.type() === 'log' ? 'stdout' : 'stderr'] += `${message.text()}\n`;
    });
    page.on('pageerror', ({ message }) => {
      printed.stderr += message;
    });
    await page.clock.install();
    await page.goto(address);
    await page.clock.runFor(10_000);
    const { stdout, stderr } = node('digest.mjs');
    expect(printed).toEqual({ stdout, stderr });
    const rows = (await page.locator('pre').textContent())?.split('\n') ?? [];
    expect(rows.filter((row) => row.includes('(desired: running)'))).toHaveLength(3);
    expect(rows).toContainEqual(expect.stringContaining('worker1: running (desired: shutdown)'));
  },
);
