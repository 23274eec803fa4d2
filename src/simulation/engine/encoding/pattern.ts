// Matches Go's regular expressions (regexp) and globs (path.Match).

import { attempt } from '../../model/failure.ts';
import { RegexTooComplex } from '../../text/matcher/compile.ts';
import { Matcher } from '../../text/matcher/matcher.ts';
import { literal } from '../../text/pattern.ts';

/** Syntax that JavaScript accepts and Go rejects: lookarounds, backreferences and unknown escapes. */
const notInGo = /\(\?<?[=!]|\\(?![DSWBabdfnrstvwx0])[A-Za-z1-9]/;
const classes: ReadonlyMap<string, string> = new Map([
  ['alnum', '0-9A-Za-z'],
  ['alpha', 'A-Za-z'],
  ['digit', '0-9'],
  ['lower', 'a-z'],
  ['punct', '!-\\/:-@\\[-`{-~'],
  ['space', '\\t\\n\\v\\f\\r '],
  ['upper', 'A-Z'],
  ['word', '0-9A-Za-z_'],
  ['xdigit', '0-9A-Fa-f'],
]);

/** Whether a Go regular expression matches anywhere in a string. An invalid or too big expression matches nothing. */
export function matchesExpression(expression: string, text: string): boolean {
  return attempt(RegexTooComplex, () => compile(expression)?.test(text)) ?? false;
}

function compile(expression: string): Matcher | undefined {
  const [whole = '', flags = ''] = /^\(\?([ims]+)\)/.exec(expression) ?? [];
  const source = expression
    .slice(whole.length)
    .replace(/\[:(\w+):\]/g, (text, name: string) => classes.get(name) ?? text)
    .replaceAll('(?P<', '(?<')
    .replaceAll('\\A', '^')
    .replaceAll('\\z', '$');
  if (notInGo.test(source.replaceAll('\\\\', ''))) return undefined;
  return attempt(Error, () => new Matcher(source, [...new Set(flags)].join('')));
}

/**
 * Whether a glob matches a whole string. `*` and `?` do not match a slash; `[a-z]` matches one character.
 * @returns undefined if the glob is malformed
 */
export function matchesGlob(glob: string, text: string): boolean | undefined {
  let source = '';
  for (const [part] of glob.matchAll(/\\.|\[\^?(?:\\.|[^\\\]])+\]|./gsu)) {
    if (part === '*') source += '[^/]*';
    else if (part === '?') source += '[^/]';
    else if (part === '[' || part === '\\') return undefined;
    else source += part.length > 2 && part.startsWith('[') ? part : literal(part.replace(/^\\/, ''));
  }
  return attempt(Error, () => new Matcher(`^${source}$`, 'su').test(text));
}
