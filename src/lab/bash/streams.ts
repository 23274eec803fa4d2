// The streams behind file descriptors: files, pipes, the terminal and strings. Descriptors that share a
// stream share its read position. A stream ends when its last descriptor is closed.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Screen } from '../base/screen.ts';
import { ShellError } from './errors.ts';
import { type Device, type FileNode, FileSystemError } from './files.ts';
import { checkSize } from './memory.ts';
import { Killed, turn, until } from './processes.ts';

export abstract class Stream {
  #users = 0;

  open(): void {
    this.#users += 1;
  }

  close(): void {
    this.#users -= 1;
    if (this.#users === 0) this.end();
  }

  protected get users(): number {
    return this.#users;
  }

  /** Called when the last descriptor is closed. */
  protected end(): void {}
}

export abstract class Output extends Stream {
  /** Undefined for files and pipes. */
  readonly screen: Screen | undefined = undefined;

  /** Writes without blocking, for programs that are waiting for something else. */
  abstract print(text: string): void;

  /** Writes, and blocks while a pipe is full. */
  *write(text: string): Fiber<void> {
    yield* [];
    this.print(text);
  }
}

export abstract class Input extends Stream {
  /** Text that was read but not consumed yet. */
  #buffer = '';
  #at = 0;

  readonly isTerminal: boolean = false;

  /** Reads the next chunk; empty at the end of the input. */
  protected abstract readChunk(): Fiber<string>;

  *#fill(): Fiber<boolean> {
    const text = yield* this.readChunk();
    if (text === '') return false;
    this.#buffer = this.#buffer.slice(this.#at) + text;
    checkSize(this.#buffer.length);
    this.#at = 0;
    return true;
  }

  /** Reads what is available, at least one character; empty at the end of the input. */
  *readAvailable(): Fiber<string> {
    if (this.#at === this.#buffer.length && !(yield* this.#fill())) return '';
    return this.#take(this.#buffer.length);
  }

  /** Gives back the end of what was read last. */
  unread(text: string): void {
    if (text === '') return;
    this.#buffer = text + this.#buffer.slice(this.#at);
    this.#at = 0;
  }

  /** Reads up to and including the delimiter, or to the end of the input. */
  *line(delimiter = '\n'): Fiber<string> {
    let searched = 0;
    for (;;) {
      const end = this.#buffer.indexOf(delimiter, this.#at + searched);
      if (end >= 0) return this.#take(end + 1);
      searched = this.#buffer.length - this.#at;
      if (!(yield* this.#fill())) return this.#take(this.#buffer.length);
    }
  }

  /** Reads up to `count` characters, and stops after the delimiter if one is given. */
  *characters(count: number, delimiter = ''): Fiber<string> {
    const end = (): number => (delimiter === '' ? -1 : this.#buffer.indexOf(delimiter, this.#at));
    while (this.#buffer.length - this.#at < count && end() < 0 && (yield* this.#fill()));
    const limit = Math.min(this.#at + count, this.#buffer.length);
    return this.#take(end() < 0 ? limit : Math.min(limit, end() + 1));
  }

  /** Reads to the end of the input. */
  *all(): Fiber<string> {
    while (yield* this.#fill());
    return this.#take(this.#buffer.length);
  }

  #take(end: number): string {
    const text = this.#buffer.slice(this.#at, end);
    this.#at = end;
    return text;
  }
}

export class TextInput extends Input {
  #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  protected *readChunk(): Fiber<string> {
    yield* [];
    const text = this.#text;
    this.#text = '';
    return text;
  }
}

/** The standard input of a script, at which nobody types. */
export class AbsentKeyboard extends TextInput {
  constructor() {
    super('');
  }
}

/** Reads `/dev/zero` or `/dev/urandom`. */
export class DeviceInput extends Input {
  readonly #device: Device;
  #position = 0;

  constructor(device: Device) {
    super();
    this.#device = device;
  }

  protected *readChunk(): Fiber<string> {
    // So that Ctrl-C can stop a long read.
    if (this.#position > 0) yield turn;
    const text = this.#device.read(this.#position);
    this.#position += text.length;
    return text;
  }

  override *all(): Fiber<string> {
    yield* [];
    return this.#device.text;
  }
}

export class FileOutput extends Output {
  readonly #node: FileNode;

  constructor(node: FileNode) {
    super();
    this.#node = node;
  }

  print(text: string): void {
    try {
      this.#node.append(text);
    } catch (error) {
      if (!(error instanceof FileSystemError)) throw error;
      throw new ShellError(`write error: ${error.message}`, 'shell');
    }
  }
}

/** An output that passes its text to a callback. */
export class Printer extends Output {
  readonly print: (text: string) => void;
  override readonly screen: Screen | undefined;

  constructor(print: (text: string) => void, screen?: Screen) {
    super();
    this.print = print;
    this.screen = screen;
  }
}

/** Collects the output of a command substitution. It is complete when every writer has closed it. */
export class Capture extends Output {
  text = '';

  print(text: string): void {
    this.text += text;
    checkSize(this.text.length);
  }

  get isOpen(): boolean {
    return this.users > 0;
  }
}

/** The number of buffered characters at which a pipe's writer blocks. */
const pipeCapacity = 65_536;

export class Pipe {
  #buffer = '';
  #hasWriter = true;
  #hasReader = true;
  readonly input: Input;
  readonly output: Output;

  constructor() {
    const pipe = this;
    this.input = new (class extends Input {
      protected *readChunk(): Fiber<string> {
        if (pipe.#buffer === '') yield until(() => pipe.#buffer !== '' || !pipe.#hasWriter);
        const text = pipe.#buffer;
        pipe.#buffer = '';
        return text;
      }

      protected override end(): void {
        pipe.#hasReader = false;
      }
    })();
    this.output = new (class extends Output {
      print(text: string): void {
        if (!pipe.#hasReader) throw new Killed('PIPE');
        pipe.#buffer += text;
      }

      override *write(text: string): Fiber<void> {
        this.print(text);
        if (pipe.#buffer.length >= pipeCapacity)
          yield until(() => pipe.#buffer.length < pipeCapacity || !pipe.#hasReader);
      }

      protected override end(): void {
        pipe.#hasWriter = false;
      }
    })();
  }
}

/** The descriptors of a process. A table counts as one user of each of its streams. */
export class Descriptors {
  readonly #streams = new Map<number, Stream>();

  get(descriptor: number): Stream | undefined {
    return this.#streams.get(descriptor);
  }

  set(descriptor: number, stream: Stream): void {
    stream.open();
    this.close(descriptor);
    this.#streams.set(descriptor, stream);
  }

  close(descriptor: number): void {
    this.#streams.get(descriptor)?.close();
    this.#streams.delete(descriptor);
  }

  copy(): Descriptors {
    const copy = new Descriptors();
    for (const [descriptor, stream] of this.#streams) copy.set(descriptor, stream);
    return copy;
  }

  closeAll(): void {
    for (const descriptor of [...this.#streams.keys()]) this.close(descriptor);
  }

  /** The first unused descriptor, starting at `from`. */
  free(from: number): number {
    let descriptor = from;
    while (this.#streams.has(descriptor)) descriptor += 1;
    return descriptor;
  }
}
