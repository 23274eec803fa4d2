// Records the README's animation: the tour's election, as the presentation shows it. It needs a build, Chromium and ffmpeg.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { findChromium } from './browser.ts';
import { arrivalAt } from './presenting.ts';

const target = 'docs/pictures/presentation.gif';
const maxBytes = 1_000_000;
/** Seconds for which each step stands still. */
const readingTime = 3.5;

const executablePath = findChromium();
if (executablePath === undefined) throw new Error('install chromium, or name it in CHROMIUM');
const folder = mkdtempSync(join(tmpdir(), 'animation-'));
const browser = await chromium.launch({ executablePath });
try {
  const file = join(folder, 'tour.html');
  execFileSync(process.execPath, ['dist/cli.js', 'play', 'tour', '--present', '--html', file]);
  const page = await browser.newPage({
    viewport: { width: 1280, height: 680 },
    locale: 'en-GB',
    reducedMotion: 'reduce',
  });
  await page.goto(pathToFileURL(file).href);
  const kind = () => page.locator('.presentation').getAttribute('data-step');
  let step = 1;
  for (await arrivalAt(page, step); (await kind()) !== 'no-leader'; await arrivalAt(page, ++step))
    await page.keyboard.press('ArrowRight');

  const frames: string[] = [];
  const record = async (seconds?: number): Promise<void> => {
    const [start, path] = [performance.now(), join(folder, `${frames.length}.png`)];
    await page.screenshot({ path });
    frames.push(`file '${path}'\nduration ${seconds ?? (performance.now() - start) / 1000}\n`);
  };
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await record(readingTime);
  while ((await kind()) !== 'leads') {
    await page.keyboard.press('ArrowRight');
    while ((await page.locator('[data-arrived="false"]').count()) > 0) await record();
    await arrivalAt(page, ++step);
    await record(readingTime);
  }
  // ffmpeg ignores the duration of the last frame.
  await record();
  writeFileSync(join(folder, 'frames.txt'), frames.join(''));
  const filter =
    'scale=960:-1:flags=lanczos,split[a][b];[a]palettegen=max_colors=48[p];[b][p]paletteuse=dither=none';
  const input = ['-f', 'concat', '-safe', '0', '-i', join(folder, 'frames.txt')];
  execFileSync('ffmpeg', [
    '-y',
    '-loglevel',
    'error',
    ...input,
    '-filter_complex',
    filter,
    '-fps_mode',
    'vfr',
    target,
  ]);
  const { size } = statSync(target);
  if (size > maxBytes) throw new Error(`${target} has ${size} bytes, and may have ${maxBytes}`);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
