// POSIX regular expressions with the GNU extensions, translated to those of JavaScript.

import { controlEscapes } from '../model/encoding/quote.ts';
import { ToolFailure, unsupported } from './failure.ts';
import { Matcher } from './matcher/matcher.ts';
import { Scanner } from './text.ts';

export interface Dialect {
  /** ERE instead of BRE. */
  readonly extended: boolean;
  /** Decides what a backslash means: sed and awk know `\t` and `\x1b`, and awk also takes `\]` inside brackets. */
  readonly tool: 'grep' | 'sed' | 'awk';
}

export const wordCharacter = '[\\p{L}\\p{Nd}_]';
const [afterWord, beforeWord] = [`(?<=${wordCharacter})`, `(?=${wordCharacter})`];
const wordStart = `(?<!${wordCharacter})${beforeWord}`;
const wordEnd = `${afterWord}(?!${wordCharacter})`;
const wordBoundary = `(?:${wordStart}|${wordEnd})`;

export const characterClasses: ReadonlyMap<string, string> = new Map(
  Object.entries({
    alnum: '\\p{L}\\p{Nd}',
    alpha: '\\p{L}',
    blank: ' \\t',
    cntrl: '\\p{Cc}',
    digit: '0-9',
    graph: '!-~\\xa1-\\ud7ff\\ue000-\\u{10ffff}',
    lower: '\\p{Ll}',
    print: ' -~\\xa0-\\ud7ff\\ue000-\\u{10ffff}',
    punct: '\\p{P}\\p{S}',
    space: ' \\t-\\r',
    upper: '\\p{Lu}',
    xdigit: '0-9A-Fa-f',
  }),
);

const gnuEscapes: ReadonlyMap<string, string> = new Map(
  Object.entries({
    w: wordCharacter,
    W: '[^\\p{L}\\p{Nd}_]',
    s: '[ \\t-\\r]',
    S: '[^ \\t-\\r]',
    '<': wordStart,
    '>': wordEnd,
    b: wordBoundary,
    B: `(?!${wordBoundary})`,
    '`': '(?<![^])',
    "'": '(?![^])',
  }),
);

/** The source of an expression that matches exactly this text, also inside brackets. */
export function literalSource(text: string): string {
  return text.replace(/[^\w ]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

/** Translates a POSIX expression to the source of a JavaScript one for the `su` flags. @throws ToolFailure */
export function posixSource(pattern: string, dialect: Dialect): string {
  const scanner = new Scanner(pattern);
  const { extended, tool } = dialect;
  const operators = extended ? /[()|+?*]|\{(?:\d+,?\d*|,\d*)\}/y : /\\[()|+?]|\*|\\\{(?:\d+,?\d*|,\d*)\\\}/y;
  const openGroups: number[] = [];
  let groups = 0;
  let source = '';
  /** Where in `source` the last item starts that can be repeated. */
  let item: number | undefined;
  let isAtStart = true;
  const add = (text: string): void => {
    item = source.length;
    source += text;
  };
  while (!scanner.isAtEnd) {
    const operator = scanner.take(operators)?.replaceAll('\\', '');
    if (operator === '(' || operator === '|') {
      if (operator === '(') {
        openGroups.push(source.length);
        groups += 1;
      }
      source += operator;
      item = undefined;
    } else if (operator === ')') {
      if (openGroups.length > 0) {
        item = openGroups.pop();
        source += ')';
      } else if (extended && tool !== 'sed') add('\\)');
      else throw new ToolFailure('Unmatched ) or \\)');
    } else if (operator !== undefined) {
      if (item !== undefined) {
        source = `${source.slice(0, item)}(?:${source.slice(item)})${operator.replace('{,', '{0,')}`;
      } else if (!extended || tool === 'awk') add(literalSource(operator));
      else if (tool === 'sed') throw new ToolFailure('Invalid preceding regular expression');
    } else if ((extended || isAtStart) && scanner.take(/\^/y)) {
      source += '^';
      item = undefined;
    } else if (scanner.take(extended ? /\$/y : /\$(?=$|\\[)|])/y)) add('$');
    else if (scanner.take(/\./y)) add('.');
    else if (scanner.take(/\[/y)) add(bracketSource(scanner, dialect));
    else if (scanner.take(/\\/y)) add(escapeSource(scanner, dialect, groups));
    else if (extended && tool === 'sed' && scanner.peek(/\{/y)) {
      throw new ToolFailure('Invalid preceding regular expression');
    } else add(literalSource(scanner.next()));
    isAtStart = operator === '(' || operator === '|';
  }
  if (openGroups.length > 0) throw new ToolFailure('Unmatched ( or \\(');
  return source;
}

/** After a backslash: the character of `\t`, `\x1b` or `\033`, if one of these follows. */
export function takeCharacterEscape(scanner: Scanner, tool: Dialect['tool']): string | undefined {
  if (tool === 'grep') return undefined;
  const text = scanner.take(
    tool === 'awk'
      ? /[abfnrtv]|x[\da-fA-F]{1,2}|[0-7]{1,3}/y
      : /[afnrtv]|x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}|c[@-_a-z]/y,
  );
  if (text === undefined) return undefined;
  if (text.startsWith('c')) return String.fromCharCode(text.charCodeAt(1) & 0x1f);
  const radix = text.startsWith('x') ? 16 : text.startsWith('d') ? 10 : 8;
  const code = Number.parseInt(text.replace(/^[xod]/, ''), radix);
  if (code > 0x7f) throw unsupported(`the non-ASCII escape '\\${text}'`);
  return controlEscapes.get(text) ?? String.fromCharCode(code);
}

function escapeSource(scanner: Scanner, { extended, tool }: Dialect, groups: number): string {
  const special = takeCharacterEscape(scanner, tool);
  if (special !== undefined) return literalSource(special);
  const character = scanner.next();
  if (character === '') throw new ToolFailure('Trailing backslash');
  if (character === '{' && !extended) throw new ToolFailure('Invalid content of \\{\\}');
  if (/[1-9]/.test(character)) {
    if (Number(character) > groups) throw new ToolFailure('Invalid back reference');
    return `(?:\\${character})`;
  }
  return gnuEscapes.get(tool === 'awk' && character === 'y' ? 'b' : character) ?? literalSource(character);
}

/** After the `[` of a bracket expression. */
function bracketSource(scanner: Scanner, { tool }: Dialect): string {
  if (tool !== 'awk' && scanner.peek(/:[a-z]+:\]/y)) {
    throw new ToolFailure('character class syntax is [[:space:]], not [:space:]');
  }
  const member = (): string => {
    if (scanner.isAtEnd) throw new ToolFailure('Unmatched [, [^, [:, [., or [=');
    const collating = scanner.take(/\[([.=]).\1\]/y);
    if (collating !== undefined) return collating.charAt(2);
    const character = scanner.next();
    if (character !== '\\') return character;
    return takeCharacterEscape(scanner, tool) ?? (tool === 'awk' ? scanner.next() : character);
  };
  let source = `[${scanner.take(/\^/y) ?? ''}`;
  do {
    const name = scanner.take(/\[:[a-z]*:\]/y)?.slice(2, -2);
    if (name !== undefined && !characterClasses.has(name))
      throw new ToolFailure('Invalid character class name');
    source += name === undefined ? literalSource(member()) : characterClasses.get(name);
    if (name === undefined && scanner.take(/-(?!\])/y)) source += `-${literalSource(member())}`;
  } while (!scanner.take(/\]/y));
  return `${source}]`;
}

/**
 * Compiles the result of `posixSource` or `perlSource`.
 * @param isPosix take the longest of the alternatives, where JavaScript and Perl take the first
 * @throws ToolFailure
 */
export function compileRegex(source: string, flags = 's', isPosix = true): Matcher {
  try {
    return new Matcher(source, `${flags}u`, isPosix && source.includes('|'));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new ToolFailure(`invalid or unsupported regular expression: ${error.message.split(': ').at(-1)}`);
  }
}
