// Sentences with highlighted names. User-chosen names are passed as values and are always rendered as text.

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
export function SentenceText({ sentence }: { readonly sentence: Sentence }): JSX.Element {
  return (
    <>{sentence.map((part) => (typeof part === 'string' ? part : <b key={part.name}>{part.name}</b>))}</>
  );
}
