// What the engine tells, in the language of the page. It tells English: what nobody has translated stays so, and says that it is.

import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { ToldWords } from './en/why.ts';
import { texts } from './texts.ts';

interface ToldProps {
  readonly words: string;
  readonly kind?: ToldWords;
}

export function Told({ words, kind = 'text' }: ToldProps): JSX.Element | string {
  const { told } = texts.value;
  const own = useMemo(() => told(kind, words), [told, kind, words]);
  return own === undefined ? <span lang="en">{words}</span> : own;
}
