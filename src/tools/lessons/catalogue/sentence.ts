// Sentences with code in them.

import type { Inline, Language } from '../lesson.ts';

export type Sentence = readonly Inline[];

/** A template in which strings become code. */
export function text(
  parts: TemplateStringsArray,
  ...values: readonly (string | number | Sentence)[]
): Sentence {
  return parts.flatMap((part, i): Sentence => {
    const value = values[i] ?? [];
    const next: Sentence =
      typeof value === 'object'
        ? value
        : [{ kind: typeof value === 'string' ? 'code' : 'text', text: `${value}` }];
    return part === '' ? next : [{ kind: 'text', text: part }, ...next];
  });
}

/** Chinese has no space between sentences. */
export function joined(sentences: readonly Sentence[], language: Language): Sentence {
  return sentences.flatMap((sentence, i) => (i === 0 || language === 'zh' ? sentence : text` ${sentence}`));
}
