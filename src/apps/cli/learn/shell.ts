// The shell in which a lesson is played: a player and its session, connected to a console.

import { noColour } from '../../../lab/base/screen.ts';
import type { Answer } from '../../../lab/bash/interact.ts';
import { RequestTraces } from '../../../lab/observe/view-model/network/request-traces.ts';
import { endLine, interruptLine } from '../../../lab/session/plan/command-history.ts';
import { chinese } from '../../../lab/shell/catalogue/zh/help.ts';
import { complete } from '../../../lab/shell/completion.ts';
import type { Console } from '../../../lab/shell/console.ts';
import { realWallClock } from '../../../lab/shell/shell-loop.ts';
import { createHost, firstMachine, type LessonHost } from '../../../tools/lessons/host.ts';
import { type Lesson, matchesOutput, type Position, type SourceLine } from '../../../tools/lessons/lesson.ts';
import { clockTime } from '../../../tools/lessons/moments.ts';
import { LessonPlayer } from '../../../tools/lessons/player.ts';
import { pictureRows } from '../../../tools/lessons/subject-picture.ts';
import { fittedTable } from '../../../tools/lessons/table.ts';

/** Virtual microseconds per wall-clock millisecond: a minute per second, as in `swarmlab shell`. */
const rate = 60_000;
/** The wall-clock milliseconds for which the simulation runs before the console can handle input. */
const slice = 20;

export class LessonShell {
  readonly player: LessonPlayer;
  /** Lines of output to highlight. */
  highlights: readonly SourceLine[] = [];
  readonly #console: Console;
  readonly #host: LessonHost;
  /** False while `open` replays the earlier steps, which the learner does not see. */
  #isLive = false;
  /** Whether the console has already shown the line that the terminal reads next. */
  #isEchoed = false;
  /** Whether Ctrl-C was pressed since the last prompt. */
  #isInterrupted = false;
  /** Collects the output that is not shown. */
  #hiddenOutput: string[] | undefined;

  constructor(lesson: Lesson, seed: string, console: Console) {
    this.#console = console;
    const { screen } = console;
    this.#host = createHost(lesson, seed, {
      print: (_machine, text, isTyped) => (isTyped ? this.#printTyped(text) : this.#printOutput(text)),
      edit: (request) => (this.#isLive ? console.edit?.(request) : undefined),
      onFailure: (_machine, failure) => this.player.onFailure(failure),
      formatTime: clockTime,
      ...(screen && {
        screen: { ...screen, translation: () => (lesson.language === 'zh' ? chinese : undefined) },
      }),
    });
    this.player = new LessonPlayer(lesson, {
      ...this.#host,
      advance: (limit, mayContinue) => this.#advance(limit, mayContinue),
    });
    console.onInterrupt(() => {
      this.#isInterrupted = true;
      if (this.#host.terminals.isBusy) this.#host.type(interruptLine);
    });
  }

  /** Plays the lesson up to `position`, silently and at full speed. */
  async open(position: Position, isLastStep: boolean): Promise<void> {
    await this.player.open(position, { isLastStep });
    this.#isLive = true;
    // The first call starts to record the paths of requests, which `picture` needs.
    RequestTraces.of(this.#host.session.swarm);
  }

  /** A text drawing of the step's subject, as rows. Empty if the subject cannot be drawn in text. */
  get picture(): readonly string[] {
    return pictureRows(this.player, this.#host.session.swarm);
  }

  /** Virtual time, in microseconds. */
  get now(): number {
    return this.#host.session.swarm.world.now;
  }

  complete(line: string): ReturnType<typeof complete> {
    const { terminals, session } = this.#host;
    const shell = terminals.shellAt(firstMachine(session));
    return complete(line, session, (path) => {
      const folder = path.slice(0, path.lastIndexOf('/') + 1);
      if (shell?.files.find(shell.path(folder))?.kind !== 'folder') return [];
      return shell.files.list(shell.path(folder)).map((name) => folder + name);
    });
  }

  ask(): Promise<Answer> {
    const { paint = noColour } = this.#console.screen ?? {};
    this.#isInterrupted = false;
    const time = this.player.isAtPrompt ? `${paint('dim', clockTime(this.now))} ` : '';
    const isSecret = this.#host.terminals.isSecretAt(firstMachine(this.#host.session));
    return this.#console.ask(time + this.#prompt, isSecret);
  }

  /** Runs the learner's input, and asks for more while the command is incomplete or reads from the terminal. */
  async enter(first: Answer): Promise<void> {
    const lines: string[] = [];
    for (let answer = first; ; answer = await this.ask()) {
      const line = lineOf(answer);
      // Without a prompt, the line is input for a running command.
      const isPartOfCommand = this.#prompt !== '';
      if (isPartOfCommand) {
        lines.push(line);
        this.player.onCommand(lines.join('\n'));
      }
      this.#isEchoed = this.#console.screen !== undefined;
      this.#host.type(line);
      await this.#advance(Number.MAX_SAFE_INTEGER, () => this.#host.terminals.isBusy);
      if (this.player.isAtPrompt) break;
    }
  }

  /** Runs the next block of the lesson. */
  async runNext(): Promise<void> {
    this.highlights = this.player.nextBlock?.expected ?? [];
    this.player.runNext();
    await this.#advance(Number.MAX_SAFE_INTEGER, () => this.#host.terminals.isBusy);
    if (!this.player.isAtPrompt) await this.enter(await this.ask());
  }

  /** Like `runNext`, but shows nothing. @returns the output */
  async runNextHidden(): Promise<string> {
    const output: string[] = [];
    this.#hiddenOutput = output;
    await this.runNext();
    this.#hiddenOutput = undefined;
    return output.join('');
  }

  /** Lets the learner's last command take effect, unless Ctrl-C is pressed. */
  settle(): Promise<void> {
    return this.player.autoplay.settle(() => !this.#isInterrupted);
  }

  /** Waits for the step's goal, or for Ctrl-C. */
  wait(): Promise<boolean> {
    return this.player.autoplay.wait(() => !this.#isInterrupted);
  }

  get #prompt(): string {
    return this.#host.terminals.promptOf(firstMachine(this.#host.session)) ?? '';
  }

  /** Echoes a line that the terminal has read. */
  #printTyped(text: string): void {
    const isOnScreen = this.#isEchoed;
    this.#isEchoed = false;
    if (!isOnScreen && this.#shows(text)) this.#console.out(text);
  }

  #printOutput(text: string): void {
    this.player.onOutput(text);
    this.#hiddenOutput?.push(text);
    if (this.#shows(text)) this.#console.out(this.#formatted(text));
  }

  #shows(text: string): boolean {
    // The console prints its own `^C`.
    const isOwnInterrupt = this.#isInterrupted && text === `${interruptLine}\n`;
    return this.#isLive && this.#hiddenOutput === undefined && !isOwnInterrupt;
  }

  /** Fits a table to the screen, and highlights lines. */
  #formatted(output: string): string {
    const { screen } = this.#console;
    if (screen === undefined) return output;
    const lines = output.split('\n');
    const fitted = fittedTable(lines, screen.columns());
    return lines
      .map((line, i) => {
        const isHighlighted = line !== '' && this.highlights.some((each) => matchesOutput(each.text, line));
        return isHighlighted ? screen.paint('yellow', fitted[i] ?? line) : fitted[i];
      })
      .join('\n');
  }

  /**
   * Advances virtual time in slices. On a screen, a running command follows the wall clock.
   * @returns whether `limit` was reached
   */
  async #advance(limit: number, mayContinue: () => boolean): Promise<boolean> {
    const { advance, terminals } = this.#host;
    const isPaced = this.#isLive && this.#console.screen !== undefined;
    while (mayContinue()) {
      const startedAt = realWallClock.now();
      const isInSlice = (): boolean => realWallClock.now() - startedAt < slice;
      const due = isPaced && terminals.isBusy ? Math.min(limit, this.now + slice * rate) : limit;
      const hasReachedDue = await advance(due, () => mayContinue() && isInSlice());
      if (hasReachedDue && due === limit) return true;
      // The simulation is ahead of the wall clock, and waits for the rest of the slice.
      while (hasReachedDue && isInSlice()) await realWallClock.pause();
      // Pause even if the simulation is behind, so that the console can notice Ctrl-C.
      if (isPaced) await realWallClock.pause();
    }
    return false;
  }
}

function lineOf(answer: Answer): string {
  if (answer.kind === 'line') return answer.text;
  return answer.kind === 'end' ? endLine : interruptLine;
}
