// The caveats that a brief shows. Its footer counts all of them.

import { caveatCount, caveatTexts } from '../sweep/caveat-text.ts';
import type { Caveat } from '../sweep/caveats.ts';
import { atMost, listRows, type Row } from './brief.ts';

const maxOfKind = 3;

/** Conditions are always shown. A result without a failure also says what it has left out. */
export function caveatRows(caveats: readonly Caveat[], hasFailed: boolean): readonly Row[] {
  const conditions = listRows('only if', caveatTexts(caveats, 'condition'));
  if (hasFailed) return conditions;
  const aboutProperties = caveats.filter(({ properties }) => properties !== undefined);
  return [
    ...conditions,
    ...listRows('assumed', atMost(maxOfKind, caveatTexts(aboutProperties, 'guess'))),
    ...listRows('not tested', atMost(maxOfKind, caveatTexts(caveats, 'not tested'))),
    ...listRows('not simulated', atMost(maxOfKind, caveatTexts(caveats, 'not simulated'))),
  ];
}

/**
 * @param tried a sentence without its full stop
 * @param more the flags that show more
 */
export function footerOf(tried: string, caveats: readonly Caveat[], more: string): readonly string[] {
  const sentences = [tried].concat(caveatCount(caveats) ?? []);
  return [`${sentences.join('. ')}.`, `More: ${more}`];
}
