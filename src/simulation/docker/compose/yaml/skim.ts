// Advances a cursor past YAML scalars, anchors, tags and directives as Go's scanner does, without building
// their values. Every function throws YamlSyntaxError for invalid input.

import { type Cursor, isBlank, isBlankOrEnd, isBreakOrEnd } from './cursor.ts';

export function skimQuoted(cursor: Cursor, quote: string): void {
  const start = cursor.line;
  cursor.skip();
  for (;;) {
    if (cursor.atDocumentMarker()) throw cursor.error('found unexpected document indicator', start);
    const character = cursor.peek();
    if (character === '') throw cursor.error('found unexpected end of stream', start);
    if (character === '\n') cursor.skipBreak(true);
    else if (character === quote) {
      if (quote === '"' || cursor.peek(1) !== "'") break;
      cursor.skip(2);
    } else if (character === '\\' && quote === '"') skipEscape(cursor, start);
    else cursor.skip();
  }
  cursor.skip();
}

function skipEscape(cursor: Cursor, start: number): void {
  cursor.skip();
  const sign = cursor.peek();
  if (sign === '\n') {
    cursor.skipBreak(true);
    return;
  }
  const digits = sign === 'x' ? 2 : sign === 'u' ? 4 : sign === 'U' ? 8 : 0;
  if (digits === 0 && !/^[0abt\tnvfre "'\\N_LP/]$/.test(sign)) {
    throw cursor.error('found unknown escape character', start);
  }
  cursor.skip();
  const code = cursor.text.slice(cursor.at, cursor.at + digits);
  if (digits > 0 && !/^[0-9a-fA-F]+$/.test(code.padEnd(digits, '?'))) {
    throw cursor.error('did not find expected hexdecimal number', start);
  }
  const value = Number.parseInt(code, 16);
  if (digits > 0 && ((value >= 0xd800 && value <= 0xdfff) || value > 0x10ffff)) {
    throw cursor.error('found invalid Unicode character escape code', start);
  }
  cursor.skip(digits);
}

/**
 * @param indent a line with less indentation ends the scalar
 * @returns whether it ended with a line break
 */
export function skimPlain(cursor: Cursor, indent: number, inFlow: boolean): boolean {
  const start = cursor.line;
  let afterBreak = false;
  for (;;) {
    if (cursor.atDocumentMarker() || cursor.peek() === '#') break;
    while (!isBlankOrEnd(cursor.peek()) && !endsPlain(cursor, inFlow)) {
      afterBreak = false;
      cursor.skip();
    }
    if (!isBlank(cursor.peek()) || cursor.peek() === '') break;
    while (isBlank(cursor.peek())) {
      if (cursor.peek() === '\n') {
        afterBreak = true;
        cursor.skipBreak(inFlow);
        continue;
      }
      if (afterBreak && cursor.column < indent && cursor.peek() === '\t') {
        throw cursor.error('found a tab character that violates indentation', start);
      }
      cursor.skip();
    }
    if (!inFlow && cursor.column < indent) break;
  }
  return afterBreak;
}

function endsPlain(cursor: Cursor, inFlow: boolean): boolean {
  const character = cursor.peek();
  if (character === ':' && isBlankOrEnd(cursor.peek(1))) return true;
  if (!inFlow) return false;
  return /[,[\]{}]/.test(character) || (character === '?' && isBlankOrEnd(cursor.peek(1)));
}

/** @param parent the indentation of the enclosing collection; -1 at the top level */
export function skimBlock(cursor: Cursor, parent: number): void {
  const start = cursor.line;
  cursor.skip();
  const [header = ''] = /^(?:[+-][0-9]?|[0-9][+-]?)?/.exec(cursor.text.slice(cursor.at)) ?? [];
  if (header.includes('0')) throw cursor.error('found an indentation indicator equal to 0', start);
  cursor.skip(header.length);
  while (/^[ \t]$/.test(cursor.peek())) cursor.skip();
  if (cursor.peek() === '#') cursor.skipLine();
  if (!isBreakOrEnd(cursor.peek())) {
    throw cursor.error('did not find expected comment or line break', start);
  }
  if (cursor.peek() === '\n') cursor.skipBreak();
  const given = Number(header.replace(/[+-]/, ''));
  const indent = skipBlockBreaks(cursor, given === 0 ? 0 : Math.max(parent, 0) + given, parent, start);
  while (cursor.column === indent && cursor.peek() !== '') {
    cursor.skipLine();
    if (cursor.peek() === '\n') cursor.skipBreak();
    skipBlockBreaks(cursor, indent, parent, start);
  }
}

/**
 * Skips indentation and empty lines.
 * @param indent the block's indentation, or 0 to detect it
 * @returns the indentation
 */
function skipBlockBreaks(cursor: Cursor, indent: number, parent: number, start: number): number {
  let widest = 0;
  for (;;) {
    while ((indent === 0 || cursor.column < indent) && cursor.peek() === ' ') cursor.skip();
    widest = Math.max(widest, cursor.column);
    if ((indent === 0 || cursor.column < indent) && cursor.peek() === '\t') {
      throw cursor.error('found a tab character where an indentation space is expected', start);
    }
    if (cursor.peek() !== '\n') break;
    cursor.skipBreak();
  }
  return indent === 0 ? Math.max(widest, parent + 1, 1) : indent;
}

/** @returns the anchor's name */
export function skimAnchor(cursor: Cursor): string {
  const [name = ''] = /^[A-Za-z0-9_-]*/.exec(cursor.text.slice(cursor.at + 1)) ?? [];
  cursor.skip(1 + name.length);
  if (name === '' || !(isBlankOrEnd(cursor.peek()) || /[?:,\]}%@`]/.test(cursor.peek()))) {
    throw cursor.error('did not find expected alphabetic or numeric character');
  }
  return name;
}

export function skimTag(cursor: Cursor, inFlow: boolean): void {
  const [tag = ''] = /^!(?:<[^\s>]*>?|[^\s,[\]{}]*)/.exec(cursor.text.slice(cursor.at)) ?? [];
  if (/^!<>?$/.test(tag)) throw cursor.error('did not find expected tag URI');
  if (tag.startsWith('!<') && !tag.endsWith('>')) throw cursor.error("did not find the expected '>'");
  cursor.skip(tag.length);
  if (!isBlankOrEnd(cursor.peek()) && !(inFlow && cursor.peek() === ',')) {
    throw cursor.error('did not find expected whitespace or line break');
  }
}

export function skimDirective(cursor: Cursor): void {
  const [, name = '', rest = ''] = /^%([A-Za-z0-9_-]*)(.*)/.exec(cursor.text.slice(cursor.at)) ?? [];
  if (name === '') throw cursor.error('could not find expected directive name');
  if (name !== 'YAML' && name !== 'TAG') throw cursor.error('found unknown directive name');
  if (name === 'YAML' && !/^[ \t]+1\.[12][ \t]*(?:#|$)/.test(rest)) {
    throw cursor.error('found incompatible YAML document');
  }
  cursor.skipLine();
}
