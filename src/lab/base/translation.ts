// The translated texts that commands print when the web playground is set to a language other than English.

import type { Command } from '../../simulation/docker/command-line/command.ts';
import type { ErrorFact } from './error-fact.ts';
import { type Language, languageOf } from './language.ts';

export interface Translation {
  readonly language: Language;
  /** The descriptions of the examples in `help`, keyed by command line. */
  readonly helpTasks: Readonly<Record<string, string>>;
  readonly helpFooter: string;
  /** @param path such as `lab node add`, or `lab` */
  readonly labHelp: (path: string, command: Command) => string;
  /** The lines that a failed `lab` command prints. */
  readonly labError: (path: string, fact: ErrorFact, usage?: string) => string;
  /** Each is printed before the English label, which stays because lessons and pipes match on it. */
  readonly loadLabels: Readonly<Record<LoadLabel, string>>;
  readonly loadOutage: (seconds: string, from: string, failed: number, sent: number) => string;
}

/** The labels in the table of `lab load`. */
export type LoadLabel =
  | 'sent'
  | 'answered'
  | 'failed'
  | 'refused'
  | 'closed early'
  | 'timed out'
  | 'not resolved'
  | 'HTTP errors'
  | 'by'
  | 'outage';

export interface Translated {
  /** A function, because the user can change the language. */
  readonly translation?: () => Translation | undefined;
}

/**
 * Returns the screen's translation. Undefined for English, or if the shell's locale names another language. Output to a
 * pipe or file has no screen and is never translated, so a replayed command has the same effect in every language.
 */
export function translationFor(
  screen: Translated | undefined,
  env: ReadonlyMap<string, string>,
): Translation | undefined {
  const translation = screen?.translation?.();
  const locale = languageOf((name) => env.get(name));
  return locale === undefined || locale === translation?.language ? translation : undefined;
}
