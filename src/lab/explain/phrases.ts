// Builders for the phrases that many messages share.

import type { Noun } from './catalogue/en/common.ts';
import { english } from './catalogue/english.ts';
import { type Message, msg, render, type Text } from './catalogue/message.ts';

/** A list such as `a, b and c`. Beyond `max` items, it ends with `N more`. */
export function list(items: readonly Text[], max = 4): Message {
  return msg('list', items, max);
}

/** A duration such as `14.8 s`. */
export function duration(microseconds: number, digits = 1): Message {
  return msg('duration', microseconds, digits);
}

/** A count such as `3 tasks`. */
export function quantity(n: number, noun: Noun): Message {
  return msg('quantity', n, noun);
}

/** A count such as `once` or `3 times`. */
export function repeats(n: number): Message {
  return msg('repeats', n);
}

/** Quotes text from Docker or from the user. */
export function quote(text: string): Message {
  return msg('quote', text);
}

/** The word limit of a summary line, in English. */
const maxLineWords = 18;

/** Picks a summary line: `long` if it fits the word limit, otherwise `short`. */
export function fitLine(long: Message, short: Message): Message {
  return render(long, english).split(' ').length <= maxLineWords ? long : short;
}
