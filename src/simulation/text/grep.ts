// What `grep` makes of lines. Its callers find and read the files.

import type { Matcher } from './matcher/matcher.ts';
import type { Options } from './options.ts';
import { keepGroup, perlSource } from './perl-regex.ts';
import { compileRegex, literalSource, posixSource, wordCharacter } from './regex.ts';

/** `-3` means `-C 3`, unless it is the value of an option. */
export function withContext(args: readonly string[]): readonly string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const isValue = (i: number): boolean =>
    /^-[a-zA-Z]*[efmABC]$|^--(?:regexp|max-count)$/.test(args[i - 1] ?? '');
  return args.map((arg, i) => (i < end && /^-\d+$/.test(arg) && !isValue(i) ? `-C${arg.slice(1)}` : arg));
}

function compile(pattern: string, options: Options): Matcher {
  const syntax = options.last('E', 'F', 'G', 'P') ?? 'G';
  const ignoreCase = options.last('i', 'no-ignore-case') === 'i' ? 'i' : '';
  const whole = (source: string): string => {
    if (options.has('x')) return `^(?:${source})$`;
    return options.has('w') ? `(?<!${wordCharacter})(?:${source})(?!${wordCharacter})` : source;
  };
  if (syntax === 'P') {
    const { source, flags } = perlSource(pattern, ignoreCase);
    return compileRegex(whole(source), `${flags}d`, false);
  }
  const source =
    syntax === 'F'
      ? literalSource(pattern)
      : posixSource(pattern, { extended: syntax === 'E', tool: 'grep' });
  return compileRegex(whole(source), `s${ignoreCase}`);
}

/** What `-o` prints: at each place the longest match of any pattern. */
function matchingParts(line: string, regexes: readonly Matcher[]): readonly string[] {
  const parts: string[] = [];
  for (let from = 0; from < line.length; ) {
    const [match] = regexes
      .flatMap((regex) => [regex.find(line, from)].filter((found) => found !== undefined))
      .sort((a, b) => a.index - b.index || b[0].length - a[0].length);
    if (match === undefined) break;
    const end = match.index + match[0].length;
    const part = line.slice(match.indices?.groups?.[keepGroup]?.[0] ?? match.index, end);
    if (part !== '') parts.push(part);
    from = match[0] !== '' ? end : end + ((line.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
  }
  return parts;
}

/** How far the search of one file has come. Plain data. */
export interface SearchProgress {
  /** How many lines it has read, and how many of them were selected. */
  lines: number;
  matches: number;
  /** The lines that may become the context before a match. */
  held?: string[];
  /** How many lines of context are still to follow a match. */
  trailing?: number;
  /** The number of the line that was printed last; -1 after a line of an earlier file. */
  lastPrinted?: number;
}

export interface SearchedFile {
  readonly name: string;
  /** Whether its lines begin with its name, unless an option decides. */
  readonly showsName: boolean;
}

export class Search {
  /** What ends a line. */
  readonly separator: string;
  /** Whether it prints no lines. */
  readonly isSilent: boolean;
  readonly #options: Options;
  readonly #regexes: readonly Matcher[];
  readonly #limit: number;
  readonly #before: number;
  readonly #after: number;

  constructor(options: Options, patterns: readonly string[]) {
    this.separator = options.has('z') ? '\0' : '\n';
    this.isSilent = options.has('q', 'l', 'L', 'c');
    this.#options = options;
    this.#regexes = patterns.map((pattern) => compile(pattern, options));
    this.#limit = options.has('q', 'l', 'L') ? 1 : (options.integer('m', -1) ?? -1);
    this.#before = options.integer('B') ?? options.integer('C') ?? 0;
    this.#after = options.integer('A') ?? options.integer('C') ?? 0;
  }

  /** Starts the search of the next file. */
  restart(progress: SearchProgress): void {
    Object.assign(progress, { lines: 0, matches: 0, held: [], trailing: 0 });
    if (progress.lastPrinted !== undefined) progress.lastPrinted = -1;
  }

  isDone({ matches, trailing = 0 }: SearchProgress): boolean {
    return matches === this.#limit && trailing === 0;
  }

  /** What the next line adds to the output. */
  take(progress: SearchProgress, file: SearchedFile, line: string): string {
    const number = ++progress.lines;
    progress.held ??= [];
    const { held, matches, trailing = 0 } = progress;
    if (
      matches !== this.#limit &&
      this.#regexes.some((regex) => regex.test(line)) !== this.#options.has('v')
    ) {
      progress.matches += 1;
      if (this.isSilent) return '';
      progress.trailing = this.#after;
      const context = held
        .splice(0)
        .map((each, i, all) => this.#format(progress, file, each, number - all.length + i, '-'));
      return context.join('') + this.#format(progress, file, line, number, ':');
    }
    if (trailing > 0) {
      progress.trailing = trailing - 1;
      return this.#format(progress, file, line, number, '-');
    }
    if (held.push(line) > this.#before) held.shift();
    return '';
  }

  /** What follows the last line of a file: its name or its count. */
  summary({ matches }: SearchProgress, file: SearchedFile): string {
    const options = this.#options;
    const listing = options.last('l', 'L');
    if (options.has('q')) return '';
    if (listing === undefined) return options.has('c') ? `${this.#prefix(file, ':')}${matches}\n` : '';
    return matches > 0 === (listing === 'l') ? file.name + (options.has('Z') ? '\0' : '\n') : '';
  }

  #prefix({ name, showsName }: SearchedFile, mark: string): string {
    const isShown = (this.#options.last('H', 'h') ?? (showsName ? 'H' : 'h')) === 'H';
    return isShown ? name + (this.#options.has('Z') ? '\0' : mark) : '';
  }

  #format(
    progress: SearchProgress,
    file: SearchedFile,
    line: string,
    number: number,
    mark: ':' | '-',
  ): string {
    const options = this.#options;
    const separatesGroups = options.has('A', 'B', 'C') && !options.has('no-group-separator');
    const isNewGroup = separatesGroups && number !== (progress.lastPrinted ?? number - 1) + 1;
    progress.lastPrinted = number;
    const start = this.#prefix(file, mark) + (options.has('n') ? number + mark : '');
    const parts = !options.has('o') ? [line] : mark === ':' ? matchingParts(line, this.#regexes) : [];
    const text = parts.map((part) => start + part + this.separator).join('');
    return isNewGroup ? `${options.value('group-separator') ?? '--'}\n${text}` : text;
  }
}
