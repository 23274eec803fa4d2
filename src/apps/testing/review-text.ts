// Formats caveats for failed and passed tests.

import { masked } from '../../tools/io/hiding/masks.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import { withCaveatCount } from '../../tools/sweep/caveat-text.ts';
import type { Review } from '../../tools/sweep/review.ts';

/** @param remedy follows the problems */
export function problemsText({ problems, caveats, warnings }: Review, remedy = ''): string {
  const messages = problems.map(({ message }) => (message.includes('\n') ? message : `${message}.`));
  return masked([messages.join('\n') + remedy, ...caveatLines(caveats), ...warnings].join('\n'));
}

/** Tests often share their caveats, so the same text is printed once. */
export function printCaveats(title: string, { caveats, warnings }: Review): void {
  const lines = [...caveatLines(caveats), ...warnings];
  if (lines.length > 0)
    printErrorOnce([withCaveatCount(`swarmlab: ${title}: passed`, caveats), ...lines].join('\n'));
}
