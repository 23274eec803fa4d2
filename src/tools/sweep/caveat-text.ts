// The caveats of a verdict, as every report words them.

import { count } from '../../lab/base/wording.ts';
import { guessesTitle } from '../project/guess-lines.ts';
import type { Caveat } from './caveats.ts';
import { openCaveats } from './review.ts';

export const caveatHeadings: Readonly<Record<Caveat['kind'], string>> = {
  condition: 'This result holds only if',
  guess: guessesTitle,
  'not simulated': 'Not simulated',
  'not tested': 'Not tested',
};

/** A line for each caveat of this kind that is not accepted. */
export function caveatTexts(caveats: readonly Caveat[] | undefined, kind: string): readonly string[] {
  return openCaveats(caveats)
    .filter((each) => each.kind === kind)
    .map(({ text, remedy }) => (remedy === undefined ? text : `${text}; ${remedy}`));
}

/** Such as `2 caveats, and 1 accepted`; undefined without any. */
export function caveatCount(caveats: readonly Caveat[] = []): string | undefined {
  const { length: open } = openCaveats(caveats);
  const accepted = caveats.length - open;
  if (open === 0) return accepted === 0 ? undefined : count(accepted, 'accepted caveat');
  return `${count(open, 'caveat')}${accepted === 0 ? '' : `, and ${accepted} accepted`}`;
}

/** A headline with the count of its caveats. */
export function withCaveatCount(headline: string, caveats: readonly Caveat[] | undefined): string {
  return [headline].concat(caveatCount(caveats) ?? []).join('; ');
}
