// Plays a lesson without a learner: runs its suggested commands, and lets virtual time pass.

import { hopelessWait, pollInterval } from './goal.ts';
import type { LessonHost } from './host.ts';
import { commandBlocks, type SourceLine } from './lesson.ts';
import type { LessonPlayer } from './player.ts';

export class Autoplay {
  readonly #player: LessonPlayer;
  readonly #host: LessonHost;

  constructor(player: LessonPlayer, host: LessonHost) {
    this.#player = player;
    this.#host = host;
  }

  /** Advances time until the goal is reached, for at most `Grader.waitLimit`. @returns whether it was reached */
  async wait(mayContinue: () => boolean = () => true): Promise<boolean> {
    const { step, grader } = this.#player;
    const { session, advance } = this.#host;
    let limit = grader.waitLimit;
    for (let waited = 0; step.isWorking; waited += pollInterval) {
      if (await this.#player.poll()) break;
      if (grader.isRefused) limit = Math.min(limit, waited + hopelessWait);
      if (waited >= limit || step.section.until.length === 0) return false;
      if (!(await advance(session.swarm.world.now + pollInterval, mayContinue))) return false;
    }
    return true;
  }

  /** Lets the learner's last command take effect. It stops early if the step ends. */
  async settle(mayContinue: () => boolean = () => true): Promise<void> {
    const { session, advance } = this.#host;
    for (let left = this.#player.timeToSettle(); left > 0; left -= pollInterval)
      if (
        !(await advance(session.swarm.world.now + pollInterval, mayContinue)) ||
        (await this.#player.poll())
      )
        return;
  }

  /** Plays the rest of the section with the suggested commands. @returns whether it is done */
  async solve(): Promise<boolean> {
    const player = this.#player;
    const { step, commands, grader } = player;
    player.answer('skipped');
    player.revealSolution();
    while (step.state.phase !== 'done') {
      if (step.state.phase === 'differs' || (commands.error !== undefined && grader.isStuck)) return false;
      if (player.nextBlock !== undefined) player.runNext();
      else if (step.state.phase === 'showing') await player.poll();
      else if (!(await this.wait())) return false;
      if (!(await player.finishCommands())) return false;
    }
    return true;
  }

  /**
   * Runs all suggested commands of a section that has just begun, and waits for its goal.
   * @param endTime when the goal was reached in an earlier run with the same seed. It saves polling the conditions
   */
  async reachGoal(endTime?: number): Promise<void> {
    const player = this.#player;
    const { step } = player;
    player.answer('skipped');
    player.revealSolution();
    step.update({ commandsRun: step.remaining.length });
    for (const { commands } of commandBlocks(step.section.before)) await this.run(commands);
    if (endTime === undefined) await this.wait();
    else await this.#host.advance(endTime, () => true);
  }

  /** Runs the commands that follow the goal. Skips the explanations, which are slow and change nothing. */
  async runResult(): Promise<void> {
    for (const { commands } of commandBlocks(this.#player.section.after))
      await this.run(commands.filter(({ text }) => !/^lab (?:explain|why-not) [\w .-]+$/.test(text)));
  }

  /** Runs commands without recording them as the learner's own or as suggested commands. */
  async run(commands: readonly Pick<SourceLine, 'text'>[]): Promise<void> {
    for (const { text } of commands) this.#host.type(text);
    await this.#player.finishCommands();
  }
}
