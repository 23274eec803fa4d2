// How far a learner has come in one section of a lesson: its phase, the prediction, the hints, and the suggested
// commands that have run. It knows nothing about the swarm.

import type { Grade } from './grade.ts';
import {
  type CommandBlock,
  commandBlocks,
  type Lesson,
  type Position,
  type Prose,
  questionOf,
  type Section,
  type SourceLine,
  sectionAt,
  solutionOf,
} from './lesson.ts';
import { isRepair } from './task.ts';
import type { TradeOff } from './trade-offs.ts';

/**
 * `working` until the step's goal is reached, `showing` while the commands of `after` run, then `done`. A
 * question is in `differs` while the learner's commands give another outcome than the suggested ones. A command
 * that may correct that returns it to `working`.
 */
type Phase = 'working' | 'showing' | 'done' | 'differs';

/** The progress within the current section, as plain data. */
export interface PlayerState {
  readonly position: Position;
  /** The virtual time at which the section began. */
  readonly startedAt: number;
  readonly phase: Phase;
  /** How many commands have run: first those of `before`, then those of `after`. */
  readonly commandsRun: number;
  readonly hintsShown: number;
  /** The learner has asked for the hidden solution. */
  readonly showsSolution?: true;
  /** The index of the learner's choice. */
  readonly answer?: number | 'skipped';
  /** The right answer to the question, and whether the learner chose it. Set when the goal is reached. */
  readonly grade?: Grade;
  /** The trade-offs of the learner's solution to an exercise. Set when the repair ends. */
  readonly tradeOffs?: readonly TradeOff[];
}

export class StepState {
  readonly section: Section;
  /** Whether the section is the repair of an exercise. */
  readonly isRepair: boolean;
  /** Whether the learner has seen an outcome of this section's question. */
  hasDiffered = false;
  #state: PlayerState;

  /** @throws RangeError if the lesson has no such position */
  constructor(lesson: Lesson, position: Position, startedAt: number) {
    const section = sectionAt(lesson, position);
    if (section === undefined) throw new RangeError(`the lesson has no section ${JSON.stringify(position)}`);
    this.section = section;
    this.isRepair = isRepair(lesson, position);
    this.#state = { position, startedAt, phase: 'working', commandsRun: 0, hintsShown: 0 };
  }

  /** Each change replaces this object. */
  get state(): PlayerState {
    return this.#state;
  }

  update(changes: Partial<PlayerState>): void {
    this.#state = { ...this.#state, ...changes };
  }

  get isWorking(): boolean {
    return this.#state.phase === 'working';
  }

  /** Returns from `differs` to `working`. */
  reopen(): void {
    const { grade: _grade, ...state } = this.#state;
    this.#state = { answer: 'skipped', ...state, phase: 'working' };
  }

  /** Records the prediction. @returns false if there is no such choice, or the question is closed */
  answer(answer: number | 'skipped'): boolean {
    if (!(answer === 'skipped' ? this.isAsking : this.isQuestionOpen)) return false;
    if (answer !== 'skipped' && questionOf(this.section)?.choices[answer] === undefined) return false;
    this.update({ answer });
    return true;
  }

  /** Whether a choice is accepted. It may replace an earlier one until a suggested command has run. */
  get isQuestionOpen(): boolean {
    const { answer, commandsRun } = this.#state;
    return (
      this.isAsking ||
      (this.isWorking && typeof answer === 'number' && commandsRun === 0 && !this.hasDiffered)
    );
  }

  /** Whether the section has a question that waits for its first answer. */
  get isAsking(): boolean {
    return this.isWorking && this.#state.answer === undefined && questionOf(this.section) !== undefined;
  }

  /** Reveals the next hint, if there is one. */
  hint(): readonly Prose[] | undefined {
    const { hintsShown } = this.#state;
    const hint = this.section.hints[hintsShown];
    if (hint !== undefined) this.update({ hintsShown: hintsShown + 1 });
    return hint;
  }

  revealSolution(): void {
    if (solutionOf(this.section).length > 0) this.update({ showsSolution: true });
  }

  /** Whether the learner has to find the commands that reach the goal. */
  get isSolutionHidden(): boolean {
    return solutionOf(this.section).length > 0 && this.#state.showsSolution === undefined;
  }

  /** Whether an exercise's cause stays hidden: it is unsolved, and neither the last hint nor the solution is shown. */
  get isCauseHidden(): boolean {
    const { hintsShown, showsSolution } = this.#state;
    return this.isRepair && this.isWorking && !showsSolution && hintsShown < this.section.hints.length;
  }

  /** The commands of the current phase that have not run, without a solution that is still hidden. */
  get remaining(): { readonly block: CommandBlock; readonly command: SourceLine }[] {
    const { before, after } = this.section;
    const { phase, showsSolution, commandsRun } = this.#state;
    const offered = commandBlocks(before).filter(({ hidden }) => hidden === undefined || showsSolution);
    if (phase === 'differs') return [];
    return (phase === 'working' ? offered : commandBlocks([...before, ...after]))
      .flatMap((block) => block.commands.map((command) => ({ block, command })))
      .slice(commandsRun);
  }
}
