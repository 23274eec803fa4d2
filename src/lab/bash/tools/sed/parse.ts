// Parses a sed script into a flat list of commands.

import { ToolFailure, unsupported } from '../../../../simulation/text/failure.ts';
import type { Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import { compileRegex, posixSource, takeCharacterEscape } from '../../../../simulation/text/regex.ts';
import { Scanner } from '../../../../simulation/text/text.ts';

export type Address =
  | { readonly kind: 'line' | 'following' | 'multiple'; readonly number: number }
  | { readonly kind: 'step'; readonly number: number; readonly step: number }
  | { readonly kind: 'last' }
  /** Without a regex it means the one that was used last. */
  | { readonly kind: 'match'; readonly regex: Matcher | undefined };

/** Literal text, the number of a group, or a case conversion such as `\U`. */
export type ReplacementPart = string | number | { readonly conversion: string };

interface Substitution {
  readonly regex: Matcher | undefined;
  readonly replacement: readonly ReplacementPart[];
  /** The first match to replace, from 1. */
  readonly occurrence: number;
  readonly isGlobal: boolean;
  readonly prints: boolean;
}

export interface Command {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  /** The command's letter. */
  readonly name: string;
  /** Its text, label, file name or exit code. */
  readonly argument: string;
  readonly substitution?: Substitution;
  /** For `y`. */
  readonly mapping?: ReadonlyMap<string, string>;
  /** For `{` and branches: the index of the command to continue at. */
  target?: number;
}

export function parseScript(script: string, extended: boolean): readonly Command[] {
  const parser = new Parser(script, extended);
  try {
    return parser.commands();
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    throw new ToolFailure(`-e expression #1, char ${parser.at}: ${error.message}`, undefined, error.omission);
  }
}

class Parser extends Scanner {
  readonly #extended: boolean;

  constructor(script: string, extended: boolean) {
    super(script);
    this.#extended = extended;
  }

  commands(): readonly Command[] {
    const commands: Command[] = [];
    const blocks: Command[] = [];
    while (this.take(/(?:[\s;]|#.*)*/y) !== undefined && !this.isAtEnd) {
      const command = this.#command();
      if (command.name === '{') blocks.push(command);
      else if (command.name === '}') {
        const block = blocks.pop();
        if (block === undefined) throw new ToolFailure("unexpected `}'");
        block.target = commands.length;
      }
      commands.push(command);
    }
    if (blocks.length > 0) throw new ToolFailure("unmatched `{'");
    for (const branch of commands.filter(({ name }) => 'btT'.includes(name))) {
      const label = branch.argument;
      branch.target =
        label === ''
          ? commands.length
          : commands.findIndex(({ name, argument }) => name === ':' && argument === label);
      if (branch.target < 0) throw new ToolFailure(`can't find label for jump to \`${label}'`);
    }
    return commands;
  }

  #command(): Command {
    const from = this.#address();
    const hasRange = from !== undefined && this.take(/\s*,\s*/y) !== undefined;
    const to = hasRange ? this.#address() : undefined;
    if (hasRange && to === undefined) throw new ToolFailure("unexpected `,'");
    if (from?.kind === 'line' && from.number === 0 && to?.kind !== 'match') {
      throw new ToolFailure('invalid usage of line address 0');
    }
    const isNegated = this.take(/[ \t]*(?:![ \t]*)?/y)?.includes('!') === true;
    const name = this.next();
    const command = { from, to, isNegated, name, argument: '', ...this.#arguments(name) };
    if (!'{:btT'.includes(name) && this.peek(/[ \t]*(?:[;\n}#]|$)/y) === undefined) {
      throw new ToolFailure(name === 's' ? "unknown option to `s'" : 'extra characters after command');
    }
    return command;
  }

  #arguments(name: string): Partial<Pick<Command, 'argument' | 'substitution' | 'mapping'>> {
    if (name === '') throw new ToolFailure('missing command');
    if ('{}=dDgGhHnNpPxzF'.includes(name)) return {};
    if ('aic'.includes(name)) return { argument: this.#text() };
    if (':btT'.includes(name)) return { argument: this.take(/[ \t]*[^\s;}]*/y)?.trim() ?? '' };
    if ('rw'.includes(name)) return { argument: this.take(/.*/y)?.trimStart() ?? '' };
    if ('qQ'.includes(name)) return { argument: this.take(/[ \t]*\d*/y) ?? '' };
    if (name === 's') return this.#substitution();
    if (name === 'y') return { mapping: this.#mapping() };
    throw 'elRWv'.includes(name)
      ? unsupported(`command '${name}'`)
      : new ToolFailure(`unknown command: \`${name}'`);
  }

  #address(): Address | undefined {
    const numeric = this.take(/\d+(?:~\d+)?|[+~]\d+/y);
    if (numeric !== undefined) {
      const [number = 0, step = 0] = numeric.match(/\d+/g)?.map(Number) ?? [];
      if (/^[+~]/.test(numeric)) return { kind: numeric.startsWith('+') ? 'following' : 'multiple', number };
      return step > 0 ? { kind: 'step', number, step } : { kind: 'line', number };
    }
    if (this.take(/\$/y)) return { kind: 'last' };
    const delimiter = this.take(/\/|\\./y)?.at(-1);
    if (delimiter === undefined) return undefined;
    const pattern = this.#delimited(delimiter, 'address regex', true);
    return { kind: 'match', regex: this.#regex(pattern, this.take(/[IM]*/y) ?? '') };
  }

  /** The text up to a delimiter. In a regex, a delimiter inside brackets does not count. */
  #delimited(delimiter: string, what: string, isRegex = false): string {
    let text = '';
    for (;;) {
      if (isRegex && delimiter !== '[') text += this.take(/(?:\[\^?\]?(?:\[:\w+:\]|[^\]\n])*\])*/y);
      const character = this.next();
      if (character === '' || character === '\n') throw new ToolFailure(`unterminated ${what}`);
      if (character === delimiter) return text;
      const escaped = character === '\\' ? this.next() : '';
      text += escaped === delimiter && (isRegex || delimiter !== '&') ? escaped : character + escaped;
    }
  }

  #regex(pattern: string, flags: string): Matcher | undefined {
    if (pattern === '') return undefined;
    const source = posixSource(pattern, { extended: this.#extended, tool: 'sed' });
    return compileRegex(source, `${/i/i.test(flags) ? 'i' : ''}${/m/i.test(flags) ? 'm' : 's'}`);
  }

  #substitution(): Pick<Command, 'argument' | 'substitution'> {
    const delimiter = this.next();
    const pattern = this.#delimited(delimiter, "`s' command", true);
    const replacement = parseReplacement(this.#delimited(delimiter, "`s' command"));
    const flags = this.take(/[gpiImMe\d ]*/y) ?? '';
    if (flags.includes('e')) throw unsupported("flag 'e'");
    const regex = this.#regex(pattern, flags);
    const groups = regex?.groupCount ?? 9;
    const invalid = replacement.find((part) => typeof part === 'number' && part > groups);
    if (invalid !== undefined) throw new ToolFailure(`invalid reference \\${invalid} on \`s' command's RHS`);
    const occurrence = Number(/\d+/.exec(flags)?.[0] ?? 1);
    if (occurrence === 0) throw new ToolFailure("number option to `s' command may not be zero");
    return {
      argument: this.take(/w.*/y)?.slice(1).trimStart() ?? '',
      substitution: {
        regex,
        replacement,
        occurrence,
        isGlobal: flags.includes('g'),
        prints: flags.includes('p'),
      },
    };
  }

  #mapping(): ReadonlyMap<string, string> {
    const delimiter = this.next();
    const from = [...unescaped(this.#delimited(delimiter, "`y' command"))];
    const to = [...unescaped(this.#delimited(delimiter, "`y' command"))];
    if (from.length !== to.length) throw new ToolFailure("strings for `y' command are different lengths");
    return new Map(from.map((character, i) => [character, to[i] ?? '']));
  }

  /** The text of `a`, `i` and `c`: on the same line, or after a backslash on the next. */
  #text(): string {
    this.take(/[ \t]*/y);
    if (this.isAtEnd) throw new ToolFailure("expected \\ after `a', `c' or `i'");
    this.take(/\\\n?/y);
    if (this.isAtEnd) return '';
    return `${unescaped(this.take(/(?:\\[\s\S]?|[^\\\n])*/y) ?? '')}\n`;
  }
}

function unescaped(text: string): string {
  const scanner = new Scanner(text);
  let result = '';
  while (!scanner.isAtEnd) {
    result += (scanner.take(/\\/y) && takeCharacterEscape(scanner, 'sed')) ?? scanner.next();
  }
  return result;
}

function parseReplacement(text: string): readonly ReplacementPart[] {
  const scanner = new Scanner(text);
  const parts: ReplacementPart[] = [];
  while (!scanner.isAtEnd) {
    if (scanner.take(/&/y)) parts.push(0);
    else if (!scanner.take(/\\/y)) parts.push(scanner.take(/[^&\\]+/y) ?? '');
    else if (scanner.peek(/\d/y)) parts.push(Number(scanner.next()));
    else if (scanner.peek(/[ULEul]/y)) parts.push({ conversion: scanner.next() });
    else parts.push(takeCharacterEscape(scanner, 'sed') ?? scanner.next());
  }
  return parts;
}
