// `caught-by.json`: for each mutant of a catalogue, the test file that caught it last.

import { readFileSync, writeFileSync } from 'node:fs';
import type { Result } from './report.ts';

/** Test files by mutant ID. */
export type CaughtBy = ReadonlyMap<string, string>;

const file = new URL('caught-by.json', import.meta.url);

export function readCaughtBy(): CaughtBy {
  return new Map(Object.entries<string>(JSON.parse(readFileSync(file, 'utf8'))));
}

export function writeCaughtBy(caughtBy: CaughtBy): void {
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(caughtBy), undefined, 2)}\n`);
}

/** A mutant that survived the tests loses its entry. */
export function withCatches(known: CaughtBy, results: readonly Result[]): CaughtBy {
  const caughtBy = new Map(known);
  for (const { mutant, tests } of results) {
    if (tests?.finding === undefined) caughtBy.delete(mutant.id);
    else caughtBy.set(mutant.id, tests.finding.file);
  }
  return caughtBy;
}
