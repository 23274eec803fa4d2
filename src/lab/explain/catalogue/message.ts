// Messages: an ID from the catalogue with its arguments. They are plain data, so they can be sent between
// threads and rendered in any language later.

import type { Catalogue } from './english.ts';

export interface Message {
  readonly id: keyof Catalogue;
  readonly args: readonly unknown[];
}

/** A message, or a string that is the same in every language, such as a name or an error from Docker. */
export type Text = Message | string;

/** Where a catalogue entry takes any string, the caller may pass a message, which is rendered first. */
type Argument<Parameter> = string extends Parameter
  ? Text
  : readonly string[] extends Parameter
    ? readonly Text[]
    : Parameter;

type Arguments<List extends readonly unknown[]> = { [Index in keyof List]: Argument<List[Index]> };

/** Creates a message. The arguments are checked against the catalogue entry. */
export function msg<Id extends keyof Catalogue>(
  id: Id,
  ...args: Arguments<Parameters<Catalogue[Id]>>
): Message {
  return { id, args };
}

export function render(text: Text, catalogue: Catalogue): string {
  if (typeof text === 'string') return text;
  const resolve = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(resolve) : isMessage(value) ? render(value, catalogue) : value;
  return Reflect.apply(catalogue[text.id], undefined, text.args.map(resolve));
}

function isMessage(value: unknown): value is Message {
  return typeof value === 'object' && value !== null && 'id' in value && 'args' in value;
}
