// The playground as one file starts from the disk in all three browser engines, and simulates as Node.js does.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { recordFile } from '../../../../src/apps/cli/run/record-file.ts';
import { lessonTexts } from '../../../../src/apps/web/page/texts/en/lessons.ts';
import { en as t } from '../../../../src/apps/web/page/texts/en.ts';
import { stepsOfBranch } from '../../../../src/apps/web/worker/steps.ts';
import { openWorld, runOf } from '../../../../src/apps/web/worker/worlds.ts';
import { Session } from '../../../../src/lab/session/session.ts';
import { stepTexts } from '../../../../src/tools/chapters/catalogue/en/steps.ts';
import { sentenceOf } from '../../../../src/tools/chapters/steps/sentence.ts';
import { cli } from '../../../support/built.ts';
import { isInstalled, needs } from '../../../support/installed.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { type Engine, engines } from './engines.ts';
import { hasBrowser } from './in-browser.ts';

const folder = mkdtempSync(join(tmpdir(), 'engines-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs in the page: waits for an element whose text starts with `text`. */
function find(selector: string, text = ''): Promise<HTMLElement> {
  return new Promise((resolve) => {
    const look = (): void => {
      const found = [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
        each.textContent?.startsWith(text),
      );
      if (found === undefined) return;
      observer.disconnect();
      resolve(found);
    };
    const observer = new MutationObserver(look);
    observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
    look();
  });
}

/** Runs in the page. The event starts at the body, as a real one does: at the window, WebKit would not stop it. */
function press(key: string): void {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
}

/** Runs in the page: returns the file that an item of the menu "Save" writes. */
async function saveAs(save: string, item: string): Promise<string> {
  const { createObjectURL } = URL;
  const file = new Promise<Blob>((resolve) => {
    URL.createObjectURL = (content) => {
      if (content instanceof Blob && content.type === 'text/plain') resolve(content);
      return createObjectURL(content);
    };
    HTMLAnchorElement.prototype.click = () => {};
  });
  (await find('button[aria-haspopup]', save)).click();
  (await find('[role="menuitem"]', item)).click();
  return await (await file).text();
}

/** Runs in the page: presents every step, has a task explained, and returns the session that "Save" writes. */
async function playTour({ save, saveSession }: Labels): Promise<string> {
  for (let step = 1, steps = 1; step <= steps; step++) {
    // The key comes as soon as the step has begun, so the motion between steps takes no time.
    steps = Number((await find(`.presentation[data-step] progress[value="${step}"]`)).getAttribute('max'));
    press('ArrowRight');
  }
  await find('[data-step="end"] [data-arrived="true"]');
  press('Escape');
  // The worker starts another worker for an explanation.
  (await find('.page:not(.presentation) .task')).click();
  await find('.why li');
  return await saveAs(save, saveSession);
}

/**
 * Runs in the page: plays the first step of lesson 1 and leaves it. Then it adds a file, saves the session, opens
 * that in place of the swarm, and returns the link that "Share" copies.
 */
async function learnAndShare(labels: Labels): Promise<string> {
  const drop = (name: string, text: string) => {
    const event = new Event('drop', { cancelable: true });
    dispatchEvent(Object.assign(event, { dataTransfer: { files: [new File([text], name)] } }));
  };
  (await find('.lesson[data-phase="working"] button.typed')).click();
  await find('.lesson[data-phase="done"]');
  (await find('.lesson button', labels.allLessons)).click();
  await find('.course');
  drop('notes.txt', 'Good day\n');
  (await find('dialog.editor header button', labels.close)).click();
  drop('swarm.session', await saveAs(labels.save, labels.saveSession));
  (await find('dialog button', labels.discard)).click();
  await find('.branch b', 'main');
  const link = new Promise<string>((resolve) => {
    Object.defineProperty(navigator, 'clipboard', { value: { writeText: resolve } });
  });
  (await find('.top button', labels.share)).click();
  return await link;
}

/**
 * Runs in the page: starts the presentation with its button, and waits for each slide to arrive. Then it leaves for the
 * sandbox and returns. The result lists each slide's sentence, and whether its picture is drawn inside the window.
 */
async function presentTalk(labels: Labels): Promise<string> {
  const slides: [sentence: string, isDrawn: boolean][] = [];
  const look = async (step: number): Promise<number> => {
    await find(`.presentation:has(progress[value="${step}"]) [data-arrived="true"]`);
    const picture = await find('.presentation main :is(.places, .ring, .net-grid, .chart, .printed)');
    const { width, height, right, bottom } = picture.getBoundingClientRect();
    const isDrawn = width > 200 && height > 40 && right <= innerWidth + 1 && bottom <= innerHeight + 1;
    slides.push([(await find('.presentation h1')).textContent ?? '', isDrawn]);
    return Number((await find('progress')).getAttribute('max'));
  };
  await find('.chapter');
  (await find('.top button', labels.present)).click();
  const total = await look(1);
  for (let step = 2; step <= total; step++) {
    press('ArrowRight');
    await look(step);
  }
  press('Escape');
  (await find('.top button', labels.present)).click();
  await look(total);
  return JSON.stringify(slides);
}

const labels = {
  present: t.present,
  save: t.save,
  saveSession: t.saveSession,
  share: t.share,
  close: t.close,
  discard: t.loss({ what: 'swarm' })[2],
  allLessons: lessonTexts.allLessons,
};
type Labels = typeof labels;

/** Writes the one file for these arguments of `swarmlab play`, and runs a function in it. Skips a missing engine. */
function evaluate(
  engine: Engine,
  args: readonly string[],
  run: (labels: Labels) => Promise<string>,
  skip: () => never,
): Promise<string> {
  if (engine.programs.length > 0) needs('linux');
  const isThere = (program: string) => isInstalled(program, spawnSync('which', [program]).status === 0);
  if (!hasBrowser || !engine.programs.every(isThere)) skip();
  const file = join(folder, `${args[0]}.html`);
  if (!existsSync(file))
    expect(spawnSync(process.execPath, [cli, 'play', ...args, '--html', file]).status).toBe(0);
  const script = `(() => { ${find}\n${press}\n${saveAs}\nreturn (${run})(${JSON.stringify(labels)}); })()`;
  return engine.evaluate(pathToFileURL(file).href, script);
}

test.for(engines)('$name plays the tour from the disk', inFullRun, async (engine, { skip }) => {
  const saved = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  saved.load(await evaluate(engine, ['tour', '--present'], playTour, skip));
  const inNode = await runOf(saved.plan);
  expect(saved.plan.lines.length).toBeGreaterThan(5);
  expect(saved.swarm.world.digest).toBe(inNode.swarm.world.digest);
});

test.for(engines)(
  '$name presents a talk from the disk, slide by slide',
  inFullRun,
  async (engine, { skip }) => {
    const slides = JSON.parse(await evaluate(engine, ['replication'], presentTalk, skip));
    const { text } = await recordFile('sim-scenarios/replication.ts');
    const { branches = [] } = await openWorld({ kind: 'file', name: '', text });
    const sentences = branches
      .flatMap((branch) => stepsOfBranch(branch))
      .map((step) => sentenceOf(step, { ...stepTexts, chapters: t.scenarios.generated }));
    expect(sentences.length).toBeGreaterThan(20);
    expect(slides).toEqual([...sentences, sentences.at(-1)].map((sentence) => [sentence, true]));
  },
);

test.for(engines)(
  '$name plays a lesson, and opens and shares a saved session',
  inFullRun,
  async (engine, { skip }) => {
    const link = await evaluate(engine, ['1'], learnAndShare, skip);
    const { notice, branches = [] } = await openWorld({ kind: 'link', text: new URL(link).hash });
    expect(notice).toBeUndefined();
    expect(branches.map(({ run }) => [run.files, run.swarm.leader()])).toEqual([
      [[{ name: 'notes.txt', text: 'Good day\n' }], 'manager1'],
    ]);
  },
);
