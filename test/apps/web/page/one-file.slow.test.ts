// The playground as one file, opened from disk with the network off. `SHOTS=folder` keeps screenshots.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterAll, expect, test } from 'vitest';
import { dataIds, decompress } from '../../../../src/apps/web/one-file/format.ts';
import { lessonTexts as w } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { cli } from '../../../support/built.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { barriers, describePage, onScreen, phone, plainHost } from './in-browser.ts';
import { mouse } from './visitor.ts';

const folder = mkdtempSync(join(tmpdir(), 'one-file-'));
afterAll(() => rmSync(folder, { recursive: true }));

const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
const markup = '</script><!--<img src=x onerror=alert(1)> $& </body>';
const lesson = `# Title \`${markup}\`\n\nAn introduction.\n\n## Greet\n\nPrint a greeting.\n\n\`\`\`sh\necho hello\n\`\`\`\n`;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

function write(target: string, files: Record<string, string> = {}, ...flags: string[]) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const args = [cli, 'play', ...Object.keys(files), '--html', target, ...flags];
  return spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
}

async function type(page: Page, line: string): Promise<void> {
  await onScreen(page, 'manager1:~$');
  await mouse.typeAt(page);
  await page.keyboard.type(`${line}\n`);
}

async function downloadBy(control: Locator, name: string): Promise<string> {
  const [download] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  await download.saveAs(join(folder, name));
  return name;
}

async function audit(page: Page, name: string): Promise<void> {
  if (process.env.SHOTS) await page.screenshot({ path: join(process.env.SHOTS, `one-file-${name}.png`) });
  expect(await barriers(page)).toEqual([]);
}

test('a page with several files hides the passwords of each', async () => {
  const script = (password: string) =>
    `docker service create -d --name db -e DB_PASSWORD=${password} nginx\n`;
  expect(write('two.html', { 'one.sh': script('Tr0ub4dor1'), 'two.sh': script('Tr0ub4dor2') }).status).toBe(
    0,
  );
  const html = readFileSync(join(folder, 'two.html'), 'utf8');
  const own = await decompress(new RegExp(`id="${dataIds.own}">([^<]*)`).exec(html)?.[1] ?? '');
  expect(JSON.parse(own).scenarios).toMatchObject(
    Array(2).fill({ text: expect.stringContaining('DB_PASSWORD=') }),
  );
  expect(own + html).not.toContain('Tr0ub4dor');
});

describePage('the playground as one file', 'vite.web.config.ts', (open) => {
  const openFile = (name: string, options: BrowserContextOptions = {}, before?: () => void) =>
    open(pathToFileURL(join(folder, name)).href, { ...laptop, offline: true, ...options }, before);

  test(
    'plays a scenario, rewinds, runs a command, and saves a file that has the run and the course',
    inFullRun,
    async () => {
      expect(write('all.html')).toMatchObject({ status: 0, stderr: '' });
      expect(statSync(join(folder, 'all.html')).size).toBeLessThan(3_000_000);
      const page = await openFile('all.html');
      await onScreen(page, 'manager1:~$');
      // The worker starts another worker for an explanation.
      await page.locator('.task').first().click();
      await page.locator('.why li').first().waitFor();
      await button(page, t.scenarios.title).click();
      await page.getByRole('button', { name: / drain$/ }).click();
      await page.getByText(t.scenarios.howToStart).waitFor();
      const now = async () => Number(await page.getByRole('slider').getAttribute('aria-valuenow'));
      await page.getByRole('slider').press('End');
      await expect.poll(now).toBeGreaterThan(10);
      const end = await now();
      await mouse.dragTo(page, end / 2);
      await expect.poll(now).toBeLessThan(end * 0.75);
      await type(page, 'echo "sum $((40 + 2))"');
      await onScreen(page, 'sum 42');
      await button(page, t.save).click();
      const name = await downloadBy(page.getByRole('menuitem', { name: t.saveOneFile }), 'saved.html');
      await page.close();

      const saved = await openFile(name);
      // It opens at the moment that was saved, and a reload keeps later changes.
      await onScreen(saved, 'sum 42');
      await type(saved, 'echo "sum $((40 + 3))"');
      await onScreen(saved, 'sum 43');
      await saved.reload();
      await onScreen(saved, 'sum 43');
      await saved.getByRole('button', { name: t.keys }).click();
      await saved.getByText(t.licenses, { exact: true }).click();
      expect(await saved.locator('.licenses').textContent()).toMatch(/Apache License.*## preact/s);
      await saved.keyboard.press('Escape');
      await button(saved, t.lessons).click();
      const first = saved.locator('.course li').first();
      await first.waitFor();
      await button(saved, t.otherLanguage).click();
      await first.getByText(/\p{Script=Han}/u).waitFor();
    },
  );

  test("opens on a teacher's lesson, and keeps the progress or says that it cannot", inFullRun, async () => {
    expect(write('lesson.html', { 'lesson.md': lesson })).toMatchObject({ status: 0, stderr: '' });
    const finish = async (page: Page) => {
      await page.locator('button.typed').click();
      await page.locator('.lesson[data-phase="done"]').waitFor();
    };
    const page = await openFile('lesson.html');
    await finish(page);
    expect(await page.locator('.lesson').textContent()).toContain(markup);
    expect(await page.getByText(w.progressNotKept).count()).toBe(0);
    await page.reload();
    await page.locator('.lesson[data-phase="done"]').waitFor();
    expect(await page.evaluate(() => localStorage.getItem('swarmlab.lessons'))).toMatch(/"done": ?true/);
    await button(page, w.allLessons).first().click();
    expect(await page.locator('.course li').first().textContent()).toBe(`1 Title ${markup} ✓ ${w.finished}`);
    await page.close();

    const blocked = await openFile('lesson.html', {}, () => {
      Object.defineProperty(window, 'localStorage', {
        get() {
          throw new DOMException('blocked', 'SecurityError');
        },
      });
    });
    await finish(blocked);
    await blocked.getByText(w.progressNotKept).waitFor();
    await audit(blocked, 'progress');
    const exported = await downloadBy(button(blocked, w.exportProgress), 'progress.json');
    expect(readFileSync(join(folder, exported), 'utf8')).toMatch(/"done": ?true/);
  });

  test(
    "lists a teacher's lessons and scenarios first, and keeps the progress of each lesson apart",
    inFullRun,
    async () => {
      const named = (title: string, text: string) =>
        lesson.replace(/^# .*/, `# ${title}`).replace('a greeting', text);
      const files = {
        'a/week.md': named('Week', 'A'),
        'b/week.md': named('Week', 'B'),
        'c/en.md': named('Both', 'C'),
        'c/zh.md': named('双语', '丙'),
        'demo.sh': "lab say 'My own chapter'\nlab wait 1s\n",
      };
      expect(write('class.html', files)).toMatchObject({ status: 0, stderr: '' });
      const page = await openFile('class.html');
      const entries = page.locator('.course li button');
      const listed = async () => (await entries.allTextContents()).slice(0, 5).map((text) => text.trim());
      await entries.nth(5).waitFor();
      await audit(page, 'class');
      await entries.nth(1).click();
      await page.getByText('Print B.').waitFor();
      await page.locator('button.typed').click();
      await button(page, w.nextLesson).click();
      await page.getByText('Print C.').waitFor();
      await button(page, t.otherLanguage).click();
      await page.getByText('Print 丙.').waitFor();
      await button(page, 'EN').click();
      await button(page, w.allLessons).click();
      await entries.nth(5).waitFor();
      expect(await listed()).toEqual([
        '1 Week (a/week.md)',
        `2 Week (b/week.md) ✓ ${w.finished}`,
        '3 Both',
        '1 demo.sh',
        expect.stringMatching(/^1 /),
      ]);
      await button(page, t.scenarios.title).click();
      await page.locator('.scenario-list button').first().click();
      await button(page, t.loss({ what: 'swarm' })[2]).click();
      await button(page, t.scenarios.next).click();
      await page.locator('.chapter-text').getByText('My own chapter').waitFor();
    },
  );

  test('shows markup as text, hides passwords, and has a content security policy', async () => {
    const script = `lab say '${markup}'\ndocker service create -q --name db --label 'note=${markup}' -e DB_PASSWORD=Tr0ub4dor3x nginx\n`;
    expect(write('story.html', { 'story.sh': script })).toMatchObject({ status: 0, stderr: '' });
    const page = await openFile('story.html');
    await button(page, t.scenarios.next).click();
    await expect.poll(() => page.locator('.chapter-text').textContent()).toBe(markup);
    expect(await page.locator('img').count()).toBe(0);
    await button(page, t.scenarios.title).click();
    await page.locator('.scenario-list button').first().getByText('story.sh').waitFor();
    await page.keyboard.press('Escape');
    await button(page, t.save).click();
    const name = await downloadBy(page.getByRole('menuitem').first(), 'plan.json');
    const plan = readFileSync(join(folder, name), 'utf8');
    expect(plan).toContain('DB_PASSWORD=');
    expect(plan).not.toContain('Tr0ub4dor3x');
    expect(await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content')).toMatch(
      /^default-src 'none'; script-src 'sha256-\S+' blob: 'unsafe-eval'; worker-src blob: data:; connect-src 'none'; img-src data: blob:;/,
    );
  });

  test(
    'Share offers the file only on a local address, and puts a lesson from beside the page into it',
    inFullRun,
    async () => {
      const page = await open('', { ...laptop, ...phone });
      const address = page.url();
      await page.route('**/week1.md', (route) => route.fulfill({ body: lesson }));
      await page.locator('.task').first().waitFor();
      await page.goto(`${address}#lesson=week1.md`);
      await page.locator('button.typed').waitFor();
      await button(page, t.share).click();
      await page.getByText(t.localLink).waitFor();
      await audit(page, 'share');
      await page.route('**/one-file.json', (route) => route.fulfill({ body: '{' }), { times: 1 });
      await button(page, t.downloadOneFile).click();
      await page.getByText(t.oneFileFailed[0]).waitFor();
      await button(page, t.share).click();
      const name = await downloadBy(button(page, t.downloadOneFile), 'shared.html');
      await page.goto(address.replace('127.0.0.1', plainHost));
      await button(page, t.share).click();
      await page.getByText(t.linkShown).waitFor();
      expect(await page.getByText(t.localLink).count()).toBe(0);
      await page.close();
      await (await openFile(name)).getByText('Print a greeting.').waitFor();
    },
  );

  test.each(
    tierItems([
      ['empty.md', 'No title.', [], 1],
      ['cut.json', '{"swarmlab": "plan"', [], 1],
      ['broken.sh', 'if then (', [], 1],
      ['flags.md', lesson, ['--keep-going'], 2],
    ]),
  )('%s is refused in one line, and nothing is written', inBothTiers, (name, text, flags, status) => {
    const stderr = expect.stringMatching(new RegExp(`^${name}.*\n$`));
    const others = flags.length === 0 && { 'good.md': lesson, 'good.sh': 'lab wait 1s' };
    expect(write('refused.html', { ...others, [name]: text }, ...flags)).toMatchObject({ status, stderr });
    expect(existsSync(join(folder, 'refused.html'))).toBe(false);
  });
});
