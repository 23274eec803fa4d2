// A regular expression that a user wrote, in JavaScript's syntax. JavaScript's own engine can take exponential time and
// cannot be interrupted, so it gets only the texts for which it is certain to be quick. `run.ts` matches the others.
// It also matches groups inside loops: JavaScript clears them in each round, and the tools that we imitate do not.

import { compileExpression, type Program } from './compile.ts';
import { costOf, type ParsedExpression, parseExpression } from './parse.ts';
import { Run } from './run.ts';

export interface Match extends ReadonlyArray<string | undefined> {
  readonly 0: string;
  readonly index: number;
  readonly groups?: Readonly<Record<string, string | undefined>> | undefined;
  /** Certain only with the flag `d`. */
  readonly indices?: Spans | undefined;
}

type Span = readonly [start: number, end: number] | undefined;

interface Spans extends ReadonlyArray<Span> {
  readonly groups?: Readonly<Record<string, Span>> | undefined;
}

/** JavaScript's engine may take this many steps at each place of a text, or this many in all. */
const quickSteps = { each: 500, all: 2_000_000 } as const;

/** Its searches throw `RegexTooComplex`. */
export class Matcher {
  readonly #native: RegExp;
  readonly #parsed: ParsedExpression;
  readonly #wantsLongest: boolean;
  /** A length of text for which `#native` is known to be quick. */
  #quickLength = -1;
  #program: Program | undefined;

  /**
   * @param flags any of `d`, `i`, `m`, `s` and `u`
   * @param wantsLongest take the longest match at a place, as POSIX does, and not the first
   * @throws SyntaxError
   */
  constructor(source: string, flags = '', wantsLongest = false) {
    this.#native = new RegExp(source, `${flags}g`);
    this.#parsed = parseExpression(source, flags);
    this.#wantsLongest = wantsLongest;
  }

  /** The number of capturing groups. */
  get groupCount(): number {
    return this.#parsed.names.length;
  }

  test(text: string): boolean {
    if (!this.#suitsNative(text))
      return this.#runOn(text).search(0, this.#native.unicode, false) !== undefined;
    this.#native.lastIndex = 0;
    return this.#native.test(text);
  }

  /** The first match at or after an index. */
  find(text: string, from = 0): Match | undefined {
    return this.#finderIn(text)(from);
  }

  /** All matches. As in POSIX tools, an empty match directly after another match does not count. */
  *findAll(text: string): Generator<Match> {
    const find = this.#finderIn(text);
    let previousEnd = -1;
    for (let match = find(0); match !== undefined; ) {
      const end = match.index + match[0].length;
      if (end !== previousEnd) yield match;
      previousEnd = end;
      const skip = match[0] !== '' ? 0 : (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1;
      match = find(end + skip);
    }
  }

  /** Replaces the first match, or all. */
  replace(text: string, all: boolean, replacement: (match: Match) => string): string {
    let [result, end] = ['', 0];
    for (const match of this.findAll(text)) {
      result += text.slice(end, match.index) + replacement(match);
      end = match.index + match[0].length;
      if (!all) break;
    }
    return result + text.slice(end);
  }

  #finderIn(text: string): (from: number) => Match | undefined {
    const native = this.#native;
    if (!this.#wantsLongest && this.#suitsNative(text)) {
      return (from) => {
        native.lastIndex = from;
        return native.exec(text) ?? undefined;
      };
    }
    const run = this.#runOn(text);
    return (from) => {
      const registers = run.search(from, native.unicode, this.#wantsLongest);
      return registers && matchOf(text, registers, this.#parsed.names);
    };
  }

  #suitsNative({ length }: string): boolean {
    if (this.#parsed.hasGroupInLoop) return false;
    if (length <= this.#quickLength) return true;
    const { steps } = costOf(this.#parsed.root, length);
    if (!(steps <= quickSteps.each || steps * (length + 1) <= quickSteps.all)) return false;
    this.#quickLength = length;
    return true;
  }

  #runOn(text: string): Run {
    this.#program ??= compileExpression(this.#parsed);
    return new Run(this.#program, text);
  }
}

function matchOf(text: string, registers: readonly number[], names: ParsedExpression['names']): Match {
  const spans = Array.from({ length: names.length + 1 }, (_, group): Span => {
    const [start = -1, end = -1] = [registers[2 * group], registers[2 * group + 1]];
    return start < 0 || end < 0 ? undefined : [start, end];
  });
  const texts = spans.map((span) => span && text.slice(...span));
  const byName = <T>(values: readonly (T | undefined)[]): Record<string, T | undefined> | undefined => {
    if (names.every((name) => name === undefined)) return undefined;
    const named: Record<string, T | undefined> = Object.create(null);
    for (const [i, name] of names.entries()) if (name !== undefined) named[name] ??= values[i + 1];
    return named;
  };
  const indices = Object.assign(spans, { groups: byName(spans) });
  return Object.assign(texts, {
    0: texts[0] ?? '',
    index: registers[0] ?? 0,
    groups: byName(texts),
    indices,
  });
}
