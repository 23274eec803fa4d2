// Renders a sentence. Its names are always text, never markup.

import type { JSX } from 'preact';
import type { Sentence } from '../../../../lab/base/sentence.ts';

/** A sentence in the page, with its names in bold. */
export function SentenceText({ sentence }: { readonly sentence: Sentence }): JSX.Element {
  return (
    <>{sentence.map((part) => (typeof part === 'string' ? part : <b key={part.name}>{part.name}</b>))}</>
  );
}
