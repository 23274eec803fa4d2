// Playground benchmark: the built page in Chromium, served from this machine, beside that of the baseline.

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Browser, chromium, type Page } from 'playwright-core';
import { findChromium } from '../apps/web/page/browser.ts';
import { besideBaseline, buildOfBaseline } from './baseline.ts';
import { type BenchRow, downloadRow } from './budget.ts';
import { isSmall, sized } from './size.ts';

const page = 'dist/web';
const rounds = sized(5, 1);
/** The number of positions that the timeline is dragged to. */
const moments = sized(60, 6);

interface Shape {
  readonly managers: number;
  readonly workers: number;
}

/** A plan that runs the given number of tasks until `until`. */
function planOf(cluster: Shape, tasks: number, until = '10m'): string {
  const services = Array.from({ length: 5 }, (_, i) => ({
    at: `${40 + i}s`,
    type: `docker service create -d --name web${i} --replicas ${tasks / 5} nginx`,
  }));
  const lines = tasks === 0 ? [] : services;
  return JSON.stringify({ swarmlab: 'plan', version: 1, seed: 'bench', cluster, lines, until });
}

export async function benchPage(): Promise<BenchRow[]> {
  const executablePath = findChromium();
  if (executablePath === undefined) {
    process.stderr.write('SKIPPED: the page benchmark. Install chromium, or set CHROMIUM to its path.\n');
    return [];
  }
  const browser = await chromium.launch({ executablePath });
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-bench-'));
  try {
    const world = (name: string, text: string): string => {
      const path = join(folder, name);
      writeFileSync(path, text);
      return path;
    };
    const small = world('small.json', planOf({ managers: 3, workers: 5 }, 20));
    const large = world(
      'large.json',
      planOf({ managers: 7, workers: 50 }, sized(500, 50), sized('10m', '2m')),
    );
    const thousands = world(
      'thousands.json',
      planOf({ managers: 5, workers: sized(4_995, 495) }, sized(10_000, 500), '2m'),
    );
    const measurements: Readonly<Record<string, (site: Site) => Promise<number>>> = {
      'the first render': firstRender,
      'a drag on the timeline, 8 machines': (site) => dragTime(site, small),
      'a drag on the timeline, 57 machines': (site) => dragTime(site, large),
      'a frame of 57 machines and 500 tasks, at 60 times real time': (site) => frameTime(site, large, 60),
      'a frame of 5,000 machines and 10,000 tasks, as a map': (site) => frameTime(site, thousands, 1),
    };
    const rows = await downloads({ browser, build: '.' });
    for (const [what, measure] of Object.entries(measurements)) {
      const now = await measure({ browser, build: '.' });
      const before = isSmall ? now : await measure({ browser, build: pageOfBaseline() });
      rows.push(besideBaseline(`page: ${what}`, `${now.toFixed(0)} ms`, now / before, 1.5));
    }
    return rows;
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true });
  }
}

interface Site {
  readonly browser: Browser;
  /** The folder of the build that serves the page. */
  readonly build: string;
}

function pageOfBaseline(): string {
  const cwd = buildOfBaseline();
  if (!existsSync(join(cwd, page, 'index.html')))
    execFileSync('npm', ['run', '--silent', 'build:web'], { cwd });
  return cwd;
}

/** Runs `swarmlab play` and calls `use` with a new browser page and the server's URL. */
async function play<R>(
  { browser, build }: Site,
  file: string | undefined,
  use: (page: Page, address: string) => Promise<R>,
): Promise<R> {
  const args = ['--max-semi-space-size=64', 'dist/cli.js', 'play', '--no-open', '--port', '0'];
  const server = spawn(process.execPath, file === undefined ? args : [...args, file], { cwd: build });
  try {
    const address = await new Promise<string>((resolve, reject) => {
      server.stdout.on('data', (text) => {
        const [found] = /http:\S+/.exec(String(text)) ?? [];
        if (found !== undefined) resolve(found);
      });
      server.once('exit', () => reject(new Error('swarmlab play has ended')));
    });
    const opened = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    // On a busy machine, a page with thousands of machines can take minutes to respond.
    opened.setDefaultTimeout(300_000);
    try {
      return await use(opened, address);
    } finally {
      await opened.close();
    }
  } finally {
    server.kill('SIGINT');
  }
}

/** The gzipped size of files of the page, in kilobytes. */
function kilobytes(names: Iterable<string>): number {
  let bytes = 0;
  for (const name of new Set(names)) bytes += gzipSync(readFileSync(join(page, name))).length;
  return Math.round(bytes / 1000);
}

async function renderFirst(opened: Page, address: string): Promise<number> {
  await opened.goto(address, { waitUntil: 'commit' });
  await opened.waitForFunction(() => document.querySelector('.node') !== null);
  return opened.evaluate(() => performance.now());
}

/** The page has to render with no files but those that its HTML names. */
async function earlyDownload(opened: Page, address: string): Promise<number> {
  const named: readonly string[] =
    readFileSync(join(page, 'index.html'), 'utf8').match(/assets\/[^"]+/g) ?? [];
  await opened.route(
    ({ pathname }) => pathname.startsWith('/assets/') && !named.includes(pathname.slice(1)),
    () => {},
  );
  await renderFirst(opened, address);
  return kilobytes(['index.html', ...named]);
}

async function firstRender(site: Site): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) times.push(await play(site, undefined, renderFirst));
  return median(times);
}

async function downloads(site: Site): Promise<BenchRow[]> {
  const early = await play(site, undefined, earlyDownload);
  const all = kilobytes([
    'index.html',
    ...readdirSync(join(page, 'assets'))
      .filter((name) => /\.(?:js|css|svg)$/.test(name))
      .map((name) => `assets/${name}`),
  ]);
  return [downloadRow('download before the first render', early), downloadRow('total download', all)];
}

/** Opens the page and waits until the plan has been loaded. */
async function openAndLoad(opened: Page, address: string): Promise<void> {
  await opened.goto(address);
  await opened.waitForFunction(() => document.querySelector('.track .term') !== null);
}

/** Measures the time from a drag on the timeline until that moment is rendered. */
async function dragTime(site: Site, file: string): Promise<number> {
  const times = await play(site, file, async (opened, address) => {
    // The page's text does not change with every moment, so wait for the worker's frame messages instead.
    await opened.addInitScript(() => {
      const { Worker: Plain } = window;
      window.Worker = class extends Plain {
        constructor(...given: ConstructorParameters<typeof Plain>) {
          super(...given);
          this.addEventListener('message', ({ data }) => {
            if (data.kind === 'frame') dispatchEvent(new Event('frame'));
          });
        }
      };
    });
    await openAndLoad(opened, address);
    await opened.getByRole('button', { name: 'Pause' }).click();
    return opened.evaluate(async (count) => {
      const slider = document.querySelector('[role="slider"]');
      const knob = document.querySelector('.knob');
      if (slider === null || knob === null) throw new Error('no time line');
      const { left } = slider.getBoundingClientRect();
      const end = knob.getBoundingClientRect().left - left;
      const drawn = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      const taken: number[] = [];
      for (let i = 1; i <= count; i++) {
        const start = performance.now();
        const frame = new Promise((resolve) => addEventListener('frame', resolve, { once: true }));
        // Golden-ratio steps cover the whole run and never repeat a position.
        const clientX = left + end * ((i * 0.618_034) % 1);
        slider.dispatchEvent(new PointerEvent('pointermove', { clientX, buttons: 1, bubbles: true }));
        await frame;
        await drawn();
        taken.push(performance.now() - start);
      }
      return taken;
    }, moments);
  });
  return median(times);
}

/** Measures the milliseconds per frame while the simulation plays. */
function frameTime(site: Site, file: string, speed: number): Promise<number> {
  return play(site, file, async (opened, address) => {
    await openAndLoad(opened, address);
    await opened.locator('h1').first().click();
    while ((await opened.locator('.speed').textContent())?.startsWith(`${speed}`) !== true)
      await opened.keyboard.press('+');
    return opened.evaluate(async () => {
      let drawn = 0;
      const start = performance.now();
      while (performance.now() - start < 3_000) {
        await new Promise((resolve) => requestAnimationFrame(resolve));
        drawn += 1;
      }
      return (performance.now() - start) / drawn;
    });
  });
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
