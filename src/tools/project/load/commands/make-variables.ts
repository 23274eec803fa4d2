// The variables and the common functions of GNU make.

import { turn } from '../../../../lab/bash/processes.ts';
import type { Fiber } from '../../../../simulation/engine/fiber.ts';
import { baseName } from '../../../../simulation/text/path.ts';

export function wordsOf(text: string): readonly string[] {
  return text.match(/\S+/g) ?? [];
}

/** What `%` stands for in a pattern that matches the word. */
export function stemOf(pattern: string, word: string): string | undefined {
  const [start = '', end] = pattern.split('%');
  if (end === undefined) return pattern === word ? '' : undefined;
  const fits = word.length >= start.length + end.length && word.startsWith(start) && word.endsWith(end);
  return fits ? word.slice(start.length, word.length - end.length) : undefined;
}

/** The functions that change each word of their last argument. */
const wordFunctions = new Map<string, (word: string, first: string, second: string) => string>([
  ['addprefix', (word, prefix) => prefix + word],
  ['addsuffix', (word, suffix) => word + suffix],
  ['basename', (word) => word.replace(/\.[^./]*$/, '')],
  ['dir', (word) => word.replace(/[^/]*$/, '') || './'],
  ['notdir', baseName],
  ['strip', (word) => word],
  ['subst', (word, from, to) => word.replaceAll(from, () => to)],
  ['filter', (word, patterns) => (matchesAny(patterns, word) ? word : '')],
  ['filter-out', (word, patterns) => (matchesAny(patterns, word) ? '' : word)],
  [
    'patsubst',
    (word, pattern, result) => {
      const stem = stemOf(pattern, word);
      return stem === undefined ? word : result.replace('%', () => stem);
    },
  ],
]);

function matchesAny(patterns: string, word: string): boolean {
  return wordsOf(patterns).some((pattern) => stemOf(pattern, word) !== undefined);
}

/** The values that hold in one recipe or function, such as `$@` and `$1`. */
export type Locals = ReadonlyMap<string, string>;

export class MakeVariables {
  /** Before expansion. */
  readonly texts = new Map<string, string>();
  readonly #outputOf: (command: string) => Fiber<string>;

  constructor(outputOf: (command: string) => Fiber<string>) {
    this.#outputOf = outputOf;
  }

  /** For a value that is not expanded again. */
  setValue(name: string, value: string): void {
    this.texts.set(name, value.split('$').join('$$'));
  }

  *expand(text: string, locals: Locals = new Map()): Fiber<string> {
    const at = text.indexOf('$');
    if (at < 0) return text;
    // A variable may refer to itself, and only a turn lets the run end.
    yield turn;
    const next = text.charAt(at + 1);
    const isBracket = next === '(' || next === '{';
    const end = isBracket ? at + 2 + indexOutside(text.slice(at + 2), ')}') : at + 1;
    const value =
      next === '$' ? '$' : yield* this.#reference(isBracket ? text.slice(at + 2, end) : next, locals);
    return text.slice(0, at) + value + (yield* this.expand(text.slice(end + 1), locals));
  }

  *#reference(inner: string, locals: Locals): Fiber<string> {
    const [, name, args] = /^([a-z-]+)\s+(.*)$/s.exec(inner) ?? [];
    if (name !== undefined && args !== undefined) return yield* this.#call(name, args, locals);
    const variable = yield* this.expand(inner, locals);
    return locals.get(variable) ?? (yield* this.expand(this.texts.get(variable) ?? '', locals));
  }

  *#call(name: string, text: string, locals: Locals): Fiber<string> {
    if (name === 'shell') return wordsOf(yield* this.#outputOf(yield* this.expand(text, locals))).join(' ');
    if (name === 'wildcard') return yield* this.#call('shell', `ls -d ${text}`, locals);
    if (name === 'abspath' || name === 'realpath')
      return yield* this.#call('shell', `realpath -m ${text}`, locals);
    const written = argumentsOf(text);
    const args: string[] = [];
    for (const each of written) args.push(yield* this.expand(each, locals));
    const [first = '', second = '', third = ''] = args;
    switch (name) {
      case 'if':
        return first.trim() === '' ? third : second;
      case 'or':
        return args.find((each) => each.trim() !== '') ?? '';
      case 'call':
        return yield* this.#reference(
          first.trim(),
          new Map([...locals, ...args.map((each, i) => [`${i}`, each] as const)]),
        );
      case 'foreach': {
        const parts: string[] = [];
        for (const word of wordsOf(second))
          parts.push(
            yield* this.expand(written.slice(2).join(','), new Map([...locals, [first.trim(), word]])),
          );
        return parts.join(' ');
      }
      default: {
        const words = wordsOf(args.at(-1) ?? '').map((word) =>
          wordFunctions.get(name)?.(word, first, second),
        );
        return words.filter(Boolean).join(' ');
      }
    }
  }
}

/** The first of these characters that is not between brackets, or else the length. */
function indexOutside(text: string, characters: string): number {
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const character = text.charAt(at);
    if (depth === 0 && characters.includes(character)) return at;
    if ('({'.includes(character)) depth += 1;
    if (')}'.includes(character)) depth -= 1;
  }
  return text.length;
}

export function argumentsOf(text: string): readonly string[] {
  const end = indexOutside(text, ',');
  return end === text.length ? [text] : [text.slice(0, end), ...argumentsOf(text.slice(end + 1))];
}
