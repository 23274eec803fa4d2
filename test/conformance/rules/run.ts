// The `rules` suite of `npm run conformance`. Every entry in docs/rules/ must be cited by the code that
// implements it, by a test, or by a row of docs/reference/differences.md that states a limit. Every cited number must exist.

import type { Source } from '../../architecture/source.ts';
import { type Citation, citationsOf, readCiting } from './citations.ts';
import { type Page, readPage } from './pages.ts';

/** The maximum number of citations printed per entry. */
const shownPlaces = 3;

/** Checks the pages of these names against the files of the project. */
export function runRules(print: (line: string) => void, names: readonly string[]): boolean {
  const citing = readCiting().filter((source) => citationsOf(source).length > 0);
  const passed = names.map((name) => checkPage(print, readPage(name), citing));
  return passed.every((each) => each);
}

/** Prints the citations of each entry. Returns false if an entry is never cited or a cited number is unknown. */
export function checkPage(
  print: (line: string) => void,
  { name, entries }: Page,
  citing: readonly Source[],
): boolean {
  const places = new Map<string, Citation[]>(entries.map(({ id }) => [id, []]));
  const prefixes = new Set(entries.map(({ id }) => prefixOf(id)));
  const unknown: Citation[] = [];
  for (const citation of citing.flatMap(citationsOf)) {
    const known = places.get(citation.id);
    if (known !== undefined) known.push(citation);
    else if (prefixes.has(prefixOf(citation.id))) unknown.push(citation);
  }
  let missing = 0;
  for (const { id, text } of entries) {
    const citations = places.get(id) ?? [];
    if (citations.length === 0) missing += 1;
    print(`${id.padEnd(7)} ${citations.length === 0 ? `NOWHERE: ${text}` : placesOf(citations)}`);
  }
  for (const { id, path, line } of unknown) print(`${id.padEnd(7)} UNKNOWN: cited at ${path}:${line}`);
  print(`${name}: ${entries.length - missing} cited, ${missing} missing, ${unknown.length} unknown`);
  return missing === 0 && unknown.length === 0 && entries.length > 0;
}

function prefixOf(id: string): string {
  return id.replace(/\d+b?$/, '');
}

function placesOf(citations: readonly Citation[]): string {
  const shown = citations.slice(0, shownPlaces).map(({ path, line }) => `${path}:${line}`);
  const more = citations.length - shown.length;
  return shown.join(', ') + (more > 0 ? `, and ${more} more` : '');
}
