// A lesson in the playground's worker, with its player, and as the desk of the clumsy student.

import { assert, vi } from 'vitest';
import { LessonRun } from '../../../src/apps/web/worker/lesson-run.ts';
import { LessonPlayer } from '../../../src/tools/lessons/player.ts';
import type { Desk } from '../../../src/tools/lessons/student.ts';
import { openLesson } from '../../apps/web/worker/open-lesson.ts';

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

export async function openPageDesk(text: string, step: number, seed: string): Promise<Desk> {
  const { page, run, player } = await openOnPage(text, step, seed);
  return {
    player,
    session: run.session,
    enter: async (command) => {
      await page.type(command);
      while (run.terminals.isBusy || page.view()?.isDriving) await page.pause(5);
      // The worker stops at each poll, so a clock that is left running needs a turn for each second.
      for (let second = 0; second < typingTime && page.frame()?.speed !== 0; second++) await page.pause(1);
      await page.pause(typingTime);
    },
    wait: () => page.act({ do: 'wait' }),
    next: async () => {
      await page.act({ do: 'wait' });
      await page.act({ do: 'next' });
    },
  };
}
