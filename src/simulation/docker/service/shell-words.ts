// Shell-style word splitting for `--entrypoint` and `--args`.

import { ParseFailure } from '../../model/failure.ts';

/**
 * Splits at whitespace. Single quotes are literal. Elsewhere, including inside double quotes, a backslash
 * escapes the next character. A `#` at the start of a word begins a comment that runs to the end of the line.
 * @throws ParseFailure for an unclosed quote or a trailing backslash
 */
export function splitWords(text: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  const runes = [...text];
  for (let i = 0; i < runes.length; i++) {
    const rune = runes[i] ?? '';
    if (rune === '\\' && quote !== "'") {
      const kept = runes[++i];
      if (kept === undefined) throw new ParseFailure('EOF found after escape character');
      word = (word ?? '') + kept;
    } else if (quote !== '') {
      if (rune === quote) quote = '';
      else word += rune;
    } else if (rune === '"' || rune === "'") {
      quote = rune;
      word ??= '';
    } else if (/[ \t\r\n]/.test(rune)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (rune === '#' && word === undefined) {
      while (i + 1 < runes.length && runes[i + 1] !== '\n') i++;
    } else word = (word ?? '') + rune;
  }
  if (quote !== '') throw new ParseFailure('EOF found when expecting closing quote');
  if (word !== undefined) words.push(word);
  return words;
}
