// Tracks the commands of a lesson: which of them are the learner's own, and how the suggested ones have ended.

import { isUnfinished } from '../../lab/bash/interact.ts';
import type { CommandFailure } from '../../lab/bash/shell.ts';
import { second } from '../../simulation/model/duration.ts';
import { BlockRun } from './block-run.ts';
import type { StepState } from './step-state.ts';
import { isHarmless, isSameCommand, squeezed, uncorrected } from './undo.ts';

interface OwnCommand {
  readonly text: string;
  /** Virtual time. */
  readonly at: number;
  /** Whether the line is a single command that was rejected. */
  isRejected: boolean;
}

export class CommandTracker {
  /** The suggested block that ran last, unless the learner has entered another command since. */
  running: BlockRun | undefined;
  /** Whether the learner has entered any command of their own in this section. */
  hasOwnCommands = false;
  /** Whether the learner has entered any command of their own in this or an earlier section. */
  hasStrayed = false;
  /** Whether no suggested command has run since the learner's last change. */
  isLastChangeOwn = false;
  #step: StepState;
  /** The learner's own commands that may have changed something, since the last step that ended. */
  #changes: OwnCommand[] = [];
  /** The last of `#changes`. Undefined once any other command has followed it. */
  #lastChange: OwnCommand | undefined;

  constructor(step: StepState) {
    this.#step = step;
  }

  enter(step: StepState): void {
    this.#step = step;
    this.hasOwnCommands = false;
    this.running = undefined;
  }

  /** The learner's own commands that the step's outcome may be due to, oldest first. */
  get ownCommands(): readonly string[] {
    return uncorrected(this.#changes.flatMap(({ text, isRejected }) => (isRejected ? [] : text)));
  }

  /** The learner's last line, if it was a command of their own that may have changed something. */
  get lastChange(): string | undefined {
    return this.#lastChange?.isRejected === false ? this.#lastChange.text : undefined;
  }

  /** Whether the learner may have changed something since the last step that ended. */
  get hasChanges(): boolean {
    return this.#changes.length > 0;
  }

  /** Forgets the learner's commands when a step has ended, so that no later outcome is blamed on them. */
  acceptChanges(): void {
    this.#changes = [];
  }

  /** The learner has entered a line, at the virtual time `now`. */
  onCommand(text: string, now: number, isQuery: boolean): void {
    const step = this.#step;
    const isChange = !isQuery && !isHarmless(text);
    this.#lastChange = undefined;
    if (squeezed(text) === '' || isUnfinished(text)) return;
    if (step.state.phase === 'differs' && isChange) step.reopen();
    if (step.isWorking && isSameCommand(text, step.remaining[0]?.command.text ?? '')) {
      this.countAsRun(1);
      return;
    }
    [this.hasOwnCommands, this.hasStrayed] = [true, true];
    if (step.isWorking) this.running = undefined;
    if (!isChange) return;
    this.#lastChange = { text, at: now, isRejected: false };
    this.#changes.push(this.#lastChange);
    this.isLastChangeOwn = true;
  }

  onFailure(failure: CommandFailure, now: number): void {
    this.running?.onFailure(failure);
    const own = this.#lastChange;
    // Only a quick failure is a rejection. A later one comes after the change was made, as in an update without `-d`.
    if (own !== undefined && now - own.at < second) own.isRejected = !/[;&]/.test(own.text);
  }

  /** Notes that suggested commands are about to run. */
  countAsRun(count: number): void {
    const step = this.#step;
    const block = step.remaining[0]?.block;
    this.#lastChange = undefined;
    this.isLastChangeOwn = false;
    if (block !== this.running?.block) this.running = block && new BlockRun(block);
    step.update({ commandsRun: step.state.commandsRun + count });
  }

  /**
   * The error of the last suggested block. It is ignored if the step has no goal and the learner has typed no
   * other command: the lesson itself then causes the failure, which must not block the step.
   */
  get error(): string | undefined {
    const isAsWritten = this.#step.section.until.length === 0 && !this.hasStrayed;
    return !this.#step.isWorking || isAsWritten ? undefined : this.running?.error;
  }

  /** Whether the suggested block that ran last has failed after commands of the learner. */
  get hasBlockFailed(): boolean {
    return this.hasStrayed && this.error !== undefined;
  }
}
