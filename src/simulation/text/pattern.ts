// Shell patterns: `*.txt`, `[a-z]?`, `@(a|b)`. A backslash makes the next character literal.

import { Matcher } from './matcher/matcher.ts';

const special = /[\\*?[\]()|+@!^-]/g;

/** Returns a pattern that matches only this text. */
export function escaped(text: string): string {
  return text.replace(special, '\\$&');
}

/** Whether it has unescaped wildcards. */
export function isPattern(pattern: string): boolean {
  const bare = pattern.replace(/\\./gs, '_');
  return /[*?]|[+@!]\(/.test(bare) || (bare.includes('[') && bare.indexOf('[') < bare.lastIndexOf(']'));
}

export function unescaped(pattern: string): string {
  return pattern.replace(/\\([\s\S])/g, '$1');
}

const classes: ReadonlyMap<string, string> = new Map([
  ['alpha', 'a-zA-Z'],
  ['digit', '0-9'],
  ['alnum', 'a-zA-Z0-9'],
  ['upper', 'A-Z'],
  ['lower', 'a-z'],
  ['space', '\\s'],
  ['blank', ' \\t'],
  ['punct', '!-\\/:-@\\[-`{-~'],
  ['xdigit', '0-9a-fA-F'],
  ['word', '\\w'],
  ['graph', '!-~'],
  ['print', ' -~'],
  ['cntrl', '\\x00-\\x1f\\x7f'],
]);

/** Translates a bracket expression such as `[[:alpha:]_]` and returns its end; undefined if there is none. */
function bracket(pattern: string, at: number): readonly [source: string, end: number] | undefined {
  const [whole, not, inner = ''] =
    /^\[([!^]?)(\]?(?:\[:\w+:\]|\\[\s\S]|[^\]])*)\]/.exec(pattern.slice(at)) ?? [];
  if (whole === undefined || inner === '') return undefined;
  const member = (letter: string): string => letter.replace(/[[\]\\^-]/, '\\$&');
  const source = inner.replace(
    /\[:(\w+):\]|\\?(.)(?:-\\?(.))?/gs,
    (_all, name?: string, from = '', to?: string) => {
      if (name !== undefined) return classes.get(name) ?? '';
      if (to === undefined) return member(from);
      // A range that runs backwards is empty.
      return from <= to ? `${member(from)}-${member(to)}` : '';
    },
  );
  return [`[${not === '' ? '' : '^'}${source}]`, at + whole.length];
}

const groups: ReadonlyMap<string, string> = new Map([
  ['?', ')?'],
  ['*', ')*'],
  ['+', ')+'],
  ['@', ')'],
]);

/**
 * Translates a pattern to the source of a regular expression.
 * @param any the translation of `?`
 * @param many the translation of `*`
 */
export function regexOf(pattern: string, any = '[^]', many = `${any}*`): string {
  let source = '';
  /** The closing text of each open group. */
  const open: string[] = [];
  for (let at = 0; at < pattern.length; at++) {
    const letter = pattern.charAt(at);
    const next = pattern.charAt(at + 1);
    const found = letter === '[' ? bracket(pattern, at) : undefined;
    if (letter === '!' && next === '(' && open.length === 0) {
      // The negative lookahead has to include the rest of the pattern.
      const end = closingAt(pattern, at + 1);
      const inner = regexOf(`@${pattern.slice(at + 1, end + 1)}`, any);
      const rest = regexOf(pattern.slice(end + 1), any, many);
      return `${source}(?!${inner}${rest}$)${any}*${rest}`;
    }
    if (letter === '\\' && next !== '') {
      source += literal(next);
      at += 1;
    } else if (
      next === '(' &&
      (groups.has(letter) || letter === '!') &&
      closingAt(pattern, at + 1) < pattern.length
    ) {
      source += letter === '!' ? '(?:(?!(?:' : '(?:';
      open.push(groups.get(letter) ?? `)$)${any}*)`);
      at += 1;
    } else if (letter === ')' && open.length > 0) source += open.pop();
    else if (letter === '|' && open.length > 0) source += '|';
    else if (letter === '*') source += many;
    else if (letter === '?') source += any;
    else if (found !== undefined) {
      source += found[0];
      at = found[1] - 1;
    } else source += literal(letter);
  }
  return source;
}

/** The index of the matching parenthesis, or the pattern's length if there is none. */
function closingAt(pattern: string, from: number): number {
  let depth = 0;
  for (let at = from; at < pattern.length; at++) {
    const letter = pattern.charAt(at);
    if (letter === '\\') at += 1;
    else if (letter === '(') depth += 1;
    else if (letter === ')' && --depth === 0) return at;
  }
  return pattern.length;
}

export function literal(letter: string): string {
  return letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&');
}

/** Whether it has extglob groups such as `@(a|b)` or `*(x)`, which need backtracking. */
function hasGroups(pattern: string): boolean {
  return /[?*+@!]\(/.test(pattern);
}

export function matchesShellPattern(text: string, pattern: string, ignoreCase = false): boolean {
  const flags = ignoreCase ? 'i' : '';
  if (hasGroups(pattern)) return new Matcher(`^(?:${regexOf(pattern)})$`, flags).test(text);
  // Match each part between stars at its first occurrence. A single regular expression would backtrack over
  // all others.
  const [first = '', ...others] = regexOf(pattern, '[^]', '\0').split('\0');
  const last = others.pop();
  if (last === undefined) return new RegExp(`^${first}$`, flags).test(text);
  let rest = after(text, new RegExp(`^${first}`, flags));
  for (const part of others) rest = rest === undefined ? rest : after(rest, new RegExp(part, flags));
  return rest !== undefined && new RegExp(`${last}$`, flags).test(rest);
}

/** The text after the first match. */
function after(text: string, regex: RegExp): string | undefined {
  const found = regex.exec(text);
  return found === null ? undefined : text.slice(found.index + found[0].length);
}

/** Removes the longest or shortest matching prefix or suffix. */
export function stripPattern(
  text: string,
  pattern: string,
  side: 'prefix' | 'suffix',
  longest: boolean,
): string {
  if (hasGroups(pattern)) return stripByTrial(text, pattern, side, longest);
  if (side === 'prefix') {
    const prefix = new Matcher(`^${regexOf(pattern, '[^]', longest ? '[^]*' : '[^]*?')}`).find(text);
    return text.slice(prefix?.[0].length);
  }
  const found = new Matcher(`^([^]*${longest ? '?' : ''})${regexOf(pattern)}$`).find(text);
  return found?.[1] ?? text;
}

function stripByTrial(text: string, pattern: string, side: 'prefix' | 'suffix', longest: boolean): string {
  const source = regexOf(pattern);
  // Most texts have no such part at all, and each trial reads the text again.
  if (
    !pattern.includes('!(') &&
    !new Matcher(side === 'prefix' ? `^(?:${source})` : `(?:${source})$`).test(text)
  )
    return text;
  const whole = new Matcher(`^(?:${source})$`);
  const lengths = Array.from({ length: text.length + 1 }, (_, i) => (longest ? text.length - i : i));
  const length = lengths.find((count) =>
    whole.test(side === 'prefix' ? text.slice(0, count) : text.slice(text.length - count)),
  );
  if (length === undefined) return text;
  return side === 'prefix' ? text.slice(length) : text.slice(0, text.length - length);
}
