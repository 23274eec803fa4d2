// The playground's language, as far as commands print it.

import type { Command } from '../../simulation/docker/command-line/command.ts';
import type { ErrorFact } from './error-fact.ts';
import { type Language, languageOf } from './language.ts';

export interface Translation {
  readonly language: Language;
  /** The examples of `help`, by their command lines. */
  readonly helpTasks: Readonly<Record<string, string>>;
  readonly helpFooter: string;
  /** @param path such as `lab node add`, or `lab` */
  readonly labHelp: (path: string, command: Command) => string;
  /** The lines that a failed `lab` command prints. */
  readonly labError: (path: string, fact: ErrorFact, usage?: string) => string;
  /** Each is printed before its English label, by which lessons and pipes know the line. */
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
 * Undefined for English, and if the shell's locale names another language. Pipes and files have no screen, so what a
 * line does never depends on the language of the page that replays it.
 */
export function translationFor(
  screen: Translated | undefined,
  env: ReadonlyMap<string, string>,
): Translation | undefined {
  const translation = screen?.translation?.();
  const locale = languageOf((name) => env.get(name));
  return locale === undefined || locale === translation?.language ? translation : undefined;
}
