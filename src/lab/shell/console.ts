// The interface between the interactive shell and its input device: a terminal, a web page or a pipe.

import type { Screen } from '../base/screen.ts';
import type { Answer } from '../bash/interact.ts';
import type { History } from './history.ts';
import type { Editor } from './programs/editors.ts';

export interface Console {
  /**
   * @param prompt the prompt for a command; empty when a program is reading
   * @param isSecret whether to hide what the user types
   */
  readonly ask: (prompt: string, isSecret?: boolean) => Promise<Answer>;
  /** Stops reading a line, whose promise then never settles. Absent where time never runs at the prompt. */
  readonly withdraw?: () => void;
  /** Absent where there is no terminal to give to an editor. */
  readonly edit?: Editor;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Undefined when the output does not go to a screen. */
  readonly screen: Screen | undefined;
  readonly history: History;
  /** Registers a listener for Ctrl-C while no line is being read. */
  readonly onInterrupt: (listener: () => void) => void;
  readonly close: () => void;
}

/** Returns the completions for the last word of a line, and that word. */
export type Completer = (line: string) => readonly [found: readonly string[], word: string];
