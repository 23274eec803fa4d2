// Finds citations of rules and edge cases. Source files must cite them one by one. Tests, and rows of the
// page of differences that describe a simplification or omission, may also cite a range, `R-R119 to R-R123`,
// because they vouch for every rule in it.

import { readFileSync } from 'node:fs';
import { lineOf, readSources, type Source } from '../../architecture/source.ts';

/** One citation and its location. */
export interface Citation {
  /** For instance `R-R76`, or of edge cases `E-21` (managers), `S-E64b` (scheduler), `O-E21` (orchestration), `D-E21` (docker). */
  readonly id: string;
  readonly path: string;
  /** 1-based. */
  readonly line: number;
}

const differences = 'docs/reference/differences.md';
/** This suite and its test contain example citations, which do not count. */
const ownPath = 'test/conformance/rules';

/** A range may break across the lines of a comment. */
const range = /\b(R-[A-Z]|[SOD]-E|E-)(\d+)\s+(?:(?:\/\/|\*)\s*)?to\s+(?:(?:\/\/|\*)\s*)?\1(\d+)\b/g;
const single = /\b(?:(?:R-[A-Z]|[OD]-E|E-)\d+|S-E\d+b?)\b/g;

/** On the page of differences, only rows that describe a difference count. Faithful behaviour needs code or a test. */
const otherThanRow = /^(?!\|[^|]*\| (?:simplified|absent) \|).*$/gm;

/** All files that may cite. Paths are relative to the project's root, where this must run. */
export function readCiting(): Source[] {
  const tests = readSources('test').filter(({ path }) => !path.startsWith(ownPath));
  return [...readSources('src'), ...tests, { path: differences, text: readFileSync(differences, 'utf8') }];
}

/** What a file cites, in the order of its lines. */
export function citationsOf({ path, text: whole }: Source): Citation[] {
  const text = path === differences ? whole.replaceAll(otherThanRow, '') : whole;
  const found: { readonly id: string; readonly index: number }[] = [];
  const rest = text.replaceAll(
    range,
    (all: string, prefix: string, from: string, to: string, index: number) => {
      if (!path.startsWith('src/')) {
        for (let number = Number(from); number <= Number(to); number += 1) {
          found.push({ id: `${prefix}${number}`, index });
        }
      }
      return ' '.repeat(all.length);
    },
  );
  for (const { 0: id, index } of rest.matchAll(single)) found.push({ id, index });
  found.sort((a, b) => a.index - b.index);
  return found.map(({ id, index }) => ({ id, path, line: lineOf(text, index) }));
}
