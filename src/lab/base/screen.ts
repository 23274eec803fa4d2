// The size and colours of the user's terminal, which is either a system terminal or one in the web page.

import type { Translated } from './translation.ts';

export type Colour = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'blue' | 'magenta' | 'cyan';

/** Colours text for one output stream, or returns it unchanged. */
export type Paint = (colour: Colour | undefined, text: string) => string;

/** For output that is not a terminal. */
export const noColour: Paint = (_colour, text) => text;

/** The prompt for the next line of an incomplete command. */
export const continuationPrompt = '> ';

export interface Screen extends Translated {
  /** Functions, because the user can resize the window. */
  readonly columns: () => number;
  readonly rows: () => number;
  /** Adds colours unless the user has disabled them. */
  readonly paint: Paint;
}

/** Writes control characters as `\x1b`, so that a user's text cannot drive the terminal. Keeps lines and tabs. */
export function escapeControls(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(/[^\P{Cc}\n\t]/gu, hexEscape);
}

export function hexEscape(character: string): string {
  return `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;
}
