// The dialogue of `swarmlab learn`: shows a lesson step by step, and handles the lesson commands.

import { formatTime } from '../base/time.ts';
import type { LessonProgress } from '../io/progress-file.ts';
import { commandBlocks, type Lesson, type Position, questionOf, whatIfsOf } from '../lessons/lesson.ts';
import type { Messages } from '../lessons/messages.ts';
import type { LessonPlayer } from '../lessons/player.ts';
import { LessonPrinter } from '../lessons/printer.ts';
import { unmetText } from '../lessons/unmet-text.ts';
import { formatDuration, second } from '../model/duration.ts';
import type { Console } from '../shell/console.ts';
import { LessonShell } from './learn-shell.ts';

export interface DialogueOptions {
  readonly lesson: Lesson;
  readonly console: Console;
  readonly words: Messages;
  readonly seed: string;
  readonly onProgress: (progress: LessonProgress) => void;
  /** The message that names the next lesson of the course. */
  readonly nextLesson: string | undefined;
}

export class LessonDialogue {
  readonly #options: DialogueOptions;
  readonly #words: Messages;
  readonly #print: LessonPrinter;
  #shell: LessonShell;
  /** The lesson or a what-if branch has ended. */
  #isFreePlay = false;

  constructor(options: DialogueOptions) {
    const { lesson, seed, console, words } = options;
    this.#options = options;
    this.#words = words;
    this.#print = new LessonPrinter(console.out, console.screen);
    this.#shell = new LessonShell(lesson, seed, console);
  }

  get #player(): LessonPlayer {
    return this.#shell.player;
  }

  complete(line: string): ReturnType<LessonShell['complete']> {
    return this.#shell.complete(line);
  }

  /** Runs until `exit` or the end of the input. @param step the index of the first step to show */
  async run(step: number): Promise<void> {
    const { lesson } = this.#options;
    this.#print.message('', 'bold', [{ kind: 'text', text: lesson.title }]);
    for (const block of lesson.intro) if (block.kind === 'prose') this.#print.block(block);
    this.#print.message(this.#words.usage, 'dim');
    if (step > 0) this.#print.message(this.#words.resumed(step + 1), 'dim');
    await this.#shell.open({ step });
    await this.#startSection();
    for (;;) {
      const answer = await this.#shell.ask();
      if (answer.kind === 'dropped') continue;
      const line = answer.kind === 'line' ? answer.text.normalize('NFKC').trim() : 'exit';
      if (/^(?:exit|logout|quit)\b/.test(line) && this.#player.isAtLoginShell) return;
      if (await this.#lessonCommand(line)) continue;
      const { nextBlock, state } = this.#player;
      this.#shell.highlights = nextBlock?.expected ?? [];
      await this.#shell.enter(answer);
      const hasRunBlock = this.#player.nextBlock !== nextBlock;
      if (state.phase === 'working' && !(await this.#endIfReached()) && hasRunBlock) this.#suggest();
    }
  }

  /** @returns false if the line is for bash */
  async #lessonCommand(line: string): Promise<boolean> {
    const words = this.#words;
    const { position } = this.#player.state;
    const [, step] = /^step (\d+)$/.exec(line) ?? [];
    if (line === '') await this.#proceed();
    else if (/^\d+$/.test(line)) await this.#choose(Number(line) - 1);
    else if (step !== undefined) {
      const { length } = this.#options.lesson.steps;
      if (Number(step) >= 1 && Number(step) <= length) await this.#goTo({ step: Number(step) - 1 });
      else this.#print.message(words.noSuchChoice(length));
    } else if (line === 'again') await this.#goTo(position);
    else if (line === 'skip') await this.#skip();
    else if (line === 'why') this.#explain();
    else if (line === 'show') this.#showSection();
    else if (line === 'hint') {
      const hint = this.#player.hint();
      if (hint === undefined) this.#print.message(words.noHint);
      else this.#print.prose(words.hint, hint);
    } else if (line === 'help') {
      this.#print.labelled(words.help.map(([command = '', text = '']) => [`  ${command.padEnd(9)}`, text]));
      this.#print.message(words.shellHelp);
    } else return false;
    return true;
  }

  /** Enter: continues to the next step, runs the next block, or waits. */
  async #proceed(): Promise<void> {
    const player = this.#player;
    if (player.state.phase === 'done') {
      if (player.next()) await this.#startSection();
      else if (!this.#isFreePlay) this.#finish();
      return;
    }
    player.answer('skipped');
    if (player.nextBlock !== undefined && !player.isOnItsWay()) {
      await this.#shell.runNext();
      if (await this.#endIfReached()) return;
      if (player.nextBlock !== undefined) return this.#suggest();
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

  async #choose(index: number): Promise<void> {
    const player = this.#player;
    const whatIfs = whatIfsOf(this.#options.lesson);
    const position = whatIfs[index]?.position;
    if (player.answer(index)) {
      if (!(await this.#endIfReached())) this.#suggest();
    } else if (player.isAsking)
      this.#print.message(this.#words.noSuchChoice(questionOf(player.section)?.choices.length ?? 0));
    else if (!this.#isFreePlay || whatIfs.length === 0) this.#suggest();
    else if (position === undefined) this.#print.message(this.#words.noSuchChoice(whatIfs.length));
    else await this.#goTo(position);
  }

  async #open(position: Position): Promise<void> {
    const { lesson, seed, console } = this.#options;
    this.#shell = new LessonShell(lesson, seed, console);
    this.#isFreePlay = false;
    await this.#shell.open(position);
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
    while (this.#player.nextBlock !== undefined) await this.#shell.runNext();
    await this.#wait();
  }

  async #startSection(): Promise<void> {
    const { step, whatIf } = this.#player.state.position;
    if (whatIf === undefined) this.#options.onProgress({ step: step + 1, done: false });
    this.#showSection();
    const hasCommands = commandBlocks(this.#player.section.before).length > 0;
    if (!(await this.#endIfReached()) && (this.#player.isAsking || !hasCommands)) this.#suggest();
  }

  #showSection(): void {
    const { section, state, lesson } = this.#player;
    const { step, whatIf } = state.position;
    const label = whatIf === undefined ? this.#words.step(step + 1, lesson.steps.length) : this.#words.whatIf;
    this.#print.message(label, 'bold', section.title);
    for (const block of section.before) this.#print.block(block);
    this.#options.console.out('\n');
  }

  /** Says what Enter does next. */
  #suggest(): void {
    const { isAsking, nextBlock, state } = this.#player;
    const words = this.#words;
    if (this.#isFreePlay) this.#print.message(words.freePlay, 'dim');
    else if (state.phase === 'done') this.#print.message(words.enterToContinue, 'dim');
    else if (isAsking) this.#print.message(words.askAnswer, 'dim');
    else if (nextBlock === undefined) this.#print.message(words.enterToWait, 'dim');
    else {
      this.#print.message(words.enterToRun, 'dim');
      this.#print.commands(nextBlock.commands);
    }
  }

  #explain(): void {
    const words = this.#words;
    const unmet = this.#player.unmet();
    if (unmet === undefined) {
      this.#suggest();
      return;
    }
    const { expected, found } = unmetText(
      unmet,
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
    this.#print.message(words.stuck, 'dim');
  }

  async #endIfReached(): Promise<boolean> {
    if (!this.#player.poll()) return false;
    await this.#showResult();
    return true;
  }

  /** Runs and prints what follows `until`. The grade comes after the first commands, which prove it. */
  async #showResult(): Promise<void> {
    const player = this.#player;
    const { after, until } = player.section;
    if (until.length > 0) this.#print.message(this.#words.stepDone, 'green');
    this.#showGrade();
    for (const block of after) {
      if (block.kind !== 'commands') this.#print.block(block);
      else {
        this.#options.console.out('\n');
        await this.#shell.runNext();
      }
    }
    this.#shell.highlights = [];
    player.poll();
    const { position, grade } = player.state;
    if (grade?.moments.length) this.#print.message(this.#words.provedAt(formatTime(grade.at)), 'dim');
    if (position.whatIf !== undefined) return this.#offerWhatIfs();
    const isLast = position.step + 1 === player.lesson.steps.length;
    this.#options.onProgress({ step: isLast ? 1 : position.step + 2, done: isLast });
    if (isLast) this.#finish();
    else this.#suggest();
  }

  #showGrade(): void {
    const { section, state } = this.#player;
    if (state.grade === undefined) return;
    const words = this.#words;
    const { right, isCorrect } = state.grade;
    const index = isCorrect === true && typeof state.answer === 'number' ? state.answer : right[0];
    const content = index === undefined ? undefined : questionOf(section)?.choices[index]?.content;
    if (content === undefined) this.#print.message(words.noOutcome, 'yellow');
    else if (isCorrect === undefined) this.#print.message(words.outcome, 'bold', content);
    else
      this.#print.message(isCorrect ? words.correct : words.incorrect, isCorrect ? 'green' : 'red', content);
  }

  #finish(): void {
    const { takeaway } = this.#options.lesson;
    if (takeaway.length > 0) this.#print.prose(this.#words.takeaway, takeaway);
    this.#offerWhatIfs();
  }

  #offerWhatIfs(): void {
    const { lesson, nextLesson } = this.#options;
    const titles = whatIfsOf(lesson).map(({ section }) => section.title);
    this.#isFreePlay = true;
    if (titles.length > 0) {
      this.#print.message(this.#words.whatIfs);
      this.#print.numbered(titles);
    }
    if (nextLesson !== undefined) this.#print.message(nextLesson);
    this.#suggest();
  }
}
