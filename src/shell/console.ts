// What a shell needs of whoever types at it: a terminal of the system, a page, or a file of lines.

import type { Screen } from '../base/screen.ts';
import type { Answer } from '../bash/interact.ts';
import type { History } from './history.ts';

export interface Console {
  /** @param prompt what is shown before a command; empty for what a program reads */
  readonly ask: (prompt: string) => Promise<Answer>;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** What shows them; undefined when nobody sees what is printed as it comes. */
  readonly screen: Screen | undefined;
  /** Commands that were typed before. */
  readonly history: History;
  /** Whom to tell of Ctrl-C while no line is asked for. */
  readonly onInterrupt: (listener: () => void) => void;
  readonly close: () => void;
}

/** What Tab may put in the place of the last word of a line, and that word. */
export type Completer = (line: string) => readonly [found: readonly string[], word: string];
