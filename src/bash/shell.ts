// A shell: all that one knows from a command to the next. A subshell is a copy of it.

import type { Fiber } from '../engine/fiber.ts';
import { absolute, type FileTree } from './files.ts';
import type { Process, Processes, Signal } from './processes.ts';
import { Descriptors, type Input, Output } from './streams.ts';
import type { Command, ScriptNode } from './syntax.ts';
import { Variables } from './variables.ts';

/** What shells need of whoever has them. */
export interface System {
  readonly processes: Processes;
  /** What its shells did so far, in simple commands: a program counts as many. */
  commands: number;
  /** The shell that ran the last of them. */
  at?: Shell;
  readonly filesOf: (host: string) => FileTree;
  /** Where somebody is who was at a machine, which may be gone. */
  readonly machineNow: (host: string) => string;
  /** Microseconds since 1970. */
  readonly now: () => number;
  /** A whole number below the bound, by the seed. */
  readonly draw: (bound: number) => number;
  /** What is no builtin of bash: `docker`, `ssh`, `grep`. */
  readonly program: (name: string) => Program | undefined;
  /** Whether Ctrl-C was pressed: what comes after it in the line is not run. */
  readonly takeInterrupt: () => boolean;
  /** What was typed before, the newest first. */
  readonly history: () => readonly string[];
  /** Runs a script in a shell that is there. @returns its status */
  readonly evaluate: (shell: Shell, script: ScriptNode) => Fiber<number>;
  /** Set where a condition is looked at: programs change nothing that others see. Told why one cannot be run. */
  readonly onlyLooks?: (refused: string) => void;
  /** Receives each failure that the script does not handle with `||`, `!`, `if`, `while` or `until`. */
  readonly onFailure?: ((failure: CommandFailure) => void) | undefined;
}

export interface CommandFailure {
  readonly status: number;
  /** The words of the command. Absent when only the status of a statement is known, as in an ERR trap. */
  readonly words?: readonly string[];
  /** What the command wrote to standard error. */
  readonly message?: string;
}

/** What a program is started with. */
export interface Call {
  readonly args: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  /** The shell that started it, for programs that start others. */
  readonly shell: Shell;
}

/** @returns its exit code */
export type Program = (call: Call) => Fiber<number>;

export interface Job {
  readonly number: number;
  readonly proc: Process;
  readonly text: string;
}

/** A function or a file that runs. */
export interface Frame {
  readonly name: string;
  readonly source: string;
  /** The line it was called from. */
  readonly line: number;
}

interface Beginning {
  readonly host: string;
  readonly name: string;
  readonly cwd: string;
  readonly isInteractive?: boolean;
  readonly id?: number;
  readonly mainId?: number;
}

export class Shell {
  readonly system: System;
  /** The machine it is at. */
  readonly #host: string;
  readonly proc: Process;
  readonly id: number;
  /** `$$`: of the shell that this one is a copy of. */
  readonly mainId: number;
  variables = new Variables();
  readonly functions: Map<string, Command<'FunctionDef'>>;
  readonly exportedFunctions: Set<string>;
  descriptors: Descriptors;
  /** `$0`. */
  name: string;
  positional: readonly string[] = [];
  cwd: string;
  readonly options: Set<string>;
  readonly aliases: Map<string, string>;
  /** Commands by what they are run for: `EXIT`, `ERR`, `TERM` ... */
  readonly traps: Map<string, string>;
  readonly waiting: Signal[] = [];
  readonly jobs: Job[] = [];
  lastJob: Process | undefined;
  status = 0;
  pipeStatus: readonly number[] = [0];
  /** Of the last command substitution of a command. */
  substituted: number | undefined;
  /** How deep it is in conditions, where a failure is an answer and `set -e` does not count it. */
  tested = 0;
  /** Like `tested`, but inherited by child shells, and without `a && b`, which does not handle a failure of `a`. */
  handled = 0;
  loops = 0;
  line = 1;
  /** Lines before the text that runs, when that is part of another. */
  lineOffset = 0;
  frames: readonly Frame[] = [];
  /** Scripts, functions and subshells that run in each other, up to what runs now. */
  depth = 0;
  /** Descriptors that the words of the command of now have opened. */
  readonly opened: number[] = [];
  lastArgument = '';
  /** `$BASH_COMMAND`: the simple command that is running, or that triggered the running trap. */
  command: Command<'SimpleCommand'> | undefined;
  isInTrap = false;
  readonly isInteractive: boolean;
  /** Microseconds since 1970, when it was started. */
  began: number;
  /** Where in a cluster of letters `getopts` is. */
  optionLetter = 0;
  /** The word that it is in. */
  optionWord = 1;
  /** What `pushd` has left. */
  readonly places: string[] = [];

  constructor(system: System, proc: Process, beginning: Beginning) {
    const { host, name, cwd, isInteractive = false, id = proc.pid, mainId = proc.pid } = beginning;
    this.system = system;
    this.proc = proc;
    this.id = id;
    this.mainId = mainId;
    this.#host = host;
    this.name = name;
    this.cwd = cwd;
    this.isInteractive = isInteractive;
    this.functions = new Map();
    this.exportedFunctions = new Set();
    this.descriptors = new Descriptors();
    this.options = new Set(isInteractive ? ['braceexpand', 'expand_aliases'] : ['braceexpand']);
    this.aliases = new Map();
    this.traps = new Map();
    this.began = system.now();
  }

  /** A copy, which changes nothing of this one. Its descriptors are to be closed by whoever runs it. */
  copy(proc: Process, descriptors = this.descriptors.copy(), system = this.system): Shell {
    const id = proc === this.proc ? this.system.processes.newId() : proc.pid;
    const { host, name, cwd, isInteractive, mainId } = this;
    const copy = new Shell(system, proc, { host, name, cwd, isInteractive, mainId, id });
    copy.variables = this.variables.copy();
    for (const [name, body] of this.functions) copy.functions.set(name, body);
    for (const name of this.exportedFunctions) copy.exportedFunctions.add(name);
    copy.descriptors = descriptors;
    copy.options.clear();
    for (const option of this.options) copy.options.add(option);
    for (const [name, text] of this.aliases) copy.aliases.set(name, text);
    // What is ignored stays so.
    for (const [name, text] of this.traps) if (text === '') copy.traps.set(name, text);
    copy.positional = this.positional;
    copy.status = this.status;
    copy.pipeStatus = this.pipeStatus;
    copy.tested = this.tested;
    copy.handled = this.handled;
    copy.line = this.line;
    copy.lineOffset = this.lineOffset;
    copy.frames = this.frames;
    copy.lastJob = this.lastJob;
    copy.depth = proc === this.proc ? this.depth : 0;
    copy.began = this.began;
    return copy;
  }

  get host(): string {
    return this.system.machineNow(this.#host);
  }

  get files(): FileTree {
    return this.system.filesOf(this.host);
  }

  /** The absolute path of a word. */
  path(word: string): string {
    return absolute(word, this.cwd);
  }

  /** Assigns a variable as the script itself does: `set -a` exports it. @throws Mistake if it is read-only */
  assign(name: string, value: string): void {
    this.variables.set(name, value);
    if (this.options.has('allexport')) this.variables.demand(name).exported = true;
  }

  /** Complains as bash does, with the place. */
  *complain(message: string): Fiber<void> {
    const place = this.isInteractive ? 'bash' : `${this.source}: line ${this.line}`;
    yield* this.write(2, `${place}: ${message}\n`);
  }

  /** To a descriptor; nowhere when it is closed. */
  *write(descriptor: number, text: string): Fiber<void> {
    const stream = this.descriptors.get(descriptor);
    if (text !== '' && stream instanceof Output) yield* stream.write(text);
  }

  /** The file of the code that is running: the script, a sourced file, or the file that defined the current function. */
  get source(): string {
    return this.frames[0]?.source ?? this.name;
  }

  /** Reports a failure to the system, unless the script handles it. */
  reportFailure(failure: CommandFailure): void {
    if (this.handled === 0 && this.system.onlyLooks === undefined) this.system.onFailure?.(failure);
  }

  get isInFunction(): boolean {
    return this.frames.some(({ name }) => name !== 'source');
  }
}
