// Renders the caveats of a report: what a result assumes, or leaves untested. A short report shows the most important
// of the notable caveats, and counts them. A full report lists all caveats.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeOfFailure, type RunFailure } from '../diagnosis/diagnose.ts';
import { caveatCount, caveatHeadings, caveatTexts, notableCaveats } from '../sweep/caveat-text.ts';
import type { Caveat } from '../sweep/caveats.ts';
import { atMost, listed, listRows, type Row, type Section } from './report.ts';
import { sectionLines } from './text.ts';

const maxOfKind = 3;

/**
 * Returns the conditions of a result. For a result without a failure, it adds what was assumed or left out.
 */
export function caveatRows(all: readonly Caveat[], hasFailed: boolean): readonly Row[] {
  const caveats = notableCaveats(all);
  const conditions = listRows('only if', caveatTexts(caveats, 'condition'));
  if (hasFailed) return conditions;
  const aboutProperties = caveats.filter(({ properties }) => properties !== undefined);
  return [
    ...conditions,
    ...listRows('assumed', atMost(maxOfKind, caveatTexts(aboutProperties, 'guess'))),
    ...listRows('not covered', atMost(maxOfKind, caveatTexts(caveats, 'not tested'))),
    ...listRows('not simulated', atMost(maxOfKind, caveatTexts(caveats, 'not simulated'))),
  ];
}

/** Rows for the assumptions about programs on which these failures depend. */
export function guessRows(caveats: readonly Caveat[], failures: readonly RunFailure[]): readonly Row[] {
  const ids = failures.map((found) => guessBehind(causeOfFailure(found)));
  return listRows(
    'assumed',
    caveatTexts(
      caveats.filter(({ id }) => ids.includes(id)),
      'guess',
    ),
  );
}

function guessBehind(cause: Cause | undefined): string | undefined {
  const loss = cause && 'loss' in cause ? cause.loss : undefined;
  if (loss?.kind === 'exit' && loss.code === 0) return 'job-succeeds';
  return loss?.kind === 'out of memory' ? 'heap-in-use' : undefined;
}

/**
 * @param tried what was tried, as a sentence without its full stop. Undefined if the headline says enough
 * @param more the flags that show more
 */
export function footerOf(
  tried: string | undefined,
  caveats: readonly Caveat[],
  more: string,
): readonly string[] {
  const ending = [caveatCount(notableCaveats(caveats)) ?? [], `More: ${more}`].flat().join('. ');
  return tried === undefined ? [ending] : [`${tried}.`, ending];
}

export function caveatSections(caveats: readonly Caveat[] | undefined): readonly Section[] {
  return Object.entries(caveatHeadings).map(([kind, heading]) => listed(heading, caveatTexts(caveats, kind)));
}

/** Lists all caveats as text, for a command or test that prints no report. */
export function caveatLines(caveats: readonly Caveat[]): readonly string[] {
  return caveatSections(caveats).flatMap((section) => sectionLines(section));
}
