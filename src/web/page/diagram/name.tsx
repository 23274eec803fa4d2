// A name that may be too long for its place: its middle is cut, never its number.

import type { JSX } from 'preact';

/** Names up to this length are never cut. */
const short = 10;

export function Name({ text }: { readonly text: string }): JSX.Element {
  if (text.length <= short) return <bdi>{text}</bdi>;
  const number = /[.\-_]?\d+$/.exec(text)?.index ?? Math.max(0, text.length - 3);
  return (
    <bdi class="middle" title={text}>
      <bdi>{text.slice(0, number)}</bdi>
      <bdi>{text.slice(number)}</bdi>
    </bdi>
  );
}
