// Splits a command line into words by the shell's quoting rules, without any expansion.

import { ScenarioFailure } from './failure.ts';

/** @throws ScenarioFailure for an unterminated quote */
export function splitCommandLine(line: string): readonly string[] {
  const words: string[] = [];
  let word: string | undefined;
  let rest = line;
  while (rest !== '') {
    const [part = ''] = /^(?:\s+|'[^']*'|"(?:[^"\\]|\\.)*"|\\.|[^\s'"\\]+)/s.exec(rest) ?? [];
    if (part === '') throw new ScenarioFailure(`the command line has an unterminated quote: ${rest}`);
    rest = rest.slice(part.length);
    if (part.trim() === '') {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = `${word ?? ''}${unquoted(part)}`;
  }
  return word === undefined ? words : [...words, word];
}

function unquoted(part: string): string {
  if (part.startsWith("'")) return part.slice(1, -1);
  if (part.startsWith('"')) return part.slice(1, -1).replace(/\\(["\\$`])/g, '$1');
  return part.startsWith('\\') ? part.slice(1) : part;
}

/** Quotes a word, if needed, so that a shell or `splitCommandLine` reads it back unchanged. */
export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
