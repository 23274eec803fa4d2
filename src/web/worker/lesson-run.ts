// A lesson on a branch of its own. Loaded on demand. The lesson controls the clock: time stands still while the
// learner reads, and runs while a command or the step's goal needs it.

import { firstMachine, lessonWorld } from '../../lessons/host.ts';
import {
  type CommandBlock,
  commandBlocks,
  type Lesson,
  type Position,
  sectionAt,
} from '../../lessons/lesson.ts';
import { LessonError, parseLesson } from '../../lessons/parse.ts';
import { LessonPlayer, stepTimeout, type Unmet } from '../../lessons/player.ts';
import { type UnmetText, unmetText } from '../../lessons/unmet-text.ts';
import { second } from '../../model/duration.ts';
import type { LessonAction, LessonView, UserFile } from '../protocol.ts';
import { Run } from './run.ts';

/** What a lesson needs from the playground. */
export interface LessonControls {
  /** Wall-clock time in milliseconds. */
  readonly clock: () => number;
  readonly setSpeed: (speed: number) => void;
  readonly seek: (to: number) => void;
  /** Whether waits run at full speed from their start. */
  readonly skipsWaits: boolean;
  readonly onView: (view: LessonView) => void;
}

/** A wait gets faster the longer it lasts: each of these speeds applies for `speedUpInterval`. */
const speeds = [2, 2, 5, 5, 10, 60, 60, 60];
/** The speed after those. */
const fullSpeed = 600;
/** Wall-clock milliseconds. */
const speedUpInterval = 1_000;
/** Virtual time between two evaluations of the goal. The checker uses the same, so both see the same run. */
const pollInterval = second;
/** Wall-clock milliseconds between two updates of what a step still needs. */
const unmetInterval = 500;
/** Characters of output that are kept for each block. */
const maxOutputLength = 8_000;
/** How deeply quotes, lists and emphasis may be nested, in levels of the parsed data. */
const maxDepth = 60;

/** Setup commands that only serve the lesson's conditions and language, and would puzzle the learner. */
const plumbing = /^\w+\(\) *\{|^export LANG=/;

/** The lesson is running the clock. */
interface Drive {
  /** `block` stops before the next block, `goal` does not, and `solution` also runs the remaining blocks. */
  readonly until: 'block' | 'goal' | 'solution';
  /** Wall-clock time. */
  readonly startedAt: number;
  /** Virtual time. */
  readonly deadline: number;
}

export function readLesson({ name, text }: UserFile): Lesson | { readonly error: string } {
  const isTooDeep = (value: unknown, depth: number): boolean =>
    typeof value === 'object' &&
    value !== null &&
    (depth > maxDepth || Object.values(value).some((each) => isTooDeep(each, depth + 1)));
  try {
    const lesson = parseLesson(name, text);
    if (!isTooDeep(lesson, 0)) return lesson;
  } catch (error) {
    if (error instanceof LessonError) return { error: `${error.message}.` };
    // The parser is recursive, so anything else is a stack overflow.
  }
  return { error: `${name}: quotes or lists are nested too deeply; use fewer levels.` };
}

export class LessonRun {
  readonly run: Run;
  readonly #name: string;
  readonly #player: LessonPlayer;
  readonly #controls: LessonControls;
  /** The text that is shown: the player's lesson, or its translation. */
  #lesson: Lesson;
  #drive: Drive | undefined;
  #pollAt = 0;
  #outputs: string[] = [];
  /** The index in `#outputs` of the block that is running. */
  #outputIndex: number | undefined;
  /** The lines of the command that the learner is entering. */
  #command = '';
  /** The learner's own command has not ended yet. */
  #awaitsOwnCommand = false;
  #hasDetour = false;
  #isOpening = true;
  #showsUnmet = false;
  #unmet: { readonly value: Unmet | undefined; readonly at: number } | undefined;
  #sent = '';

  private constructor(name: string, lesson: Lesson, controls: LessonControls) {
    this.#name = name;
    this.#lesson = lesson;
    this.#controls = controls;
    const run = new Run({ kind: 'cluster', beginning: lessonWorld(lesson) });
    this.run = run;
    this.#player = new LessonPlayer(lesson, {
      session: run.session,
      terminals: run.terminals,
      type: (command) => {
        run.isMuted = this.#isOpening && plumbing.test(command);
        run.type(firstMachine(run.session), command, true);
      },
      advance: (limit, mayContinue) => run.advance(limit, mayContinue),
    });
    run.onOutput = (text) => this.#record(text);
  }

  /** Runs the setup and the earlier steps at full speed. A position that the lesson lacks opens its first step. */
  static async open(
    name: string,
    lesson: Lesson,
    at: Position,
    controls: LessonControls,
  ): Promise<LessonRun> {
    const opened = new LessonRun(name, lesson, controls);
    await opened.#player.open(sectionAt(lesson, at) === undefined ? { step: 0 } : at);
    opened.#isOpening = false;
    opened.run.isMuted = false;
    return opened;
  }

  get showsRaft(): boolean {
    return this.#lesson.showsRaft;
  }

  /** The virtual time that proves the answer to the step's question, once it is graded. */
  get provedAt(): number | undefined {
    return this.#player.state.grade?.at;
  }

  /** The same lesson in a new world, at the start of a step or what-if branch. */
  goTo(position: Position): Promise<LessonRun> {
    return LessonRun.open(this.#name, this.#lesson, position, this.#controls);
  }

  /** Plays the step from its start, because the learner's commands may have put its goal out of reach. */
  async solve(): Promise<LessonRun> {
    const { position, answer = 'skipped' } = this.#player.state;
    const restarted = await this.goTo(position);
    restarted.#player.answer(answer);
    restarted.#startDrive('solution');
    return restarted;
  }

  /** Shows another language. Translations have the same structure, so the world and the progress stay. */
  translate(name: string, lesson: Lesson): void {
    if (name !== this.#name || lesson.language === this.#lesson.language) return;
    this.#lesson = lesson;
    const command = lesson.language === 'zh' ? 'export LANG=zh_CN.UTF-8' : 'unset LANG';
    this.run.type(firstMachine(this.run.session), command, true);
    this.sendView();
  }

  act(action: LessonAction): void {
    const player = this.#player;
    switch (action.do) {
      case 'answer':
        player.answer(action.choice);
        this.#pollAt = this.run.now;
        break;
      case 'run':
        if (this.#drive !== undefined || player.state.phase !== 'working' || player.nextBlock === undefined)
          break;
        player.answer('skipped');
        this.#showsUnmet = false;
        this.#runNext();
        this.#startDrive('block');
        break;
      case 'wait':
        player.answer('skipped');
        if (player.state.phase !== 'done') this.#startDrive('goal');
        break;
      case 'hint':
        player.hint();
        break;
      case 'check':
        this.#showsUnmet = true;
        this.#unmet = undefined;
        break;
      case 'next':
        if (player.state.phase !== 'done' || !player.next()) break;
        this.#outputs = [];
        this.#showsUnmet = false;
        this.#pollAt = this.run.now;
        this.#stop();
        break;
    }
    this.sendView();
  }

  /**
   * The learner has entered a line. Call it before the line runs.
   * @param queryOutput its output, if it was answered without virtual time
   */
  onLine(machine: string, text: string, queryOutput: string | undefined): void {
    const player = this.#player;
    const { nextBlock, state } = player;
    const isContinued = this.run.terminals.promptOf(machine) === '> ';
    this.#command = isContinued ? `${this.#command}\n${text}` : text;
    player.onCommand(this.#command);
    this.#pollAt = this.run.now;
    this.#unmet = undefined;
    if (player.state.commandsRun > state.commandsRun) {
      this.#showsUnmet = false;
      this.#recordFor(nextBlock);
      this.#record(queryOutput ?? '');
      this.#startDrive('block');
    } else if (queryOutput === undefined && text.trim() !== '' && this.#drive === undefined) {
      this.#awaitsOwnCommand = state.phase === 'working';
      this.#hasDetour ||= state.phase === 'working';
      this.#controls.setSpeed(1);
    }
  }

  /** The learner has taken over the clock. */
  releaseClock(): void {
    this.#drive = undefined;
    this.sendView();
  }

  /** Like `Run.advance`, but stops early to evaluate the goal. */
  async advance(limit: number, mayContinue: () => boolean): Promise<boolean> {
    const { run } = this;
    const { terminals } = run;
    if (this.#player.state.phase === 'done') return await run.advance(limit, mayContinue);
    const wasBusy = terminals.isBusy;
    const isReached = wasBusy
      ? await run.advance(limit, () => terminals.isBusy && mayContinue())
      : await run.advance(Math.min(limit, this.#pollAt), mayContinue);
    if (!terminals.isBusy && (wasBusy || run.now >= this.#pollAt)) this.#poll();
    this.#steer();
    this.sendView();
    return isReached;
  }

  /** Sends the view if it has changed. */
  sendView(): void {
    const unmet = this.#currentUnmet();
    const view = {
      name: this.#name,
      machine: firstMachine(this.run.session),
      state: this.#player.state,
      isDriving: this.#drive !== undefined,
      isBusy: this.#player.state.phase !== 'done' && !this.#player.isAtPrompt,
      isQuestionOpen: this.#player.isQuestionOpen && this.#drive === undefined,
      hasDetour: this.#hasDetour,
      outputs: [...this.#outputs],
      ...(unmet && { unmet }),
    };
    const text = JSON.stringify([view, this.#lesson.language]);
    if (text === this.#sent) return;
    this.#sent = text;
    this.#controls.onView({ ...view, lesson: this.#lesson });
  }

  #currentUnmet(): UnmetText | undefined {
    if (!this.#showsUnmet || this.#player.state.phase !== 'working') return undefined;
    const at = this.#controls.clock();
    if (this.#player.isAtPrompt && (this.#unmet === undefined || at - this.#unmet.at >= unmetInterval))
      this.#unmet = { value: this.#player.unmet(), at };
    const unmet = this.#unmet?.value;
    return unmet && unmetText(unmet, this.#player.section.until.length > 0, this.#lesson.language);
  }

  #poll(): void {
    const player = this.#player;
    // While the result is shown, each poll runs one block.
    this.#recordFor(player.state.phase === 'showing' ? player.nextBlock : undefined);
    const hasChanged = player.poll();
    this.#pollAt = this.run.now + (hasChanged ? 0 : pollInterval);
    const { phase, grade } = player.state;
    if (phase === 'done') {
      this.#stop();
      if (grade !== undefined) this.#controls.seek(grade.at);
    } else if (hasChanged) this.#startDrive('goal');
    else if (this.#awaitsOwnCommand && player.isAtPrompt) this.#afterOwnCommand();
    else if (player.nextBlock !== undefined && this.#drive?.until === 'solution') this.#runNext();
    else if (player.nextBlock !== undefined && this.#drive?.until === 'block') this.#stop();
  }

  /** Waits for the goal if the learner's commands will reach it, and otherwise shows what is missing. */
  #afterOwnCommand(): void {
    this.#awaitsOwnCommand = false;
    const isOnItsWay = this.#player.isOnItsWay();
    // The goal would give the answer away.
    this.#showsUnmet = !isOnItsWay && !this.#player.isAsking;
    if (isOnItsWay) this.#startDrive('goal');
  }

  #steer(): void {
    if (this.#drive === undefined) return;
    const { clock, setSpeed, skipsWaits } = this.#controls;
    const level = Math.floor((clock() - this.#drive.startedAt) / speedUpInterval);
    if (this.run.now < this.#drive.deadline) setSpeed(skipsWaits ? fullSpeed : (speeds[level] ?? fullSpeed));
    else {
      this.#showsUnmet = true;
      this.#stop();
    }
  }

  #startDrive(until: Drive['until']): void {
    this.#drive = { until, startedAt: this.#controls.clock(), deadline: this.run.now + stepTimeout };
    this.#awaitsOwnCommand = false;
    this.#pollAt = this.run.now;
  }

  #stop(): void {
    this.#drive = undefined;
    this.#controls.setSpeed(0);
  }

  #runNext(): void {
    this.#recordFor(this.#player.nextBlock);
    this.#player.runNext();
  }

  #recordFor(block: CommandBlock | undefined): void {
    const { before, after } = this.#player.section;
    this.#outputIndex = block && commandBlocks([...before, ...after]).indexOf(block);
  }

  #record(text: string): void {
    this.#player.onOutput(text);
    const index = this.#outputIndex;
    if (index === undefined) return;
    this.#outputs[index] = ((this.#outputs[index] ?? '') + text).slice(-maxOutputLength);
  }
}
