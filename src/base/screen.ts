// The screen of whoever types, as programs see it that print to it: a terminal of the system, or one in a page.

/** Escape codes by colour. */
export const colourCodes = {
  bold: 1,
  dim: 2,
  red: 31,
  green: 32,
  yellow: 33,
  blue: 34,
  magenta: 35,
  cyan: 36,
} as const;
export type Colour = keyof typeof colourCodes;

/** Paints text for one stream, or leaves it alone. */
export type Paint = (colour: Colour | undefined, text: string) => string;

/** For what is no terminal. */
export const unpainted: Paint = (_colour, text) => text;

/** What asks for the rest of a command that is not finished. */
export const unfinishedPrompt = '> ';

export interface Screen {
  /** They change when somebody makes the window larger. */
  readonly columns: () => number;
  readonly rows: () => number;
  /** Colours, unless somebody does not want them. */
  readonly paint: Paint;
}
