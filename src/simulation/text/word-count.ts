// The counts of `wc`.

import { bytesOfText } from '../model/encoding/bytes.ts';
import type { Options } from './options.ts';

/** Replaces tabs by spaces. */
export function expandTabs(line: string, size: number): string {
  return line.replace(
    /([^\t]*)\t/g,
    (_, text: string) => text + ' '.repeat(size - ([...text].length % size)),
  );
}

type Counter = readonly [option: string, count: (text: string) => number];

const counters: readonly Counter[] = [
  ['l', (text) => text.split('\n').length - 1],
  ['w', (text) => text.match(/\S+/g)?.length ?? 0],
  ['m', (text) => [...text].length],
  ['c', (text) => bytesOfText(text).length],
  ['L', (text) => text.split('\n').reduce((max, line) => Math.max(max, [...expandTabs(line, 8)].length), 0)],
];

/** The columns that the options ask for, in the order in which they are printed. */
export function countersOf(options: Options): readonly Counter[] {
  return counters.filter(([name]) => (options.list.length === 0 ? 'lwc'.includes(name) : options.has(name)));
}
