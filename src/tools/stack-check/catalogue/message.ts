// The messages of the stack check. A result has each text in English, and beside it the message for other languages.

import type { Arguments, CatalogueMessage } from '../../../lab/base/catalogue-message.ts';
import { render } from '../../../lab/explain/catalogue/message.ts';
import { type Catalogue, english } from './english.ts';

/** Leaves out `column`, which returns two lines and so is not a message. */
type Id = Exclude<keyof Catalogue, 'column'>;

export type Message = CatalogueMessage<Id>;

/** A message, or a string that is the same in every language, such as an error from Docker. */
export type Text = Message | string;

export function msg<Own extends Id>(id: Own, ...args: Arguments<Parameters<Catalogue[Own]>, Id>): Message {
  return { id, args };
}

/** A list such as `a, b and c`. Beyond `max` items, it ends with `N more`. */
export function list(items: readonly Text[], max = 4): Message {
  return msg('list', items, max);
}

export function inEnglish(text: Text): string {
  return render(text, english);
}
