// Lessons in the built playground. The tests follow the parsed lessons, so they do not depend on their wording.
// `SHOTS=folder` keeps screenshots.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { assert, expect, test } from 'vitest';
import { course } from '../../../../src/apps/cli/learn/lesson-files.ts';
import { lessonTexts as en } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { lessonTexts as zh } from '../../../../src/apps/web/page/texts/zh/lessons.ts';
import {
  type CommandBlock,
  commandBlocks,
  type Language,
  type Lesson,
  plainText,
  questionOf,
  type Section,
  whatIfsOf,
} from '../../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../../src/tools/lessons/parse.ts';
import { inBothTiers, inFullRun, tierItems } from '../../../support/tiers.ts';
import { exerciseText, fence, lessonText } from '../../../tools/lessons/lessons.ts';
import { barriers, describePage, onScreen } from './in-browser.ts';
import { outOfSight } from './in-sight.ts';
import { keyboard, mouse, thumb, type Visitor } from './visitor.ts';

const { SHOTS: shots } = process.env;
/** With reduced motion a lesson skips its waits. */
const laptop: BrowserContextOptions = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' };

function lessonOf(number: number, language: Language = 'en'): Lesson {
  const folder = readdirSync('docs/lessons').find((name) => Number.parseInt(name, 10) === number);
  const file = `docs/lessons/${folder}/${language}.md`;
  return parseLesson(file, readFileSync(file, 'utf8'));
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const inPhase = (page: Page, phase: string) => page.locator(`.lesson[data-phase="${phase}"]`).waitFor();

async function atSection(page: Page, section: Section | undefined): Promise<void> {
  await page.getByRole('heading', { level: 2, name: plainText(section?.title ?? []), exact: true }).waitFor();
  await page.locator('.lesson:not([data-phase="preparing"])').waitFor();
}

async function audit(page: Page, name: string): Promise<void> {
  if (shots !== undefined) await page.screenshot({ path: join(shots, `lesson ${name}.png`) });
  expect(await barriers(page)).toEqual([]);
}

/** Plays a step with the suggested commands, and picks the first choice of its question. */
async function play(page: Page, visitor: Visitor, section: Section): Promise<void> {
  const w = visitor.texts === t ? en : zh;
  const blocks = commandBlocks(section.before);
  await atSection(page, section);
  if (questionOf(section) !== undefined) await visitor.press(page.locator('.choices button').first());
  for (const { commands, hidden } of blocks) {
    if (hidden) {
      await button(page, w.skipTask).waitFor();
      expect(await page.locator('.goal li').count()).toBe(section.until.length);
      await visitor.press(button(page, w.more));
      await visitor.press(page.getByRole('menuitem', { name: w.showSolution }));
    }
    const block = page.locator('button.typed').filter({ hasText: commands[0]?.text ?? '' });
    await block.waitFor();
    await visitor.press(visitor === mouse ? block : button(page, w.runCommands(commands.length)));
  }
  if (blocks.length === 0 && section.until.length > 0) await visitor.press(button(page, w.wait));
  await inPhase(page, 'done');
  // Events are listed as the evidence, without their command.
  const isListed = ({ commands }: CommandBlock) =>
    /^lab (?:explain|why-not|story)/.test(commands[0]?.text ?? '');
  const expected = [...blocks, ...commandBlocks(section.after).filter((each) => !isListed(each))].filter(
    (each) => each.expected.length > 0,
  );
  expect(await page.locator('.commands:has(.expected)').count()).toBe(expected.length);
}

async function chooseMore(page: Page, choice: string): Promise<void> {
  await button(page, en.more).click();
  await page.getByRole('menuitem', { name: choice }).click();
}

async function openFile(page: Page, name: string, text: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, t.open).click()]);
  await chooser.setFiles({ name, mimeType: 'text/markdown', buffer: Buffer.from(text) });
}

async function typeLine(page: Page, visitor: Visitor, line: string): Promise<void> {
  await visitor.turnTo(page, 'terminal');
  await visitor.typeAt(page);
  await page.keyboard.type(`${line}\n`);
}

/** Looks at the lesson on two small phones. Its text needs six lines, and the picture room for a caption and a row of cards. */
async function expectReadable(page: Page, name: string, newest: string): Promise<void> {
  for (const viewport of smallPhones) {
    await page.setViewportSize(viewport);
    const where = `${name} at ${viewport.width} x ${viewport.height}`;
    expect
      .soft(await outOfSight(page, [newest, '.lesson .buttons button', '.bar button', '#stage']), where)
      .toEqual([]);
    const lines = await page.locator('.lesson .text').evaluate((text) => {
      const { lineHeight, paddingTop } = getComputedStyle(text);
      return (text.clientHeight - Number.parseFloat(paddingTop)) / Number.parseFloat(lineHeight);
    });
    expect.soft(lines, where).toBeGreaterThanOrEqual(6);
    expect.soft((await page.locator('#stage').boundingBox())?.height, where).toBeGreaterThan(120);
    if (shots !== undefined) await page.screenshot({ path: join(shots, `lesson ${where}.png`) });
  }
}

const smallPhones = [
  { width: 375, height: 629 },
  { width: 320, height: 550 },
];

const hostile = `# <img src=x onerror="window.hacked=1"> Title

<script>window.hacked = 1</script>

<iframe src="https://example.org/"></iframe>

![picture](https://example.org/a.png) [script](javascript:window.hacked=1) [entity](java&#115;cript:window.hacked=1)
[data](data:text/html,x) [host](//example.org/) [path](/elsewhere) [docs](https://example.org/docs)

## <b onmouseover="window.hacked=1">Step</b>

\`\`\`sh
echo '<img src=x onerror="window.hacked=1">'
\`\`\`
\`\`\`text
<img src=x
\`\`\`
`;

const shortLesson = lessonText(
  '- [ ] 一个。 `lab expect tasks web 1`\n- [ ] 两个。 `lab expect tasks web 2`\n',
  fence('sh', 'docker service scale -d web=2'),
  fence('text', 'web scaled to 2'),
  fence('sh until', 'lab expect tasks web 2'),
  fence('sh', 'lab explain web.2'),
  '## 任务',
  fence('sh solution', 'touch a'),
  fence('sh until', 'test -f a'),
).replace('Introduction.', '这是一段中文的简介。');

type Play = readonly [lesson: number, how: string, visitor: Visitor];

const lessons = course().filter(({ isExercise }) => !isExercise);
const plays: readonly Play[] = [
  [1, 'on a phone, in Chinese', thumb],
  ...[1, 10, 20].map((number): Play => [number, 'by keyboard alone', keyboard]),
  ...lessons.map(({ number }): Play => [number, 'by mouse', mouse]),
];

describePage('lessons', 'vite.web.config.ts', (open) => {
  test('a short lesson on a phone, in Chinese, grades its question and ends with its task', async () => {
    const [asking, task] = parseLesson('a.md', shortLesson).steps;
    assert(asking !== undefined && task !== undefined);
    const page = await open('', { ...laptop, ...thumb.options });
    await page.route('**/a.md', (route) => route.fulfill({ body: shortLesson }));
    await page.evaluate(() => location.assign('#lesson=a.md'));
    await play(page, thumb, asking);
    await page.getByText(zh.incorrect).waitFor();
    await page.locator('.evidence').waitFor();
    await page.getByRole('textbox', { name: '终端输入', includeHidden: true }).waitFor({ state: 'attached' });
    await audit(page, 'question');
    await thumb.press(button(page, zh.nextStep));
    await play(page, thumb, task);
    await page.getByText(zh.takeaway, { exact: true }).waitFor();
    await thumb.press(button(page, zh.allLessons).first());
    await page.locator('.course li').getByText(lessonOf(1, 'zh').title).waitFor();
  });

  test.each(
    tierItems<readonly [lesson: number, step: number, language: Language]>([
      [14, 1, 'en'],
      [14, 1, 'zh'],
      [1, 3, 'en'],
      [1, 3, 'zh'],
    ]),
  )(
    'lesson %i, step %i (%s) has six lines of text on a small phone',
    inBothTiers,
    async (number, step, language) => {
      const [w, name] = [{ en, zh }[language], `${number} ${language}`];
      const page = await open(`#lesson=${number}&step=${step}`, {
        ...laptop,
        ...thumb.options,
        viewport: { width: 320, height: 550 },
        locale: language,
      });
      await page.locator('.choices button').first().tap();
      await page.locator('.choices [aria-pressed="true"]').waitFor();
      await expectReadable(page, `${name}, prediction`, '.lesson .heading');
      await button(page, w.hint).tap();
      await page.locator('.box.hint').waitFor();
      await expectReadable(page, `${name}, hint`, '.box.hint > b');
      await page.locator('.lesson .main').tap();
      await inPhase(page, 'done');
      await expectReadable(page, `${name}, result`, '.grade > b');
      // The hidden terminal has got no output, and opens at the end of all of it.
      await page.locator('.bar button').nth(1).tap();
      await page.locator('.xterm-rows', { hasText: /\S.{40}manager1:~\$\s*$/ }).waitFor();
    },
  );

  test('on a phone, what is missing is in sight after a hint and a command', inFullRun, async () => {
    const page = await open('#lesson=1&step=2', {
      ...laptop,
      ...thumb.options,
      viewport: { width: 390, height: 720 },
    });
    await button(page, zh.hint).tap();
    await page.locator('.box.hint').waitFor();
    await typeLine(page, thumb, 'docker service create -d --name web nginx');
    await thumb.turnTo(page, 'lessons');
    await page.locator('.unmet').waitFor();
    // The feedback is there before the panel opens, as it is for a learner who reads the command's output first.
    await thumb.turnTo(page, 'terminal');
    await thumb.turnTo(page, 'lessons');
    expect(await outOfSight(page, ['.unmet > b', '.unmet dd:first-of-type'])).toEqual([]);
  });

  test.each(plays)('lesson %i %s', inFullRun, async (number, how, visitor) => {
    const w = visitor.texts === t ? en : zh;
    const lesson = lessonOf(number, w === en ? 'en' : 'zh');
    const colorScheme = visitor === keyboard ? 'dark' : 'light';
    const page = await open('', { ...laptop, colorScheme, ...visitor.options });
    const entry = page.locator('.course li').filter({ hasText: lesson.title }).getByRole('button');
    if (number === 1) {
      await visitor.turnTo(page, 'story');
      await visitor.press(button(page, visitor.texts.startFirstLesson));
    } else {
      await visitor.press(button(page, t.lessons));
      await visitor.press(entry);
    }
    for (const [i, step] of lesson.steps.entries()) {
      if (i > 0) await visitor.press(button(page, w.nextStep));
      await play(page, visitor, step);
      if (questionOf(step) === undefined) continue;
      const isRight = (await page.locator('.choices .right').getAttribute('aria-pressed')) === 'true';
      await page.getByText(isRight ? w.correct : w.incorrect).waitFor();
      // Without a goal, the output of the step's own command is the answer.
      if (step.until.length > 0) await page.locator('.evidence').waitFor();
      await audit(page, `${number} ${how}`);
    }
    await page.getByText(w.takeaway, { exact: true }).waitFor();
    await visitor.press(button(page, w.allLessons).first());
    expect(await entry.textContent()).toContain(w.finished);
  });

  test(
    'a link opens a step, which survives other commands, another language, a restart and a reload',
    inFullRun,
    async () => {
      const [lesson, translation] = [lessonOf(1), lessonOf(1, 'zh')];
      const [, step, asking] = lesson.steps;
      const page = await open('#lesson=1&step=2', laptop);
      await atSection(page, step);
      const type = async (line: string) => {
        await page.getByRole('textbox', { name: /^(?:Terminal input|终端输入)$/ }).focus();
        await page.keyboard.type(`${line}\n`);
      };

      await type('docker service create -d --name web nginx');
      await page.locator('.unmet').getByText('web has 2 running tasks.').waitFor();
      // Selected text gets a style attribute, which the content security policy has to allow.
      await page.locator('.screen').click({ clickCount: 3, position: { x: 60, y: 10 } });
      await button(page, en.hint).click();
      await audit(page, 'not done');
      await button(page, t.otherLanguage).click();
      await atSection(page, translation.steps[1]);
      await page.locator('.hint').getByText(zh.hint).waitFor();
      await page.locator('.unmet').getByText('管理节点记录了').waitFor();
      await type('docker service scale -d web=2');
      await inPhase(page, 'done');
      await page.locator('.scene .task').first().waitFor();
      await button(page, 'EN').click();

      await chooseMore(page, en.restart);
      await inPhase(page, 'working');
      await page.locator('.svc').waitFor({ state: 'detached' });
      await chooseMore(page, en.solve);
      await button(page, en.nextStep).click();
      await atSection(page, asking);
      await button(page, en.choose).click();
      for (const choice of await page.locator('.choices button').all()) {
        await choice.click();
        await choice.and(page.locator('[aria-pressed="true"]')).waitFor();
      }
      await chooseMore(page, en.copyLink);
      await page.getByText(t.lessonLinkCopied).waitFor();
      expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/#lesson=1&step=3$/);
      await page.reload();
      await atSection(page, asking);
      await button(page, en.allLessons).click();
      await page.getByRole('button', { name: en.atStep(3) }).waitFor();
      await audit(page, 'list');
    },
  );

  test.each([thumb, mouse])(
    'an exercise covers the diagram until it is repaired, and can be repeated (%#)',
    inFullRun,
    async (visitor) => {
      const w = visitor.texts === t ? en : zh;
      const page = await open('#lesson=e1&seed=2', { ...laptop, ...visitor.options });
      await visitor.press(button(page, w.checkRepair));
      await page.getByText(w.notRepaired).waitFor();
      await visitor.press(button(page, w.hint));
      await page.locator('.box.hint').waitFor();
      expect(await page.locator('body').textContent()).not.toMatch(/sdd|disk=|no suitable node/);
      await audit(page, `exercise ${visitor.texts.language}`);
      await typeLine(page, visitor, 'docker service update -d --constraint-rm node.labels.disk==ssd shop');
      await inPhase(page, 'done');
      await page.locator('.trade-off').getByText('node.labels.disk==ssd').waitFor();
      await page.locator('.solution').getByText('disk=ssd worker1').waitFor();
      await page.locator('.node').first().waitFor();
      await audit(page, `exercise repaired ${visitor.texts.language}`);
      await visitor.press(button(page, w.anotherVariant));
      await page.waitForURL(/seed=3$/);
      expect(await page.locator('.node').count()).toBe(0);
    },
  );

  test("a teacher's lesson survives a reload, and has a link", inFullRun, async () => {
    const page = await open('', laptop);
    await openFile(page, 'outage.md', exerciseText);
    await page.waitForURL(/#lesson=text&.*data=/);
    await page.reload();
    await button(page, en.checkRepair).waitFor();
    await button(page, t.share).click();
    await page.getByText(t.lessonLinkCopied).waitFor();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(page.url());

    await page.route('**/week1/a.md', (route) =>
      route.fulfill({ body: exerciseText.replace('## Repair', '## Hosted') }),
    );
    await page.evaluate(() => location.assign('#lesson=week1/a.md'));
    await page.getByRole('heading', { name: 'Hosted' }).waitFor();
    await page.waitForURL(/#lesson=week1\/a.md&step=1&seed=1$/);
    await page.evaluate(() => location.assign('#lesson=text&data=cut'));
    await page.getByText(en.damagedLink).waitFor();
  });

  test(
    'the final test does not grade another experiment, and ends with a score that can be exported',
    inFullRun,
    async () => {
      const page = await open('#lesson=test', laptop, () => {
        const items = [
          { name: '01-first-service', seed: '1', result: { isPassed: false, lessons: [1] } },
          { name: '15-rollback', seed: '1' },
        ];
        localStorage['swarmlab.lessons'] ??= JSON.stringify({ version: 1, tests: [{ seed: '1', items }] });
      });
      await page.locator('.choices button').first().click();
      await typeLine(
        page,
        mouse,
        'docker service update -d --update-failure-action rollback --image app:2 app',
      );
      await inPhase(page, 'differs');
      expect(await page.locator('.differs li').textContent()).toContain('--update-failure-action rollback');
      expect(await page.locator('.choices .right, .choices .wrong').count()).toBe(0);
      await audit(page, 'differs');
      await button(page, en.correctExperiment).waitFor();
      await button(page, en.repeatExperiment).click();
      await inPhase(page, 'working');
      await page.locator('button.typed').click();
      await inPhase(page, 'done');
      await page.reload();
      await button(page, en.showScore).click();
      await page.getByText(en.score(1, 2)).waitFor();
      await page
        .locator('.final-test')
        .getByRole('button', { name: lessonOf(1).title })
        .waitFor();
      await audit(page, 'score');
      const [file] = await Promise.all([
        page.waitForEvent('download'),
        button(page, en.exportProgress).click(),
      ]);
      const { tests } = JSON.parse(readFileSync(await file.path(), 'utf8'));
      expect(tests[0].score).toEqual({ points: 1, of: 2, repeat: [1] });
    },
  );

  test('the final test keeps its rules across restarts, links and tabs', inFullRun, async () => {
    const page = await open('#lesson=test', laptop, () => {
      const items = [
        { name: '01-first-service', seed: '1' },
        { name: 'e01-shop-is-down', seed: '2' },
      ];
      localStorage['swarmlab.lessons'] ??= JSON.stringify({ version: 1, tests: [{ seed: '1', items }] });
    });
    const other = await page.context().newPage();
    await other.goto(page.url().replace(/#.*/, '#lesson='));
    const chosen = page.locator('.choices button').nth(2).and(page.locator('[aria-pressed="true"]'));
    await page.getByText(en.predictFirst).waitFor();
    expect(await page.locator('button.typed').count()).toBe(0);
    await audit(page, 'test question');
    await page.locator('.choices button').nth(2).click();
    await chosen.waitFor();
    await chooseMore(page, en.restart);
    await chosen.and(page.locator('[aria-disabled="true"]')).waitFor();
    await page.locator('button.typed').click();
    await page.getByText(en.noPoint).waitFor();
    await button(other, en.continueTest('1', 1, 2)).waitFor();

    await page.evaluate(() => location.assign('#lesson=test&seed=7'));
    await page.getByText(en.predictFirst).waitFor();
    const [file] = await Promise.all([
      other.waitForEvent('download'),
      button(other, en.exportProgress).click(),
    ]);
    const { tests } = JSON.parse(readFileSync(await file.path(), 'utf8'));
    expect(tests).toMatchObject([{ seed: '1', items: [{ answer: 2, result: { isPassed: false } }, {}] }]);
    await other.close();
    await button(page, en.allLessons).click();
    await button(page, en.continueTest('1', 1, 2)).click();
    await button(page, en.hint).click();
    await button(page, en.allLessons).click();
    await button(page, en.continueTest('7', 0, 10)).waitFor({ state: 'detached' });
    await button(page, en.continueTest('1', 1, 2)).click();
    for (const shown of [0, 1]) {
      await page.locator('.box.hint').nth(shown).waitFor();
      await button(page, en.hint).click();
    }
    await button(page, en.lastHintInTest).click();
    await page.getByText(en.noPoint).waitFor();
    await audit(page, 'no point');
    await button(page, en.showScore).click();
    await page.getByText(en.score(0, 2)).waitFor();
  });

  test('an exercise of the final test keeps its commands when the page is closed', inFullRun, async () => {
    const page = await open('#lesson=test', laptop, () => {
      const tests = [{ seed: '1', items: [{ name: 'e01-shop-is-down', seed: '2' }] }];
      localStorage['swarmlab.lessons'] ??= JSON.stringify({ version: 1, tests });
    });
    await inPhase(page, 'working');
    await typeLine(page, mouse, 'touch notes');
    await page.getByText(en.notRepaired).waitFor();
    const [url, next] = [page.url(), await page.context().newPage()];
    await page.close();
    await next.goto(url);
    await next.getByText(en.notRepaired).waitFor();
    await next.getByText('touch notes').first().waitFor();
  });

  test(
    'a repair survives a reload and is not discarded by a link, and Back leads to the list',
    inFullRun,
    async () => {
      const page = await open('#lesson=', laptop);
      await page.locator('.course ol').nth(1).getByRole('button').first().click();
      await button(page, en.hint).dblclick();
      await typeLine(page, mouse, 'touch notes');
      await page.getByText(en.notRepaired).waitFor();
      expect(await page.locator('.box.hint').count()).toBe(1);
      await page.evaluate(() => location.assign('#lesson=1'));
      await button(page, t.cancel).click();
      await page.waitForURL(/#lesson=e1&/);
      await typeLine(page, mouse, 'docker service update -d --constraint-rm node.labels.disk==ssd shop');
      await inPhase(page, 'done');
      const state = () =>
        page.evaluate(() => [
          document.querySelector('.lesson .text')?.textContent,
          localStorage['swarmlab.lessons'],
        ]);
      const before = await state();
      await page.reload();
      await inPhase(page, 'done');
      expect(await state()).toEqual(before);
      await page.evaluate(() => history.go(-2));
      await page.locator('.course').waitFor();
    },
  );

  test('a double click on "Next step" runs nothing, and Back leaves a lesson', inFullRun, async () => {
    const page = await open('', laptop);
    await button(page, t.startFirstLesson).click();
    await page.locator('button.typed').click();
    await inPhase(page, 'done');
    const box = await button(page, en.nextStep).boundingBox();
    await page.mouse.move((box?.x ?? 0) + 10, (box?.y ?? 0) + 10);
    for (const clickCount of [1, 2]) {
      await page.mouse.down({ clickCount });
      await page.mouse.up({ clickCount });
      await atSection(page, lessonOf(1).steps[1]);
    }
    await button(page, en.hint).click();
    await page.locator('.box.hint').waitFor();
    expect(await page.locator('button.typed').count()).toBe(1);
    await page.goBack();
    await page.getByRole('button', { name: en.atStep(2) }).waitFor();
    await page.goForward();
    await atSection(page, lessonOf(1).steps[1]);
  });

  test("a teacher's file that is opened again continues at its step", inFullRun, async () => {
    const page = await open('', laptop);
    const text = readFileSync('docs/lessons/01-first-service/en.md', 'utf8');
    await openFile(page, 'mine.md', text);
    await button(page, en.goToStep(3)).click();
    await atSection(page, lessonOf(1).steps[2]);
    await button(page, en.allLessons).click();
    await page.locator('.course').waitFor();
    await openFile(page, 'mine.md', text);
    await atSection(page, lessonOf(1).steps[2]);
  });

  test('the terminal takes text from an input method, once', async () => {
    const page = await open('#lesson=1', laptop);
    await inPhase(page, 'working');
    await mouse.typeAt(page);
    const method = await page.context().newCDPSession(page);
    const withKey = async (edit: () => Promise<unknown>) => {
      const key = { key: 'Process', windowsVirtualKeyCode: 229 };
      await method.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', ...key });
      await edit();
      await method.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key });
    };
    await page.keyboard.insertText('echo ');
    await page.keyboard.type('aB ');
    await withKey(() => page.keyboard.insertText('，x'));
    await withKey(() => page.evaluate(() => document.execCommand('delete')));
    await page.keyboard.type('z');
    await page.keyboard.press('ArrowLeft');
    await withKey(() =>
      method.send('Input.imeSetComposition', { text: 'jiqun', selectionStart: 5, selectionEnd: 5 }),
    );
    await withKey(() => page.keyboard.insertText('集群'));
    await onScreen(page, '集群z');
    await page.keyboard.press('End');
    await page.keyboard.insertText(' $((6 * 7))');
    await page.evaluate(() => document.execCommand('insertLineBreak'));
    await onScreen(page, ' 42');
    expect(await page.locator('.xterm-rows > div', { hasText: ' 42' }).textContent()).toBe('aB ，集群z 42');
  });

  test('the arrow keys move through a lesson, but not while the learner types', inFullRun, async () => {
    const page = await open('#lesson=1&step=2', laptop);
    const [, second, asking] = lessonOf(1).steps;
    const press = (key: string) => page.keyboard.press(key);
    await atSection(page, second);
    await press('ArrowRight');
    await inPhase(page, 'done');
    await page.getByRole('textbox', { name: 'Terminal input' }).focus();
    await page.keyboard.type('ech');
    await press('ArrowLeft');
    await press('ArrowRight');
    await page.keyboard.type('o "sum $((40 + 2))"\n');
    await onScreen(page, 'sum 42');
    await atSection(page, second);
    await page.locator('#step-title').click();
    await press('ArrowRight');
    await atSection(page, asking);
    for (const key of ['ArrowRight', 'ArrowDown', 'Enter']) await press(key);
    await page.locator('.choices button').nth(1).and(page.locator('[aria-pressed="true"]')).waitFor();
    await press('ArrowLeft');
    await atSection(page, second);
  });

  test('what-if branches and free play follow the last step, with storage blocked', inFullRun, async () => {
    const lesson = lessonOf(1);
    const [whatIf] = whatIfsOf(lesson);
    const page = await open(
      `#lesson=1&step=${lesson.steps.length}`,
      { ...laptop, reducedMotion: 'no-preference' },
      () => {
        for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
          Object.defineProperty(window, name, {
            get() {
              throw new DOMException('blocked', 'SecurityError');
            },
          });
        }
      },
    );
    await chooseMore(page, en.solve);
    await button(page, plainText(whatIf?.section.title ?? [])).click();
    await atSection(page, whatIf?.section);
    expect(page.url()).toMatch(/&what-if=1$/);
    await page.locator('button.typed').click();
    await page.getByRole('button', { name: en.freePlay }).click();
    await button(page, t.pause).waitFor();
    await audit(page, 'ending');
  });

  test(
    'a lesson file is shown as text, and damaged files, links and progress stop nothing',
    inFullRun,
    async () => {
      const page = await open('#lesson=99', laptop, () =>
        localStorage.setItem(
          'swarmlab.lessons',
          '{"version":1,"lessons":{"01-first-service":{"step":"x"},"b":null}}',
        ),
      );
      await page.getByText(en.noSuchLesson).waitFor();
      await openFile(page, 'notes.md', 'No title');
      await page.getByText('notes.md:1: a lesson must start with its title').waitFor();
      await openFile(page, 'deep.md', `# Deep\n\n## Step\n\n${'> '.repeat(100)}text\n`);
      await page.getByText('deep.md: quotes or lists are nested too deeply').waitFor();

      await openFile(page, 'mine.md', hostile);
      await page.locator('button.typed').click();
      await inPhase(page, 'done');
      const panel = page.locator('.lesson');
      for (const text of ['"window.hacked=1"> Title', '<script>window', '<iframe src', '<b onmouseover'])
        expect(await panel.textContent()).toContain(text);
      expect(await panel.locator('.expected').textContent()).toContain('<img src=x');
      expect(await panel.locator('img, script, iframe, [onmouseover]').count()).toBe(0);
      const links = await panel
        .locator('a')
        .evaluateAll((all) => all.map((each) => each.getAttribute('href')));
      expect(links).toEqual(['https://example.org/a.png', 'https://example.org/docs']);
      expect(await page.evaluate(() => 'hacked' in window)).toBe(false);
    },
  );
});
