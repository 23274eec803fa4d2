// The state of a shell that persists between commands. A subshell is a copy of it.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { type Omission, omissionOf, omissionText } from '../../simulation/model/not-simulated.ts';
import { absolute, type FileTree } from './files.ts';
import { defaultOptions } from './option-names.ts';
import type { Process, Processes, Signal } from './processes.ts';
import type { Place, StatusCause, StatusCauses } from './status-causes.ts';
import { Descriptors, type Input, Output } from './streams.ts';
import type { Command, ScriptNode } from './syntax.ts';
import { type Inheritance, Variables } from './variables.ts';

/** What shells need from their host. */
export interface System {
  readonly processes: Processes;
  /** The number of simple commands run so far. A program counts as several. */
  commands: number;
  /** The shell that ran the last command. */
  at?: Shell;
  readonly filesOf: (host: string) => FileTree;
  /** The machine that a shell on `host` is now on: `host` may be gone after another world is loaded. */
  readonly resolveHost: (host: string) => string;
  /** Microseconds since 1970. */
  readonly now: () => number;
  /** The time on one machine's clock, which may be wrong, in microseconds since 1970. */
  readonly dateOn: (host: string) => number;
  /** Returns the name of the system process with this ID, such as `dockerd`, so that `kill` can pass it to `pkill`. */
  readonly serviceOf?: (host: string, pid: number) => string | undefined;
  /** A seeded random integer in [0, bound). */
  readonly draw: (bound: number) => number;
  /** Looks up a program that is not a builtin: `docker`, `ssh`, `grep`. */
  readonly program: (name: string) => ShellProgram | undefined;
  /** Runs each program and builtin, which it may watch or replace. */
  readonly interceptor?: Interceptor;
  /** A message to print in place of `command not found`. */
  readonly whyNotInstalled?: (name: string) => string | undefined;
  /** Receives each request for a feature that a program or builtin does not simulate, even if stderr is redirected. */
  readonly onOmission?: (omission: Omission, place: Place | undefined) => void;
  /** Returns and clears the Ctrl-C flag. If it was set, the rest of the line is skipped. */
  readonly takeInterrupt: () => boolean;
  /** The command history, newest first. */
  readonly history: () => readonly string[];
  /** Runs a script in an existing shell, and returns its status. */
  readonly evaluate: (shell: Shell, script: ScriptNode) => Fiber<number>;
  /** Set while a condition is evaluated, when programs must be read-only. Called with the reason if one is rejected. */
  readonly rejectWrite?: (reason: string) => void;
  /** Receives each failure that the script does not handle with `||`, `!`, `if`, `while` or `until`. */
  readonly onFailure?: ((failure: CommandFailure) => void) | undefined;
  /** Receives the error message of a program that has failed, also if the script handles or hides it. */
  readonly onError?: ((failure: CommandFailure) => void) | undefined;
  /** Receives each assignment of a text to a variable. */
  readonly onAssign?: (name: string, value: string, isSourced: boolean) => void;
  /** The variables that the user sets for a script, which override the script's own values. */
  readonly givenVariables?: {
    onRead(name: string, value: unknown): void;
    /** Returns the value to store. */
    assigned(name: string, value: string, isSourced: boolean, location?: string): string;
    /** Returns the environment of a program. */
    watched(env: Map<string, string>): Map<string, string>;
  };
  /** Receives what `set -x` would print, without the script noticing. */
  readonly onTrace?: ((text: string) => void) | undefined;
}

export interface Interceptor {
  run(shell: Shell, words: readonly string[], program: Fiber<number>): Fiber<number>;
  runBuiltin(shell: Shell, words: readonly string[], builtin: Fiber<number>): Fiber<number>;
}

export interface CommandFailure {
  readonly status: number;
  /** The words of the command. Absent when only the status of a statement is known, as in an ERR trap. */
  readonly words?: readonly string[];
  /** What the command wrote to standard error. */
  readonly message?: string;
  /** True if the script captured the message in a command substitution, as with `out=$(COMMAND 2>&1)`. */
  readonly isCaptured?: boolean;
  /** The file and line of the command. Absent for a line that was typed at a prompt. */
  readonly place?: Place | undefined;
  /** The status causes of the command's process. A cause added here is marked if the script tests the status later. */
  readonly causes?: StatusCauses;
}

/** The invocation of a program. */
export interface Call {
  readonly args: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  /** The calling shell, for programs that run other programs. */
  readonly shell: Shell;
}

/** @returns its exit code */
export type ShellProgram = (call: Call) => Fiber<number>;

export interface Job {
  readonly number: number;
  readonly proc: Process;
  readonly text: string;
}

/** A running function or sourced file. */
export interface Frame {
  readonly name: string;
  readonly source: string;
  /** The line of the call. */
  readonly line: number;
}

type ShellOptions = Pick<Shell, 'host' | 'name' | 'cwd' | 'isInteractive' | 'id' | 'mainId'>;

export interface SubshellOptions {
  readonly descriptors?: Descriptors;
  readonly system?: System;
  /** Default: `copy`. */
  readonly variables?: Inheritance;
}

export class Shell {
  readonly system: System;
  readonly #host: string;
  readonly proc: Process;
  readonly id: number;
  /** `$$`: the ID of the top-level shell, also in a subshell. */
  readonly mainId: number;
  variables = new Variables();
  readonly functions: Map<string, Command<'FunctionDef'>> = new Map();
  readonly exportedFunctions = new Set<string>();
  descriptors = new Descriptors();
  /** `$0`. */
  name: string;
  positional: readonly string[] = [];
  cwd: string;
  readonly options: Set<string>;
  readonly aliases = new Map<string, string>();
  /** The aliases whose text is running, and which do not expand again. */
  activeAliases: readonly string[] = [];
  /** Trap commands by signal name: `EXIT`, `ERR`, `TERM` ... */
  readonly traps = new Map<string, string>();
  /** The parent shell's traps. `trap` in a subshell lists them until the subshell sets a trap. */
  parentTraps: ReadonlyMap<string, string> | undefined;
  readonly pendingSignals: Signal[] = [];
  readonly jobs: Job[] = [];
  /** The parent shell's jobs. `jobs` in a subshell lists them, as in `kill $(jobs -p)`. */
  parentJobs: readonly Job[] = [];
  lastJob: Process | undefined;
  status = 0;
  pipeStatus: readonly number[] = [];
  /** The failures that `status` and `pipeStatus` report. */
  statusCauses: readonly StatusCause[] = [];
  pipeCauses: readonly StatusCause[] = [];
  /** The shell that passed this one its commands as a string, with `bash -c` or `ssh`. */
  caller: Shell | undefined;
  /** The status of the current command's last command substitution. */
  substitutionStatus: number | undefined;
  /** The nesting depth of conditions, in which `set -e` ignores a failure. */
  conditionDepth = 0;
  /** Like `conditionDepth`, but inherited by child shells, and without `a && b`, which handles no failure of `a`. */
  handledDepth = 0;
  loops = 0;
  line = 1;
  /** The number of lines before the running text, when it is part of a larger script. */
  lineOffset = 0;
  frames: readonly Frame[] = [];
  /** The nesting depth of scripts, functions and subshells. */
  depth = 0;
  subshellDepth = 0;
  /** The nesting depth of command substitutions, which `set -x` shows. */
  substitutionDepth = 0;
  /** Descriptors opened by the current command's process substitutions. */
  readonly substitutionDescriptors: number[] = [];
  lastArgument = '';
  /** `$BASH_COMMAND`: the simple command that is running, or that triggered the running trap. */
  command: Command<'SimpleCommand'> | undefined;
  /** The running traps, innermost first, each with the status before it. */
  runningTraps: readonly { readonly name: string; readonly status: number }[] = [];
  readonly isInteractive: boolean;
  /** The start time, in microseconds since 1970. */
  startedAt: number;
  /** The position of `getopts` within a group of letters such as `-abc`. */
  optionLetter = 0;
  /** The directory stack of `pushd`. */
  readonly directoryStack: string[] = [];

  constructor(system: System, proc: Process, { host, name, cwd, isInteractive, id, mainId }: ShellOptions) {
    this.system = system;
    this.proc = proc;
    this.id = id;
    this.mainId = mainId;
    this.#host = host;
    this.name = name;
    this.cwd = cwd;
    this.isInteractive = isInteractive;
    this.options = new Set(isInteractive ? [...defaultOptions, 'expand_aliases'] : defaultOptions);
    this.startedAt = system.now();
  }

  /** Creates a subshell. The caller must close its descriptors. */
  copy(proc: Process, options: SubshellOptions = {}): Shell {
    const { descriptors = this.descriptors.copy(), system = this.system, variables = 'copy' } = options;
    const id = proc === this.proc ? this.system.processes.newId() : proc.pid;
    const { host, name, cwd, isInteractive, mainId } = this;
    const copy = new Shell(system, proc, { host, name, cwd, isInteractive, mainId, id });
    copy.variables = this.variables[variables]();
    for (const [name, body] of this.functions) copy.functions.set(name, body);
    for (const name of this.exportedFunctions) copy.exportedFunctions.add(name);
    copy.descriptors = descriptors;
    copy.options.clear();
    for (const option of this.options) copy.options.add(option);
    for (const [name, text] of this.aliases) copy.aliases.set(name, text);
    // Ignored signals stay ignored.
    for (const [name, text] of this.traps) if (text === '' || this.passesOn(name)) copy.traps.set(name, text);
    copy.parentTraps = this.parentTraps ?? this.traps;
    copy.parentJobs = [...this.jobs];
    copy.runningTraps = this.runningTraps;
    copy.command = this.command;
    copy.lastArgument = this.lastArgument;
    copy.activeAliases = this.activeAliases;
    copy.directoryStack.push(...this.directoryStack);
    copy.subshellDepth = this.subshellDepth + 1;
    copy.substitutionDepth = this.substitutionDepth;
    copy.positional = this.positional;
    copy.status = this.status;
    copy.pipeStatus = this.pipeStatus;
    copy.statusCauses = this.statusCauses;
    copy.pipeCauses = this.pipeCauses;
    copy.caller = this.caller;
    copy.conditionDepth = this.conditionDepth;
    copy.handledDepth = this.handledDepth;
    copy.line = this.line;
    copy.lineOffset = this.lineOffset;
    copy.frames = this.frames;
    copy.lastJob = this.lastJob;
    copy.depth = proc === this.proc ? this.depth : 0;
    copy.startedAt = this.startedAt;
    return copy;
  }

  /** Whether functions and subshells inherit this trap. */
  passesOn(trap: string): boolean {
    return (
      (trap === 'ERR' && this.options.has('errtrace')) || (trap === 'RETURN' && this.options.has('functrace'))
    );
  }

  get isInTrap(): boolean {
    return this.runningTraps.length > 0;
  }

  get host(): string {
    return this.system.resolveHost(this.#host);
  }

  /** The date on its machine, in microseconds since 1970. */
  now(): number {
    return this.system.dateOn(this.host);
  }

  get files(): FileTree {
    return this.system.filesOf(this.host);
  }

  /** The absolute path of a word. */
  path(word: string): string {
    return absolute(word, this.cwd);
  }

  /** Assigns a variable as the script itself does: `set -a` exports it. @throws ShellError if it is read-only */
  assign(name: string, value: string): void {
    this.produce(value);
    this.variables.set(name, value);
    if (this.options.has('allexport')) this.variables.findOrCreate(name).exported = true;
  }

  /** Counts a string that the shell may keep against the memory limit. @throws LimitExceeded */
  produce(text: string): void {
    this.system.processes.memory.produce(this, text);
  }

  /** Prints an error as bash does, with the file and line. */
  *printError(message: string): Fiber<void> {
    const place = this.isInteractive ? 'bash' : `${this.source}: line ${this.line}`;
    yield* this.write(2, `${place}: ${message}\n`);
  }

  /** Reports a feature that a program or a builtin does not simulate. @returns the error message for it */
  omit(program: string, given: Omission): string {
    const omission = omissionOf(program, given);
    this.system.onOmission?.(omission, this.place);
    return omissionText(omission);
  }

  /** Writes to a descriptor. Does nothing if it is closed. */
  *write(descriptor: number, text: string): Fiber<void> {
    const stream = this.descriptors.get(descriptor);
    if (text !== '' && stream instanceof Output) yield* stream.write(text);
  }

  /**
   * The file of the code that is running: the script, a sourced file, or the file that defined the current
   * function.
   */
  get source(): string {
    return this.frames[0]?.source ?? this.name;
  }

  /** The line of a script file that is running; undefined for a line that was typed. */
  get place(): Place | undefined {
    if (this.caller !== undefined) return this.caller.place;
    return this.isInteractive && this.source === this.name
      ? undefined
      : { file: this.source, line: this.line };
  }

  /** Reports a failure to the system, unless the script handles it. */
  reportFailure(failure: CommandFailure): void {
    if (failure.words !== undefined) this.reportError(failure);
    if (this.handledDepth === 0 && this.system.rejectWrite === undefined)
      this.system.onFailure?.({ ...failure, place: this.place, causes: this.proc.causes });
  }

  /** Reports a program's error message, except in a trap: a trap runs because of an earlier failure. */
  reportError(failure: CommandFailure): void {
    if (!this.isInTrap) this.system.onError?.({ ...failure, place: this.place });
  }

  get isTraced(): boolean {
    return this.options.has('xtrace') || this.system.onTrace !== undefined;
  }

  get isInFunction(): boolean {
    return this.frames.some(({ name }) => name !== 'source');
  }
}
