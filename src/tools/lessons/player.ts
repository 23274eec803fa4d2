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
//
// The player connects four parts to the host: `StepState`, `CommandTracker`, `Grader` and `Autoplay`.

import type { CommandFailure, Shell } from '../../lab/bash/shell.ts';
import { Autoplay } from './autoplay.ts';
import { lessonTexts } from './catalogue/texts.ts';
import { CommandTracker } from './command-tracker.ts';
import { type Goal, stepTimeout } from './goal.ts';
import { Grader } from './grader.ts';
import { createHost, firstMachine, type LessonHost } from './host.ts';
import {
  type CommandBlock,
  commandBlocks,
  isExercise,
  isFunction,
  type Lesson,
  type Position,
  type Prose,
  type Section,
  type SourceLine,
} from './lesson.ts';
import { replayHost } from './replay-host.ts';
import { Sandbox } from './sandbox.ts';
import { type PlayerState, StepState } from './step-state.ts';
import { Trials } from './trials.ts';
import { variantOf } from './variant.ts';

export interface OpenOptions {
  /** Called before each setup command. */
  readonly onCommand?: (command: SourceLine) => void;
  /** When each step ended in an earlier run with the same seed. It saves polling their conditions. */
  readonly endTimes?: readonly number[];
  /** Whether no later step will be played, as in the final test. */
  readonly isLastStep?: boolean;
}

export class LessonPlayer {
  /** The lesson with the fault and the variable values that the host's seed selects. */
  readonly lesson: Lesson;
  readonly commands: CommandTracker;
  readonly autoplay: Autoplay;
  /** The lesson as it was parsed. */
  readonly #source: Lesson;
  readonly #host: LessonHost;
  readonly #seed: string;
  readonly #trials: Trials;
  #loginShell: Shell | undefined;
  #sandbox: Sandbox;
  #step: StepState;
  #grader: Grader;
  /** How each section ends with only the suggested commands, by its line. Copies of the player share it. */
  #asWritten = new Map<number, PlayerState>();

  /** Call `open` next. */
  constructor(lesson: Lesson, host: LessonHost, seed = host.session.beginning.seed) {
    this.#source = lesson;
    this.#seed = seed;
    this.lesson = variantOf(lesson, this.#seed);
    this.#host = host;
    this.#trials = new Trials(this, host.session);
    this.#sandbox = new Sandbox(host.session, undefined);
    this.#step = new StepState(this.lesson, { step: 0 }, this.#now);
    this.commands = new CommandTracker(this.#step);
    this.#grader = this.#createGrader(false);
    this.autoplay = new Autoplay(this, host);
  }

  /** The state of the current section. Each section gets a new object. */
  get step(): StepState {
    return this.#step;
  }

  /** The grader of the current section. Each section gets a new object. */
  get grader(): Grader {
    return this.#grader;
  }

  get state(): PlayerState {
    return this.#step.state;
  }

  get section(): Section {
    return this.#step.section;
  }

  get goal(): Goal {
    return this.#grader.goal;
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
    // Run the commands one at a time, because `lab cluster` starts a new history of typed lines.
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
      await this.autoplay.reachGoal(endTimes?.[step]);
      await this.autoplay.runResult();
    }
    this.#enter(position);
  }

  /** Starts the next step in the same world. @returns false after the last step, and in a what-if branch */
  next(): boolean {
    const { step, whatIf } = this.state.position;
    if (whatIf !== undefined || step + 1 >= this.lesson.steps.length) return false;
    this.#enter({ step: step + 1 });
    return true;
  }

  /** See `StepState.answer`. */
  answer(answer: number | 'skipped'): boolean {
    return this.#step.answer(answer);
  }

  /** Reveals the next hint, if there is one. */
  hint(): readonly Prose[] | undefined {
    const hint = this.#step.hint();
    this.#lockExplanations();
    return hint;
  }

  /** Offers the hidden solution like suggested commands. */
  revealSolution(): void {
    this.#step.revealSolution();
    this.#lockExplanations();
  }

  /** The block that `runNext` runs. */
  get nextBlock(): CommandBlock | undefined {
    return this.#step.remaining[0]?.block;
  }

  /** Types the commands of the next block that have not run yet. */
  runNext(): void {
    const { nextBlock } = this;
    const commands = this.#step.remaining.filter(({ block }) => block === nextBlock);
    this.#grader.addEvidence();
    this.#grader.forgetFindings();
    this.commands.countAsRun(commands.length);
    for (const { command } of commands) this.#host.type(command.text);
  }

  /**
   * The host calls this before each line that the learner enters, with the earlier lines of its command.
   * @param isQuery the host has answered the line in a copy of the world, so it changes nothing
   */
  onCommand(text: string, isQuery = false): void {
    this.#grader.beforeCommand();
    this.commands.onCommand(text, this.#now, isQuery);
  }

  /** The host calls this with the output of commands. */
  onOutput(text: string): void {
    this.commands.running?.onOutput(text);
  }

  /** The host calls this for each command that fails. */
  onFailure(failure: CommandFailure): void {
    this.commands.onFailure(failure, this.#now);
  }

  /** Whether the learner is in the lesson's own shell, and not in one that `ssh` has opened. */
  get isAtLoginShell(): boolean {
    const { terminals, session } = this.#host;
    return terminals.shellAt(firstMachine(session)) === this.#loginShell;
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
    const before = this.state;
    if (!this.isAtPrompt) this.#grader.whileBusy();
    else if (before.phase === 'working') {
      await this.#grader.endIfReached();
      if (this.state !== before) this.#lockExplanations();
    } else if (before.phase === 'showing' && this.nextBlock !== undefined) this.runNext();
    else if (before.phase === 'showing') {
      this.#grader.addEvidence();
      this.commands.running = undefined;
      this.#step.update({ phase: 'done' });
    }
    return this.state !== before;
  }

  /**
   * The virtual time that should pass after the learner's last line, so that the feedback and the next command see its
   * effect, as in a real swarm. In a lesson about Raft, no time passes after a `lab` command, because the lesson's
   * faults have to follow each other within an election timeout.
   */
  timeToSettle(): number {
    const { lastChange } = this.commands;
    // The time is measured in a sandbox, which lacks background jobs, so it would be wrong while any job runs.
    if (lastChange === undefined || !this.#step.isWorking || this.#host.terminals.jobs.areRunning()) return 0;
    if (this.lesson.showsRaft && !/^\s*(?:docker|ssh|systemctl) /.test(lastChange)) return 0;
    return this.goal.timeToSettle();
  }

  /** Advances time, by at most `stepTimeout`, until the typed commands end. @returns whether they have ended */
  async finishCommands(): Promise<boolean> {
    const { session, terminals, advance } = this.#host;
    await advance(session.swarm.world.now + stepTimeout, () => terminals.isBusy);
    return this.isAtPrompt;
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
    copy.#step = new StepState(this.lesson, this.state.position, this.state.startedAt);
    copy.#step.update(this.state);
    copy.#grader = copy.#createGrader(false);
    copy.#asWritten = this.#asWritten;
    copy.commands.enter(copy.#step);
    copy.commands.hasStrayed = true;
    copy.#trials.triesLaterSteps = false;
    return copy;
  }

  /** The state in which this section ends in a separate world, with only the suggested commands. */
  async endAsWritten(): Promise<PlayerState> {
    const known = this.#asWritten.get(this.section.line);
    if (known !== undefined) return known;
    const player = new LessonPlayer(this.#source, createHost(this.lesson, this.#seed, { print: () => {} }));
    await player.open(this.state.position);
    await player.autoplay.reachGoal();
    this.#asWritten.set(this.section.line, player.state);
    return player.state;
  }

  get #now(): number {
    return this.#host.session.swarm.world.now;
  }

  #enter(position: Position): void {
    this.#step = new StepState(this.lesson, position, this.#now);
    this.#sandbox.stepStart = this.#now;
    this.commands.enter(this.#step);
    this.#trials.forget();
    this.#grader = this.#createGrader(true);
    this.#lockExplanations();
  }

  #createGrader(isAtStart: boolean): Grader {
    const { commands, sandbox } = this;
    const parts = { session: this.#host.session, sandbox, commands, trials: this.#trials };
    return new Grader(this.#step, parts, isAtStart);
  }

  /** Makes `lab explain` and similar commands refuse for as long as they would give the cause away. */
  #lockExplanations(): void {
    const refusal = this.#step.isCauseHidden
      ? lessonTexts[this.lesson.language].explanationLocked
      : undefined;
    this.#host.session.secrets.explanations.refusal = refusal;
  }
}
