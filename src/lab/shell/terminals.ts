// The terminals of a session, one login shell per machine. The plan runner and the playground send lines to
// them, and control how time advances.

import { sleepUntil } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import type { FiberHandle } from '../base/fibers.ts';
import type { Screen } from '../base/screen.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { formatTime } from '../base/time.ts';
import type { BackgroundJobs } from '../bash/background-jobs.ts';
import type { FileTree } from '../bash/files.ts';
import { interact, Keyboard } from '../bash/interact.ts';
import { runShellToExit } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import type { CommandFailure, Shell } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { endLine, interruptLine } from '../session/plan/command-history.ts';
import type { Session } from '../session/session.ts';
import { type AsyncProgram, AsyncPrograms } from './async-programs.ts';
import { Interrupt, type ProgramContext, type Typing } from './program-context.ts';
import { LabSystem, loginEnvironment, promptAt } from './system.ts';

export interface TerminalOptions {
  readonly session: Session;
  /** Receives each line as it is read, with its prompt (`isTyped`), and the output of commands. */
  readonly print: (machine: string, text: string, isTyped: boolean) => void;
  /** The screen that shows the output. Default: none, and docker prints its progress line by line. */
  readonly screen?: Screen;
  /** Formats the virtual time before the prompt of a line that is read. Default: with milliseconds. */
  readonly formatTime?: (now: number) => string;
  /** Opens the user's editor, or returns undefined if it cannot be opened now. Default: editors fail. */
  readonly edit?: Typing['edit'];
  /** Receives each failure that a line does not handle itself. */
  readonly onFailure?: (machine: string, failure: CommandFailure) => void;
  /** Receives each password that a program reads. The program gets asterisks in its place. */
  readonly onPassword?: (machine: string, password: string) => void;
  readonly skipsLab?: ProgramContext['skipsLab'];
  /** Additional programs, by name. */
  readonly programs?: Readonly<Record<string, AsyncProgram>>;
  /** Adds files to the folder in which every shell starts. */
  readonly fill?: (files: FileTree) => void;
}

/** The virtual time that a command gets to exit by itself after Ctrl-C. */
const gracePeriod = second;
/** The most commands that a terminal may run while no virtual time passes. This stops busy-wait loops. */
const maxCommandsPerInstant = 100_000;

interface QueuedLine {
  readonly machine: string;
  readonly line: string;
}

/**
 * A line is read only after all events of its microsecond. The same lines at the same times therefore give
 * the same run, whatever the steps in which time advances.
 */
export class Terminals {
  readonly #session: Session;
  readonly #options: TerminalOptions;
  readonly #tools = new Tools();
  readonly #asyncPrograms: AsyncPrograms;
  /** Owns the processes and files that the terminals' systems share. */
  readonly #system: LabSystem;
  readonly #terminals = new Map<string, Terminal>();
  /** Lines that are not read yet, for all machines, in the order they were typed. */
  #queue: QueuedLine[] = [];

  constructor(options: TerminalOptions) {
    const { session, fill, programs = {} } = options;
    this.#asyncPrograms = new AsyncPrograms(programs);
    this.#session = session;
    this.#options = options;
    this.#system = new LabSystem({
      session,
      tools: this.#tools,
      interrupt: new Interrupt(),
    });
    session.onWorldReplaced(() => this.#onWorldReplaced());
    fill?.(this.#system.filesOf(session.swarm.machines[0]?.name ?? ''));
  }

  /**
   * Queues one or more lines for a machine; `^C` is Ctrl-C and `^D` is Ctrl-D. `advance` reads them once no
   * command is running there.
   * @throws ScenarioFailure if there is no such machine
   */
  type(machine: string, line: string): void {
    this.#session.machine(machine);
    for (const each of line.split(/\r?\n/)) this.#queue.push({ machine, line: each });
  }

  /**
   * A machine's prompt: `manager1:~$ `, `> ` for a continuation line, or empty when a program is reading.
   * Undefined while a command runs.
   */
  promptOf(machine: string): string | undefined {
    const terminal = this.#terminals.get(machine);
    return terminal?.isOpen ? terminal.keyboard.prompt : promptAt({ host: machine, cwd: scriptFolder });
  }

  /** Whether a program is reading a password at a machine's terminal. */
  isSecretAt(machine: string): boolean {
    return this.#terminals.get(machine)?.keyboard.isSecret === true;
  }

  /** The text with asterisks in place of its first line, if a program is reading a password at the terminal. */
  masked(machine: string, text: string): string {
    const keyboard = this.#terminals.get(machine)?.keyboard;
    if (keyboard === undefined || text === interruptLine || text === endLine) return text;
    return text.replace(/.*/, (line) => keyboard.masked(line));
  }

  /** The shell that last prompted at a machine's terminal; undefined before the first line is typed there. */
  shellAt(machine: string): Shell | undefined {
    return this.#terminals.get(machine)?.shell;
  }

  filesOf(machine: string): FileTree {
    return this.#system.filesOf(machine);
  }

  /** Whether a program runs simulations of its own, which can take long. */
  get isComputing(): boolean {
    return this.#asyncPrograms.isWaiting;
  }

  /** Whether lines are queued or commands are running. */
  get isBusy(): boolean {
    if (this.#queue.length > 0) return true;
    for (const { isOpen, keyboard } of this.#terminals.values())
      if (isOpen && keyboard.prompt === undefined) return true;
    return false;
  }

  /**
   * Advances virtual time to `limit`, in microseconds, reading queued lines and running commands on the way.
   * @param mayContinue called between events; false stops early
   * @returns true once `limit` is reached and all its events are handled
   */
  async advance(limit: number, mayContinue: () => boolean): Promise<boolean> {
    for (;;) {
      const stop = this.advanceSync(limit, mayContinue);
      if (stop !== 'async program') return stop === 'limit';
      await this.#asyncPrograms.runNext();
    }
  }

  /** Like `advance`, but it also stops at an asynchronous program. Returns the reason why it stopped. */
  advanceSync(limit: number, mayContinue: () => boolean): 'limit' | 'caller' | 'async program' {
    while (mayContinue()) {
      const { swarm, fibers } = this.#session;
      if (this.#runReady()) continue;
      if ((swarm.world.nextAt ?? Number.POSITIVE_INFINITY) <= swarm.world.now) {
        fibers.step(swarm.world.now);
      } else if (!this.#read()) {
        if (this.#asyncPrograms.isWaiting) return 'async program';
        if (swarm.world.now >= limit) return 'limit';
        fibers.step(limit);
      }
    }
    return 'caller';
  }

  /** The background jobs, for a caller that advances time itself once every terminal is at its prompt. */
  get jobs(): BackgroundJobs {
    const logins = (): number => [...this.#terminals.values()].filter(({ isOpen }) => isOpen).length;
    return { areRunning: () => this.#system.processes.size > logins(), advance: () => this.#runReady() };
  }

  /** Lets the next command that is ready continue. @returns whether there was one */
  #runReady(): boolean {
    if (this.#system.processes.advance()) this.#stopLoops();
    else if (this.#tools.isWaiting) this.#tools.runNext();
    else return false;
    return true;
  }

  /**
   * Delivers the oldest queued line whose terminal is ready for it.
   * @returns whether anything was done
   */
  #read(): boolean {
    for (const terminal of this.#terminals.values()) if (terminal.enforceInterrupt()) return true;
    for (const [i, { machine, line }] of this.#queue.entries()) {
      const terminal = this.#terminals.get(machine) ?? this.#open(machine);
      if (line === interruptLine) {
        // Ctrl-C discards the lines queued before it on this machine.
        this.#queue = this.#queue.filter((other, j) => j > i || other.machine !== machine);
        terminal.interrupt();
        return true;
      }
      if (terminal.isOpen && terminal.keyboard.prompt === undefined) continue;
      if (terminal.isOpen) {
        this.#queue.splice(i, 1);
        if (this.masked(machine, line) !== line) this.#options.onPassword?.(machine, line);
        terminal.answer(line);
      } else terminal.open();
      return true;
    }
    return false;
  }

  /** Kills every shell and discards the queued lines. */
  close(): void {
    this.#queue = [];
    for (const terminal of this.#terminals.values()) terminal.close();
    this.#terminals.clear();
  }

  #open(machine: string): Terminal {
    const { onFailure, skipsLab } = this.#options;
    const terminal = new Terminal(machine, this.#system, this.#options, {
      onFailure: onFailure && ((failure) => onFailure(machine, failure)),
      skipsLab,
      programs: this.#asyncPrograms.programs,
      session: this.#session,
      tools: this.#tools,
    });
    this.#terminals.set(machine, terminal);
    return terminal;
  }

  /** Keeps the terminals when the world is replaced, except those whose machines no longer exist. */
  #onWorldReplaced(): void {
    const { swarm } = this.#session;
    const exists = (machine: string): boolean => swarm.machines.some(({ name }) => name === machine);
    this.#queue = this.#queue.filter(({ machine }) => exists(machine));
    for (const [machine, terminal] of this.#terminals) {
      if (exists(machine)) continue;
      terminal.close();
      this.#terminals.delete(machine);
    }
  }

  #stopLoops(): void {
    for (const terminal of this.#terminals.values()) terminal.stopLoop();
  }
}

/** One terminal: a keyboard and the login shell that reads from it. */
class Terminal {
  readonly keyboard = new Keyboard();
  /** The shell that prompted last. After `ssh` it is not the login shell. */
  shell: Shell | undefined;
  readonly #promptOf = (shell: Shell): string => {
    this.shell = shell;
    return promptAt(shell);
  };
  readonly #machine: string;
  readonly #system: LabSystem;
  readonly #session: Session;
  readonly #interrupt = new Interrupt();
  readonly #print: TerminalOptions['print'];
  readonly #formatTime: (now: number) => string;
  readonly #printer: Printer;
  #login: Process | undefined;
  /** The grace period of the running command after Ctrl-C. */
  #graceTimer: FiberHandle<void> | undefined;
  /** The command count at the start of the current microsecond. */
  #moment = { at: -1, commands: 0, isStopped: false };

  constructor(
    machine: string,
    sibling: LabSystem,
    { print, screen, edit, formatTime: format = formatTime }: TerminalOptions,
    surroundings: Pick<ProgramContext, 'session' | 'tools' | 'onFailure' | 'skipsLab' | 'programs'>,
  ) {
    this.#machine = machine;
    this.#session = surroundings.session;
    this.#print = print;
    this.#formatTime = format;
    this.#printer = new Printer((text) => print(machine, text, false), screen);
    const typing = { keyboard: this.keyboard, promptOf: this.#promptOf, edit };
    this.#system = new LabSystem(
      { ...surroundings, interrupt: this.#interrupt, isShared: true, typing },
      sibling,
    );
  }

  /** Whether the login shell is running. */
  get isOpen(): boolean {
    return this.#login !== undefined && this.#login.status === undefined;
  }

  open(): void {
    this.#login = this.#system.processes.start((proc) => {
      const start = {
        name: 'bash',
        host: this.#machine,
        cwd: scriptFolder,
        env: new Map([...loginEnvironment, ...this.#session.variables.values]),
        isInteractive: true,
      };
      const shell = createShell(this.#system, proc, start);
      shell.descriptors.set(0, this.keyboard);
      shell.descriptors.set(1, this.#printer);
      shell.descriptors.set(2, this.#printer);
      return runShellToExit(shell, () => interact(shell, this.keyboard, this.#promptOf));
    });
  }

  close(): void {
    this.#interrupt.isPressed = true;
    this.#login?.kill('KILL');
  }

  /** Passes a line to the shell or program that is reading. */
  answer(typed: string): void {
    const text = typed === endLine ? typed : this.keyboard.masked(typed);
    this.#echo(text);
    this.#record(text);
    this.keyboard.answer(text === endLine ? { kind: 'end' } : { kind: 'line', text });
  }

  /** Records the input, so that the session can be exported as a plan. */
  #record(text: string): void {
    const { history, swarm } = this.#session;
    history?.addAtPrompt(swarm.world.now, this.#machine, this.keyboard.prompt ?? '', text);
  }

  #echo(text: string): void {
    const { prompt = promptAt({ host: this.#machine, cwd: scriptFolder }) } = this.keyboard;
    const time = prompt.endsWith('$ ') ? `${this.#formatTime(this.#session.swarm.world.now)} ` : '';
    // The program that reads a password ends the row itself.
    this.#print(this.#machine, this.keyboard.isSecret ? '' : `${time}${prompt}${text}\n`, true);
  }

  /** Ctrl-C: discards an incomplete command, or interrupts the running one. */
  interrupt(): void {
    if (!this.isOpen || this.keyboard.prompt !== undefined) {
      this.#echo(interruptLine);
      this.#record(interruptLine);
      if (this.isOpen) this.keyboard.answer({ kind: 'dropped' });
      return;
    }
    this.#printer.print(`${interruptLine}\n`);
    this.#record(interruptLine);
    const { fibers, swarm } = this.#session;
    this.#interrupt.isPressed = true;
    this.#graceTimer?.cancel();
    this.#graceTimer = fibers.start(sleepUntil(swarm.world.now + gracePeriod));
    fibers.poll();
  }

  /**
   * Kills a command that has not exited by itself after Ctrl-C.
   * @returns whether it killed one
   */
  enforceInterrupt(): boolean {
    if (this.#graceTimer === undefined) return false;
    const isOver = this.keyboard.prompt !== undefined || !this.#interrupt.isPressed || !this.isOpen;
    const isInGracePeriod = this.#interrupt.watchers > 0 && this.#graceTimer.end === undefined;
    if (!isOver && isInGracePeriod) return false;
    if (!isOver) this.#login?.kill('INT');
    this.#interrupt.isPressed = false;
    this.#graceTimer.cancel();
    this.#graceTimer = undefined;
    return !isOver;
  }

  /** Kills a command that loops while no time passes. */
  stopLoop(): void {
    const { now } = this.#session.swarm.world;
    const { commands } = this.#system;
    if (now !== this.#moment.at) this.#moment = { at: now, commands, isStopped: false };
    if (commands - this.#moment.commands <= maxCommandsPerInstant) return;
    this.#printer.print(
      `bash: stopped: ${maxCommandsPerInstant} commands ran and no virtual time passed; a loop that waits needs a \`sleep\` or \`lab wait\`\n`,
    );
    // The first signal may be trapped.
    this.#login?.kill(this.#moment.isStopped ? 'KILL' : 'INT');
    this.#moment = { at: now, commands, isStopped: true };
  }
}
