// A client computes ages such as `21 seconds ago` from its own clock. The real client reads the system clock, at some
// moment between its start and its exit, so an age is right if the built-in client prints it at any such moment.

import { millisecond } from '../../../src/simulation/model/duration.ts';

const age = /((?:less than a|about an?|\d+) (?:second|minute|hour|day|week|month|year)s?)/i;

/** No age is printed for less than a second, so these moments see each one. */
const step = 500 * millisecond;

/** Moments from `start` to `end`, with both. All are dates in microseconds. */
export function momentsBetween(start: number, end: number): readonly number[] {
  return [...Array.from({ length: Math.ceil((end - start) / step) }, (_, i) => start + i * step), end];
}

/** The ages at odd indexes, and the text around them. The width of a column follows its ages. */
const piecesOf = (text: string): readonly string[] => text.replace(/ +/g, ' ').split(age);

const agesIn = (text: string): string =>
  piecesOf(text)
    .filter((_, i) => i % 2 === 1)
    .join();

/**
 * Whether the outputs differ only because the clients have read different clocks.
 * @param oursMeanwhile returns the output of the built-in client at each moment at which the real one ran
 */
export function differsByClock(
  theirs: string,
  ours: string,
  oursMeanwhile: () => readonly string[],
): boolean {
  if (agesIn(theirs) === agesIn(ours)) return false;
  const pieces = piecesOf(theirs);
  const possible = oursMeanwhile()
    .map(piecesOf)
    .filter(({ length }) => length === pieces.length);
  // The real client reads its clock again for each age.
  return pieces.every((piece, i) => possible.some((each) => each[i] === piece));
}
