// The input and output of an awk program: its main input, and the files and commands that it opens by name.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { attempt } from '../../../../simulation/model/failure.ts';
import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import { Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import { FileSystemError } from '../../files.ts';
import { startShell } from '../../lifecycle.ts';
import { type Process, until } from '../../processes.ts';
import { runScript } from '../../programs.ts';
import { openOutput } from '../../redirect.ts';
import { type Descriptors, type Output, Pipe, type Stream } from '../../streams.ts';
import { LineReader } from '../line-reader.ts';
import type { ToolCall } from '../tool.ts';
import { fromInput, type Memory, toNumber } from './memory.ts';
import { unescaped } from './parse-expression.ts';

const blankLines = new Matcher('\n\n+');

/** Assigns `name=value` from the command line. @returns false if the text is no assignment */
export function assignArgument(memory: Memory, text: string): boolean {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? [];
  if (name !== undefined) memory.set(name, fromInput(unescaped(value)));
  return name !== undefined;
}

export class Streams {
  readonly #call: ToolCall;
  readonly #memory: Memory;
  readonly #readers = new Map<string, LineReader>();
  readonly #writers = new Map<string, Output>();
  /** Commands by their text, each with our end of its pipe. */
  readonly #commands = new Map<string, { readonly child: Process; readonly end: Stream | undefined }>();
  #main: LineReader | undefined;
  #nextArgument = 1;
  #hasOpenedMain = false;

  constructor(call: ToolCall, memory: Memory) {
    this.#call = call;
    this.#memory = memory;
  }

  /** The next record of the main input; undefined at its end. */
  *nextRecord(): Fiber<string | undefined> {
    for (this.#main ??= this.#openNext(); this.#main !== undefined; this.#main = this.#openNext()) {
      const record = yield* this.read(this.#main);
      if (record === undefined) continue;
      for (const name of ['NR', 'FNR']) this.#memory.set(name, toNumber(this.#memory.get(name)) + 1);
      return record;
    }
    return undefined;
  }

  skipFile(): void {
    this.#main = undefined;
  }

  #openNext(): LineReader | undefined {
    const memory = this.#memory;
    let file: string | undefined;
    while (file === undefined && this.#nextArgument < toNumber(memory.get('ARGC'))) {
      const argument = memory.text(memory.array('ARGV').get(String(this.#nextArgument++)) ?? '');
      if (argument !== '' && !assignArgument(memory, argument)) file = argument;
    }
    if (file === undefined && this.#hasOpenedMain) return undefined;
    this.#hasOpenedMain = true;
    memory.set('FILENAME', file ?? '-');
    memory.set('FNR', 0);
    try {
      return new LineReader(this.#call.open(file ?? '-'));
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      throw new ToolFailure(`fatal: cannot open file \`${file}' for reading: ${error.message}`);
    }
  }

  *read(reader: LineReader): Fiber<string | undefined> {
    const memory = this.#memory;
    const separator = memory.setting('RS');
    if (separator === '') {
      const paragraph = (yield* reader.next(blankLines))?.replace(/^\n|\n$/g, '');
      return paragraph === '' ? yield* this.read(reader) : paragraph;
    }
    if (separator.length > 1 && memory.regex(separator).test(''))
      throw unsupported('an RS that matches the empty string');
    const record = yield* reader.next(separator.length === 1 ? separator : memory.regex(separator));
    memory.set('RT', reader.terminator);
    return record;
  }

  /** The file or command that `getline` reads; undefined if it cannot be opened. */
  reader(mode: string, name: string): LineReader | undefined {
    return attempt(FileSystemError, () => {
      const reader =
        this.#readers.get(name) ??
        new LineReader(mode === '|' ? this.#pipe(name, 1).input : this.#call.open(name));
      this.#readers.set(name, reader);
      return reader;
    });
  }

  /** The file or command that `print` writes to. */
  writer(mode: string, name: string): Output {
    const writer =
      this.#writers.get(name) ??
      (mode === '|' ? this.#pipe(name, 0).output : openOutput(this.#call.shell, name, mode));
    this.#writers.set(name, writer);
    return writer;
  }

  /** @returns the exit code of the command */
  *system(command: string): Fiber<number> {
    const child = this.#start(command, this.#call.shell.descriptors.copy());
    try {
      return yield* exitCodeOf(child);
    } finally {
      child.kill('TERM');
    }
  }

  /** @returns the exit code of a command, 0 for a file, and -1 if nothing of that name is open */
  *close(name: string): Fiber<number> {
    const wasOpen = [this.#readers.delete(name), this.#writers.delete(name)].includes(true);
    const command = this.#commands.get(name);
    if (command === undefined) return wasOpen ? 0 : -1;
    command.end?.close();
    this.#commands.set(name, { child: command.child, end: undefined });
    const status = yield* exitCodeOf(command.child);
    this.#commands.delete(name);
    return status;
  }

  *closeAll(): Fiber<void> {
    for (const name of [...this.#commands.keys()]) yield* this.close(name);
  }

  /** Ends the commands that still run. */
  abandon(): void {
    for (const { child } of this.#commands.values()) child.kill('TERM');
  }

  /** Starts a command with a pipe as its input (0) or output (1). */
  #pipe(command: string, descriptor: 0 | 1): Pipe {
    const pipe = new Pipe();
    const [theirs, end] = descriptor === 0 ? [pipe.input, pipe.output] : [pipe.output, pipe.input];
    const descriptors = this.#call.shell.descriptors.copy();
    descriptors.set(descriptor, theirs);
    end.open();
    this.#commands.set(command, { child: this.#start(command, descriptors), end });
    return pipe;
  }

  #start(command: string, descriptors: Descriptors): Process {
    const { shell, env } = this.#call;
    return startShell(shell, (inner) => runScript(inner, command, { name: 'sh', env }), { descriptors });
  }
}

function* exitCodeOf(child: Process): Fiber<number> {
  yield until(() => child.status !== undefined);
  return child.status ?? 0;
}
