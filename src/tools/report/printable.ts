// Makes text from a user's files safe to print.

import { hexEscape } from '../../lab/base/screen.ts';

/**
 * Escapes control characters, so that names from a stack file cannot move the cursor or start a line, and a
 * leading `::`, which GitHub Actions would take as a command.
 */
export function printable(text: string): string {
  return text.replace(/\p{Cc}|(?<=^\s*):(?=:)/gu, hexEscape);
}
