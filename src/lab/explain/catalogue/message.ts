// Creates the messages of explanations, and renders the messages of any catalogue.

import type { Arguments, CatalogueMessage } from '../../base/catalogue-message.ts';
import type { Catalogue } from './english.ts';

export type Message = CatalogueMessage<keyof Catalogue>;

/** A message, or a string that is the same in every language, such as a name or an error from Docker. */
export type Text = Message | string;

/** Creates a message. The arguments are checked against the catalogue entry. */
export function msg<Id extends keyof Catalogue>(
  id: Id,
  ...args: Arguments<Parameters<Catalogue[Id]>, keyof Catalogue>
): Message {
  return { id, args };
}

export function render<Id extends string>(
  text: CatalogueMessage<Id> | string,
  catalogue: Readonly<Record<NoInfer<Id>, (...args: never) => string>>,
): string {
  if (typeof text === 'string') return text;
  const resolve = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(resolve) : isMessage<Id>(value) ? render(value, catalogue) : value;
  return Reflect.apply(catalogue[text.id], undefined, text.args.map(resolve));
}

/** The string arguments of a message and its nested messages, such as the names of machines. */
export function argumentsOf({ args }: Message): readonly string[] {
  return args.flat().flatMap((value) => {
    if (isMessage<keyof Catalogue>(value)) return argumentsOf(value);
    return typeof value === 'string' ? [value] : [];
  });
}

/** Whether a message or one of its nested messages has one of these IDs. */
export function mentions({ id, args }: Message, ...ids: readonly (keyof Catalogue)[]): boolean {
  return (
    ids.includes(id) ||
    args.flat().some((value) => isMessage<keyof Catalogue>(value) && mentions(value, ...ids))
  );
}

function isMessage<Id extends string>(value: unknown): value is CatalogueMessage<Id> {
  return typeof value === 'object' && value !== null && 'id' in value && 'args' in value;
}
