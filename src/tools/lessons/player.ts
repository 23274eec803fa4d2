// Plays a lesson on a host (a simulated swarm with its terminals), for the terminal, the playground and the
// checker that tests lessons. A player only moves forward: to restart a step or to start a what-if branch,
// open a new player on a new host.
//
// A lesson is a Markdown file with setup commands and steps. A section is a step, or a what-if branch: an
// alternative that starts from the same state as its step. Each section has three parts, in this order:
// - `before`: text, blocks of suggested commands, and perhaps a question that asks the learner to predict the
//   outcome. The learner may type other commands, and has to if the solution is hidden.
// - `until`: the goal, shell commands that must all succeed. Without a goal, running `before` is enough.
// - `after`: the result, which appears when the goal is reached. Its commands run automatically.
//
// After commands of the learner's own, a step ends only if a copy of the world can also play the later steps.
// `trials.ts` plays those copies.
//
// An exercise is a lesson whose hidden setup breaks the swarm. Its first step is the repair.

import { isUnfinished } from '../../lab/bash/interact.ts';
import type { CommandFailure, Shell } from '../../lab/bash/shell.ts';
import { second } from '../../simulation/model/duration.ts';
import { BlockRun } from './block-run.ts';
import { lessonTexts } from './catalogue/texts.ts';
import { type FailedCondition, Goal, hopelessWait, pollInterval, stepTimeout } from './goal.ts';
import { type Grade, gradeOf, withMoments } from './grade.ts';
import { createHost, firstMachine, type LessonHost } from './host.ts';
import {
  type CommandBlock,
  commandBlocks,
  isExercise,
  isFunction,
  type Lesson,
  linesOf,
  type Position,
  type Prose,
  questionOf,
  type Section,
  type SourceLine,
  sectionAt,
  solutionOf,
} from './lesson.ts';
import type { Outlook } from './outlook.ts';
import { type Reason, reasonFor } from './reason.ts';
import { replayHost } from './replay-host.ts';
import { Safeguard } from './safeguard.ts';
import { Sandbox } from './sandbox.ts';
import { isRepair } from './task.ts';
import { type Survey, surveyOf, type TradeOff, tradeOffsOf } from './trade-offs.ts';
import { Trials } from './trials.ts';
import { isHarmless, squeezed, uncorrected } from './undo.ts';
import { variantOf } from './variant.ts';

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

/** Why a step is not done. In a step without a goal, `expected` is the next command to run. */
export interface Unmet extends FailedCondition {
  /** The error of a suggested command that should not have failed. */
  readonly commandError?: string;
  /** The goal is reached, but the step with this index could not be finished after it. The rest describes that step. */
  readonly laterStep?: number;
}

/** What a learner is told about a step that is not done. */
export interface Feedback extends Outlook {
  readonly unmet: Unmet;
  readonly reason: Reason | undefined;
}

export interface OpenOptions {
  /** Called before each setup command. */
  readonly onCommand?: (command: SourceLine) => void;
  /** When each step ended in an earlier run with the same seed. It saves polling their conditions. */
  readonly endTimes?: readonly number[];
  /** Whether no later step will be played, as in the final test. */
  readonly isLastStep?: boolean;
}

interface OwnCommand {
  readonly text: string;
  /** Virtual time. */
  readonly at: number;
  /** Whether the line is a single command that was rejected. */
  isFutile: boolean;
}

/** How often conditions are evaluated in an unchanged swarm, where a container may still start to respond. */
const idleInterval = 3 * second;

export class LessonPlayer {
  /** The lesson with the fault and the variable values that the host's seed selects. */
  readonly lesson: Lesson;
  /** The lesson as it was parsed. */
  readonly #source: Lesson;
  readonly #host: LessonHost;
  readonly #seed: string;
  readonly #trials: Trials;
  #loginShell: Shell | undefined;
  #sandbox: Sandbox;
  #section: Section;
  #state: PlayerState;
  /** The swarm's change count and time at the goal's last evaluation; undefined if a command ran since. */
  #evaluated: { readonly changes: number; readonly at: number } | undefined;
  /** The last feedback, and a key for its state; undefined if a command ran since. */
  #feedback: { readonly key: string; readonly value: Feedback } | undefined;
  /** The learner's own commands that may have changed something, since the last step that ended. */
  #ownCommands: OwnCommand[] = [];
  /** The learner's last such command. Undefined once any other command has followed it. */
  #lastOwnCommand: OwnCommand | undefined;
  /** Whether the learner has entered any command of their own in this section. */
  #hasOwnCommands = false;
  /** Whether the learner has entered any command of their own in this or an earlier section. */
  #hasStrayed = false;
  /** Whether the learner has seen an outcome of this section's question. */
  #hasDiffered = false;
  /** How each section ends with only the suggested commands, by its line. Copies of the player share it. */
  #asWritten = new Map<number, PlayerState>();
  /** The suggested block that ran last, unless the learner has entered another command since. */
  #running: BlockRun | undefined;
  /** Detects damage, such as lost data. Set during a repair, and in a step marked `until guarded`. */
  #safeguard: Safeguard | undefined;
  /** A snapshot of an exercise's swarm before the repair, for finding the trade-offs of the solution. */
  #beforeRepair: Survey | undefined;

  /** Call `open` next. */
  constructor(lesson: Lesson, host: LessonHost, seed = host.session.beginning.seed) {
    this.#source = lesson;
    this.#seed = seed;
    this.lesson = variantOf(lesson, this.#seed);
    this.#host = host;
    this.#trials = new Trials(this, host.session);
    this.#sandbox = new Sandbox(host.session, undefined);
    [this.#section, this.#state] = this.#start({ step: 0 });
  }

  get state(): PlayerState {
    return this.#state;
  }

  get section(): Section {
    return this.#section;
  }

  /** Evaluates commands on a copy of the learner's world. */
  get sandbox(): Sandbox {
    return this.#sandbox;
  }

  /**
   * Runs the setup, and the suggested commands of the steps before `position`. The host must be new.
   * @throws RangeError if the lesson has no such position
   */
  async open(
    position: Position = { step: 0 },
    { onCommand, endTimes, isLastStep }: OpenOptions = {},
  ): Promise<void> {
    this.#trials.triesLaterSteps = isLastStep !== true;
    const { session, terminals, type } = this.#host;
    // One at a time, because `lab cluster` starts a new history of typed lines.
    for (const { commands, hidden } of commandBlocks(this.lesson.intro))
      for (const command of commands) {
        onCommand?.(command);
        // Hide shell functions too: they only serve the goals, and would puzzle the learner.
        type(command.text, hidden !== undefined || isFunction(command.text));
        if (!(await this.finishCommands())) return;
      }

    if (this.lesson.language === 'zh') type('export LANG=zh_CN.UTF-8', true);
    // Without setup commands, an empty line starts the login shell.
    else if (terminals.shellAt(firstMachine(session)) === undefined) type('');
    await this.finishCommands();
    if (isExercise(this.lesson)) this.#host.concealPast();
    this.#loginShell = terminals.shellAt(firstMachine(session));
    this.#sandbox = new Sandbox(session, this.#loginShell, isExercise(this.lesson));
    for (let step = 0; step < position.step; step++) {
      this.#enter({ step });
      await this.#reachGoal(endTimes?.[step]);
      await this.runResult();
    }
    this.#enter(position);
  }

  /** Starts the next step in the same world. @returns false after the last step, and in a what-if branch */
  next(): boolean {
    const { step, whatIf } = this.#state.position;
    if (whatIf !== undefined || step + 1 >= this.lesson.steps.length) return false;
    this.#enter({ step: step + 1 });
    return true;
  }

  /** Records the prediction. @returns false if there is no such choice, or the question is closed */
  answer(answer: number | 'skipped'): boolean {
    if (!(answer === 'skipped' ? this.isAsking : this.isQuestionOpen)) return false;
    if (answer !== 'skipped' && questionOf(this.#section)?.choices[answer] === undefined) return false;
    this.#state = { ...this.#state, answer };
    return true;
  }

  /** Whether a choice is accepted. It may replace an earlier one until a suggested command has run. */
  get isQuestionOpen(): boolean {
    const { phase, answer, commandsRun } = this.#state;
    return (
      this.isAsking ||
      (phase === 'working' && typeof answer === 'number' && commandsRun === 0 && !this.#hasDiffered)
    );
  }

  /** Whether the section has a question that waits for its first answer. */
  get isAsking(): boolean {
    const { phase, answer } = this.#state;
    return phase === 'working' && answer === undefined && questionOf(this.#section) !== undefined;
  }

  /** Reveals the next hint, if there is one. */
  hint(): readonly Prose[] | undefined {
    const { hintsShown } = this.#state;
    const hint = this.#section.hints[hintsShown];
    if (hint !== undefined) this.#state = { ...this.#state, hintsShown: hintsShown + 1 };
    this.#lockExplanations();
    return hint;
  }

  /** Offers the hidden solution like suggested commands. */
  revealSolution(): void {
    if (solutionOf(this.#section).length > 0) this.#state = { ...this.#state, showsSolution: true };
    this.#trials.forgetOutlook();
    this.#lockExplanations();
  }

  /** Whether the learner has to find the commands that reach the goal. */
  get isSolutionHidden(): boolean {
    return solutionOf(this.#section).length > 0 && this.#state.showsSolution === undefined;
  }

  /** Whether the section is the repair of an exercise. */
  get isRepair(): boolean {
    return isRepair(this.lesson, this.#state.position);
  }

  /**
   * Whether an exercise's cause stays hidden: it is unsolved, and neither last hint nor solution is shown.
   */
  get isCauseHidden(): boolean {
    const { phase, hintsShown, showsSolution } = this.#state;
    return this.isRepair && phase === 'working' && !showsSolution && hintsShown < this.#section.hints.length;
  }

  get goal(): Goal {
    return new Goal(this.#section, this.#sandbox, this.#safeguard);
  }

  /** For each line of the goal, whether it holds now. Call it at a prompt. */
  checklist(): boolean[] {
    return this.#state.phase === 'working' ? this.goal.checklist() : this.#section.until.map(() => true);
  }

  /** The block that `runNext` runs. */
  get nextBlock(): CommandBlock | undefined {
    return this.#remaining[0]?.block;
  }

  /** Types the commands of the next block that have not run yet. */
  runNext(): void {
    const { nextBlock } = this;
    const commands = this.#remaining.filter(({ block }) => block === nextBlock);
    this.#addEventsToGrade();
    this.#forgetFindings();
    this.#countAsRun(commands.length);
    for (const { command } of commands) this.#host.type(command.text);
  }

  /** The learner's own commands that the step's outcome may be due to, oldest first. */
  get ownCommands(): readonly string[] {
    return uncorrected(this.#ownCommands.flatMap(({ text, isFutile }) => (isFutile ? [] : text)));
  }

  /** The host calls this before each line that the learner enters, with the earlier lines of its command. */
  onCommand(text: string): void {
    const isChange = !isHarmless(text);
    this.#forgetFindings();
    this.#lastOwnCommand = undefined;
    this.#safeguard?.record();
    if (squeezed(text) === '' || isUnfinished(text)) return;
    if (this.#state.phase === 'differs' && isChange) {
      const { grade: _grade, ...state } = this.#state;
      this.#state = { answer: 'skipped', ...state, phase: 'working' };
    }
    const isWorking = this.#state.phase === 'working';
    if (isWorking && squeezed(text) === squeezed(this.#remaining[0]?.command.text ?? '')) {
      this.#countAsRun(1);
      return;
    }
    [this.#hasOwnCommands, this.#hasStrayed] = [true, true];
    if (isWorking) this.#running = undefined;
    if (!isChange) return;
    this.#lastOwnCommand = { text, at: this.#host.session.swarm.world.now, isFutile: false };
    this.#ownCommands.push(this.#lastOwnCommand);
  }

  /** A command may change anything. */
  #forgetFindings(): void {
    this.#evaluated = undefined;
    this.#feedback = undefined;
    this.#trials.forget();
  }

  /** The host calls this with the output of commands. */
  onOutput(text: string): void {
    this.#running?.onOutput(text);
  }

  /** The host calls this for each command that fails. */
  onFailure(failure: CommandFailure): void {
    this.#running?.onFailure(failure);
    const own = this.#lastOwnCommand;
    // A command that fails later has waited for its change, as an update without `-d` does.
    if (own !== undefined && this.#host.session.swarm.world.now - own.at < second)
      own.isFutile = !/[;&]/.test(own.text);
  }

  /** Whether the learner is in the lesson's own shell, and not in one that `ssh` has opened. */
  get isAtLoginShell(): boolean {
    const { terminals, session } = this.#host;
    return terminals.shellAt(firstMachine(session)) === this.#loginShell;
  }

  /** Whether a command runs in the background. */
  get hasJobs(): boolean {
    return this.#host.terminals.jobs.areRunning();
  }

  /** Whether no command is running or incomplete. */
  get isAtPrompt(): boolean {
    const { terminals, session } = this.#host;
    return !terminals.isBusy && terminals.promptOf(firstMachine(session))?.endsWith('$ ') === true;
  }

  /**
   * Ends the step if its goal is reached, and then runs the blocks of `after`, one per call. It is cheap
   * while nothing changes, so a host may call it for every frame.
   * @returns whether `state` has changed
   */
  async poll(): Promise<boolean> {
    const before = this.#state;
    if (!this.isAtPrompt) this.#evaluated = undefined;
    else if (before.phase === 'working') await this.#endIfReached();
    else if (before.phase === 'showing' && this.nextBlock !== undefined) this.runNext();
    else if (before.phase === 'showing') {
      this.#addEventsToGrade();
      this.#running = undefined;
      this.#state = { ...this.#state, phase: 'done' };
    }
    return this.#state !== before;
  }

  /** What the step still needs; undefined if its goal is reached. */
  unmet(): Unmet | undefined {
    if (this.#state.phase !== 'working') return undefined;
    const commandError = this.#commandError;
    const command =
      commandError === undefined ? this.#remaining[0]?.command : this.#running?.block.commands[0];
    const unmet =
      this.#section.until.length > 0
        ? this.goal.describedFailure()
        : command && { expected: command, found: '', isInvalid: false };
    if (unmet === undefined) return this.#trials.refusal;
    return { ...unmet, ...(commandError !== undefined && { commandError }) };
  }

  /** Describes the present; undefined if the goal is reached. Call it at a prompt. It is slow after each change. */
  async feedback(): Promise<Feedback | undefined> {
    const unmet = this.unmet();
    if (unmet === undefined) return undefined;
    const key = JSON.stringify([this.#state, this.#host.session.swarm.changes, unmet]);
    if (this.#feedback?.key !== key)
      this.#feedback = { key, value: { unmet, reason: this.#reason(unmet), ...(await this.outlook()) } };
    return this.#feedback.value;
  }

  /** The learner's mistake, or else why the first condition fails. */
  #reason({ laterStep }: Unmet): Reason | undefined {
    const { goal } = this;
    const mistake = this.#hasOwnCommands ? goal.mistake() : undefined;
    if (mistake?.isInvalid === false) return { kind: 'mistake', mistake };
    if (laterStep !== undefined)
      return { kind: 'difference', section: this.#section, typed: this.ownCommands };
    const failure = this.isRepair && this.isSolutionHidden ? undefined : goal.failure();
    if (failure === undefined || failure.damage !== undefined) return undefined;
    return reasonFor(failure.expected.text, this.#sandbox, this.#host.session.swarm);
  }

  /** Tries the rest of the step in copies of the world. Call it at a prompt. */
  async outlook(): Promise<Outlook> {
    if (this.#state.phase !== 'working') return {};
    return await this.#trials.outlook({
      hasStrayed: this.#hasStrayed,
      changedAt: this.#ownCommands.at(-1)?.at,
    });
  }

  /** A player at the same point of the section, in a replay of the world. It has no safeguard for this section. */
  async copy(): Promise<LessonPlayer | undefined> {
    let copy: LessonPlayer | undefined;
    const host = await replayHost(this.#host, this.#loginShell, {
      print: (_machine, text, isTyped) => isTyped || copy?.onOutput(text),
      onFailure: (_machine, failure) => copy?.onFailure(failure),
    });
    if (host === undefined) return undefined;
    copy = new LessonPlayer(this.#source, host, this.#seed);
    copy.#sandbox = new Sandbox(host.session, host.terminals.shellAt(firstMachine(host.session)));
    copy.#sandbox.stepStart = this.#sandbox.stepStart;
    [copy.#section, copy.#state, copy.#asWritten] = [this.#section, this.#state, this.#asWritten];
    copy.#hasStrayed = true;
    copy.#trials.triesLaterSteps = false;
    return copy;
  }

  /** The state in which this section ends in a separate world, with only the suggested commands. */
  async endAsWritten(): Promise<PlayerState> {
    const known = this.#asWritten.get(this.#section.line);
    if (known !== undefined) return known;
    const player = new LessonPlayer(this.#source, createHost(this.lesson, this.#seed, { print: () => {} }));
    await player.open(this.#state.position);
    await player.#reachGoal(undefined);
    this.#asWritten.set(this.#section.line, player.state);
    return player.state;
  }

  /** Whether the learner's commands reach the goal within two minutes, without the suggested ones. */
  isOnItsWay(): boolean {
    return this.#hasOwnCommands && !this.isRefused && this.goal.isReachedByWaiting();
  }

  /** Whether the goal was reached, but in a state from which a later step does not work. */
  get isRefused(): boolean {
    return this.#trials.refusal !== undefined;
  }

  /** Whether the suggested block that ran last has failed after commands of the learner. */
  get hasBlockFailed(): boolean {
    return this.#hasStrayed && this.#commandError !== undefined;
  }

  /** Whether waiting cannot help: a suggested command has failed, or a repair has destroyed something. */
  get isStuck(): boolean {
    if (this.#state.phase !== 'working') return false;
    return (
      this.goal.isLost || (this.#commandError !== undefined && !this.goal.isReachedByWaiting(stepTimeout))
    );
  }

  /** The virtual time after which a wait for the goal gives up. */
  get waitLimit(): number {
    if (this.#state.phase !== 'working') return stepTimeout;
    if (this.isStuck) return 0;
    if (this.isRefused) return hopelessWait;
    const isAsWritten = !this.#hasStrayed && !this.isSolutionHidden;
    return isAsWritten || this.goal.isReachedByWaiting(stepTimeout) ? stepTimeout : hopelessWait;
  }

  /** Advances time, by at most `stepTimeout`, until the typed commands end. @returns whether they have */
  async finishCommands(): Promise<boolean> {
    const { session, terminals, advance } = this.#host;
    await advance(session.swarm.world.now + stepTimeout, () => terminals.isBusy);
    return this.isAtPrompt;
  }

  /** Advances time until the goal is reached, for at most `waitLimit`. @returns whether it is */
  async wait(mayContinue: () => boolean = () => true): Promise<boolean> {
    const { session, advance } = this.#host;
    let limit = this.waitLimit;
    for (let waited = 0; this.#state.phase === 'working'; waited += pollInterval) {
      if (await this.poll()) break;
      if (this.isRefused) limit = Math.min(limit, waited + hopelessWait);
      if (waited >= limit || this.#section.until.length === 0) return false;
      if (!(await advance(session.swarm.world.now + pollInterval, mayContinue))) return false;
    }
    return true;
  }

  /** Plays the rest of the section with the suggested commands. @returns whether it is done */
  async solve(): Promise<boolean> {
    this.answer('skipped');
    this.revealSolution();
    while (this.#state.phase !== 'done') {
      if (this.#state.phase === 'differs' || (this.#commandError !== undefined && this.isStuck)) return false;
      if (this.nextBlock !== undefined) this.runNext();
      else if (this.#state.phase === 'showing') await this.poll();
      else if (!(await this.wait())) return false;
      if (!(await this.finishCommands())) return false;
    }
    return true;
  }

  /** Runs the commands of `after`, but leaves out the explanations, which are slow and change nothing. */
  async runResult(): Promise<void> {
    for (const { commands } of commandBlocks(this.#section.after))
      await this.run(commands.filter(({ text }) => !/^lab (?:explain|why-not) [\w .-]+$/.test(text)));
  }

  /** Runs commands, which count neither as the learner's own nor as suggested ones that have run. */
  async run(commands: readonly Pick<SourceLine, 'text'>[]): Promise<void> {
    for (const { text } of commands) this.#host.type(text);
    await this.finishCommands();
  }

  /** Like `run`. @returns the error of a command that should not have failed */
  async runBlock(block: CommandBlock): Promise<string | undefined> {
    const running = new BlockRun(block);
    this.#running = running;
    await this.run(block.commands);
    return running.error;
  }

  /** Continues as if all suggested commands had run without an error. */
  skipCommands(): void {
    this.#running = undefined;
    this.#state = { ...this.#state, commandsRun: linesOf(this.#section).length };
  }

  async #reachGoal(endTime: number | undefined): Promise<void> {
    this.answer('skipped');
    this.revealSolution();
    this.#state = { ...this.#state, commandsRun: this.#remaining.length };
    for (const { commands } of commandBlocks(this.#section.before)) await this.run(commands);
    if (endTime === undefined) await this.wait();
    else await this.#host.advance(endTime, () => true);
  }

  #start(position: Position): [Section, PlayerState] {
    const section = sectionAt(this.lesson, position);
    if (section === undefined) throw new RangeError(`the lesson has no section ${JSON.stringify(position)}`);
    const startedAt = this.#host.session.swarm.world.now;
    return [section, { position, startedAt, phase: 'working', commandsRun: 0, hintsShown: 0 }];
  }

  #enter(position: Position): void {
    [this.#section, this.#state] = this.#start(position);
    this.#forgetFindings();
    this.#sandbox.stepStart = this.#state.startedAt;
    this.#hasOwnCommands = false;
    this.#hasDiffered = false;
    this.#running = undefined;
    const solution = solutionOf(this.#section).flatMap(({ commands }) => commands.map(({ text }) => text));
    const { session } = this.#host;
    this.#safeguard = this.isRepair || this.#section.isGuarded ? new Safeguard(session, solution) : undefined;
    this.#beforeRepair = this.isRepair ? surveyOf(session.swarm) : undefined;
    this.#lockExplanations();
  }

  /** Makes `lab explain` and similar commands refuse for as long as they would give the cause away. */
  #lockExplanations(): void {
    const refusal = this.isCauseHidden ? lessonTexts[this.lesson.language].explanationLocked : undefined;
    this.#host.session.explanations.refusal = refusal;
  }

  /** The commands of the current phase that have not run, without a solution that is still hidden. */
  get #remaining(): { readonly block: CommandBlock; readonly command: SourceLine }[] {
    const { before, after } = this.#section;
    const { phase, showsSolution } = this.#state;
    const offered = commandBlocks(before).filter(({ hidden }) => hidden === undefined || showsSolution);
    if (phase === 'differs') return [];
    return (phase === 'working' ? offered : commandBlocks([...before, ...after]))
      .flatMap((block) => block.commands.map((command) => ({ block, command })))
      .slice(this.#state.commandsRun);
  }

  /** Notes that suggested commands are about to run. */
  #countAsRun(commands: number): void {
    const { nextBlock: block, state } = this;
    this.#lastOwnCommand = undefined;
    if (block !== this.#running?.block) this.#running = block && new BlockRun(block);
    this.#state = { ...state, commandsRun: state.commandsRun + commands };
  }

  /**
   * The error of the last suggested block. It is ignored if the step has no goal and the learner has typed no
   * other command: the lesson itself then causes the failure, which must not block the step.
   */
  get #commandError(): string | undefined {
    const isAsWritten = this.#section.until.length === 0 && !this.#hasStrayed;
    return this.#state.phase !== 'working' || isAsWritten ? undefined : this.#running?.error;
  }

  async #endIfReached(): Promise<void> {
    const { changes, world } = this.#host.session.swarm;
    const { until } = this.#section;
    const commandCount = linesOf(this.#section).length;
    if (commandCount === 0 && this.isAsking) return;
    if (until.length === 0 && (this.#remaining.length > 0 || this.#commandError !== undefined)) return;
    if (this.#evaluated?.changes === changes && world.now - this.#evaluated.at < idleInterval) return;
    this.#evaluated = { changes, at: world.now };
    if (this.goal.failure() !== undefined) return;
    const question = questionOf(this.#section);
    const grade = question && gradeOf(question, this.#state.answer, this.#sandbox, world.now);
    if (
      question !== undefined &&
      grade !== undefined &&
      this.#hasStrayed &&
      (await this.#trials.differs(grade))
    ) {
      if (this.#hasDiffered && (await this.#trials.settlesAsWritten(question))) return;
      this.#state = { ...this.#state, phase: 'differs', grade: { ...grade, isCorrect: undefined } };
      this.#hasDiffered = true;
    } else if (this.#ownCommands.length > 0 && (await this.#trials.spoilsLaterStep())) return;
    else {
      this.#state = { ...this.#state, phase: 'showing', commandsRun: commandCount, ...(grade && { grade }) };
      this.#ownCommands = [];
    }
    if (this.#beforeRepair !== undefined)
      this.#state = {
        ...this.#state,
        tradeOffs: tradeOffsOf(this.#beforeRepair, surveyOf(this.#host.session.swarm)),
      };
    this.#running = undefined;
    this.#lockExplanations();
  }

  /** Adds the timed lines (`moments`) that the last block printed, as evidence for the right answer. */
  #addEventsToGrade(): void {
    const { grade } = this.#state;
    if (grade !== undefined && this.#running !== undefined)
      this.#state = { ...this.#state, grade: withMoments(grade, this.#running.moments) };
  }
}
