// Plays a lesson in copies of the learner's world, to find out what a player cannot see in the present: whether the
// step can still be finished, whether the later steps still work, and whether a question has its usual outcome.

import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import { BlockRun } from './block-run.ts';
import { lookAhead, stepTimeout } from './goal.ts';
import type { Grade } from './grade.ts';
import type { Unmet } from './grader.ts';
import { commandBlocks, linesOf, type Question } from './lesson.ts';
import { type Attempt, type Outcome, type Outlook, outlookOf, pause } from './outlook.ts';
import type { LessonPlayer } from './player.ts';

/** How often the rest of a step or of the lesson is tried again in a swarm that keeps changing, such as in a crash loop. */
const retryInterval = 20 * second;

/** What the learner has done besides running the suggested commands. */
interface Detour {
  /** Whether the learner has entered a command of their own, in this or an earlier section. */
  readonly hasStrayed: boolean;
  /** The virtual time of the learner's last command that may have changed the swarm. */
  readonly changedAt: number | undefined;
}

export class Trials {
  triesLaterSteps = true;
  readonly #player: LessonPlayer;
  readonly #session: Session;
  /** The last outlook; undefined if a command ran since. */
  #outlook: { readonly value: Outlook; readonly at: number } | undefined;
  #refusal: { readonly unmet: Unmet; readonly at: number } | undefined;

  constructor(player: LessonPlayer, session: Session) {
    this.#player = player;
    this.#session = session;
  }

  /** Why a goal that was reached has not ended the step; undefined if a command ran since. */
  get refusal(): Unmet | undefined {
    return this.#refusal?.unmet;
  }

  forget(): void {
    this.#outlook = undefined;
    this.#refusal = undefined;
  }

  forgetOutlook(): void {
    this.#outlook = undefined;
  }

  /** Tries the rest of the step. */
  async outlook(detour: Detour): Promise<Outlook> {
    const { now } = this.#session.swarm.world;
    if (this.#outlook === undefined || now - this.#outlook.at >= retryInterval)
      this.#outlook = { value: await this.#tryRest(detour), at: now };
    return this.#outlook.value;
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
    this.#outlook = undefined;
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

  async #tryRest({ hasStrayed, changedAt }: Detour): Promise<Outlook> {
    const player = this.#player;
    const { goal, section } = player;
    const [{ isSolutionHidden }, { isRefused }] = [player.step, player.grader];
    const hasGoal = section.until.length > 0;
    if (goal.isLost) return { deadEnd: { kind: 'damage' } };
    // An exercise has many repairs, so a solution that fails shows nothing. A sandbox has no background jobs.
    if ((player.step.isRepair && isSolutionHidden) || player.hasJobs) return {};
    // A step without a goal can fail only if the learner has entered other commands.
    const mayFail =
      isRefused || player.commands.hasBlockFailed || (hasStrayed && player.nextBlock !== undefined);
    if (!hasGoal && !mayFail) return {};
    return await outlookOf({
      blocks: commandBlocks(section.before),
      commandsRun: player.state.commandsRun,
      hasGoal,
      isSolutionHidden,
      changes: player.commands.ownCommands,
      isFinishedByWaiting: async () =>
        isRefused
          ? (await this.#attempt({ preparation: [pause], blocks: [] })) === 'finished'
          : goal.isReachedByWaiting(stepTimeout),
      attempt: (attempt) => this.#attempt(attempt),
      assigned: (assignments) => player.sandbox.declarations(assignments, changedAt),
    });
  }

  /** Tries to end the step in a copy of the world. */
  async #attempt({ preparation, blocks }: Attempt): Promise<Outcome> {
    const copy = await this.#player.copy();
    if (copy === undefined) return 'unknown';
    const { goal, section } = copy;
    const hasGoal = section.until.length > 0;
    let hasCommandFailed = false;
    await copy.autoplay.run(preparation.map((text) => ({ text })));
    for (const block of blocks) {
      const running = new BlockRun(block);
      copy.commands.running = running;
      await copy.autoplay.run(block.commands);
      if (!copy.isAtPrompt) return 'unknown';
      if (hasGoal && !this.#player.grader.isRefused && goal.failure() === undefined) return 'finished';
      hasCommandFailed ||= running.error !== undefined;
    }
    if (copy.hasJobs) return 'unknown';
    if (hasGoal ? !goal.isReachedByWaiting(stepTimeout) : hasCommandFailed)
      return { hasCommandFailed, failure: goal.failureInCopy() };
    if (!this.#player.grader.isRefused) return 'finished';
    copy.commands.running = undefined;
    copy.step.update({ commandsRun: linesOf(section).length });
    const isAccepted = (await copy.autoplay.wait()) && (await failureOfLaterSteps(copy)) === undefined;
    return isAccepted ? 'finished' : { hasCommandFailed, failure: undefined };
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
