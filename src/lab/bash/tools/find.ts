// GNU find. Directories are listed in the order of their names.

import type { Fiber } from '../../../simulation/engine/fiber.ts';
import { microsecondsPerSecond } from '../../../simulation/text/calendar.ts';
import { readEscapes } from '../../../simulation/text/escapes.ts';
import { ToolFailure, unsupported } from '../../../simulation/text/failure.ts';
import { baseName } from '../../../simulation/text/path.ts';
import { matchesShellPattern } from '../../../simulation/text/pattern.ts';
import { FileSystemError } from '../files.ts';
import { runWords } from '../simple-command.ts';
import { type ToolCall, tool } from './tool.ts';
import { childrenOf, directoryName, type Entry, nodeAt, sizeOf } from './walk.ts';

type Test = (entry: Entry) => Fiber<boolean>;

function instant(test: (entry: Entry) => boolean): Test {
  return function* (entry) {
    yield* [];
    return test(entry);
  };
}

/** Reads `N`, `+N` (more than) or `-N` (less than). */
function comparison(text: string): (value: number) => boolean {
  if (!/^[-+]?\d+$/.test(text)) throw new ToolFailure(`invalid argument \`${text}'`);
  const limit = Math.abs(Number(text));
  return (value) =>
    text.startsWith('+') ? value > limit : text.startsWith('-') ? value < limit : value === limit;
}

const sizeUnits: Readonly<Record<string, number>> = { c: 1, k: 1_024, M: 1_024 ** 2, G: 1_024 ** 3 };
const typeLetters = { file: 'f', folder: 'd', link: 'l' };

class Finder {
  readonly #call: ToolCall;
  readonly #words: string[];
  readonly #test: Test;
  readonly #depths = { '-mindepth': 0, '-maxdepth': Number.POSITIVE_INFINITY };
  /** The commands of `-exec ... +`, with the paths collected so far. */
  readonly #batches: { readonly command: readonly string[]; readonly paths: string[] }[] = [];
  #hasAction = false;
  #isDepthFirst = false;
  #isPruned = false;
  #hasQuit = false;

  constructor(call: ToolCall, words: readonly string[]) {
    this.#call = call;
    this.#words = [...words];
    this.#test = words.length === 0 ? instant(() => true) : this.#or();
    if (this.#words.length > 0) throw new ToolFailure(`unexpected argument \`${this.#words[0]}'`);
  }

  *visit(entry: Entry): Fiber<void> {
    if (!this.#isDepthFirst) yield* this.#apply(entry);
    const enters = !this.#isPruned && !this.#hasQuit && entry.depth < this.#depths['-maxdepth'];
    this.#isPruned = false;
    const children = enters
      ? this.#call.attempt(`'${entry.path}'`, () => childrenOf(this.#call.shell, entry))
      : [];
    for (const child of children ?? []) yield* this.visit(child);
    if (this.#isDepthFirst) yield* this.#apply(entry);
  }

  *runBatches(): Fiber<void> {
    for (const { command, paths } of this.#batches) {
      if (paths.length > 0 && (yield* runWords(this.#call.shell, [...command, ...paths], true)) !== 0)
        this.#call.status = 1;
    }
  }

  *#apply(entry: Entry): Fiber<void> {
    if (this.#hasQuit || entry.depth < this.#depths['-mindepth']) return;
    if ((yield* this.#test(entry)) && !this.#hasAction) yield* this.#call.output.write(`${entry.path}\n`);
  }

  #accept(...words: readonly string[]): boolean {
    return words.includes(this.#words[0] ?? '') && this.#words.shift() !== undefined;
  }

  #argument(of: string): string {
    const word = this.#words.shift();
    if (word === undefined) throw new ToolFailure(`missing argument to \`${of}'`);
    return word;
  }

  #or(): Test {
    const left = this.#and();
    if (!this.#accept('-o', '-or')) return left;
    const right = this.#or();
    return function* (entry) {
      return (yield* left(entry)) || (yield* right(entry));
    };
  }

  #and(): Test {
    const left = this.#unary();
    if (['-o', '-or', ')', undefined].includes(this.#words[0])) return left;
    this.#accept('-a', '-and');
    const right = this.#and();
    return function* (entry) {
      return (yield* left(entry)) && (yield* right(entry));
    };
  }

  #unary(): Test {
    if (this.#accept('!', '-not')) {
      const test = this.#unary();
      return function* (entry) {
        return !(yield* test(entry));
      };
    }
    if (this.#accept('(')) {
      const test = this.#or();
      if (!this.#accept(')')) throw new ToolFailure("missing `)'");
      return test;
    }
    const name = this.#argument('the expression');
    if (!/^-(?:print[0f]?|delete|exec)$/.test(name)) return instant(this.#condition(name));
    this.#hasAction = true;
    return name === '-exec' ? this.#exec() : instant(name === '-delete' ? this.#delete() : this.#print(name));
  }

  #condition(name: string): (entry: Entry) => boolean {
    const { shell } = this.#call;
    switch (name) {
      case '-name':
      case '-iname':
      case '-path':
      case '-ipath': {
        const pattern = this.#argument(name);
        return ({ path }) =>
          matchesShellPattern(name.endsWith('name') ? baseName(path) : path, pattern, name.startsWith('-i'));
      }
      case '-type': {
        const types = this.#argument(name);
        if (!/^[bcdflps](?:,[bcdflps])*$/.test(types))
          throw new ToolFailure(`Unknown argument to -type: ${types}`);
        return ({ node }) => types.includes(typeLetters[node.kind]);
      }
      case '-empty':
        return ({ node }) => (node.kind === 'folder' ? node.entries.size : sizeOf(node)) === 0;
      case '-executable':
        return ({ node }) => (node.mode & 0o111) !== 0;
      case '-size': {
        const text = this.#argument(name);
        const [unit = 512, holds] = [sizeUnits[text.slice(-1)], comparison(text.replace(/[ckMG]$/, ''))];
        return ({ node }) => holds(Math.ceil(sizeOf(node) / unit));
      }
      case '-mtime':
      case '-mmin': {
        const holds = comparison(this.#argument(name));
        const unit = (name === '-mmin' ? 60 : 86_400) * microsecondsPerSecond;
        return ({ node }) => holds(Math.floor((shell.now() - node.time) / unit));
      }
      case '-newer': {
        const { time } = nodeAt(shell, this.#argument(name));
        return ({ node }) => node.time > time;
      }
      case '-mindepth':
      case '-maxdepth': {
        const text = this.#argument(name);
        if (!/^\d+$/.test(text)) throw new ToolFailure(`invalid argument \`${text}' to \`${name}'`);
        this.#depths[name] = Number(text);
        return () => true;
      }
      case '-depth':
        this.#isDepthFirst = true;
        return () => true;
      case '-prune':
      case '-quit':
        return () => {
          this.#isPruned = !this.#isDepthFirst;
          this.#hasQuit = name === '-quit';
          return true;
        };
      default:
        throw unsupported(`'${name}'`);
    }
  }

  #print(name: string): (entry: Entry) => boolean {
    const format =
      name === '-printf' ? readEscapes(this.#argument(name), '\\').text : name === '-print' ? '%p\n' : '%p\0';
    const unknown = format.match(/%.?/gs)?.find((directive) => !/%[%dfhpPsy]/.test(directive));
    if (unknown !== undefined) throw unsupported(`format '${unknown}'`);
    return ({ path, node, depth }) => {
      const fields: Readonly<Record<string, string | number>> = {
        d: depth,
        f: baseName(path),
        h: directoryName(path),
        p: path,
        P: depth === 0 ? '' : path.split('/').slice(-depth).join('/'),
        s: sizeOf(node),
        y: typeLetters[node.kind],
      };
      this.#call.output.print(
        format.replace(/%(.)/g, (_, letter: string) => String(fields[letter] ?? letter)),
      );
      return true;
    };
  }

  #delete(): (entry: Entry) => boolean {
    const call = this.#call;
    this.#isDepthFirst = true;
    return ({ path, node }) =>
      call.attempt(`cannot delete '${path}'`, () => {
        if (path === '.') return true;
        if (node.kind === 'folder' && node.entries.size > 0) throw new FileSystemError('Directory not empty');
        call.shell.files.remove(call.shell.path(path));
        return true;
      }) ?? false;
  }

  #exec(): Test {
    const { shell } = this.#call;
    const end = this.#words.findIndex(
      (word, i) => word === ';' || (word === '+' && this.#words[i - 1] === '{}'),
    );
    if (end < 1) throw new ToolFailure("missing argument to `-exec'");
    const command = this.#words.splice(0, end);
    if (this.#words.shift() === '+') {
      const paths: string[] = [];
      this.#batches.push({ command: command.slice(0, -1), paths });
      return instant(({ path }) => paths.push(path) > 0);
    }
    return function* ({ path }) {
      return (
        (yield* runWords(
          shell,
          command.map((word) => word.split('{}').join(path)),
          true,
        )) === 0
      );
    };
  }
}

export const find = tool('find', {}, function* (call) {
  const { operands, shell } = call;
  const first = operands.findIndex((word) => /^(?:-.|[(!]$)/.test(word));
  const paths = first < 0 ? operands : operands.slice(0, first);
  const finder = new Finder(call, operands.slice(paths.length));
  for (const path of paths.length === 0 ? ['.'] : paths) {
    const node = call.attempt(`'${path}'`, () => nodeAt(shell, path, path.endsWith('/')));
    if (node !== undefined) yield* finder.visit({ path, node, depth: 0 });
  }
  yield* finder.runBatches();
});
