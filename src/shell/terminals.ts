// The terminals of a session: at each machine a login shell, at which lines are typed. Whoever runs a plan or a page types here, and decides
// how time passes.

import type { Task } from '../base/fibers.ts';
import type { Screen } from '../base/screen.ts';
import { formatTime } from '../base/time.ts';
import type { FileTree } from '../bash/files.ts';
import { interact, Keyboard } from '../bash/interact.ts';
import { live } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import type { CommandFailure, Shell } from '../bash/shell.ts';
import { Printer } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { sleepUntil } from '../engine/fiber.ts';
import { second } from '../model/duration.ts';
import { endLine, interruptLine } from '../session/plan/typed-lines.ts';
import type { Session } from '../session/session.ts';
import { place } from './machine-files.ts';
import { Interrupt, type Surroundings } from './program-context.ts';
import { LabSystem, loginEnvironment, promptAt } from './system.ts';

export interface TerminalOptions {
  readonly session: Session;
  /** What a terminal shows: each line as it is read, after its prompt (`isTyped`), and what commands print. */
  readonly print: (machine: string, text: string, isTyped: boolean) => void;
  /** On which that is seen at once, with its width; default: none, and docker tells its progress line by line. */
  readonly screen?: Screen;
  /** Receives each failure that a line does not handle itself. */
  readonly onFailure?: (machine: string, failure: CommandFailure) => void;
  readonly skipsLab?: Surroundings['skipsLab'];
  /** Puts files into the folder in which every shell begins. */
  readonly fill?: (files: FileTree) => void;
}

/** What a command may go on for that ends in its own way after Ctrl-C: virtual time. */
const grace = second;
/** Commands that a terminal may run while no virtual time passes: a loop that waits for something waits in vain. */
const mostAtOnce = 100_000;

type Shown = Pick<TerminalOptions, 'print' | 'screen'>;

interface Typed {
  readonly machine: string;
  readonly line: string;
}

/**
 * A line is read when everything of its microsecond has happened. So the same lines at the same times give the same run, whatever the steps
 * in which time passes.
 */
export class Terminals {
  readonly #session: Session;
  readonly #shown: Shown;
  readonly #onFailure: TerminalOptions['onFailure'];
  readonly #skipsLab: TerminalOptions['skipsLab'];
  readonly #tools = new Tools();
  /** Of which the terminals' systems have their processes and files. */
  readonly #system: LabSystem;
  readonly #withoutEngine = new Set<string>();
  readonly #terminals = new Map<string, Terminal>();
  /** What was typed and is not read yet, at all machines, in its order. */
  #typed: Typed[] = [];

  constructor({ session, print, screen, fill, onFailure, skipsLab }: TerminalOptions) {
    this.#onFailure = onFailure;
    this.#skipsLab = skipsLab;
    this.#session = session;
    this.#shown = { print, ...(screen && { screen }) };
    this.#system = new LabSystem({
      session,
      tools: this.#tools,
      interrupt: new Interrupt(),
      withoutEngine: this.#withoutEngine,
    });
    session.onWorld(() => this.#enter());
    fill?.(this.#system.filesOf(session.swarm.machines[0]?.name ?? ''));
  }

  /**
   * Types a line at a machine now, or several with line breaks between them; `^C` is Ctrl-C, `^D` Ctrl-D. If a command runs there, the
   * line waits for its turn. It is read by `advance`. @throws ScenarioFailure when there is no such machine
   */
  type(machine: string, line: string): void {
    this.#session.machine(machine);
    for (const each of line.split(/\r?\n/)) this.#typed.push({ machine, line: each });
  }

  /** What a machine asks for: `manager1:~$ `, `> ` for the rest of a command, nothing for what a program reads; undefined while a command runs. */
  promptOf(machine: string): string | undefined {
    const terminal = this.#terminals.get(machine);
    return terminal?.isOpen ? terminal.keyboard.prompt : promptAt({ host: machine, cwd: place });
  }

  /** The shell that last prompted at a machine's terminal; undefined before the first line is typed there. */
  shellAt(machine: string): Shell | undefined {
    return this.#terminals.get(machine)?.shell;
  }

  filesOf(machine: string): FileTree {
    return this.#system.filesOf(machine);
  }

  /** Lines wait for their turn, or commands run that somebody typed. */
  get isBusy(): boolean {
    if (this.#typed.length > 0) return true;
    for (const { isOpen, keyboard } of this.#terminals.values())
      if (isOpen && keyboard.prompt === undefined) return true;
    return false;
  }

  /**
   * Lets virtual time pass to `limit`, microseconds, and every command go on whose wait is over, or until `mayGoOn` is false, which is asked
   * between two events. What was typed before is read on the way. @returns true once it is `limit` and everything of it has happened
   */
  async advance(limit: number, mayGoOn: () => boolean): Promise<boolean> {
    while (mayGoOn()) {
      const { swarm, fibers } = this.#session;
      if (this.#system.processes.advance()) this.#stopLoops();
      else if (this.#tools.isWaiting) this.#tools.runNext();
      else if ((swarm.world.nextAt ?? Number.POSITIVE_INFINITY) <= swarm.world.now) {
        fibers.step(swarm.world.now);
      } else if (!this.#read()) {
        if (swarm.world.now >= limit) return true;
        fibers.step(limit);
      }
    }
    return false;
  }

  /** Lets what was typed first go in that somebody waits for. @returns whether there was something */
  #read(): boolean {
    for (const terminal of this.#terminals.values()) if (terminal.enforceInterrupt()) return true;
    for (const [i, { machine, line }] of this.#typed.entries()) {
      const terminal = this.#terminals.get(machine) ?? this.#open(machine);
      if (line === interruptLine) {
        // What was typed for later is not meant any more.
        this.#typed = this.#typed.filter((other, j) => j > i || other.machine !== machine);
        terminal.interrupt();
        return true;
      }
      if (terminal.isOpen && terminal.keyboard.prompt === undefined) continue;
      if (terminal.isOpen) {
        this.#typed.splice(i, 1);
        terminal.answer(line);
      } else terminal.open();
      return true;
    }
    return false;
  }

  /** Ends every shell with what runs in it, and forgets what was typed for later. */
  close(): void {
    this.#typed = [];
    for (const terminal of this.#terminals.values()) terminal.close();
    this.#terminals.clear();
  }

  #open(machine: string): Terminal {
    const onFailure = this.#onFailure;
    const terminal = new Terminal(machine, this.#system, this.#shown, {
      onFailure: onFailure && ((failure) => onFailure(machine, failure)),
      skipsLab: this.#skipsLab,
      session: this.#session,
      tools: this.#tools,
      withoutEngine: this.#withoutEngine,
    });
    this.#terminals.set(machine, terminal);
    return terminal;
  }

  /** The terminals go on in another world, but for those whose machines are gone. */
  #enter(): void {
    const { swarm } = this.#session;
    this.#withoutEngine.clear();
    const isThere = (machine: string): boolean => swarm.machines.some(({ name }) => name === machine);
    this.#typed = this.#typed.filter(({ machine }) => isThere(machine));
    for (const [machine, terminal] of this.#terminals) {
      if (isThere(machine)) continue;
      terminal.close();
      this.#terminals.delete(machine);
    }
  }

  #stopLoops(): void {
    for (const terminal of this.#terminals.values()) terminal.stopLoop();
  }
}

/** One terminal: its keyboard, and the login shell that reads there. */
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
  readonly #printed: Printer;
  #login: Process | undefined;
  /** Runs since Ctrl-C was pressed, until the command has ended. */
  #patience: Task<void> | undefined;
  /** Commands that had run when this moment began. */
  #moment = { at: -1, commands: 0, isStopped: false };

  constructor(
    machine: string,
    beside: LabSystem,
    { print, screen }: Shown,
    surroundings: Pick<Surroundings, 'session' | 'tools' | 'withoutEngine' | 'onFailure' | 'skipsLab'>,
  ) {
    this.#machine = machine;
    this.#session = surroundings.session;
    this.#print = print;
    this.#printed = new Printer((text) => print(machine, text, false), screen);
    const typing = { keyboard: this.keyboard, promptOf: this.#promptOf };
    this.#system = new LabSystem(
      { ...surroundings, interrupt: this.#interrupt, isShared: true, typing },
      beside,
    );
  }

  /** Somebody is logged in. */
  get isOpen(): boolean {
    return this.#login !== undefined && this.#login.status === undefined;
  }

  open(): void {
    this.#login = this.#system.processes.start((proc) => {
      const start = {
        name: 'bash',
        host: this.#machine,
        cwd: place,
        env: loginEnvironment,
        isInteractive: true,
      };
      const shell = createShell(this.#system, proc, start);
      shell.descriptors.set(0, this.keyboard);
      shell.descriptors.set(1, this.#printed);
      shell.descriptors.set(2, this.#printed);
      return live(shell, () => interact(shell, this.keyboard, this.#promptOf));
    });
  }

  close(): void {
    this.#interrupt.isPressed = true;
    this.#login?.kill('KILL');
  }

  /** Reads a line for what asks for one. */
  answer(text: string): void {
    this.#echo(text);
    this.#record(text);
    this.keyboard.answer(text === endLine ? { kind: 'end' } : { kind: 'line', text });
  }

  /** Keeps what was typed, for whoever takes the session out as a plan. */
  #record(text: string): void {
    const { typed, swarm } = this.#session;
    typed?.answer(swarm.world.now, this.#machine, this.keyboard.prompt ?? '', text);
  }

  #echo(text: string): void {
    const { prompt = promptAt({ host: this.#machine, cwd: place }) } = this.keyboard;
    const time = prompt.endsWith('$ ') ? `${formatTime(this.#session.swarm.world.now)} ` : '';
    this.#print(this.#machine, `${time}${prompt}${text}\n`, true);
  }

  /** Ctrl-C: drops what was typed of a command, or ends the one that runs. */
  interrupt(): void {
    if (!this.isOpen || this.keyboard.prompt !== undefined) {
      this.#echo(interruptLine);
      this.#record(interruptLine);
      if (this.isOpen) this.keyboard.answer({ kind: 'dropped' });
      return;
    }
    this.#printed.print(`${interruptLine}\n`);
    this.#record(interruptLine);
    const { fibers, swarm } = this.#session;
    this.#interrupt.isPressed = true;
    this.#patience?.cancel();
    this.#patience = fibers.start(sleepUntil(swarm.world.now + grace));
    fibers.poll();
  }

  /** Ends a command that does not end by itself after Ctrl-C. @returns whether it has ended one */
  enforceInterrupt(): boolean {
    if (this.#patience === undefined) return false;
    const isOver = this.keyboard.prompt !== undefined || !this.#interrupt.isPressed || !this.isOpen;
    const isPatient = this.#interrupt.watchers > 0 && this.#patience.end === undefined;
    if (!isOver && isPatient) return false;
    if (!isOver) this.#login?.kill('INT');
    this.#interrupt.isPressed = false;
    this.#patience.cancel();
    this.#patience = undefined;
    return !isOver;
  }

  /** Ends a command that goes on for ever while no time passes. */
  stopLoop(): void {
    const { now } = this.#session.swarm.world;
    const { commands } = this.#system;
    if (now !== this.#moment.at) this.#moment = { at: now, commands, isStopped: false };
    if (commands - this.#moment.commands <= mostAtOnce) return;
    this.#printed.print(
      `bash: stopped, for it ran ${mostAtOnce} commands and no virtual time passed: a loop that waits needs a \`sleep\` or \`lab wait\`\n`,
    );
    // It may have a trap for the first.
    this.#login?.kill(this.#moment.isStopped ? 'KILL' : 'INT');
    this.#moment = { at: now, commands, isStopped: true };
  }
}
