// The event loop of the interactive shell: reads lines from the console, and advances virtual time while a
// command waits and, on a terminal, at the prompt. Waits for the user and for the wall clock.

import { millisecond, minute, second } from '../../simulation/model/duration.ts';
import { type Language, languageOf } from '../base/language.ts';
import { continuationPrompt, noColour } from '../base/screen.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { wrapped } from '../base/wrap.ts';
import type { FileTree } from '../bash/files.ts';
import { type Answer, interact, Keyboard } from '../bash/interact.ts';
import { runShellToExit } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import type { Shell as BashShell } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { endLine, interruptLine } from '../session/plan/command-history.ts';
import type { Session } from '../session/session.ts';
import { simulatorErrorText } from '../session/simulator-error.ts';
import { chinese } from './catalogue/zh/help.ts';
import { complete } from './completion.ts';
import type { Console } from './console.ts';
import { Hints } from './hints.ts';
import { Interrupt, type ProgramContext, type Typing } from './program-context.ts';
import { LabSystem, loginEnvironment, promptAt } from './system.ts';

/** The wall clock. `pause` yields to the event loop, so that the console can handle input. */
export interface WallClock {
  /** Milliseconds. */
  readonly now: () => number;
  readonly pause: () => Promise<void>;
}

export const realWallClock: WallClock = {
  now: () => performance.now(),
  pause: () => new Promise((resolve) => setTimeout(resolve, 5)),
};

/** Milliseconds of work after which the loop yields to the console. */
const sliceMillis = 20;
/** The number of process turns after which the loop yields, even if `sliceMillis` has not passed. */
const maxTurns = 20;
/** The virtual time that a command gets to exit by itself after Ctrl-C. */
const gracePeriod = second;
/** The most virtual time that passes at one prompt, so that a shell left open overnight can be replayed. */
const maxIdleTime = 60 * minute;
/** How many characters of a command's errors are searched for a hint. */
const maxErrorLength = 2_000;
const endless = Number.MAX_SAFE_INTEGER;

export interface ShellOptions {
  readonly session: Session;
  readonly console: Console;
  /** Virtual seconds per wall-clock second while a command waits; Infinity for full speed. */
  readonly rate: number;
  /** Whether time starts out paused at the prompt. It never runs there if the input is piped. Default: false. */
  readonly isPaused?: boolean;
  /** Refreshes the files of the shell's folder. Called before every line, because the user may edit them. */
  readonly fill: (files: FileTree) => void;
  readonly withRealFiles?: ProgramContext['withRealFiles'];
  readonly wall?: WallClock;
  /** The language of hints, help and explanations, until the user sets a locale in the shell. Default: English. */
  readonly language?: Language;
}

/** A line that the console is reading. Its `prompt` is empty if a program reads it, and not the shell. */
interface Reading {
  readonly prompt: string;
  readonly answered: Promise<void>;
  answer: Answer | undefined;
  /** The virtual time at which it was requested. */
  readonly since: number;
  /** A virtual time and the wall-clock time that corresponds to it. Time at the prompt counts from them. */
  pace: { readonly virtual: number; readonly wall: number };
}

export class InteractiveShell {
  readonly #session: Session;
  readonly #console: Console;
  readonly #rate: number;
  readonly #wall: WallClock;
  readonly #language: Language;
  readonly #hints = new Hints();
  readonly #tools = new Tools();
  readonly #keyboard = new Keyboard();
  readonly #system: LabSystem;
  readonly #interrupt = new Interrupt();
  readonly #fill: () => void;
  readonly #promptClock: Typing['promptClock'];
  #reading: Reading | undefined;
  /** The last command line, and the end of its standard error. */
  #last = { line: '', errors: '' };
  /** The shell that showed the last prompt. */
  #currentShell: BashShell | undefined;

  constructor(options: ShellOptions) {
    const { session, console, rate, isPaused = false, fill, withRealFiles, wall = realWallClock } = options;
    this.#promptClock = console.withdraw && { isPaused };
    this.#session = session;
    this.#console = console;
    this.#rate = rate;
    this.#wall = wall;
    this.#language = options.language ?? 'en';
    this.#system = new LabSystem({
      session,
      tools: this.#tools,
      interrupt: this.#interrupt,
      typing: {
        keyboard: this.#keyboard,
        promptOf: (shell) => this.#promptOf(shell),
        edit: console.edit,
        promptClock: this.#promptClock,
      },
      history: () => console.history,
      ...(withRealFiles && { withRealFiles }),
    });
    this.#fill = () => fill(this.#system.filesOf(session.swarm.machines[0]?.name ?? ''));
    this.#fill();
    console.onInterrupt(() => {
      this.#interrupt.isPressed = true;
    });
  }

  /** Runs until `exit` or the end of its input. @returns the exit code it ended with */
  async run(): Promise<number> {
    const { out, err } = this.#console;
    const translation = () => (this.#language === 'zh' ? chinese : undefined);
    const screen = this.#console.screen && { ...this.#console.screen, translation };
    const main = this.#system.processes.start((proc) => {
      const host = this.#session.swarm.machines[0]?.name ?? '';
      const start = { name: 'bash', host, cwd: scriptFolder, env: loginEnvironment, isInteractive: true };
      const shell = createShell(this.#system, proc, start);
      shell.descriptors.set(0, this.#keyboard);
      shell.descriptors.set(1, new Printer(out, screen));
      shell.descriptors.set(2, new Printer((text) => this.#printError(text), screen));
      return runShellToExit(shell, () => interact(shell, this.#keyboard, (each) => this.#promptOf(each)));
    });
    try {
      await this.#drive(main);
      return main.status ?? 0;
    } catch (error) {
      const text = simulatorErrorText(error, this.#session);
      if (text === undefined) throw error;
      err(`${text}\n`);
      return 1;
    } finally {
      this.#console.close();
    }
  }

  /** Returns the completions for the last word of a line, and that word. */
  complete(line: string): readonly [found: readonly string[], word: string] {
    return complete(line, this.#session, (path) => this.#filesAt(path));
  }

  #filesAt(path: string): readonly string[] {
    const shell = this.#currentShell;
    if (shell === undefined) return [];
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const place = shell.path(folder.replace(/^~(?=\/)/, shell.variables.text('HOME') ?? ''));
    const node = shell.files.find(place);
    if (node?.kind !== 'folder') return [];
    return shell.files
      .list(place)
      .filter((name) => !name.startsWith('.') || path.slice(folder.length).startsWith('.'))
      .map((name) => `${folder}${name}${shell.files.find(`${place}/${name}`)?.kind === 'folder' ? '/' : ''}`);
  }

  #promptOf(shell: BashShell): string {
    this.#currentShell = shell;
    const { paint = noColour } = this.#console.screen ?? {};
    const [, host = '', rest = ''] = /^([^:]*)(.*)$/s.exec(promptAt(shell)) ?? [];
    return `${paint('dim', this.#session.inspector.time)} ${paint('cyan', host)}${rest}`;
  }

  async #drive(main: Process): Promise<void> {
    let [turns, startedAt] = [0, this.#wall.now()];
    while (main.status === undefined) {
      // Stop reading if the command that asked for the line has ended or timed out in the meantime.
      if (this.#reading !== undefined && this.#reading.prompt !== this.#keyboard.prompt) this.#withdraw();
      if (this.#system.processes.advance()) {
        turns += 1;
        if (turns < maxTurns && this.#wall.now() - startedAt < sliceMillis) continue;
        await this.#wall.pause();
        [turns, startedAt] = [0, this.#wall.now()];
      } else if (this.#tools.isWaiting) {
        this.#tools.runNext();
      } else if (this.#keyboard.prompt !== undefined) await this.#read(this.#keyboard.prompt);
      else await this.#wait(main);
    }
  }

  /** Takes one step towards reading a line: handles an event, lets time pass, or delivers the line. */
  async #read(prompt: string): Promise<void> {
    // As in plans, a line is read only after all events of the current microsecond.
    if (this.#handleDueEvent()) return;
    this.#reading ??= this.#startReading(prompt);
    const reading = this.#reading;
    const { answer, since } = reading;
    if (answer === undefined) {
      const end = since + maxIdleTime;
      const isRunning = this.#promptClock?.isPaused === false && this.#session.swarm.world.now < end;
      return isRunning ? this.#followWallClock(reading, end) : reading.answered;
    }
    this.#reading = undefined;
    const typed = answer.kind === 'line' ? { ...answer, text: this.#keyboard.masked(answer.text) } : answer;
    this.#record(prompt, typed);
    if (prompt !== '' && typed.kind === 'line') {
      const before = prompt === continuationPrompt ? `${this.#last.line}\n` : '';
      this.#last = { line: before + typed.text, errors: '' };
    }
    this.#fill();
    this.#keyboard.answer(typed);
  }

  #startReading(prompt: string): Reading {
    this.#interrupt.isPressed = false;
    if (prompt !== '' && prompt !== continuationPrompt) this.#printHint();
    const { now } = this.#session.swarm.world;
    const reading: Reading = {
      prompt,
      answered: this.#console.ask(prompt, this.#keyboard.isSecret).then((answer) => {
        reading.answer = answer;
      }),
      answer: undefined,
      since: now,
      pace: { virtual: now, wall: this.#wall.now() },
    };
    return reading;
  }

  #printError(text: string): void {
    this.#last.errors = (this.#last.errors + text).slice(-maxErrorLength);
    this.#console.err(text);
  }

  #printHint(): void {
    const { screen, err } = this.#console;
    const host = this.#system.resolveHost(this.#currentShell?.host ?? '');
    const language = languageOf((name) => this.#currentShell?.variables.text(name)) ?? this.#language;
    const hint = this.#hints.after({ ...this.#last, host }, this.#session, language);
    this.#last = { line: '', errors: '' };
    if (screen !== undefined && hint !== undefined)
      err(`${screen.paint('dim', wrapped(hint, screen.columns()))}\n`);
  }

  #withdraw(): void {
    this.#reading = undefined;
    this.#console.withdraw?.();
  }

  /** Advances time at real speed for one slice, or until a background job can run. */
  async #followWallClock(reading: Reading, end: number): Promise<void> {
    await this.#wall.pause();
    if (reading.answer !== undefined) return;
    const { fibers, swarm } = this.#session;
    const startedAt = this.#wall.now();
    const { virtual, wall } = reading.pace;
    const due = Math.min(virtual + Math.floor(startedAt - wall) * millisecond, end);
    const isUndisturbed = () => !this.#system.processes.isReady && this.#keyboard.prompt === reading.prompt;
    while (swarm.world.now < due && isUndisturbed()) {
      fibers.step(due);
      if (this.#wall.now() - startedAt < sliceMillis) continue;
      // If the simulation fell behind the wall clock, it does not try to catch up.
      reading.pace = { virtual: swarm.world.now, wall: this.#wall.now() };
      return;
    }
  }

  /** Handles one event of this microsecond. @returns whether there was one */
  #handleDueEvent(): boolean {
    const { fibers, swarm } = this.#session;
    const { now, nextAt = Number.POSITIVE_INFINITY } = swarm.world;
    if (nextAt > now) return false;
    fibers.step(now);
    return true;
  }

  /** Records the input, so that the session can be exported as a plan. */
  #record(prompt: string, answer: Answer): void {
    const { history, swarm } = this.#session;
    const keys = { dropped: interruptLine, end: endLine };
    const text = answer.kind === 'line' ? answer.text : keys[answer.kind];
    history?.addAtPrompt(swarm.world.now, swarm.machines[0]?.name ?? '', prompt, text);
  }

  /** As in plans, commands see Ctrl-C only after all events of the current microsecond. */
  #deliverInterrupt(): void {
    this.#interrupt.isPressed = false;
    while (this.#handleDueEvent());
    this.#interrupt.isPressed = true;
    this.#record('', { kind: 'dropped' });
    this.#session.fibers.poll();
  }

  /** Whether a process can run, or a command is waiting for input. */
  get #isReady(): boolean {
    return this.#system.processes.isReady || this.#keyboard.prompt !== undefined;
  }

  /** Advances time until a process can run, and yields to the console after every slice. */
  async #wait(main: Process): Promise<void> {
    // Virtual time is paced from this pair of times. `graceEnd` is set once Ctrl-C has been delivered.
    let virtualStart = this.#session.swarm.world.now;
    let wallStart = this.#wall.now();
    let graceEnd: number | undefined;
    while (!this.#isReady) {
      const { fibers, swarm } = this.#session;
      // Do not advance time while a new Ctrl-C is undelivered: it must be recorded before a command reacts.
      if (graceEnd !== undefined || !this.#interrupt.isPressed) {
        const startedAt = this.#wall.now();
        const due =
          this.#rate === Number.POSITIVE_INFINITY
            ? endless
            : virtualStart + (startedAt - wallStart) * 1_000 * this.#rate;
        let isBehind = true;
        while (!this.#isReady && this.#wall.now() - startedAt < sliceMillis && isBehind) {
          isBehind = fibers.step(Math.min(Math.floor(due), graceEnd ?? due));
        }
        if (this.#isReady) return;
        // If the simulation fell behind the wall clock, it does not try to catch up.
        if (isBehind) {
          virtualStart = swarm.world.now;
          wallStart = this.#wall.now();
        }
        await this.#wall.pause();
      }
      if (!this.#interrupt.isPressed) continue;
      const { now } = swarm.world;
      if (graceEnd === undefined) {
        this.#deliverInterrupt();
        graceEnd = now + gracePeriod;
      }
      // Do not kill a command that has reacted, or has cleared Ctrl-C to pass it on to a container.
      if (this.#isReady || !this.#interrupt.isPressed) return;
      // Kill the command after the grace period, or at once if no running program handles Ctrl-C.
      if (now >= graceEnd || this.#interrupt.watchers === 0) {
        main.kill('INT');
        this.#interrupt.isPressed = false;
        return;
      }
      // Run the grace period at full speed.
      virtualStart = graceEnd;
    }
  }
}
