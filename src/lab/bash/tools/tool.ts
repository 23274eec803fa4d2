// What all tools share: option parsing, opening their inputs, and reporting errors.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../simulation/text/failure.ts';
import { Options, optionTable, parseOptions } from '../../../simulation/text/options.ts';
import { FileSystemError } from '../files.ts';
import { turn } from '../processes.ts';
import { openInput } from '../redirect.ts';
import type { Call, Shell, ShellProgram } from '../shell.ts';
import { type Input, type Output, TextInput } from '../streams.ts';

export type Tool = readonly [name: string, program: ShellProgram];

export interface ToolSyntax {
  /** See `optionTable`. Without a table every argument is an operand. */
  readonly options?: string;
  /** The first operand ends the options. */
  readonly stopAtOperand?: true;
  /** Rewrites forms that getopt does not know, such as `head -5`. */
  readonly rewrite?: (args: readonly string[]) => readonly string[];
  /** Minimum and maximum number of operands. Default: any number. */
  readonly operands?: readonly [min: number, max?: number];
  /** Exit code for errors. Default: 1. */
  readonly errorStatus?: number;
  /** What `--version` prints. Scripts use it to detect a tool, or its GNU variant. */
  readonly version?: string;
}

/** Loop iterations of a tool that count as one shell command, and that run before other processes get a turn. */
const stepsPerCommand = 10;
const stepsPerTurn = 1_000;

/** One run of a tool. */
export class ToolCall implements Call {
  readonly args: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  readonly shell: Shell;
  options = new Options();
  /** The exit code. */
  status = 0;
  readonly #name: string;
  readonly #errorStatus: number;
  #steps = 0;

  constructor(name: string, errorStatus: number, call: Call) {
    this.#name = name;
    this.#errorStatus = errorStatus;
    this.args = call.args;
    this.env = call.env;
    this.input = call.input;
    this.output = call.output;
    this.errors = call.errors;
    this.shell = call.shell;
  }

  get operands(): readonly string[] {
    return this.options.operands;
  }

  /** Prints an error and sets the exit code. The tool continues. */
  report(message: string, status = this.#errorStatus): void {
    this.errors.print(`${this.#name}: ${message}\n`);
    this.status = status;
  }

  /** Runs a file operation. If it fails, reports `context: reason` and returns undefined. */
  attempt<R>(context: string, operation: () => R): R | undefined {
    try {
      return operation();
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      this.report(`${context}: ${error.message}`);
      return undefined;
    }
  }

  /** Opens a file, or standard input for `-`. @throws FileSystemError */
  open(file: string): Input {
    if (file === '') throw new FileSystemError('No such file or directory');
    if (file === '-') return this.input;
    // Before a program starts, the shell copies the output of `<(...)` from its pipe into a file.
    const copy = file.startsWith('/dev/fd/') ? this.shell.files.find(file) : undefined;
    return copy?.kind === 'file' ? new TextInput(copy.text) : openInput(this.shell, file);
  }

  /**
   * Opens each file in turn, or standard input if there is none. Files that cannot be opened are reported and
   * skipped.
   */
  *inputs(files = this.operands): Generator<readonly [input: Input, file: string]> {
    for (const file of files.length === 0 ? ['-'] : files) {
      const input = this.attempt(file, () => this.open(file));
      if (input !== undefined) yield [input, file];
    }
  }

  /** The content of a file that the tool cannot do without. */
  *read(file: string): Fiber<string> {
    try {
      return yield* this.open(file).all();
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      throw new ToolFailure(`${file}: ${error.message}`);
    }
  }

  /** Counts one iteration of a loop that may never end, so that the shell's limits and Ctrl-C can stop it. */
  *step(): Fiber<void> {
    this.#steps += 1;
    if (this.#steps % stepsPerCommand === 0) this.shell.system.commands += 1;
    if (this.#steps % stepsPerTurn === 0) yield turn;
  }
}

export function tool(name: string, syntax: ToolSyntax, run: (call: ToolCall) => Fiber<void>): Tool {
  const { errorStatus = 1, rewrite = (args) => args, operands: [min, max] = [0], version } = syntax;
  const table = syntax.options === undefined ? undefined : optionTable(syntax.options);
  const program: ShellProgram = function* (given) {
    const call = new ToolCall(name, errorStatus, given);
    try {
      if (version !== undefined && call.args[0] === '--version') {
        yield* call.output.write(`${version}\n`);
        return 0;
      }
      const args = rewrite(call.args);
      call.options = parseOptions(table ? args : ['--', ...args], table ?? new Map(), syntax.stopAtOperand);
      if (call.operands.length < min) throw new ToolFailure('missing operand');
      if (max !== undefined && call.operands.length > max) {
        throw new ToolFailure(`extra operand '${call.operands[max]}'`);
      }
      yield* run(call);
    } catch (error) {
      if (error instanceof ToolFailure && error.omission !== undefined) call.shell.omit(name, error.omission);
      if (error instanceof ToolFailure) call.report(error.message, error.status);
      else if (error instanceof FileSystemError) call.report(error.message);
      else throw error;
    }
    return call.status;
  };
  return [name, program];
}

/** A tool that reads no input. `run` returns its output. */
export function instantTool(name: string, syntax: ToolSyntax, run: (call: ToolCall) => string): Tool {
  return tool(name, syntax, function* (call) {
    const text = run(call);
    if (text !== '') yield* call.output.write(text);
  });
}
