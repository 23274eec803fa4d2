// Messages about a project. The stack check's catalogue includes them.

import type { Arguments, CatalogueMessage } from '../../../lab/base/catalogue-message.ts';
import { render } from '../../../lab/explain/catalogue/message.ts';
import { type Catalogue, english } from './english.ts';

export type Message = CatalogueMessage<keyof Catalogue>;
export type Text = Message | string;

export function msg<Id extends keyof Catalogue>(
  id: Id,
  ...args: Arguments<Parameters<Catalogue[Id]>, keyof Catalogue>
): Message {
  return { id, args };
}

/** A list such as `a, b and c`. Beyond `max` items, it ends with `N more`. */
export function list(items: readonly Text[], max = 6): Message {
  return msg('list', items, max);
}

export function inEnglish(text: Text): string {
  return render(text, english);
}
