// The dialogue of `swarmlab learn`: shows a lesson step by step, and handles the lesson commands.
// A section is a step or a what-if branch. Its phase is `working` until its goal is reached, and ends as
// `done`. It is `differs` while the learner's own commands give a question another outcome. A "task" is a step
// that the learner solves alone, and `nextBlock` holds the next commands that the lesson suggests.

import type { Console } from '../../../lab/shell/console.ts';
import { formatDuration, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Messages } from '../../../tools/lessons/catalogue/en/terminal.ts';
import { differenceText } from '../../../tools/lessons/difference-text.ts';
import type { Feedback } from '../../../tools/lessons/grader.ts';
import {
  commandBlocks,
  isExercise,
  isFunction,
  type Lesson,
  type Position,
  questionOf,
  whatIfsOf,
} from '../../../tools/lessons/lesson.ts';
import type { LessonPlayer } from '../../../tools/lessons/player.ts';
import { LessonPrinter } from '../../../tools/lessons/printer.ts';
import { isTask } from '../../../tools/lessons/task.ts';
import { conditionText, feedbackText } from '../../../tools/lessons/unmet-text.ts';
import { StepResult } from './result.ts';
import { LessonShell } from './shell.ts';

export interface DialogueOptions {
  readonly lesson: Lesson;
  readonly console: Console;
  readonly words: Messages;
  readonly seed: string;
  /** Called whenever the player's state may have changed. */
  readonly onChange: (player: LessonPlayer) => void;
  /** The messages that say how to go on after the end. */
  readonly closing: readonly string[];
  /** Whether one step is played, as an item of the final test. */
  readonly isTest: boolean;
}

export class LessonDialogue {
  readonly #options: DialogueOptions;
  readonly #words: Messages;
  readonly #print: LessonPrinter;
  readonly #result: StepResult;
  #shell: LessonShell;
  /** Which conditions of a task's goal held when the goal was last shown. */
  #checklist: readonly boolean[] = [];
  /** The learner has been told that the goal can no longer become true, and has run no command since. */
  #offersRestart = false;
  /** The lesson or a what-if branch has ended. */
  #isFreePlay = false;
  /** The learner has left an item of the final test for the next. */
  #isTestItemOver = false;

  constructor(options: DialogueOptions) {
    const { lesson, seed, console, words } = options;
    this.#options = options;
    this.#words = words;
    this.#print = new LessonPrinter(console.out, console.screen);
    this.#result = new StepResult(this.#print, words, console.out);
    this.#shell = new LessonShell(lesson, seed, console);
  }

  get #player(): LessonPlayer {
    return this.#shell.player;
  }

  complete(line: string): ReturnType<LessonShell['complete']> {
    return this.#shell.complete(line);
  }

  /**
   * Runs until `exit`, the end of the input, or the end of an item of the final test.
   * @param step the index of the first step to show
   * @returns false if the learner has left
   */
  async run(step: number): Promise<boolean> {
    const { lesson } = this.#player;
    const { isTest, onChange } = this.#options;
    this.#print.message('', 'bold', [{ kind: 'text', text: lesson.title }]);
    for (const block of lesson.intro) if (block.kind === 'prose') this.#print.block(block);
    if (isExercise(lesson)) this.#print.message(this.#words.exerciseUsage, 'dim');
    else if (isTest) this.#showEarlierCommands(step);
    else this.#print.message(this.#words.usage, 'dim');
    if (step > 0 && !isTest) this.#print.message(this.#words.resumed(step + 1), 'dim');
    await this.#shell.open({ step }, isTest);
    await this.#startSection();
    for (onChange(this.#player); !this.#isTestItemOver; onChange(this.#player)) {
      const answer = await this.#shell.ask();
      if (answer.kind === 'dropped') continue;
      const line = answer.kind === 'line' ? answer.text.normalize('NFKC').trim() : 'exit';
      if (/^(?:exit|logout|quit)\b/.test(line) && this.#player.isAtLoginShell) return false;
      if (await this.#lessonCommand(line)) continue;
      const { nextBlock } = this.#player;
      this.#shell.highlights = nextBlock?.expected ?? [];
      await this.#shell.enter(answer);
      const wasDeadEnd = this.#offersRestart;
      this.#offersRestart = false;
      const hasRunBlock = this.#player.nextBlock !== nextBlock;
      if (this.#player.state.phase !== 'working' || (await this.#endIfReached())) continue;
      await this.#shell.settle();
      if (!this.#player.step.isWorking) {
        await this.#showResult();
        continue;
      }
      // While a question is open, the feedback would give its answer away.
      const { goal, grader, step } = this.#player;
      this.#offersRestart = !step.isAsking && goal.isLost;
      if (this.#offersRestart && wasDeadEnd) this.#suggest();
      else if (grader.isStuck || grader.isRefused) this.#explain();
      else if (hasRunBlock) this.#suggest();
      else this.#showGoal();
    }
    return true;
  }

  #showEarlierCommands(step: number): void {
    const { intro, steps } = this.#player.lesson;
    const blocks = commandBlocks([...intro, ...steps.slice(0, step).flatMap(({ before }) => before)]);
    this.#print.message(this.#words.earlierCommands, 'dim');
    this.#print.commands(blocks.flatMap(({ commands }) => commands).filter(({ text }) => !isFunction(text)));
  }

  /** @returns false if the line is for bash */
  async #lessonCommand(line: string): Promise<boolean> {
    const words = this.#words;
    const { position } = this.#player.state;
    const [, step] = /^step (\d+)$/.exec(line) ?? [];
    if (line === '') await this.#proceed();
    else if (/^\d+$/.test(line)) await this.#choose(Number(line) - 1);
    else if (step !== undefined && !this.#options.isTest) {
      const { length } = this.#options.lesson.steps;
      if (Number(step) >= 1 && Number(step) <= length) await this.#goTo({ step: Number(step) - 1 });
      else this.#print.message(words.noSuchChoice(length));
    } else if (line === 'again') await this.#goTo(position);
    else if (line === 'skip') await this.#skip();
    else if (line === 'why') this.#explain();
    else if (line === 'evidence') this.#result.showEvidence();
    else if (line === 'show') this.#showSection();
    else if (line === 'solution') {
      this.#player.revealSolution();
      if (this.#offersRestart) this.#print.commands(this.#player.nextBlock?.commands ?? []);
      this.#suggest();
    } else if (line === 'hint') {
      // The final test gives no hint for a question, because the hint would almost answer it.
      const hint = this.#options.isTest && !this.#player.step.isRepair ? undefined : this.#player.hint();
      if (hint === undefined) this.#print.message(words.noHint);
      else this.#print.prose(words.hint, hint);
    } else if (line === 'help') {
      this.#print.labelled(words.help.map(([command = '', text = '']) => [`  ${command.padEnd(9)}`, text]));
      this.#print.message(words.shellHelp);
    } else return false;
    return true;
  }

  /** Enter: continues to the next step, restarts the step, runs the next block, or waits. */
  async #proceed(): Promise<void> {
    const player = this.#player;
    if (this.#offersRestart) return this.#goTo(player.state.position);
    if (player.state.phase === 'differs') return this.#suggest();
    if (player.state.phase === 'done') {
      if (this.#options.isTest) this.#isTestItemOver = true;
      else if (player.next()) await this.#startSection();
      else if (!this.#isFreePlay) this.#finish();
      return;
    }
    if (this.#options.isTest && player.step.isAsking) return this.#suggest();
    player.answer('skipped');
    // Run the suggested commands, unless the learner's own will reach the goal after a wait.
    if (player.nextBlock !== undefined && !player.grader.isOnItsWay()) {
      await this.#shell.runNext();
      if (await this.#endIfReached()) return;
      if ((player.nextBlock !== undefined || player.step.isSolutionHidden) && !player.grader.isStuck)
        return this.#suggest();
    }
    await this.#wait();
  }

  async #wait(): Promise<void> {
    const startedAt = this.#shell.now;
    const isReached = await this.#shell.wait();
    const waited = Math.round((this.#shell.now - startedAt) / second) * second;
    if (waited > 0) this.#print.message(this.#words.waited(formatDuration(waited)), 'dim');
    if (isReached) await this.#showResult();
    else this.#explain();
  }

  /** A typed number answers the open question or, in free play, picks a what-if branch. */
  async #choose(index: number): Promise<void> {
    const player = this.#player;
    const whatIfs = whatIfsOf(this.#options.lesson);
    const position = whatIfs[index]?.position;
    if (player.answer(index)) {
      if (!(await this.#endIfReached())) this.#suggest();
    } else if (player.step.isAsking)
      this.#print.message(this.#words.noSuchChoice(questionOf(player.section)?.choices.length ?? 0));
    else if (!this.#isFreePlay || whatIfs.length === 0) this.#suggest();
    else if (position === undefined) this.#print.message(this.#words.noSuchChoice(whatIfs.length));
    else await this.#goTo(position);
  }

  async #open(position: Position): Promise<void> {
    const { lesson, seed, console, isTest } = this.#options;
    this.#shell = new LessonShell(lesson, seed, console);
    this.#isFreePlay = false;
    this.#offersRestart = false;
    await this.#shell.open(position, isTest);
  }

  async #goTo(position: Position): Promise<void> {
    await this.#open(position);
    await this.#startSection();
  }

  /** Plays the step from its start, because the learner's commands may have put its goal out of reach. */
  async #skip(): Promise<void> {
    const { position, phase, answer = 'skipped' } = this.#player.state;
    if (phase === 'done') return this.#proceed();
    await this.#open(position);
    this.#player.answer(answer);
    this.#player.revealSolution();
    while (this.#player.nextBlock !== undefined) await this.#shell.runNext();
    await this.#wait();
  }

  async #startSection(): Promise<void> {
    this.#result.clear();
    this.#showSection();
    const hasCommands = this.#player.nextBlock !== undefined;
    if (!(await this.#endIfReached()) && (this.#player.step.isAsking || !hasCommands)) this.#suggest();
  }

  #showSection(): void {
    const { section, state, lesson } = this.#player;
    const { step, whatIf } = state.position;
    const isOnly = this.#options.isTest || (isExercise(lesson) && lesson.steps.length === 1);
    const number = isOnly ? '' : this.#words.step(step + 1, lesson.steps.length);
    const label = whatIf === undefined ? number : this.#words.whatIf;
    this.#print.message(label, 'bold', section.title);
    for (const block of section.before) this.#print.block(block);
    this.#checklist = [];
    this.#showGoal();
  }

  /** Lists the goal of a task, unless that would repeat the last list. */
  #showGoal(): void {
    const player = this.#player;
    const { lesson, section, state } = player;
    if (!isTask(lesson, state.position)) return;
    const checklist = player.grader.checklist();
    if (equalData(checklist, this.#checklist)) return;
    this.#checklist = checklist;
    this.#print.labelled([
      ['', this.#words.goal],
      ...section.until.map(
        (line, i) => [checklist[i] ? '  [✓] ' : '  [ ] ', conditionText(line, lesson.language)] as const,
      ),
    ]);
  }

  /** Says what Enter does next. */
  #suggest(): void {
    const { nextBlock, state } = this.#player;
    const { isAsking, isSolutionHidden } = this.#player.step;
    const words = this.#words;
    if (this.#isFreePlay) this.#print.message(words.freePlay, 'dim');
    else if (state.phase === 'done')
      this.#print.message(this.#result.hasEvidence ? words.enterOrEvidence : words.enterToContinue, 'dim');
    else if (state.phase === 'differs') this.#print.message(words.correctOrRepeat, 'dim');
    else if (this.#offersRestart) this.#print.message(words.enterToRestart, 'dim');
    else if (isAsking)
      this.#print.message(this.#options.isTest ? words.askTestAnswer : words.askAnswer, 'dim');
    else if (nextBlock === undefined && isSolutionHidden) this.#print.message(words.yourTurn, 'dim');
    else if (nextBlock === undefined) this.#print.message(words.enterToWait, 'dim');
    else {
      this.#print.message(words.enterToRun, 'dim');
      this.#print.commands(nextBlock.commands);
    }
  }

  #explain(): void {
    const feedback = this.#player.grader.feedback();
    this.#offersRestart = this.#player.goal.isLost;
    if (feedback === undefined) this.#suggest();
    else this.#showFeedback(feedback);
  }

  #showFeedback(feedback: Feedback): void {
    const words = this.#words;
    const { expected, found, reason } = feedbackText(
      feedback,
      this.#player.section.until.length > 0,
      this.#options.lesson.language,
    );
    const isTable = found.text.includes('\n');
    this.#print.message(words.notDone, 'yellow');
    this.#print.labelled([
      [words.expected, expected],
      [words.found, isTable ? '' : found.text],
    ]);
    if (isTable) this.#print.output(found.text);
    if (reason !== undefined) this.#print.labelled([[words.reason, reason]]);
    this.#print.message(this.#offersRestart ? words.enterToRestart : words.stuck, 'dim');
  }

  async #endIfReached(): Promise<boolean> {
    if (!(await this.#player.poll())) return false;
    await this.#showResult();
    return true;
  }

  /** Shows the result, and then says how to go on. */
  async #showResult(): Promise<void> {
    const player = this.#player;
    this.#offersRestart = false;
    if (player.state.phase === 'differs') return this.#showDifference();
    await this.#result.show(this.#shell);
    const { step, whatIf } = player.state.position;
    const isEnd = whatIf !== undefined || step + 1 === player.lesson.steps.length;
    // On a screen, wait for Enter before the closing text, which would scroll the result out of sight.
    const { isTest, console } = this.#options;
    if (isEnd && !isTest && console.screen === undefined) this.#finish();
    else this.#suggest();
  }

  #showDifference(): void {
    const { lesson, section, commands } = this.#player;
    this.#print.message(this.#words.differs, 'yellow');
    const sentences = differenceText(section, commands.ownCommands, lesson.language);
    this.#print.labelled(sentences.map((sentence) => ['- ', sentence]));
    this.#suggest();
  }

  #finish(): void {
    const { lesson, state } = this.#player;
    if (state.position.whatIf === undefined && lesson.takeaway.length > 0)
      this.#print.prose(this.#words.takeaway, lesson.takeaway);
    const titles = whatIfsOf(lesson).map(({ section }) => section.title);
    this.#isFreePlay = true;
    if (titles.length > 0) {
      this.#print.message(this.#words.whatIfs);
      this.#print.numbered(titles);
    }
    for (const message of this.#options.closing) this.#print.message(message);
    this.#suggest();
  }
}
