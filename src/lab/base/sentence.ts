// Sentences with highlighted names. User-chosen names are passed as values and are always rendered as text.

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
