// The end of a program's output, as lines of a report.

import { stripVTControlCharacters } from 'node:util';

const maxLines = 20;
const maxLineLength = 300;

export function lastLines(output: string): readonly string[] {
  // A progress display writes its line again after a carriage return.
  return stripVTControlCharacters(output)
    .split(/\r*\n/)
    .map((line) => line.replace(/^.*\r(?=.)/s, '').replace(/[^\P{Cc}\t]/gu, ''))
    .filter((line) => line.trim() !== '')
    .slice(-maxLines)
    .map((line) => (line.length > maxLineLength ? `${line.slice(0, maxLineLength)}...` : line));
}
