// Sentences with names in them, which stand out. Whatever users chose comes in as a value, and is always text.

import type { JSX } from 'preact';

export interface Name {
  readonly name: string;
}

export type Sentence = readonly (string | Name)[];

/** A name in a sentence. */
export function b(name: string): Name {
  return { name };
}

export function say(texts: TemplateStringsArray, ...values: readonly (string | number | Name)[]): Sentence {
  return texts.flatMap((text, i) => {
    const value = values[i];
    return value === undefined ? [text] : [text, typeof value === 'number' ? String(value) : value];
  });
}

export function plain(sentence: Sentence): string {
  return sentence.map((part) => (typeof part === 'string' ? part : part.name)).join('');
}

/** A sentence in the page, with its names in bold. */
export function Said({ sentence }: { readonly sentence: Sentence }): JSX.Element {
  return (
    <>{sentence.map((part) => (typeof part === 'string' ? part : <b key={part.name}>{part.name}</b>))}</>
  );
}
