// Formats caveats (caveats.ts) in the same way for every report.

import { groupsOf } from '../../lab/base/groups.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { guessesTitle } from '../project/guess-lines.ts';
import type { Caveat } from './caveats.ts';
import { openCaveats } from './review.ts';

export const caveatHeadings: Readonly<Record<Caveat['kind'], string>> = {
  condition: 'This result holds only if',
  guess: guessesTitle,
  'not simulated': 'Not simulated',
  'not tested': 'Not covered',
};

/** Nearly every test of requests has the first of these caveats, and nearly every test of a project the others. */
const usualIds = ['ideal-load-balancer', 'swarm-size', 'startup-time'];

/** The caveats that are listed and counted without `--verbose`. The usual ones would distract from them. */
export function notableCaveats(caveats: readonly Caveat[] = []): readonly Caveat[] {
  return caveats.filter(({ id, accepted }) => accepted !== undefined || !usualIds.includes(id));
}

const maxSubjects = 12;

/** A line for each caveat of this kind that is not accepted. Caveats that differ only in subject share a line. */
export function caveatTexts(caveats: readonly Caveat[] | undefined, kind: string): readonly string[] {
  // A caveat that fails the test is printed as the reason of that verdict.
  const own = openCaveats(caveats).filter((each) => each.kind === kind && !each.fails);
  const groups = groupsOf(own, (each) => [each.id, withoutSubject(each), each.remedy]);
  return groups.map(([{ subject: first, text, remedy }, ...alike]) => {
    const others = [...new Set(alike.flatMap(({ subject }) => (subject === first ? [] : (subject ?? []))))];
    const likewise = others.length === 0 ? '' : ` (likewise ${listOf(others, maxSubjects)})`;
    return `${text}${likewise}${remedy === undefined ? '' : `; ${remedy}`}`;
  });
}

/** The text of a caveat without its subject. It is equal for the same caveat about different machines or services. */
export function withoutSubject({ subject = '', text }: Caveat): string {
  return subject.split(',').reduce((rest, name) => rest.replaceAll(name, ''), text);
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
