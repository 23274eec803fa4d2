// The width of text in a terminal.

import { eastAsianWidth } from 'get-east-asian-width';

/** In columns. A Chinese character or an emoji takes two, and a combining mark none. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text.replace(/\p{Mark}/gu, ''))
    width += eastAsianWidth(character.codePointAt(0) ?? 0);
  return width;
}
