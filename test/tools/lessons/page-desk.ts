// A lesson in the playground's worker, with its player, and as the desk of the clumsy student.

import { assert, vi } from 'vitest';
import { LessonRun } from '../../../src/apps/web/worker/lesson-run.ts';
import { stepTimeout } from '../../../src/tools/lessons/goal.ts';
import type { Feedback } from '../../../src/tools/lessons/grader.ts';
import { LessonPlayer } from '../../../src/tools/lessons/player.ts';
import type { Desk } from '../../../src/tools/lessons/student.ts';
import { openLesson } from '../../apps/web/worker/open-lesson.ts';
import { falseClaimsIn } from './feedback-checks.ts';

export async function openOnPage(text: string, step: number, seed: string) {
  const [runs, players] = [vi.spyOn(LessonRun, 'open'), vi.spyOn(LessonPlayer.prototype, 'open')];
  const page = await openLesson(text, step, seed);
  const [opened, player] = [await runs.mock.results[0]?.value, players.mock.contexts[0]];
  for (const spy of [runs, players]) spy.mockRestore();
  assert(opened !== undefined && player instanceof LessonPlayer);
  return { page, run: opened.run, player };
}

/** The wall-clock seconds that the student needs to type a command. They are longer than an election timeout. */
const typingTime = 45;

/** @param onFeedback called after each command and wait that leave the step open, with the feedback's false claims */
export async function openPageDesk(
  text: string,
  step: number,
  seed: string,
  onFeedback?: (feedback: Feedback, falseClaims: readonly string[]) => void,
): Promise<Desk> {
  const { page, run, player } = await openOnPage(text, step, seed);
  const typed: string[] = [];
  const audit = (): void => {
    const feedback = onFeedback && player.isAtPrompt ? player.grader.feedback() : undefined;
    if (feedback === undefined) return;
    const context = `step ${player.state.position.step + 1}, after \`${typed.at(-1)}\``;
    const claims = falseClaimsIn(feedback, { player, session: run.session, typed });
    onFeedback?.(
      feedback,
      claims.map((claim) => `${context}: ${claim}`),
    );
  };
  return {
    player,
    session: run.session,
    enter: async (command) => {
      typed.push(command);
      await page.type(command);
      for (const start = run.now; run.terminals.isBusy || page.view()?.isDriving; await page.pause(5))
        assert(run.now - start < 3 * stepTimeout, `\`${command}\` does not end`);
      // The worker stops at each poll, so a clock that is left running needs a turn for each second.
      for (let second = 0; second < typingTime && page.frame()?.speed !== 0; second++) await page.pause(1);
      await page.pause(typingTime);
      audit();
    },
    wait: async () => {
      await page.act({ do: 'wait' });
      audit();
    },
    next: async () => {
      await page.act({ do: 'wait' });
      await page.act({ do: 'next' });
    },
  };
}
