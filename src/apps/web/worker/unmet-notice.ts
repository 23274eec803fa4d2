// The notice that tells a learner what a step's goal still needs. It appears when they ask for a check, or when their
// commands or a wait have not reached the goal.

import type { Language } from '../../../lab/base/language.ts';
import type { LessonPlayer, Unmet } from '../../../tools/lessons/player.ts';
import { type UnmetText, unmetText } from '../../../tools/lessons/unmet-text.ts';

/** Wall-clock milliseconds between two evaluations of the goal. */
const refreshInterval = 500;

export class UnmetNotice {
  readonly #player: LessonPlayer;
  readonly #clock: () => number;
  #isShown = false;
  /** The last evaluation, with its wall-clock time. */
  #cached: { readonly unmet: Unmet | undefined; readonly at: number } | undefined;
  /** Why one condition of the goal is false. Finding that needs a replay, so only `show` computes it. */
  #reason: { readonly condition: string; readonly text: string | undefined } | undefined;

  /** @param clock wall-clock time in milliseconds */
  constructor(player: LessonPlayer, clock: () => number) {
    this.#player = player;
    this.#clock = clock;
  }

  show(language: Language): void {
    this.#isShown = true;
    this.invalidate();
    this.#reason = undefined;
    const text = this.text(language);
    const unmet = this.#player.unmet();
    if (text === undefined || unmet === undefined) return;
    this.#reason = { condition: JSON.stringify(text.expected), text: this.#player.reason(language) };
  }

  hide(): void {
    this.#isShown = false;
  }

  /** Call it when the world may have changed. */
  invalidate(): void {
    this.#cached = undefined;
  }

  /** Undefined while the notice is hidden, and once the goal is reached. */
  text(language: Language): UnmetText | undefined {
    const player = this.#player;
    if (!this.#isShown || player.state.phase !== 'working') return undefined;
    const at = this.#clock();
    const isStale = this.#cached === undefined || at - this.#cached.at >= refreshInterval;
    if (player.isAtPrompt && isStale) this.#cached = { unmet: player.unmet(), at };
    const unmet = this.#cached?.unmet;
    return unmet && unmetText(unmet, player.section.until.length > 0, language);
  }

  /** Undefined if another condition has become the unmet one since `show`. */
  reasonFor({ expected }: UnmetText): string | undefined {
    return this.#reason?.condition === JSON.stringify(expected) ? this.#reason.text : undefined;
  }
}
