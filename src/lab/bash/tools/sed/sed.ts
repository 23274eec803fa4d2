// GNU sed.

import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { ToolFailure } from '../../../../simulation/text/failure.ts';
import type { Match, Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import { baseName } from '../../../../simulation/text/path.ts';
import { checkItems } from '../../../../simulation/text/text.ts';
import { openOutput } from '../../redirect.ts';
import { Capture, type Input, type Output } from '../../streams.ts';
import { LineReader } from '../line-reader.ts';
import { type ToolCall, tool } from '../tool.ts';
import { directoryName, joinPath } from '../walk.ts';
import { type Address, type Command, parseScript, type ReplacementPart } from './parse.ts';

type Source = readonly [input: Input, file: string];

/** The lines of several files as one stream. */
class Lines {
  number = 0;
  file = '';
  terminator = '';
  readonly #sources: Iterator<Source>;
  readonly #separator: string;
  #current: readonly [reader: LineReader, file: string] | undefined;

  constructor(sources: Iterable<Source>, separator: string) {
    this.#sources = sources[Symbol.iterator]();
    this.#separator = separator;
  }

  *hasMore(): Fiber<boolean> {
    while (this.#current === undefined || !(yield* this.#current[0].hasMore())) {
      const next = this.#sources.next();
      if (next.done === true) return false;
      this.#current = [new LineReader(next.value[0]), next.value[1]];
    }
    return true;
  }

  *next(): Fiber<string | undefined> {
    if (!(yield* this.hasMore()) || this.#current === undefined) return undefined;
    const [reader, file] = this.#current;
    const line = yield* reader.next(this.#separator);
    this.number += 1;
    this.file = file;
    this.terminator = reader.terminator;
    return line;
  }
}

/** How a cycle ends. `restart` runs the script again without reading a line. */
type CycleEnd = 'print' | 'delete' | 'restart';

class Editor {
  hasQuit = false;
  readonly #call: ToolCall;
  readonly #commands: readonly Command[];
  readonly #isQuiet: boolean;
  readonly #separator: string;
  /** The files that `w` writes. */
  readonly #files = new Map<string, Output>();
  /** Ranges that are active, with the line at which each began. */
  readonly #ranges = new Map<Command, number>();
  #lines: Lines;
  #output: Output;
  #pattern = '';
  #hold = '';
  /** A missing newline at the end of the input moves with the text between the two spaces. */
  #holdTerminator: string;
  /** Texts to print at the end of the cycle. */
  readonly #appended: string[] = [];
  #hasReplaced = false;
  /** The last line printed had no newline in the input. It gets one only if more output follows. */
  #owesNewline = false;
  #lastRegex: Matcher | undefined;

  constructor(call: ToolCall, script: string) {
    this.#call = call;
    this.#commands = parseScript(script, call.options.has('E'));
    this.#isQuiet = call.options.has('n') || script.startsWith('#n\n');
    this.#separator = call.options.has('z') ? '\0' : '\n';
    this.#holdTerminator = this.#separator;
    this.#lines = new Lines([], '');
    this.#output = call.output;
    for (const { name, argument } of this.#commands) {
      if ('sw'.includes(name) && argument !== '')
        this.#files.set(argument, openOutput(call.shell, argument, '>'));
    }
  }

  *run(sources: Iterable<Source>, output: Output): Fiber<void> {
    this.#owesNewline &&= output === this.#output;
    this.#lines = new Lines(sources, this.#separator);
    this.#output = output;
    this.#ranges.clear();
    for (const command of this.#commands) {
      if (command.from?.kind === 'line' && command.from.number === 0) this.#ranges.set(command, 0);
    }
    let end: CycleEnd = 'print';
    while (!this.hasQuit) {
      if (end === 'restart') yield* this.#call.step();
      else {
        const line = yield* this.#lines.next();
        if (line === undefined) return;
        this.#pattern = line;
        this.#hasReplaced = false;
      }
      end = yield* this.#cycle();
      yield* this.#flush(end === 'print');
    }
  }

  *#write(text: string): Fiber<void> {
    yield* this.#output.write(this.#owesNewline ? this.#separator + text : text);
    this.#owesNewline = false;
  }

  *#printPattern(): Fiber<void> {
    yield* this.#write(this.#pattern + this.#lines.terminator);
    this.#owesNewline = this.#lines.terminator === '';
  }

  *#flush(printsPattern: boolean): Fiber<void> {
    if (printsPattern && !this.#isQuiet) yield* this.#printPattern();
    for (const text of this.#appended.splice(0)) yield* this.#write(text);
  }

  *#cycle(): Fiber<CycleEnd> {
    for (let at = 0, command = this.#commands[0]; command !== undefined; command = this.#commands[at]) {
      const { name, target = 0 } = command;
      at += 1;
      if ((yield* this.#selects(command)) === command.isNegated) {
        if (name === '{') at = target;
      } else if ('btT'.includes(name)) {
        if (name === 'b' || this.#hasReplaced === (name === 't')) at = target;
        if (name !== 'b') this.#hasReplaced = false;
        yield* this.#call.step();
      } else {
        const end = yield* this.#execute(command);
        if (end !== undefined) return end;
      }
    }
    return 'print';
  }

  *#execute(command: Command): Fiber<CycleEnd | undefined> {
    const { name, argument } = command;
    const separator = this.#separator;
    switch (name) {
      case 'c':
        if (!this.#ranges.has(command) || command.isNegated) yield* this.#write(argument);
        return 'delete';
      case 'd':
        return 'delete';
      case 'D': {
        const end = this.#pattern.indexOf(separator);
        this.#pattern = this.#pattern.slice(end + 1);
        return end < 0 ? 'delete' : 'restart';
      }
      case 'n':
      case 'N':
        if (!(yield* this.#lines.hasMore())) return 'print';
        yield* this.#flush(name === 'n');
        this.#pattern = (name === 'N' ? this.#pattern + separator : '') + (yield* this.#lines.next());
        break;
      case 'q':
      case 'Q':
        this.hasQuit = true;
        this.#lines.terminator = separator;
        this.#call.status ||= Number(argument);
        return name === 'q' ? 'print' : 'delete';
      case 's':
        yield* this.#substitute(command);
        break;
      case 'p':
        yield* this.#printPattern();
        break;
      case 'P':
        yield* this.#write(this.#pattern.split(separator)[0] + separator);
        break;
      case 'i':
        yield* this.#write(argument);
        break;
      case '=':
      case 'F':
        yield* this.#write(`${name === '=' ? this.#lines.number : this.#lines.file}\n`);
        break;
      case 'r': {
        const { shell } = this.#call;
        const exists = argument === '/dev/stdin' || shell.files.find(shell.path(argument))?.kind === 'file';
        if (exists) this.#appended.push(yield* this.#call.read(argument));
        break;
      }
      default:
        this.#edit(command);
    }
    return undefined;
  }

  /** The commands that neither wait nor end the cycle. */
  #edit({ name, argument, mapping }: Command): void {
    const [pattern, hold] = [this.#pattern, this.#hold];
    if (name === 'a') this.#appended.push(argument);
    if (name === 'g' || name === 'x') this.#pattern = hold;
    if (name === 'h' || name === 'x') this.#hold = pattern;
    if (name === 'G') this.#pattern = pattern + this.#separator + hold;
    if (name === 'H') this.#hold = hold + this.#separator + pattern;
    const [terminator, holdTerminator] = [this.#lines.terminator, this.#holdTerminator];
    if ('gGx'.includes(name)) this.#lines.terminator = holdTerminator;
    if ('hHx'.includes(name)) this.#holdTerminator = terminator;
    if (name === 'z') this.#pattern = '';
    if (name === 'w') this.#files.get(argument)?.print(pattern + this.#separator);
    if (name === 'y') this.#pattern = [...pattern].map((each) => mapping?.get(each) ?? each).join('');
  }

  *#substitute({ substitution, argument }: Command): Fiber<void> {
    if (substitution === undefined) return;
    const { regex, replacement, occurrence, isGlobal, prints } = substitution;
    let [result, copied, count] = ['', 0, 0];
    for (const match of this.#use(regex).findAll(this.#pattern)) {
      count += 1;
      checkItems(count, 'matches');
      if (count < occurrence) continue;
      result += this.#pattern.slice(copied, match.index) + expand(replacement, match);
      copied = match.index + match[0].length;
      if (!isGlobal) break;
    }
    if (count < occurrence) return;
    this.#pattern = result + this.#pattern.slice(copied);
    this.#hasReplaced = true;
    if (prints) yield* this.#printPattern();
    this.#files.get(argument)?.print(this.#pattern + this.#separator);
  }

  #use(regex: Matcher | undefined): Matcher {
    this.#lastRegex = regex ?? this.#lastRegex;
    if (this.#lastRegex === undefined) throw new ToolFailure('no previous regular expression');
    return this.#lastRegex;
  }

  *#selects(command: Command): Fiber<boolean> {
    const { from, to } = command;
    if (from === undefined) return true;
    if (to === undefined) return yield* this.#matches(from, 0);
    const { number } = this.#lines;
    const began = this.#ranges.get(command);
    if (began === undefined) {
      if (!(yield* this.#matches(from, 0))) return false;
      // A regex that ends a range is first tried on the next line.
      const isOver =
        to.kind === 'line' ? number >= to.number : to.kind !== 'match' && (yield* this.#matches(to, number));
      if (!isOver) this.#ranges.set(command, number);
      return true;
    }
    const isPast = to.kind === 'line' && number > to.number;
    if (isPast || (yield* this.#matches(to, began))) this.#ranges.delete(command);
    return !isPast;
  }

  /** @param began the first line of the range that this address ends */
  *#matches(address: Address, began: number): Fiber<boolean> {
    const { number } = this.#lines;
    switch (address.kind) {
      case 'line':
        return number === address.number;
      case 'following':
        return number >= began + address.number;
      case 'multiple':
        return address.number === 0 || number % address.number === 0;
      case 'step':
        return number >= address.number && (number - address.number) % address.step === 0;
      case 'last':
        return !(yield* this.#lines.hasMore());
      case 'match':
        return this.#use(address.regex).test(this.#pattern);
    }
  }
}

function expand(replacement: readonly ReplacementPart[], match: Match): string {
  const convert = (text: string, how: string): string =>
    /u/i.test(how) ? text.toUpperCase() : /l/i.test(how) ? text.toLowerCase() : text;
  let [result, lasting, once] = ['', '', ''];
  for (const part of replacement) {
    if (typeof part === 'object') {
      if (/[ul]/.test(part.conversion)) once = part.conversion;
      else lasting = part.conversion;
      continue;
    }
    const text = convert(typeof part === 'number' ? (match[part] ?? '') : part, lasting);
    result += convert(text.slice(0, 1), once) + text.slice(1);
    if (text !== '') once = '';
  }
  return result;
}

function* editInPlace(call: ToolCall, editor: Editor, [input, file]: Source): Fiber<void> {
  const { shell, options } = call;
  const edited = new Capture();
  yield* editor.run([[input, file]], edited);
  const path = shell.path(file);
  const suffix = options.value('i') ?? '';
  if (suffix !== '') {
    const name = (suffix.includes('*') ? suffix : `*${suffix}`).replaceAll('*', baseName(path));
    shell.files.write(shell.path(joinPath(directoryName(path), name)), shell.files.read(path));
  }
  shell.files.write(path, edited.text);
}

const options =
  'n,quiet,silent e,expression= f,file= E,r,regexp-extended i,in-place=? s,separate z,null-data u,unbuffered follow-symlinks';

export const sed = tool('sed', { options, version: 'sed (GNU sed) 4.9' }, function* (call) {
  const files = [...call.operands];
  const scripts = call.options.has('e', 'f') ? [] : files.splice(0, 1);
  for (const { name, value = '' } of call.options.list) {
    if (name === 'e') scripts.push(value);
    if (name === 'f') scripts.push((yield* call.read(value)).replace(/\n$/, ''));
  }
  if (scripts.length === 0) throw new ToolFailure('usage: sed [OPTION]... SCRIPT [FILE]...');
  const editor = new Editor(call, scripts.join('\n'));
  const isInPlace = call.options.has('i');
  if (isInPlace && files.length === 0) throw new ToolFailure('no input files', 4);
  function* sources(): Generator<Source> {
    for (const file of files.length === 0 ? ['-'] : files) {
      const input = call.attempt(`can't read ${file}`, () => call.open(file));
      if (input === undefined) call.status = 2;
      else yield [input, file];
    }
  }
  if (!call.options.has('i', 's')) return yield* editor.run(sources(), call.output);
  for (const source of sources()) {
    yield* isInPlace ? editInPlace(call, editor, source) : editor.run([source], call.output);
    if (editor.hasQuit) return;
  }
});
