// Plays lessons with wrong commands in the playground's worker. The feedback must be true after each and a minute
// later, a dead end must be one, and the main button must end the step, or say what is missing. A restart must
// then end it.

import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { LessonView } from '../../../src/apps/web/protocol.ts';
import { Session } from '../../../src/lab/session/session.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { minute } from '../../../src/simulation/model/duration.ts';
import {
  commandBlocks,
  type Lesson,
  linesOf,
  type Section,
  sectionAt,
} from '../../../src/tools/lessons/lesson.ts';
import { parseLesson } from '../../../src/tools/lessons/parse.ts';
import { mixUps, slipsOf } from '../../../src/tools/lessons/slips.ts';
import { isHarmless } from '../../../src/tools/lessons/undo.ts';
import { feedbackText } from '../../../src/tools/lessons/unmet-text.ts';
import { variantOf } from '../../../src/tools/lessons/variant.ts';
import { caseCount, firstSeed, inBothTiers, rotated, tierItems } from '../../support/tiers.ts';
import { falseClaimsIn } from './feedback-checks.ts';
import { openOnPage } from './page-desk.ts';

const seed = String(firstSeed);
/** Beside the clumsy student's slips, these are commands that the student could not take back. */
const kinds = ['a slip', 'another service', 'a repeated command', 'another step'] as const;

/** One wrong command of a kind, if the lesson allows any. */
function wrongCommand(lesson: Lesson, swarm: Swarm, kind: (typeof kinds)[number]) {
  const changesIn = (section: Pick<Section, 'before'>): readonly string[] =>
    linesOf(section).flatMap(({ text }) =>
      /^(?:ssh|docker|lab|systemctl) (?!cluster|load).*$/.test(text) && !isHarmless(text) ? text : [],
    );
  const lines = [{ before: lesson.intro }, ...lesson.steps].flatMap(changesIn);
  const services = [...new Set(lines.join('\n').match(/(?<=service create .*--name )[\w-]+/g)), 'other'];
  const all = lesson.steps.flatMap((section, step) => {
    const own = changesIn(section);
    const wrong = {
      'a slip': slipsOf(linesOf(section), swarm).map(({ typed }) => typed),
      'another service': own.flatMap((line) => mixUps(line, services)),
      'a repeated command': own.map((line) => `${line}; ${line}`),
      'another step': lines.filter((line) => !own.includes(line)),
    };
    return wrong[kind].map((line) => ({ step, line }));
  });
  const options = { seed: firstSeed * kinds.length + kinds.indexOf(kind), numRuns: 1, unbiased: true };
  return all.length === 0 ? undefined : fc.sample(fc.constantFrom(...all), options)[0];
}

const lessonsAndKinds = tierItems(
  readdirSync('docs/lessons').flatMap((folder) => kinds.map((kind) => ({ folder, kind }))),
  {
    inGate: ({ folder, kind }) => folder.startsWith('05') && kind === 'another step',
  },
);

const mistakes = lessonsAndKinds.flatMap(({ folder, kind }) => {
  const text = readFileSync(`docs/lessons/${folder}/en.md`, 'utf8');
  const lesson = variantOf(parseLesson('en.md', text), seed);
  // Every lesson has a first manager, and most have these workers.
  const { swarm } = new Session({ seed, cluster: { managers: 1, workers: 2 }, fresh: true });
  const wrong = wrongCommand(lesson, swarm, kind);
  return wrong === undefined ? [] : [{ folder, text, kind, ...wrong }];
});

const hasCommandsLeft = ({ lesson, state }: LessonView): boolean =>
  state.commandsRun <
  commandBlocks(sectionAt(lesson, state.position)?.before ?? []).flatMap(({ commands }) => commands).length;

test.each(rotated(mistakes, caseCount(1, mistakes.length)))(
  '$folder with $kind',
  inBothTiers,
  async ({ text, step, line }) => {
    const { page, run, player } = await openOnPage(text, step, seed);
    const view = (): LessonView => page.view() ?? expect.unreachable();
    const isWorking = (): boolean => view().state.phase === 'working';
    const context = `step ${step + 1}: ${line}`;

    const passMinute = async (mayGoOn: () => boolean): Promise<void> => {
      for (const end = run.now + minute; run.now < end && mayGoOn(); )
        await page.send({ kind: 'speed', speed: 20 });
    };
    const audit = async (): Promise<void> => {
      await page.act({ do: 'check' });
      const feedback = view().isBusy ? undefined : player.grader.feedback();
      if (!isWorking() || feedback === undefined) return;
      expect(view().unmet).toEqual(feedbackText(feedback, player.section.until.length > 0, 'en'));
      expect(falseClaimsIn(feedback, { player, session: run.session, typed: [line] }), context).toEqual([]);
    };

    await page.act({ do: 'answer', choice: 0 });
    await page.type(line);
    await passMinute(() => view().isBusy);
    if (view().isBusy) await page.type('^C');
    await passMinute(() => view().isBusy);
    await audit();
    await passMinute(isWorking);
    await audit();

    // A task has no main button that could solve it, until its solution is shown.
    const isDeadEnd = view().unmet?.deadEnd !== undefined;
    await page.act({ do: 'solution' });
    const pressMainButton = async (): Promise<void> => {
      while (isWorking() && hasCommandsLeft(view()) && !view().isBusy) await page.act({ do: 'run' });
      await page.act({ do: 'wait' });
    };
    await pressMainButton();
    const { state, unmet, differences } = view();
    if (isDeadEnd) expect(state.phase, `the dead end of ${context}`).toBe('working');
    if (state.phase === 'done') return;
    expect(unmet ?? differences, `the feedback after ${context}`).toBeDefined();
    await audit();
    await page.send({ kind: 'go-to-step', position: state.position });
    await page.act({ do: 'solution' });
    await pressMainButton();
    expect(view().state.phase, `the restart after ${context}`).toBe('done');
  },
);
