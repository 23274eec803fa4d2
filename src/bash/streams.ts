// What file descriptors stand for: files, pipes, the terminal, a text. A stream is shared by all who have it open, and so is the place they
// have read to; it ends when the last of them closes it.

import type { Screen } from '../base/screen.ts';
import type { Fiber } from '../engine/fiber.ts';
import { Mistake } from './errors.ts';
import { type FileNode, FileProblem } from './files.ts';
import { Killed, until } from './processes.ts';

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

  /** Nobody has it open any more. */
  protected end(): void {}
}

export abstract class Output extends Stream {
  /** Where it is seen at once; undefined for files and pipes. */
  readonly screen: Screen | undefined = undefined;

  /** At once, as programs do that wait for something else meanwhile. */
  abstract print(text: string): void;

  /** A pipe that is full lets its writer wait. */
  *write(text: string): Fiber<void> {
    yield* [];
    this.print(text);
  }
}

export abstract class Input extends Stream {
  /** What was read and is not taken yet. */
  #held = '';
  #at = 0;

  /** Somebody types at it. */
  readonly isTerminal: boolean = false;

  /** More of it; empty at the end. */
  protected abstract more(): Fiber<string>;

  *#fill(): Fiber<boolean> {
    const text = yield* this.more();
    if (text === '') return false;
    this.#held = this.#held.slice(this.#at) + text;
    this.#at = 0;
    return true;
  }

  /** What is there, at least one character; empty at the end. */
  *some(): Fiber<string> {
    if (this.#at === this.#held.length && !(yield* this.#fill())) return '';
    return this.#take(this.#held.length);
  }

  /** Up to the delimiter and with it; what is left when there is none. */
  *line(delimiter = '\n'): Fiber<string> {
    let searched = 0;
    for (;;) {
      const end = this.#held.indexOf(delimiter, this.#at + searched);
      if (end >= 0) return this.#take(end + 1);
      searched = this.#held.length - this.#at;
      if (!(yield* this.#fill())) return this.#take(this.#held.length);
    }
  }

  /** So many characters, or what is left; no more than up to the delimiter and with it, if there is one. */
  *characters(count: number, delimiter = ''): Fiber<string> {
    const end = (): number => (delimiter === '' ? -1 : this.#held.indexOf(delimiter, this.#at));
    while (this.#held.length - this.#at < count && end() < 0 && (yield* this.#fill()));
    const most = Math.min(this.#at + count, this.#held.length);
    return this.#take(end() < 0 ? most : Math.min(most, end() + 1));
  }

  /** All of it, to its end. */
  *all(): Fiber<string> {
    while (yield* this.#fill());
    return this.#take(this.#held.length);
  }

  #take(end: number): string {
    const text = this.#held.slice(this.#at, end);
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

  protected *more(): Fiber<string> {
    yield* [];
    const text = this.#text;
    this.#text = '';
    return text;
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
      this.#node.text += text;
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      throw new Mistake(`write error: ${error.message}`, 'shell');
    }
  }
}

/** Whatever prints: the terminal, a sink. */
export class Printer extends Output {
  readonly print: (text: string) => void;
  override readonly screen: Screen | undefined;

  constructor(print: (text: string) => void, screen?: Screen) {
    super();
    this.print = print;
    this.screen = screen;
  }
}

/** What a command substitution reads: complete when all who write to it have ended. */
export class Capture extends Output {
  text = '';

  print(text: string): void {
    this.text += text;
  }

  get isOpen(): boolean {
    return this.users > 0;
  }
}

/** Characters that wait in a pipe before its writer does. */
const room = 65_536;

export class Pipe {
  #held = '';
  #isWritten = true;
  #isRead = true;
  readonly input: Input;
  readonly output: Output;

  constructor() {
    const pipe = this;
    this.input = new (class extends Input {
      protected *more(): Fiber<string> {
        if (pipe.#held === '') yield until(() => pipe.#held !== '' || !pipe.#isWritten);
        const text = pipe.#held;
        pipe.#held = '';
        return text;
      }

      protected override end(): void {
        pipe.#isRead = false;
      }
    })();
    this.output = new (class extends Output {
      print(text: string): void {
        if (!pipe.#isRead) throw new Killed('PIPE');
        pipe.#held += text;
      }

      override *write(text: string): Fiber<void> {
        this.print(text);
        if (pipe.#held.length >= room) yield until(() => pipe.#held.length < room || !pipe.#isRead);
      }

      protected override end(): void {
        pipe.#isWritten = false;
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

  /** The first number that is free, from there on. */
  free(from: number): number {
    let descriptor = from;
    while (this.#streams.has(descriptor)) descriptor += 1;
    return descriptor;
  }
}
