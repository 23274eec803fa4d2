// Formats caveats for failed and passed tests.

import { idleFaultId } from '../../lab/operations/idle-faults.ts';
import { maskedOutput } from '../../tools/io/hiding/masks.ts';
import { printErrorOnce } from '../../tools/io/output.ts';
import { caveatLines } from '../../tools/report/caveats.ts';
import { caveatCount, notableCaveats, withoutSubject } from '../../tools/sweep/caveat-text.ts';
import type { Caveat } from '../../tools/sweep/caveats.ts';
import { openCaveats, type Review } from '../../tools/sweep/review.ts';

/** @param remedy text to append to the problem messages */
export function problemsText({ problems, caveats, warnings }: Review, remedy = ''): string {
  const messages = problems.map(({ message }) => (message.includes('\n') ? message : `${message}.`));
  return maskedOutput(() => [messages.join('\n') + remedy, ...caveatLines(caveats), ...warnings].join('\n'));
}

/**
 * Tests often share their caveats, so the same text is printed once. The heading has no verdict, because the
 * user's test can still fail afterwards.
 */
export function printCaveats(title: string, review: Review): void {
  const caveats = notableCaveats(review.caveats);
  const lines = [...caveatLines(caveats), ...review.warnings];
  if (lines.length > 0)
    printErrorOnce([`swarmlab: ${title}: ${caveatCount(caveats) ?? 'a warning'}`, ...lines].join('\n'));
}

const printedCaveats = new Set<string>();

/** Prints only the caveats not yet printed. In a loop over many labs, they differ only in times and machines. */
export function printNewCaveats(title: string, review: Review): void {
  const keyOf = (caveat: Caveat): string => {
    const { id, subject, properties, remedy, text } = caveat;
    return JSON.stringify([
      id,
      id === idleFaultId ? withoutSubject(caveat) : subject,
      properties,
      remedy ?? text,
    ]);
  };
  const caveats = review.caveats.filter((caveat) => !printedCaveats.has(keyOf(caveat)));
  for (const caveat of openCaveats(caveats)) printedCaveats.add(keyOf(caveat));
  printCaveats(title, { ...review, caveats });
}
