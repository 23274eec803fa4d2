// At the end of each lesson step, its subject is drawn, in sight, and in the state that its goal and its answer name.
// `SHOTS=folder` keeps screenshots.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { lessonTexts as en } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { lessonTexts as zh } from '../../../../src/apps/web/page/texts/zh/lessons.ts';
import { subjectLine } from '../../../../src/lab/observe/view-model/subject.ts';
import {
  type Language,
  type Lesson,
  plainText,
  questionOf,
  type Section,
  whatIfsOf,
} from '../../../../src/tools/lessons/lesson.ts';
import { variantOf } from '../../../../src/tools/lessons/variant.ts';
import type { Watched } from '../../../../src/tools/stack-check/grid/replay.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { barriers, describePage } from './in-browser.ts';
import { damagedTexts, outOfSight, resize, sizes, smallTexts } from './in-sight.ts';
import { answers, type Claim, drawingOf, goalClaims } from './subject-claims.ts';

const { SHOTS: shots } = process.env;
const laptop = { viewport: sizes.laptop, reducedMotion: 'reduce' } as const;

/** `name` is such as `3:2` for a step, and `3:2:1` for its first what-if branch. */
interface Stop {
  readonly name: string;
  readonly link: string;
  readonly section: Section;
  readonly isWhatIf: boolean;
}

function lessonOf(id: string, language: Language): Lesson {
  const folder = course().find((each) => each.id === id)?.folder ?? '';
  return variantOf(readLesson(join(folder, `${language}.md`)), '1');
}

function stopsOf(id: string, lesson: Lesson): Stop[] {
  return [
    ...lesson.steps.map((section, step) => ({ section, position: [step + 1] })),
    ...whatIfsOf(lesson).map(({ section, position: { step, whatIf = 0 } }) => ({
      section,
      position: [step + 1, whatIf + 1],
    })),
  ].map(({ section, position: [step, whatIf] }) => ({
    section,
    isWhatIf: whatIf !== undefined,
    name: [id, step, whatIf].filter(Boolean).join(':'),
    link: `#lesson=${id}&step=${step}${whatIf ? `&what-if=${whatIf}` : ''}`,
  }));
}

/** A link replays the lesson from its start, so a step is reached from the one before it if that is open. */
async function play(page: Page, { link, section }: Stop, isNext: boolean, language: Language): Promise<void> {
  if (isNext) await page.locator('.lesson .main').click();
  else await page.evaluate((hash) => location.assign(hash), link);
  await page.getByRole('heading', { level: 2, name: plainText(section.title), exact: true }).waitFor();
  await page.locator('.lesson[data-phase="working"] .buttons [aria-haspopup]').click();
  await page.getByRole('menuitem', { name: { en, zh }[language].solve }).click();
  await page.locator('.lesson[data-phase="done"]').waitFor();
}

async function falseClaims(page: Page, claims: readonly Claim[]): Promise<string[]> {
  const problems: string[] = [];
  for (const [selector, count] of claims) {
    const found = await page.locator('.scene').locator(selector).count();
    if (found !== count) problems.push(`${selector}: ${found}, not ${count}`);
  }
  return problems;
}

async function problemsAt(page: Page, { name, section }: Stop, language: Language): Promise<string[]> {
  const [subject] = section.subjects;
  if (subject === undefined) return ['no subject'];
  const line = subjectLine(subject);
  const required = [
    // The newest entry gives way to that of the learner's command.
    `#stage:is([data-subject="${line}"], [data-subject^="${line} #"]) h1[data-caption]:not(:empty)`,
    drawingOf(subject),
    ...(questionOf(section) ? ['.lesson .grade', '.lesson .reason > :first-child'] : []),
  ];
  const problems: string[] = [];
  // A change of the layout is slow, so the present one comes first.
  const devices = ['laptop', 'phone'] as const;
  const isPhone = page.viewportSize()?.width === sizes.phone.width;
  for (const device of isPhone ? devices.toReversed() : devices) {
    await resize(page, device);
    const hidden = await outOfSight(page, required, [
      '.scene',
      '.scene :is(.node, .task, .file, .ring .who)',
    ]);
    const small = await smallTexts(page, '.scene', 11);
    problems.push(...[...hidden, ...small].map((problem) => `${device}: ${problem}`));
    if (shots !== undefined)
      await page.screenshot({ path: join(shots, `${name.replaceAll(':', '-')}-${language}-${device}.png`) });
  }
  if (language === 'zh') return problems;
  return [...problems, ...(await falseClaims(page, [...goalClaims(section), ...(answers[name] ?? [])]))];
}

type Tour = readonly [lesson: string, language: Language, steps: readonly number[] | 'all'];

const tours: readonly Tour[] = [
  ['14', 'en', [1]],
  ['22', 'zh', [3]],
  ...course().map(({ id }): Tour => [id, 'en', 'all']),
  ...['1', '9', '23', '24'].map((id): Tour => [id, 'zh', 'all']),
];

test('every step of the course has a subject, and every question the claims of its answer', () => {
  const stops = course().flatMap(({ id }) => stopsOf(id, lessonOf(id, 'en')));
  expect(stops.filter(({ section }) => section.subjects.length === 0).map(({ name }) => name)).toEqual([]);
  expect(stops.filter(({ section }) => questionOf(section)).map(({ name }) => name)).toEqual(
    Object.keys(answers),
  );
});

describePage('subjects', 'vite.web.config.ts', (open, folder) => {
  test.each(['13:6', '18:6', '24:5'])(
    'step %s has no damaged text on a small phone',
    inFullRun,
    async (name) => {
      const [id = ''] = name.split(':');
      const stop = stopsOf(id, lessonOf(id, 'zh')).find((each) => each.name === name);
      if (stop === undefined) throw new Error(`the course has no step ${name}`);
      const page = await open(stop.link, { ...laptop, viewport: { width: 390, height: 720 }, locale: 'zh' });
      await play(page, stop, false, 'zh');
      expect([await outOfSight(page, ['.scene']), await damagedTexts(page, '#stage, .lesson')]).toEqual([
        [],
        [],
      ]);
    },
  );

  test.each(tierItems(tours))(
    'lesson %s (%s) shows the subject of each step',
    inBothTiers,
    async (id, language, steps) => {
      const stops = stopsOf(id, lessonOf(id, language)).filter(
        (_, i) => steps === 'all' || steps.includes(i + 1),
      );
      const page = await open(stops[0]?.link ?? '', { ...laptop, locale: language });
      const problems: string[] = [];
      for (const [i, stop] of stops.entries()) {
        await play(page, stop, steps === 'all' && i > 0 && !stop.isWhatIf, language);
        const found = await problemsAt(page, stop, language);
        problems.push(...found.map((problem) => `${stop.name} ${problem}`));
      }
      expect(problems).toEqual([]);
    },
  );

  test('a finding in a large swarm is shown on the machines that it concerns most', inFullRun, async () => {
    const page = await open('', laptop);
    const plan = {
      swarmlab: 'plan',
      cluster: { managers: 1, workers: 13 },
      lines: [
        { at: '0s', type: 'docker service create -d --name agent --mode global nginx' },
        { at: '0s', type: 'docker service create -d --name other nginx' },
        { at: '10s', type: 'lab crash worker13' },
      ],
      until: '11s',
    };
    // As `swarmlab check --play` serves it.
    const watched: Watched = { service: 'agent', route: [], about: 'tasks' };
    const start = `data-open="plan.json" data-paused data-watched="${encodeURIComponent(JSON.stringify(watched))}"`;
    const html = readFileSync(join(folder, 'index.html'), 'utf8').replace('id="page"', `id="page" ${start}`);
    await page.route('**/', (route) => route.fulfill({ contentType: 'text/html', body: html }));
    await page.route('**/plan.json', (route) => route.fulfill({ json: plan }));
    await page.reload();
    await page.locator('#stage[data-subject="service agent"] .node.off[data-machine="worker13"]').waitFor();
    expect(await outOfSight(page, ['.scene .node'])).toEqual([]);
    expect(await page.locator('.task').count()).toBe(7);
    expect(await page.locator('.hosts > p').textContent()).toBe(t.otherMachines(7));
  });

  test(
    'a scene fills the stage, and leaves out other services until they are asked for',
    inFullRun,
    async () => {
      const page = await open('#lesson=4&step=4', laptop);
      await page.locator('.has-subject .node').first().waitFor();
      expect(await outOfSight(page, ['.scene .node'])).toEqual([]);
      const [first, last] = [
        await page.locator('.node').first().boundingBox(),
        await page.locator('.node').last().boundingBox(),
      ];
      expect((last?.x ?? 0) + (last?.width ?? 0) - (first?.x ?? 0)).toBeGreaterThan(800);
      expect(await page.locator('.task').count()).toBe(0);
      expect(await barriers(page)).toEqual([]);
      await page.getByRole('button', { name: t.showAll }).click();
      await page.locator('.task[data-slot="web.1"]').waitFor();
      await page.getByRole('button', { name: t.showLess }).click();
      await page.locator('.task').first().waitFor({ state: 'detached' });
    },
  );
});
