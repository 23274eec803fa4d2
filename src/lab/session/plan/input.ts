// Quotes arbitrary text for a line of a plan, so that a terminal reads back the same bytes.

import { bytesOfText } from '../../../simulation/model/encoding/bytes.ts';
import { quoted } from '../../base/shell-words.ts';

/** Control characters other than tab and newline, and unpaired surrogates, which stand for bytes that are not UTF-8. */
const unprintable = /[^\P{Cc}\t\n]|\p{Cs}/gu;
/** A terminal takes these lines for Ctrl-C and Ctrl-D. */
const keyLine = /^\^[CD]$/m;

/** Whether a text survives unchanged in a UTF-8 script file. */
export function isPrintable(text: string): boolean {
  return text.search(unprintable) < 0;
}

/** `quoted`, with empty quotes inside CRLF and inside lines that a terminal would take for a key. */
export function quotedForTerminal(word: string): string {
  return quoted(word).replace(/\r(?=\n)|(?<=\n)\^(?=[CD]\r?\n)/g, "$&''");
}

/** A command with its standard input. */
export function withInput(command: string, text: string): string {
  const escaped = escapedInput(text);
  if (escaped !== undefined) return `printf %b ${quoted(escaped)} | ${command}`;
  if (!text.endsWith('\n')) return `printf %s ${quoted(text)} | ${command}`;
  return withHeredoc(command, text, 'END');
}

/** Commands that create a file, and its folder. */
export function linesThatWrite(path: string, text: string): readonly string[] {
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  const write = withInput(`cat > ${quotedForTerminal(path)}`, text);
  return folder === '' ? [write] : [`mkdir -p ${quotedForTerminal(folder)}`, write];
}

/**
 * @param text ends with a newline
 * @param word the delimiter; it is extended until it differs from every line of the text
 * @param after the rest of the first line
 */
export function withHeredoc(command: string, text: string, word: string, after = ''): string {
  const lines = new Set(text.split('\n'));
  let delimiter = word;
  while (lines.has(delimiter)) delimiter += '_';
  return `${command} <<'${delimiter}'${after}\n${text}${delimiter}`;
}

/** The argument of `printf %b` that prints a text. Undefined if a terminal can take the text as it is. */
export function escapedInput(text: string): string | undefined {
  if (isPrintable(text) && !keyLine.test(text)) return undefined;
  const hex = (byte: number): string => `\\x${byte.toString(16).padStart(2, '0')}`;
  return text
    .replaceAll('\\', '\\\\')
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
    .replace(unprintable, (character) => [...bytesOfText(character)].map(hex).join(''));
}
