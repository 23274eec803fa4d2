// Perl-style regular expressions, for `grep -P` and jq, translated to those of JavaScript. What JavaScript
// lacks fails to compile.

import { unsupported } from './failure.ts';
import { characterClasses, literalSource } from './regex.ts';
import { Scanner } from './text.ts';

/** The name of the empty group that marks the place of `\K`. */
export const keepGroup = '$keep';

const escapes: ReadonlyMap<string, string> = new Map(
  Object.entries({
    A: '(?<![^])',
    z: '(?![^])',
    Z: '(?=\\n?(?![^]))',
    K: `(?<${keepGroup}>)`,
    h: '[ \\t]',
    e: '\\x1b',
  }),
);

export interface PerlSource {
  readonly source: string;
  /** From a leading `(?i)` or the like. */
  readonly flags: string;
  /** The name of each capturing group, in order; undefined for a group without one. */
  readonly groups: readonly (string | undefined)[];
}

/** @param givenFlags any of `i`, `m`, `s` and `x` */
export function perlSource(pattern: string, givenFlags = ''): PerlSource {
  const scanner = new Scanner(pattern);
  const flags = new Set(givenFlags + (scanner.take(/\(\?[imsx]+\)/y)?.slice(2, -1) ?? ''));
  const skipsSpace = flags.delete('x');
  const groups: (string | undefined)[] = [];
  let source = '';
  let isInBrackets = false;
  while (!scanner.isAtEnd) {
    if (skipsSpace && !isInBrackets && scanner.take(/\s+|#.*/y)) continue;
    const token: string = scanner.take(isInBrackets ? bracketToken : plainToken) ?? '';
    if (token.startsWith('\\')) {
      if (/^\\[1-9]/.test(token) && source.includes(keepGroup))
        throw unsupported('a backreference after \\K');
      source += isInBrackets && token === '\\h' ? ' \\t' : escapeSource(token);
    } else if (isInBrackets) {
      isInBrackets = token !== ']';
      // Next to a class, a hyphen is no range.
      const isHyphen = token === '-' && (/\\[dsw]$/i.test(source) || scanner.peek(/\\[dsw]/iy) !== undefined);
      source +=
        token.length > 2 ? (characterClasses.get(token.slice(2, -2)) ?? '\\w') : isHyphen ? '\\-' : token;
    } else if (token.startsWith('[')) {
      isInBrackets = true;
      source += token.replace(']', '\\]');
    } else if (token === '(' || /^\(\?P?<\w/.test(token)) {
      groups.push(/<(\w+)>/.exec(token)?.[1]);
      source += token.replace('?P', '?');
    } else if (token === '$' && !flags.has('m')) source += escapes.get('Z');
    else if (token === '.' && !flags.has('s')) source += '[^\\n]';
    else source += /^[{}\]]$/.test(token) ? `\\${token}` : token;
  }
  return { source, flags: [...flags].join(''), groups };
}

const escapeToken = /\\Q.*?(?:\\E|$)|\\[pPx]\{\w+\}|\\0[0-7]{0,2}|\\./su.source;
const bracketToken = new RegExp(
  `${escapeToken}|\\[:(?:${[...characterClasses.keys()].join('|')}|word):\\]|.`,
  'suy',
);
const plainToken = new RegExp(`${escapeToken}|\\[\\^?\\]?|\\(\\?P?<\\w+>|\\(\\?|\\{\\d+,?\\d*\\}|.`, 'suy');

function escapeSource(token: string): string {
  const rest = token.slice(1);
  if (rest.startsWith('Q')) return literalSource(rest.slice(1).replace(/\\E$/, ''));
  if (rest.startsWith('x{')) return `\\u${rest.slice(1)}`;
  if (rest.startsWith('0')) return literalSource(String.fromCharCode(Number.parseInt(rest, 8)));
  return escapes.get(rest) ?? (/^[^a-zA-Z\d]/.test(rest) ? literalSource(rest) : token);
}
