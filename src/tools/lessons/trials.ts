// Plays a lesson in copies of the learner's world, to find out what a player cannot see in the present: whether the
// later steps still work, and whether a question has its usual outcome.

import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import { lookAhead } from './goal.ts';
import type { Grade } from './grade.ts';
import type { Unmet } from './grader.ts';
import type { Question } from './lesson.ts';
import type { LessonPlayer } from './player.ts';

/** How often the later steps are tried again in a swarm that keeps changing, such as in a crash loop. */
const retryInterval = 20 * second;

export class Trials {
  triesLaterSteps = true;
  readonly #player: LessonPlayer;
  readonly #session: Session;
  #refusal: { readonly unmet: Unmet; readonly at: number } | undefined;

  constructor(player: LessonPlayer, session: Session) {
    this.#player = player;
    this.#session = session;
  }

  /** Why the step has not ended although its goal was reached. Undefined if a command has run since. */
  get refusal(): Unmet | undefined {
    return this.#refusal?.unmet;
  }

  forget(): void {
    this.#refusal = undefined;
  }

  /** Whether the learner's own commands have left a state from which a later step does not work. */
  async spoilsLaterStep(): Promise<boolean> {
    const { state, lesson } = this.#player;
    const { step, whatIf } = state.position;
    if (!this.triesLaterSteps || whatIf !== undefined || step + 1 >= lesson.steps.length) return false;
    const at = this.#session.swarm.world.now;
    if (this.#refusal !== undefined && at - this.#refusal.at < retryInterval) return true;
    const copy = await this.#player.copy();
    const unmet = copy && (await failureOfLaterSteps(copy));
    this.#refusal = unmet && { unmet, at };
    return unmet !== undefined;
  }

  /** Whether the suggested commands, run in a separate world, make a different choice the right answer. */
  async differs({ right }: Grade): Promise<boolean> {
    return right.length !== 1 || (await this.#player.endAsWritten()).grade?.right.join() !== right.join();
  }

  /** Whether the outcome of the suggested commands is still to come, as it is right after a correction. */
  async settlesAsWritten({ choices }: Question): Promise<boolean> {
    const { grade } = await this.#player.endAsWritten();
    const { sandbox, goal } = this.#player;
    sandbox.refresh();
    sandbox.pass(lookAhead);
    if (goal.failureInCopy() !== undefined) return false;
    return choices.every(
      ({ condition }, i) => sandbox.condition(condition.text).succeeded === grade?.right.includes(i),
    );
  }
}

/** Plays the steps after the current one with their suggested commands. @returns the first unmet goal */
async function failureOfLaterSteps(copy: LessonPlayer): Promise<Unmet | undefined> {
  for (await copy.autoplay.runResult(); copy.next(); await copy.autoplay.runResult()) {
    copy.answer('skipped');
    copy.revealSolution();
    while (!(await copy.poll()) && copy.nextBlock !== undefined) {
      copy.runNext();
      if (!(await copy.finishCommands())) break;
    }
    if (copy.isAtPrompt) await copy.autoplay.wait();
    if (copy.state.phase === 'showing') continue;
    // A step that never works is not the learner's fault.
    if ((await copy.endAsWritten()).phase === 'working') return undefined;
    const expected = copy.grader.unmet()?.expected ?? { line: copy.section.line, text: '' };
    return { expected, found: '', isInvalid: false, laterStep: copy.state.position.step };
  }
  return undefined;
}
