// The notice that tells a learner what a step's goal still needs. It appears when they ask for a check, or when their
// commands or a wait have not reached the goal. While it is shown, it follows the world.

import type { Language } from '../../../lab/base/language.ts';
import type { Feedback } from '../../../tools/lessons/grader.ts';
import type { LessonPlayer } from '../../../tools/lessons/player.ts';
import { type FeedbackText, feedbackText } from '../../../tools/lessons/unmet-text.ts';

/** The minimum time between two evaluations, in wall-clock milliseconds. */
const refreshInterval = 500;

export interface NoticeControls {
  /** Wall-clock time in milliseconds. */
  readonly clock: () => number;
  /** Whether the learner's work is being restored. An evaluation replays the run, so only the last one is made. */
  readonly isRepeating: () => boolean;
}

export class UnmetNotice {
  readonly #player: LessonPlayer;
  readonly #controls: NoticeControls;
  #isShown = false;
  /** The last evaluation, with the wall-clock time at which it ended. */
  #cached: { readonly feedback: Feedback | undefined; readonly at: number } | undefined;

  constructor(player: LessonPlayer, controls: NoticeControls) {
    this.#player = player;
    this.#controls = controls;
  }

  show(): void {
    this.#isShown = true;
    this.invalidate();
    this.refresh();
  }

  hide(): void {
    this.#isShown = false;
  }

  /** Removes the notice until the next `refresh`. */
  invalidate(): void {
    this.#cached = undefined;
  }

  /** Call it whenever time has passed. */
  refresh(): void {
    const { clock, isRepeating } = this.#controls;
    if (!this.#isShown || !this.#player.isAtPrompt || isRepeating()) this.invalidate();
    else if (this.#cached === undefined || clock() - this.#cached.at >= refreshInterval)
      this.#cached = { feedback: this.#player.grader.feedback(), at: clock() };
  }

  /** Undefined while the notice is hidden or a command runs, and once the goal is reached. */
  text(language: Language): FeedbackText | undefined {
    const { state, section } = this.#player;
    const feedback = this.#isShown && state.phase === 'working' ? this.#cached?.feedback : undefined;
    return feedback && feedbackText(feedback, section.until.length > 0, language);
  }
}
