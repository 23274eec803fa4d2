// A theme is one subject for a drawn swarm, such as elections or volumes. A run that draws from everything seldom does the five things in a row
// that bring out a mistake in one of them. So most seeds keep to a theme, with a little of everything else.

import type { Line, Piece } from '../templates.ts';

export interface Theme {
  readonly name: string;
  /** How often it is drawn. */
  readonly often: number;
  /** The sizes to draw from. */
  readonly managers: readonly number[];
  readonly workers: readonly number[];
  /** All of these are typed at the first manager, one after the other. */
  readonly stage: readonly string[];
  /** How long that takes, seconds; default: no time. */
  readonly staging?: number;
  readonly deeds: readonly Line[];
  /** The longest time between two deeds, seconds. */
  readonly pace: number;
  /** Its own tables, which take the place of those with the same name. */
  readonly tables: { readonly [name: string]: readonly Piece[] };
}
