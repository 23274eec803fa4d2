// Grades one section of a lesson: ends it when its goal is reached, grades its prediction, and says what an unfinished
// step still needs.

import type { Session } from '../../lab/session/session.ts';
import { second } from '../../simulation/model/duration.ts';
import type { CommandTracker } from './command-tracker.ts';
import { missesLastLine } from './difference-text.ts';
import { type FailedCondition, Goal, hopelessWait, stepTimeout } from './goal.ts';
import { gradeOf, withMoments } from './grade.ts';
import { linesOf, questionOf, solutionOf } from './lesson.ts';
import { newTroubleTest, type Reason, reasonFor } from './reason.ts';
import { Safeguard } from './safeguard.ts';
import type { Sandbox } from './sandbox.ts';
import type { StepState } from './step-state.ts';
import { type Survey, surveyOf, tradeOffsOf } from './trade-offs.ts';
import type { Trials } from './trials.ts';

/** Why a step is not done. In a step without a goal, `expected` is the next command to run. */
export interface Unmet extends FailedCondition {
  /** The error of a suggested command that should not have failed. */
  readonly commandError?: string;
  /** The goal is reached, but the step with this index could not be finished after it. The rest describes that step. */
  readonly laterStep?: number;
}

/** What a learner is told about a step that is not done. */
export interface Feedback {
  readonly unmet: Unmet;
  /** Why the step is not done, at the same moment as `unmet`. */
  readonly reasons: readonly Reason[];
}

/** The parts of a player that a grader reads. */
interface PlayerParts {
  readonly session: Session;
  readonly sandbox: Sandbox;
  readonly commands: CommandTracker;
  readonly trials: Trials;
}

/** How often conditions are evaluated in an unchanged swarm, where a container may still start to respond. */
const idleInterval = 3 * second;

export class Grader {
  readonly goal: Goal;
  readonly #step: StepState;
  readonly #parts: PlayerParts;
  /** Detects damage, such as lost data. Set during a repair, and in a step marked `until guarded`. */
  readonly #safeguard: Safeguard | undefined;
  /** A snapshot of an exercise's swarm before the repair, for finding the trade-offs of the solution. */
  readonly #beforeRepair: Survey | undefined;
  /** In a repair: whether a reason is about damage that the learner has done, and not about the hidden cause. */
  readonly #isNewTrouble: ((reason: Reason) => boolean) | undefined;
  /** The swarm's change count and time at the goal's last evaluation; undefined if a command ran since. */
  #evaluated: { readonly changes: number; readonly at: number } | undefined;
  /** The last feedback, and a key for its state; undefined if a command ran since. */
  #feedback: { readonly key: string; readonly value: Feedback | undefined } | undefined;

  /** @param isAtStart false if the section began earlier. Nothing is guarded then, because its start is unknown */
  constructor(step: StepState, parts: PlayerParts, isAtStart: boolean) {
    const { section, isRepair } = step;
    const { session, sandbox } = parts;
    const solution = solutionOf(section).flatMap(({ commands }) => commands.map(({ text }) => text));
    const isGuarded = isAtStart && (isRepair || section.isGuarded);
    this.#step = step;
    this.#parts = parts;
    this.#safeguard = isGuarded ? new Safeguard(session, solution) : undefined;
    this.#beforeRepair = isAtStart && isRepair ? surveyOf(session.swarm) : undefined;
    this.#isNewTrouble = isAtStart && isRepair ? newTroubleTest(session.swarm) : undefined;
    this.goal = new Goal(section, sandbox, this.#safeguard);
  }

  /** Clears the cached results, because a command may change anything. */
  forgetFindings(): void {
    this.#evaluated = undefined;
    this.#feedback = undefined;
    this.#parts.trials.forget();
  }

  /** Call it before each line of the learner. */
  beforeCommand(): void {
    this.forgetFindings();
    this.#safeguard?.record();
  }

  /** Call it while a command runs, so that the goal is evaluated as soon as the command has ended. */
  whileBusy(): void {
    this.#evaluated = undefined;
  }

  /** For each line of the goal, whether it holds now. Call it at a prompt. */
  checklist(): boolean[] {
    return this.#step.isWorking ? this.goal.checklist() : this.#step.section.until.map(() => true);
  }

  /** What the step still needs; undefined if its goal is reached. */
  unmet(): Unmet | undefined {
    const { isWorking, remaining, section } = this.#step;
    const { commands, trials } = this.#parts;
    if (!isWorking) return undefined;
    const commandError = commands.error;
    const command = commandError === undefined ? remaining[0]?.command : commands.running?.block.commands[0];
    const unmet =
      section.until.length > 0
        ? this.goal.describedFailure()
        : command && { expected: command, found: '', isInvalid: false };
    if (unmet === undefined) return trials.refusal;
    return { ...unmet, ...(commandError !== undefined && { commandError }) };
  }

  /** Says why the step is not done yet. Call it at a prompt. The first call after a change is slow. */
  feedback(): Feedback | undefined {
    const key = JSON.stringify([this.#step.state, this.#parts.session.swarm.world.now, this.isRefused]);
    if (this.#feedback?.key !== key) {
      const unmet = this.unmet();
      this.#feedback = { key, value: unmet && { unmet, reasons: this.#reasons(unmet) } };
    }
    return this.#feedback.value;
  }

  /** The learner's mistake, or else why the first condition fails, and the slip in the learner's last command. */
  #reasons({ laterStep }: Unmet): readonly Reason[] {
    const { section, isCauseHidden } = this.#step;
    const { commands, sandbox } = this.#parts;
    const mistake = commands.hasOwnCommands ? this.goal.mistake() : undefined;
    if (mistake?.isInvalid === false) return [{ kind: 'mistake', mistake }];
    if (laterStep !== undefined) return [{ kind: 'difference', section, typed: commands.ownCommands }];
    const failure = this.goal.failure();
    if (failure?.trace === undefined) return [];
    const reason = reasonFor(failure, sandbox.swarm);
    if (isCauseHidden) return reason && this.#isNewTrouble?.(reason) ? [reason] : [];
    return [reason, this.#slip()].filter((each) => each !== undefined);
  }

  /** How the learner's last command differs from the suggested one. Undefined while the solution is hidden. */
  #slip(): Reason | undefined {
    const { section, isSolutionHidden } = this.#step;
    const { ownCommands, isLastChangeOwn } = this.#parts.commands;
    const last = isLastChangeOwn && !isSolutionHidden ? ownCommands.at(-1) : undefined;
    if (last === undefined || !missesLastLine(section, last) || this.goal.isReachedByWaiting())
      return undefined;
    return { kind: 'difference', section, typed: [last] };
  }

  /** Whether the learner's commands reach the goal within two minutes, without the suggested ones. */
  isOnItsWay(): boolean {
    const { hasOwnCommands, running } = this.#parts.commands;
    const { remaining, section } = this.#step;
    // Time must not pass between two lines of a question's experiment, because that could change the answer.
    const isInBlock = running !== undefined && running.block === remaining[0]?.block;
    if (isInBlock && questionOf(section) !== undefined) return false;
    return hasOwnCommands && !this.isRefused && this.goal.isReachedByWaiting();
  }

  /** Whether the goal was reached, but in a state from which a later step does not work. */
  get isRefused(): boolean {
    return this.#parts.trials.refusal !== undefined;
  }

  /** Whether waiting cannot help: a suggested command has failed, or the goal is lost. */
  get isStuck(): boolean {
    const { goal } = this;
    if (!this.#step.isWorking) return false;
    return goal.isLost || (this.#parts.commands.error !== undefined && !goal.isReachedByWaiting(stepTimeout));
  }

  /** The virtual time after which a wait for the goal gives up. */
  get waitLimit(): number {
    if (!this.#step.isWorking) return stepTimeout;
    if (this.isStuck) return 0;
    if (this.isRefused) return hopelessWait;
    const isAsWritten = !this.#parts.commands.hasStrayed && !this.#step.isSolutionHidden;
    return isAsWritten || this.goal.isReachedByWaiting(stepTimeout) ? stepTimeout : hopelessWait;
  }

  /** If the goal is reached, moves the step to `showing`, or to `differs`. */
  async endIfReached(): Promise<void> {
    const step = this.#step;
    const { session, sandbox, commands, trials } = this.#parts;
    if (!this.#isGoalReached()) return;
    const question = questionOf(step.section);
    const grade = question && gradeOf(question, step.state.answer, sandbox, session.swarm.world.now);
    if (
      question !== undefined &&
      grade !== undefined &&
      commands.hasStrayed &&
      (await trials.differs(grade))
    ) {
      if (step.hasDiffered && (await trials.settlesAsWritten(question))) return;
      step.update({ phase: 'differs', grade: { ...grade, isCorrect: undefined } });
      step.hasDiffered = true;
    } else if (commands.hasChanges && (await trials.spoilsLaterStep())) return;
    else {
      step.update({ phase: 'showing', commandsRun: linesOf(step.section).length, ...(grade && { grade }) });
      commands.acceptChanges();
    }
    if (this.#beforeRepair !== undefined)
      step.update({ tradeOffs: tradeOffsOf(this.#beforeRepair, surveyOf(session.swarm)) });
    commands.running = undefined;
  }

  /** Also false if the goal was evaluated a moment ago, and nothing has changed since. */
  #isGoalReached(): boolean {
    const { section, isAsking, remaining } = this.#step;
    const { session, commands } = this.#parts;
    const { changes, world } = session.swarm;
    if (linesOf(section).length === 0 && isAsking) return false;
    if (section.until.length === 0 && (remaining.length > 0 || commands.error !== undefined)) return false;
    if (this.#evaluated?.changes === changes && world.now - this.#evaluated.at < idleInterval) return false;
    this.#evaluated = { changes, at: world.now };
    return this.goal.failure() === undefined;
  }

  /** Adds the timed lines (`moments`) that the last block printed, as evidence for the right answer. */
  addEvidence(): void {
    const { grade } = this.#step.state;
    const { running } = this.#parts.commands;
    if (grade !== undefined && running !== undefined)
      this.#step.update({ grade: withMoments(grade, running.moments) });
  }
}
