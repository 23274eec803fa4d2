// `tr`. Like the real one, it works on bytes.

import { bytesOfText } from '../model/encoding/bytes.ts';
import { controlEscapes } from '../model/encoding/quote.ts';
import { ToolFailure } from './failure.ts';
import type { Options } from './options.ts';
import { characterClasses } from './regex.ts';
import { fromBytes, Scanner, toBytes } from './text.ts';

const allBytes = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code));

/** The bytes of a set, in order. @param length to which `[c*]` fills it */
function expandSet(text: string, length = 0): string {
  const scanner = new Scanner(toBytes(text));
  const character = (): string => {
    if (!scanner.take(/\\(?=.)/sy)) return scanner.next();
    const octal = scanner.take(/[0-3][0-7]{2}|[0-7]{1,2}/y);
    if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8));
    const letter = scanner.next();
    return controlEscapes.get(letter) ?? letter;
  };
  let set = '';
  let fill: readonly [at: number, byte: string] = [0, ''];
  while (!scanner.isAtEnd) {
    const name = scanner.take(/\[:[a-z]+:\]/y)?.slice(2, -2);
    if (name !== undefined) {
      if (!characterClasses.has(name)) throw new ToolFailure(`invalid character class '${name}'`);
      const members = new RegExp(`[${characterClasses.get(name)}]`, 'u');
      set += allBytes.filter((byte) => byte < '\x80' && members.test(byte)).join('');
    } else if (scanner.peek(/\[=.=\]/sy)) set += scanner.take(/.{5}/sy)?.charAt(2);
    else if (scanner.take(/\[(?=(?:\\[0-7]+|\\?.)\*\d*\])/sy)) {
      const byte = character();
      const count = Number(scanner.take(/\*\d*\]/y)?.slice(1, -1));
      if (count === 0) fill = [set.length, byte];
      else set += byte.repeat(Math.min(count, allBytes.length));
    } else {
      const first = character();
      const last = scanner.take(/-(?=.)/sy) ? character() : first;
      if (last < first) {
        throw new ToolFailure(
          `range-endpoints of '${first}-${last}' are in reverse collating sequence order`,
        );
      }
      set += allBytes.slice(first.charCodeAt(0), last.charCodeAt(0) + 1).join('');
    }
  }
  const [at, byte] = fill;
  return set.slice(0, at) + byte.repeat(Math.max(0, length - set.length)) + set.slice(at);
}

/** @returns what `tr` makes of the next part of its input, given the last byte of its output so far */
export function translatorOf(options: Options): (text: string, progress: { previous?: string }) => string {
  const [first = '', second] = options.operands;
  const [deletes, squeezes] = [options.has('d'), options.has('s')];
  if (second === undefined && deletes === squeezes) throw new ToolFailure(`missing operand after '${first}'`);
  if (second !== undefined && deletes && !squeezes) throw new ToolFailure(`extra operand '${second}'`);
  const listed = expandSet(first);
  const from = options.has('c') ? allBytes.filter((byte) => !listed.includes(byte)).join('') : listed;
  const to = second === undefined ? from : expandSet(second, from.length);
  if (to === '' && from !== '' && !deletes && !options.has('t')) {
    throw new ToolFailure('when not truncating set1, string2 must be non-empty');
  }
  const padding = options.has('t') ? undefined : to.at(-1);
  const mapping = [...allBytes];
  for (const [i, byte] of [...from].entries())
    mapping[byte.charCodeAt(0)] = deletes ? '' : (to[i] ?? padding ?? byte);
  const squeezed = new Set(squeezes ? to : '');
  return (text, progress) => {
    let { previous = '' } = progress;
    const result: string[] = [];
    for (const code of bytesOfText(text)) {
      const mapped = mapping[code] ?? '';
      if (mapped === '' || (mapped === previous && squeezed.has(mapped))) continue;
      result.push(mapped);
      previous = mapped;
    }
    progress.previous = previous;
    return fromBytes(result.join(''));
  };
}
