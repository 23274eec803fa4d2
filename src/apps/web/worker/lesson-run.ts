// Plays a lesson in the playground, on a branch (a run) of its own. This file is loaded on demand.
//
// The lesson controls the clock. Time stands still while the learner reads or types. It runs from the start of a
// learner's command until that command has taken effect, and during a "drive":
//
//   1. The commands of a block (a group of suggested commands) run. For a solution, the later blocks run too.
//   2. The drive waits for the step's goal, unless the learner has a block left to run.
//   3. It ends when the step is done, or at its deadline. The page then shows what the goal still needs.
//
// A step is `working` until its goal is reached, `showing` while the commands that show the result run, and
// then `done`. It is in `differs` while the learner's own commands have changed the answer to its question.

import { lessonTexts } from '../../../tools/lessons/catalogue/texts.ts';
import { differenceText } from '../../../tools/lessons/difference-text.ts';
import { testPosition } from '../../../tools/lessons/final-test.ts';
import { hopelessWait, pollInterval, stepTimeout } from '../../../tools/lessons/goal.ts';
import { firstMachine, lessonWorld } from '../../../tools/lessons/host.ts';
import {
  type CommandBlock,
  commandBlocks,
  isExplanation,
  type Lesson,
  type Position,
  sectionAt,
} from '../../../tools/lessons/lesson.ts';
import { clockTime } from '../../../tools/lessons/moments.ts';
import { LessonPlayer } from '../../../tools/lessons/player.ts';
import { fittedTable } from '../../../tools/lessons/table.ts';
import { isTask } from '../../../tools/lessons/task.ts';
import { isHarmless, isWait } from '../../../tools/lessons/undo.ts';
import { conditionText } from '../../../tools/lessons/unmet-text.ts';
import { hasVariants, variantOf } from '../../../tools/lessons/variant.ts';
import type { LessonAction, LessonView } from '../protocol.ts';
import { Run } from './run.ts';
import { type NoticeControls, UnmetNotice } from './unmet-notice.ts';

/** What a lesson needs from the playground. */
export interface LessonControls extends NoticeControls {
  readonly setSpeed: (speed: number) => void;
  readonly seek: (to: number) => void;
  /** Whether waits run at full speed from their start. */
  readonly skipsWaits: boolean;
  readonly onView: (view: LessonView) => void;
}

/** A wait gets faster the longer it lasts: each of these speeds applies for `speedUpInterval`. */
const speeds = [2, 2, 5, 5, 10, 60, 60, 60];
/** The speed after the last of `speeds`. */
const fullSpeed = 600;
/** The speed at which a command of the learner takes effect. That lasts for at most a second. */
const settleSpeed = 30;
/** Wall-clock milliseconds. */
const speedUpInterval = 1_000;
/** Characters of output that are kept for each block. */
const maxOutputLength = 8_000;
/** The columns of the terminal on a laptop. */
const tableWidth = 116;

/** The lesson to play, and its variant. */
export interface LessonChoice {
  /** The name of its file. */
  readonly name: string;
  readonly lesson: Lesson;
  readonly seed: string;
  /** Whether it is played as an item of the final test. */
  readonly isTest: boolean;
}

/** A period in which the lesson runs the clock. */
interface Drive {
  /**
   * What happens when a block has ended and another follows:
   * - `block`: the drive stops, so that the learner can run the next one
   * - `goal`: it waits for the goal without the next one
   * - `solution`: it runs the next one
   * - `rest`: no block runs, and the drive only lets a command of the learner take effect
   */
  readonly until: 'block' | 'goal' | 'solution' | 'rest';
  /** Wall-clock time. */
  readonly startedAt: number;
  /** Virtual time. */
  readonly deadline: number;
  /** Whether the commands have ended, and the deadline is that of the wait for the goal. */
  readonly isWaiting: boolean;
}

export class LessonRun {
  readonly run: Run;
  readonly #player: LessonPlayer;
  readonly #controls: LessonControls;
  readonly #unmetNotice: UnmetNotice;
  readonly #choice: LessonChoice;
  #drive: Drive | undefined;
  /** The virtual time at which the goal is evaluated next. */
  #pollAt = 0;
  /** The output of each block of the step. */
  #outputs: string[] = [];
  /** The index in `#outputs` of the block that is running. */
  #outputIndex: number | undefined;
  /** The lines of the command that the learner is entering. */
  #command = '';
  /** A command that the learner typed, and the lesson did not suggest, has not ended yet. */
  #awaitsOwnCommand = false;
  /** The learner has run a command after the end of the lesson. */
  hasFreePlay = false;
  /** The clock runs only until the learner's command ends or asks for input. */
  #runsForCommand = false;
  /** The wall-clock time at which the learner's running command began, if that command only waits. */
  #waitStartedAt: number | undefined;
  /** The learner has run a command other than the suggested ones. */
  #hasDetour = false;
  /** Which conditions of the step's goal hold, and a key for the state in which they were evaluated. */
  #cachedChecklist: { readonly key: string; readonly areMet: readonly boolean[] } | undefined;
  /** The last view that was sent, as JSON. */
  #sent = '';

  private constructor(choice: LessonChoice, controls: LessonControls) {
    const { lesson, seed } = choice;
    this.#choice = choice;
    this.#controls = controls;
    const run = new Run({ kind: 'cluster', beginning: lessonWorld(lesson, seed) });
    this.run = run;
    run.isEnglish = lesson.language === 'en';
    run.formatTime = clockTime;
    run.columns = tableWidth;
    run.formatOutput = (text) => fittedTable(text.split('\n'), tableWidth).join('\n');
    this.#player = new LessonPlayer(lesson, {
      session: run.session,
      terminals: run.terminals,
      type: (command, isHidden) => {
        // The lesson's panel shows the `lab explain` that proves an answer, so the terminal does not repeat it.
        const isEvidence = this.#player.state.phase === 'showing' && isExplanation(command);
        run.type(firstMachine(run.session), command, true, isHidden || isEvidence ? 'command' : undefined);
      },
      concealPast: () => run.type(firstMachine(run.session), '', false, 'end'),
      advance: (limit, mayContinue) => run.advance(limit, mayContinue),
    });
    this.#unmetNotice = new UnmetNotice(this.#player, controls);
    run.onOutput = (text) => this.#recordOutput(text);
    run.onFailure = (failure) => this.#player.onFailure(failure);
  }

  /** Runs the setup and the earlier steps at full speed. A position that the lesson lacks opens its first step. */
  static async open(
    choice: LessonChoice,
    at: Position | 'test',
    controls: LessonControls,
  ): Promise<LessonRun> {
    const opened = new LessonRun(choice, controls);
    const position = at === 'test' ? testPosition(choice.lesson) : at;
    const start = sectionAt(choice.lesson, position) === undefined ? { step: 0 } : position;
    await opened.#player.open(start, { isLastStep: choice.isTest });
    return opened;
  }

  /** Whether elections run in slow motion. That takes up to 15 s, so it is done only where they are the subject. */
  get showsElections(): boolean {
    const { lesson, section } = this.#player;
    // Steps about votes or messages use the Raft view. A step without subjects shows any election.
    return lesson.showsRaft && (section.view === 'raft' || section.subjects.length === 0);
  }

  /** The virtual time that proves the answer to the step's question, once it is graded. */
  get provedAt(): number | undefined {
    const { phase, grade } = this.#player.state;
    return phase === 'done' ? grade?.at : undefined;
  }

  /** The same lesson in a new world, at the start of a step or what-if branch. */
  goTo(position: Position): Promise<LessonRun> {
    return LessonRun.open(this.#choice, position, this.#controls);
  }

  /** Plays the step from its start, because the learner's commands may have put its goal out of reach. */
  async solve(): Promise<LessonRun> {
    const { position, answer = 'skipped' } = this.#player.state;
    const restarted = await this.goTo(position);
    restarted.#player.answer(answer);
    restarted.#player.revealSolution();
    restarted.#startDrive('solution');
    return restarted;
  }

  /** Whether the learner has run commands of their own in a step that is not done. */
  get hasOpenAttempt(): boolean {
    return this.#hasDetour && this.#player.state.phase === 'working';
  }

  /** Ends the lesson, and keeps its branch. `lab explain` no longer withholds the cause of an exercise. */
  close(): void {
    this.run.session.secrets.explanations.refusal = undefined;
    this.run.isEnglish = false;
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
        this.#runNext();
        this.#startDrive('block');
        break;
      case 'wait':
        player.answer('skipped');
        if (!this.#hasEnded) this.#startDrive('goal');
        break;
      case 'hint':
        player.hint();
        break;
      case 'solution':
        player.revealSolution();
        this.#unmetNotice.hide();
        break;
      case 'check':
        this.#unmetNotice.show();
        break;
      case 'next':
        if (player.state.phase !== 'done' || !player.next()) break;
        this.#outputs = [];
        this.#cachedChecklist = undefined;
        this.#unmetNotice.hide();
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
    player.onCommand(this.#command, /* isQuery */ queryOutput !== undefined);
    this.#pollAt = this.run.now;
    if (queryOutput === undefined) this.#unmetNotice.invalidate();
    if (queryOutput === undefined && text.trim() !== '' && this.#drive?.until === 'rest') this.#stop();
    if (player.state.commandsRun > state.commandsRun) {
      this.#recordOutputOf(nextBlock);
      this.#recordOutput(queryOutput ?? '');
      this.#startDrive('block');
    } else if (queryOutput === undefined && text.trim() !== '' && this.#drive === undefined) {
      const { phase, position } = player.state;
      const isLast = position.whatIf !== undefined || position.step + 1 === player.lesson.steps.length;
      this.#awaitsOwnCommand = phase === 'working';
      this.#hasDetour ||= phase === 'working';
      // After the end of the lesson, the swarm is the learner's, and time runs on.
      this.#runsForCommand = !(isLast && phase === 'done');
      this.hasFreePlay ||= !this.#runsForCommand && !isHarmless(text);
      this.#waitStartedAt = this.#runsForCommand && isWait(text) ? this.#controls.clock() : undefined;
      this.#controls.setSpeed(1);
    }
  }

  /** Stops driving, because the learner has taken over the clock. */
  releaseClock(): void {
    this.#drive = undefined;
    this.#runsForCommand = false;
    this.#unmetNotice.invalidate();
    this.#unmetNotice.refresh();
    this.sendView();
  }

  /** Like `Run.advance`, but stops early to evaluate the goal. */
  async advance(limit: number, mayContinue: () => boolean): Promise<boolean> {
    const { run } = this;
    const { terminals } = run;
    if (this.#hasEnded && !this.#runsForCommand) return await run.advance(limit, mayContinue);
    const wasBusy = terminals.isBusy;
    const isReached = wasBusy
      ? await run.advance(limit, () => terminals.isBusy && mayContinue())
      : await run.advance(Math.min(limit, this.#pollAt), mayContinue);
    if (this.#runsForCommand && !terminals.isBusy) this.#stop();
    if (!this.#hasEnded && !terminals.isBusy && (wasBusy || run.now >= this.#pollAt)) await this.#poll();
    this.#adjustSpeed();
    this.refreshView();
    return isReached;
  }

  /** Like `sendView`, but first brings the notice of an unmet goal up to date. */
  refreshView(): void {
    this.#unmetNotice.refresh();
    this.sendView();
  }

  /** Sends the view if it has changed. */
  sendView(): void {
    const { name, lesson, seed, isTest } = this.#choice;
    const { state, section, isRepair, isCauseHidden } = this.#player.step;
    const unmet = this.#unmetNotice.text(lesson.language);
    const view = {
      name,
      seed,
      hasVariants: hasVariants(lesson),
      isTest,
      isRepair,
      isCauseHidden,
      machine: firstMachine(this.run.session),
      state,
      isDriving: this.#drive !== undefined,
      isBusy: !this.#hasEnded && !this.#player.isAtPrompt,
      isQuestionOpen: this.#player.step.isQuestionOpen && this.#drive === undefined,
      hasDetour: this.#hasDetour,
      outputs: [...this.#outputs],
      ...(isTask(lesson, state.position) && { checklist: this.#checklist() }),
      tradeOffs: (state.tradeOffs ?? []).map((tradeOff) => lessonTexts[lesson.language].tradeOff(tradeOff)),
      ...(unmet && { unmet }),
      ...(state.phase === 'differs' && {
        differences: differenceText(section, this.#player.commands.ownCommands, lesson.language),
      }),
    };
    const text = JSON.stringify([view, lesson.language]);
    if (text === this.#sent) return;
    this.#sent = text;
    this.#controls.onView({ ...view, lesson: variantOf(lesson, seed) });
  }

  get #hasEnded(): boolean {
    const { phase } = this.#player.state;
    return phase === 'done' || phase === 'differs';
  }

  /** The goal's conditions. Evaluating them copies the world, so it is done only at the prompt, after a change. */
  #checklist(): NonNullable<LessonView['checklist']> {
    const { lesson, seed } = this.#choice;
    const { state, isAtPrompt } = this.#player;
    const key = JSON.stringify([state.phase, this.run.lines.length, this.run.swarm.changes]);
    if (this.#cachedChecklist?.key !== key && isAtPrompt && this.#drive === undefined)
      this.#cachedChecklist = { key, areMet: this.#player.grader.checklist() };
    const goal = sectionAt(variantOf(lesson, seed), state.position)?.until ?? [];
    return goal.map((line, i) => ({
      text: conditionText(line, lesson.language),
      isMet: this.#cachedChecklist?.areMet[i] === true,
    }));
  }

  /** Evaluates the goal, and decides what the clock does next. */
  async #poll(): Promise<void> {
    const player = this.#player;
    // Clear a failed block's output. The notice also shows the error, and disappears once the learner has fixed it.
    if (player.commands.hasBlockFailed && this.#outputIndex !== undefined)
      this.#outputs[this.#outputIndex] = '';
    // While the result is shown, each poll runs one block.
    this.#recordOutputOf(player.state.phase === 'showing' ? player.nextBlock : undefined);
    const hasStepAdvanced = await player.poll();
    this.#pollAt = this.run.now + (hasStepAdvanced ? 0 : pollInterval);
    if (this.#hasEnded) {
      this.#stop();
      if (this.provedAt !== undefined) this.#controls.seek(this.provedAt);
      return;
    }
    if (hasStepAdvanced) {
      this.#startDrive('goal');
      return;
    }
    if (!player.isAtPrompt) return;
    if (player.grader.isRefused && this.#drive !== undefined)
      this.#drive = { ...this.#drive, deadline: Math.min(this.#drive.deadline, this.run.now + hopelessWait) };
    if (this.#awaitsOwnCommand) this.#afterOwnCommand();
    else if (this.#drive !== undefined && !this.#drive.isWaiting) this.#afterCommands(this.#drive);
  }

  /** Runs the next block, stops before it, or starts to wait for the goal. */
  #afterCommands(drive: Drive): void {
    const { nextBlock, step } = this.#player;
    const { waitLimit } = this.#player.grader;
    // While the solution is hidden, the learner still has commands to find.
    const hasRunAll = nextBlock === undefined && !step.isSolutionHidden;
    const isStuck = waitLimit === 0;
    if (hasRunAll || drive.until === 'goal' || isStuck || this.#player.grader.isOnItsWay())
      this.#drive = { ...drive, deadline: this.run.now + waitLimit, isWaiting: true };
    else if (drive.until === 'solution') this.#runNext();
    else this.#stop();
  }

  /** Waits for the goal if the learner's commands will reach it. Otherwise it lets the last one take effect. */
  #afterOwnCommand(): void {
    const player = this.#player;
    this.#awaitsOwnCommand = false;
    if (player.grader.isOnItsWay()) this.#startDrive('goal');
    else this.#startDrive('rest', player.timeToSettle());
  }

  /** Sets the speed of the drive or of the learner's wait. At the drive's deadline, it shows what is missing. */
  #adjustSpeed(): void {
    const drive = this.#drive;
    if (drive === undefined) {
      if (this.#runsForCommand && this.#waitStartedAt !== undefined) this.#speedUp(this.#waitStartedAt);
    } else if (this.run.now < drive.deadline)
      this.#speedUp(drive.startedAt, drive.until === 'rest' ? settleSpeed : 0);
    else {
      this.#stop();
      // Hide the unmet goal while a question is open, because it would give the answer away.
      if (!this.#player.step.isAsking) this.#unmetNotice.show();
    }
  }

  /** @param since the wall-clock time at which the wait began */
  #speedUp(since: number, minSpeed = 0): void {
    const { clock, setSpeed, skipsWaits } = this.#controls;
    const level = Math.floor((clock() - since) / speedUpInterval);
    setSpeed(skipsWaits ? fullSpeed : Math.max(minSpeed, speeds[level] ?? fullSpeed));
  }

  #startDrive(until: Drive['until'], duration = stepTimeout): void {
    this.#drive = {
      until,
      startedAt: this.#controls.clock(),
      deadline: this.run.now + duration,
      isWaiting: until === 'rest',
    };
    this.#awaitsOwnCommand = false;
    this.#runsForCommand = false;
    this.#unmetNotice.hide();
    this.#pollAt = this.run.now;
  }

  #stop(): void {
    this.#drive = undefined;
    this.#runsForCommand = false;
    this.#controls.setSpeed(0);
  }

  #runNext(): void {
    this.#recordOutputOf(this.#player.nextBlock);
    this.#player.runNext();
  }

  #recordOutputOf(block: CommandBlock | undefined): void {
    const { before, after } = this.#player.section;
    this.#outputIndex = block && commandBlocks([...before, ...after]).indexOf(block);
  }

  #recordOutput(text: string): void {
    this.#player.onOutput(text);
    const index = this.#outputIndex;
    if (index === undefined) return;
    this.#outputs[index] = ((this.#outputs[index] ?? '') + text).slice(-maxOutputLength);
  }
}
