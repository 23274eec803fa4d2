// The guesses about a project, as a report prints them.

import type { Assumption } from './assumptions.ts';

export const guessesTitle = 'Assumed (correct these in swarmlab.yml, or with --env-file)';

export function guessLines(guesses: readonly Assumption[] = []): readonly string[] {
  return guesses.length === 0
    ? []
    : [`${guessesTitle}:`, ...guesses.map(({ text }) => `  ${text.replace(/\p{Cc}/gu, ' ')}`)];
}
