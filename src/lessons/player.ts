// Plays a lesson on a host, for the terminal, the playground and the checker. A player only moves forward:
// to restart a step or to start a what-if branch, open a new player on a new host.

import { quoted } from '../base/shell-words.ts';
import type { Shell } from '../bash/shell.ts';
import { minute, second } from '../model/duration.ts';
import { firstMachine, type LessonHost } from './host.ts';
import {
  type CommandBlock,
  commandBlocks,
  type Lesson,
  matchesOutput,
  type Position,
  type Prose,
  questionOf,
  type Section,
  type SourceLine,
  sectionAt,
} from './lesson.ts';
import { type Moment, momentsIn } from './moments.ts';
import { Sandbox } from './sandbox.ts';

/** `working` until the step's goal is reached, `showing` while the commands below `until` run, then `done`. */
export type Phase = 'working' | 'showing' | 'done';

export interface Grade {
  /** The indexes of the choices that are true in the learner's swarm: one, unless a detour changed the outcome. */
  readonly right: readonly number[];
  /** Undefined if the learner did not answer. */
  readonly isCorrect: boolean | undefined;
  /**
   * The timed lines of the first block below `until`, oldest first, up to the one that its expected output
   * names. Complete in the phase `done`.
   */
  readonly moments: readonly Moment[];
  /** The virtual time that proves the answer: that of the last moment, or else the end of the step. */
  readonly at: number;
}

/** The progress within the current section, as plain data. */
export interface PlayerState {
  readonly position: Position;
  readonly phase: Phase;
  /** How many commands have run: first those of `before`, then those of `after`. */
  readonly commandsRun: number;
  readonly hintsShown: number;
  /** The index of the learner's choice. */
  readonly answer?: number | 'skipped';
  readonly grade?: Grade;
}

/** Why a step is not done. */
export interface Unmet {
  /** The first condition that fails; in a step without conditions, the next command to run. */
  readonly expected: SourceLine;
  /** The condition's error message, or the output that it tests. May be empty, or have several lines. */
  readonly found: string;
  /** The condition is a mistake in the lesson. */
  readonly isInvalid: boolean;
}

export interface OpenOptions {
  /** Called before each setup command. */
  readonly onCommand?: (command: SourceLine) => void;
  /** When each step ended in an earlier run with the same seed. It saves polling their conditions. */
  readonly endTimes?: readonly number[];
}

/** The virtual time for which a command may run, and for which `wait` waits. */
export const stepTimeout = 10 * minute;
/** How often `wait` looks at the swarm. */
const pollInterval = second;
/** How often conditions are evaluated while the swarm reports no change: a container can start to respond without one. */
const idleInterval = 3 * second;

export class LessonPlayer {
  readonly lesson: Lesson;
  readonly #host: LessonHost;
  #loginShell: Shell | undefined;
  #sandbox: Sandbox;
  #section: Section;
  #state: PlayerState;
  /** The swarm when the conditions were last evaluated; undefined if a command has run since. */
  #evaluated: { readonly changes: number; readonly at: number } | undefined;
  #hasOwnCommands = false;
  /** The terminal's output since the last block started. */
  #output = '';
  /** The expected output of that block. */
  #expected: readonly SourceLine[] = [];

  /** Call `open` next. */
  constructor(lesson: Lesson, host: LessonHost) {
    this.lesson = lesson;
    this.#host = host;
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
  async open(position: Position = { step: 0 }, { onCommand, endTimes }: OpenOptions = {}): Promise<void> {
    const { session, terminals, type } = this.#host;
    // One at a time, because `lab cluster` starts a new history of typed lines.
    for (const command of commandBlocks(this.lesson.intro).flatMap(({ commands }) => commands)) {
      onCommand?.(command);
      type(command.text);
      if (!(await this.finishCommands())) return;
    }

    if (this.lesson.language === 'zh') type('export LANG=zh_CN.UTF-8');
    // Without setup commands, an empty line starts the login shell.
    else if (terminals.shellAt(firstMachine(session)) === undefined) type('');
    await this.finishCommands();
    this.#loginShell = terminals.shellAt(firstMachine(session));
    this.#sandbox = new Sandbox(session, this.#loginShell);
    for (let step = 0; step < position.step; step++) {
      this.#enter({ step });
      await this.#replay(endTimes?.[step]);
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
    return this.isAsking || (phase === 'working' && typeof answer === 'number' && commandsRun === 0);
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
    return hint;
  }

  /** The block that `runNext` runs. */
  get nextBlock(): CommandBlock | undefined {
    return this.#remaining[0]?.block;
  }

  /** Types the commands of the next block that have not run yet. */
  runNext(): void {
    const { nextBlock } = this;
    const commands = this.#remaining.filter(({ block }) => block === nextBlock);
    this.#noteMoments();
    this.#output = '';
    this.#expected = nextBlock?.expected ?? [];
    this.#evaluated = undefined;
    this.#state = { ...this.#state, commandsRun: this.#state.commandsRun + commands.length };
    for (const { command } of commands) this.#host.type(command.text);
  }

  /** The host calls this for each command that the learner enters. */
  onCommand(text: string): void {
    const words = (command = ''): string => command.replaceAll('\\\n', ' ').trim().replace(/\s+/g, ' ');
    this.#evaluated = undefined;
    if (this.#state.phase !== 'working' || words(text) === '') return;
    if (words(text) !== words(this.#remaining[0]?.command.text)) this.#hasOwnCommands = true;
    else this.#state = { ...this.#state, commandsRun: this.#state.commandsRun + 1 };
  }

  /** The host calls this with the output of commands. */
  onOutput(text: string): void {
    if (this.#state.phase === 'showing') this.#output += text;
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
   * Ends the step if its goal is reached, and then runs the blocks below `until`, one per call. It is cheap
   * while nothing changes, so a host may call it for every frame.
   * @returns whether `state` has changed
   */
  poll(): boolean {
    const before = this.#state;
    if (!this.isAtPrompt) this.#evaluated = undefined;
    else if (before.phase === 'working') this.#endIfReached();
    else if (before.phase === 'showing' && this.nextBlock !== undefined) this.runNext();
    else if (before.phase === 'showing') {
      this.#noteMoments();
      this.#state = { ...this.#state, phase: 'done' };
    }
    return this.#state !== before;
  }

  /** What the step still needs; undefined if its goal is reached. */
  unmet(): Unmet | undefined {
    if (this.#state.phase !== 'working') return undefined;
    const command = this.#remaining[0]?.command;
    if (this.#section.until.length === 0)
      return command && { expected: command, found: '', isInvalid: false };
    const failure = this.#firstFailure();
    if (failure === undefined || failure.found !== '') return failure;
    // `grep -q` and `test` fail silently, so show what they were given.
    const [, substituted, piped] = /"\$\((.+?)\)"|^!?(.+)\s\|\s/.exec(failure.expected.text) ?? [];
    const source = substituted ?? piped;
    return source === undefined
      ? failure
      : { ...failure, found: this.#sandbox.condition(source).output.trimEnd() };
  }

  /** Whether the learner's own commands reach the goal within two minutes, so that the suggested ones are not needed. */
  isOnItsWay(): boolean {
    const { until } = this.#section;
    if (!this.#hasOwnCommands || until.length === 0) return false;
    this.#sandbox.refresh();
    const goal = until.map(({ text }) => `{ ${text}\n}`).join(' && ');
    return this.#sandbox.script(`lab wait --timeout 2m until ${quoted(goal)}`).succeeded;
  }

  /** Advances time until the typed commands have ended, for at most `stepTimeout`. @returns whether they have */
  async finishCommands(): Promise<boolean> {
    const { session, terminals, advance } = this.#host;
    await advance(session.swarm.world.now + stepTimeout, () => terminals.isBusy);
    return this.isAtPrompt;
  }

  /** Advances time until the goal is reached, for at most `stepTimeout`. @returns whether it is */
  async wait(mayContinue: () => boolean = () => true): Promise<boolean> {
    const { session, advance } = this.#host;
    for (let waited = 0; this.#state.phase === 'working'; waited += pollInterval) {
      if (this.poll()) break;
      if (waited >= stepTimeout || this.#section.until.length === 0) return false;
      if (!(await advance(session.swarm.world.now + pollInterval, mayContinue))) return false;
    }
    return true;
  }

  /** Plays the rest of the section with the suggested commands. @returns whether it is done */
  async solve(): Promise<boolean> {
    this.answer('skipped');
    while (this.#state.phase !== 'done') {
      if (this.nextBlock !== undefined) this.runNext();
      else if (this.#state.phase === 'showing') this.poll();
      else if (!(await this.wait())) return false;
      if (!(await this.finishCommands())) return false;
    }
    return true;
  }

  /** Like `solve`, but leaves out explanations below `until`, which are slow and change nothing. */
  async #replay(endTime: number | undefined): Promise<void> {
    const { before, after } = this.#section;
    const run = async (commands: readonly SourceLine[]): Promise<void> => {
      for (const { text } of commands) this.#host.type(text);
      await this.finishCommands();
    };
    this.answer('skipped');
    for (const { commands } of commandBlocks(before)) await run(commands);
    if (endTime === undefined) await this.wait();
    else await this.#host.advance(endTime, () => true);
    for (const { commands } of commandBlocks(after))
      await run(commands.filter(({ text }) => !/^lab (?:explain|why-not) [\w .-]+$/.test(text)));
  }

  #start(position: Position): [Section, PlayerState] {
    const section = sectionAt(this.lesson, position);
    if (section === undefined) throw new RangeError(`the lesson has no section ${JSON.stringify(position)}`);
    return [section, { position, phase: 'working', commandsRun: 0, hintsShown: 0 }];
  }

  #enter(position: Position): void {
    [this.#section, this.#state] = this.#start(position);
    this.#evaluated = undefined;
    this.#hasOwnCommands = false;
  }

  /** The commands of the current phase that have not run. */
  get #remaining(): { readonly block: CommandBlock; readonly command: SourceLine }[] {
    const { before, after } = this.#section;
    return commandBlocks(this.#state.phase === 'working' ? before : [...before, ...after])
      .flatMap((block) => block.commands.map((command) => ({ block, command })))
      .slice(this.#state.commandsRun);
  }

  #endIfReached(): void {
    const { changes, world } = this.#host.session.swarm;
    const { before, until } = this.#section;
    const commandCount = commandBlocks(before).flatMap(({ commands }) => commands).length;
    if (commandCount === 0 && this.isAsking) return;
    if (until.length === 0 && this.#remaining.length > 0) return;
    if (this.#evaluated?.changes === changes && world.now - this.#evaluated.at < idleInterval) return;
    this.#evaluated = { changes, at: world.now };
    if (until.length > 0 && this.#firstFailure() !== undefined) return;
    const grade = this.#grade();
    this.#output = '';
    this.#state = { ...this.#state, phase: 'showing', commandsRun: commandCount, ...(grade && { grade }) };
  }

  #firstFailure(): Unmet | undefined {
    this.#sandbox.refresh();
    for (const expected of this.#section.until) {
      const { succeeded, error, isInvalid } = this.#sandbox.condition(expected.text);
      if (!succeeded) return { expected, found: error, isInvalid };
    }
    return undefined;
  }

  #grade(): Grade | undefined {
    const right = questionOf(this.#section)?.choices.flatMap(({ condition }, i) => {
      this.#sandbox.refresh();
      return this.#sandbox.condition(condition.text).succeeded ? [i] : [];
    });
    if (right === undefined) return undefined;
    const { answer } = this.#state;
    const isCorrect = typeof answer === 'number' ? right.includes(answer) : undefined;
    return { right, isCorrect, moments: [], at: this.#host.session.swarm.world.now };
  }

  /** Takes the moments of the grade from the first block whose output has any. */
  #noteMoments(): void {
    const { grade } = this.#state;
    if (grade === undefined || grade.moments.length > 0) return;
    const all = momentsIn(this.#output);
    const named = all.findLastIndex(({ text }) =>
      this.#expected.some((each) => matchesOutput(each.text, text)),
    );
    const moments = named < 0 ? all : all.slice(0, named + 1);
    this.#state = { ...this.#state, grade: { ...grade, moments, at: moments.at(-1)?.at ?? grade.at } };
  }
}
