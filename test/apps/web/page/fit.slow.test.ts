// Each lesson step, link and embedded page has its view in sight, on a laptop, on a phone and in a small frame.
// `SHOTS=folder` keeps screenshots.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { en, zh } from '../../../../src/apps/web/page/texts/lessons.ts';
import { type Language, plainText, whatIfsOf } from '../../../../src/tools/lessons/lesson.ts';
import type { ViewName } from '../../../../src/tools/lessons/views.ts';
import { isFullRun } from '../../../full-run.ts';
import { barriers, describePage } from './in-browser.ts';

const { SHOTS: shots } = process.env;

const sizes = {
  phone: { width: 390, height: 844 },
  frame: { width: 640, height: 480 },
  laptop: { width: 1366, height: 768 },
};

/** What a reader must see of each view. Each selector has to match. */
const essentials: Readonly<Record<ViewName, readonly string[]>> = {
  machines: ['.node'],
  raft: ['.ring .face', '.ring .who', '.in-flight .button'],
  log: ['.log .owner', '.log .in-focus', '.legend', '.log-note'],
  update: ['.states', '.lane'],
  // Until the first request it has no steps, and on a phone those may push the map out of sight.
  network: [],
};

const onLaptop: Readonly<Record<ViewName, readonly string[]>> = {
  machines: [],
  raft: ['.log .owner'],
  log: ['.ring .face'],
  update: ['.node'],
  network: ['.net-map'],
};

/** What a lesson's text names, and what the picture marks. */
const pointedAt = ['.is-named', '.log .conflict', '.verdict.counted', '.net-turn', '.net-step'];

/** The elements that are missing, or that the window or a scrolling box cuts off. */
function outOfSight(page: Page, required: readonly string[]): Promise<string[]> {
  return page.evaluate(
    async ({ required, pointedAt }) => {
      // The page measures in one frame, and fits in the next.
      for (let frames = 0; frames < 4; frames++) await new Promise(requestAnimationFrame);
      const all = (selector: string) => [...document.querySelectorAll(`#stage ${selector}`)];
      const isInside = (inner: DOMRect, outer: DOMRect) =>
        inner.height > 0 &&
        Math.min(inner.top - outer.top, inner.left - outer.left) > -1 &&
        Math.min(outer.bottom - inner.bottom, outer.right - inner.right) > -1;
      const isInSight = (element: Element) =>
        [element.closest('#stage'), element.closest('.log-box')]
          .flatMap((box) => box?.getBoundingClientRect() ?? [])
          .concat(new DOMRect(0, 0, innerWidth, innerHeight))
          .every((box) => isInside(element.getBoundingClientRect(), box));
      return [
        ...required.filter((selector) => all(selector).length === 0).map((selector) => `no ${selector}`),
        ...[...required, ...pointedAt].flatMap((selector) =>
          all(selector).flatMap((each) =>
            isInSight(each) ? [] : `${selector} ${each.textContent?.slice(0, 20)}`,
          ),
        ),
      ];
    },
    { required, pointedAt },
  );
}

/** Looks at the page in each size, and leaves it in that of a laptop. */
async function problemsOf(page: Page, name: string, view: ViewName): Promise<string[]> {
  const problems: string[] = [];
  for (const [device, size] of Object.entries(sizes)) {
    await page.setViewportSize(size);
    await page.locator(device === 'laptop' ? '.page' : '.phone').waitFor();
    const besides = device === 'laptop' ? onLaptop[view] : [];
    const found = await outOfSight(page, [...essentials[view], ...besides]);
    problems.push(...found.map((problem) => `${name}, ${device}: ${problem}`));
    if (shots !== undefined) await page.screenshot({ path: join(shots, `fit ${name} ${device}.png`) });
  }
  return problems;
}

type Tour = readonly [lesson: number, language: Language, steps: readonly number[] | 'all'];

const someTours: readonly Tour[] = [
  [15, 'en', [5]],
  [22, 'zh', [2]],
];

const allTours = course()
  .filter(({ isExercise }) => !isExercise)
  .map(({ number }): Tour => [number, 'en', 'all']);

describePage('fitted views', 'vite.web.config.ts', (open) => {
  const laptop = { viewport: sizes.laptop, reducedMotion: 'reduce' } as const;

  test.each(
    isFullRun ? [...allTours, ...[9, 13, 15, 22, 23, 24].map((n): Tour => [n, 'zh', 'all'])] : someTours,
  )(
    'lesson %i (%s) has in sight what its steps point at',
    async (number, language, steps) => {
      const w = { en, zh }[language];
      const folder = course().find(({ id }) => id === String(number))?.folder ?? '';
      const lesson = readLesson(join(folder, `${language}.md`));
      const sections = [
        ...lesson.steps.map((section, step) => ({ section, link: `step=${step + 1}`, step })),
        ...whatIfsOf(lesson).map(({ section, position: { step, whatIf = 0 } }) => ({
          section,
          link: `step=${step + 1}&what-if=${whatIf + 1}`,
          step: -1,
        })),
      ].filter(({ step }) => steps === 'all' || steps.includes(step + 1));
      const page = await open(`#lesson=${number}&${sections[0]?.link}`, { ...laptop, locale: language });
      const problems: string[] = [];
      for (const { section, link } of sections) {
        await page.evaluate((hash) => location.assign(hash), `#lesson=${number}&${link}`);
        await page.getByRole('heading', { level: 2, name: plainText(section.title), exact: true }).waitFor();
        await page.locator('.lesson:not([data-phase="preparing"])').waitFor();
        const name = `${number} ${language} ${link}`;
        // Until an update has started, its view shows the machines.
        const isEmpty = section.view === 'update' && (await page.locator('.update-view').count()) === 0;
        if (isFullRun)
          problems.push(...(await problemsOf(page, `${name} start`, isEmpty ? 'machines' : section.view)));
        await page.locator('.lesson .buttons [aria-haspopup]').click();
        await page.getByRole('menuitem', { name: w.solve }).click();
        await page.locator('.lesson[data-phase="done"]').waitFor();
        const isStill = isEmpty && (await page.locator('.update-view').count()) === 0;
        problems.push(...(await problemsOf(page, `${name} end`, isStill ? 'machines' : section.view)));
      }
      expect(problems).toEqual([]);
    },
    300_000,
  );

  test('a link from the Raft view opens it, also in a frame without words', async () => {
    const page = await open('', laptop);
    for (const name of [t.pause, t.raft, t.wholeStage, t.share])
      await page.getByRole('button', { name, exact: true }).click();
    await page.getByText(t.linkCopied).waitFor();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    const framed = await open(link.replace('?', '?hide=words&'), { ...laptop, viewport: sizes.frame });
    await framed.locator('.raft-stage').waitFor();
    expect(await framed.locator('.bar button').allTextContents()).toEqual([t.picture, t.terminal]);
    expect(await problemsOf(framed, 'link', 'raft')).toEqual([]);
    const columns = await framed.locator('.log-box').evaluate((box) => {
      const [owner, entry] = box.querySelectorAll('thead th');
      return (box.clientWidth - (owner?.clientWidth ?? 0)) / (entry?.clientWidth ?? 0);
    });
    expect(columns).toBeGreaterThan(8);
  });

  test('a frame without words shows the view of a lesson, and not its text', async () => {
    const page = await open('?hide=words,terminal#lesson=22&step=3', { ...laptop, viewport: sizes.frame });
    await page.locator('.log .conflict').first().waitFor();
    expect(await outOfSight(page, essentials.log)).toEqual([]);
    expect(await page.locator('.lesson, .bar').count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
  });

  test('a failed update leaves the tasks in sight, and the menu offers a rollback and a late crash', async () => {
    const page = await open('', laptop);
    await page.getByRole('button', { name: /^Speed/ }).click();
    await page.getByRole('menuitem', { name: /^10×/ }).click();
    await page.locator('.svc').click();
    await page.getByRole('menuitem', { name: t.actions.lateCrash }).waitFor();
    await page.getByRole('menuitem', { name: t.actions.automaticRollback }).click();
    await page
      .locator('.svc .update')
      .getByText(t.updateStates.rollback_completed, { exact: true })
      .waitFor();
    await page.getByRole('button', { name: t.pause, exact: true }).click();
    await page.locator('.svc').click();
    await page.getByRole('menuitem', { name: t.actions.showUpdate }).click();
    expect(await problemsOf(page, 'rollback', 'update')).toEqual([]);
    expect(await barriers(page)).toEqual([]);
  });
});
