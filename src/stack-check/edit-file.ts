// Changes of a stack file. What the file says otherwise stays as somebody wrote it, comments and anchors too.

import { type Document, isAlias, isMap, isNode, isSeq, parseDocument, type YAMLMap } from 'yaml';
import { assert } from '../sim/assert.ts';

/** What a mend writes into a file. */
export type Content = string | number | boolean | readonly Content[] | { readonly [key: string]: Content };

export interface Change {
  /** The keys that lead to the place, from the top of the file: `services`, `db`, `deploy`, `replicas`. */
  readonly at: readonly string[];
  /** What stands there from now on; absent: nothing. */
  readonly value?: Content;
  /** The value is added to the list that may be there already. */
  readonly adds?: true;
}

/** @param text a file that docker reads */
export function changed(text: string, changes: readonly Change[]): string {
  const document = parseDocument(text);
  for (const change of changes) make(document, change);
  return document.toString({ lineWidth: 0 });
}

function make(document: Document, { at, value, adds }: Change): void {
  const last = at.at(-1);
  assert(last !== undefined, 'a change has a place');
  let map = document.contents;
  for (const key of at.slice(0, -1)) {
    assert(isMap(map), 'what docker reads has a mapping there');
    map = partOf(document, map, key);
  }
  assert(isMap(map), 'what docker reads has a mapping there');
  if (value === undefined) {
    hideMerged(document, map, last);
    map.delete(last);
    return;
  }
  const there = adds ? ownItem(document, map, last) : undefined;
  if (isSeq(there)) there.add(document.createNode(value, { flow: true }));
  else map.set(last, document.createNode(adds ? [value] : value, { flow: adds ?? false }));
}

/** The mapping at a key, made if it is not there. */
function partOf(document: Document, map: YAMLMap, key: string): YAMLMap {
  const item = ownItem(document, map, key);
  if (isMap(item)) return item;
  const made = document.createNode({});
  map.set(key, made);
  return made;
}

/** What is at a key, as a copy of its own where the file has it from an anchor: others may use that as well. */
function ownItem(document: Document, map: YAMLMap, key: string): unknown {
  const own = map.get(key, true);
  const item =
    own ??
    mergedMaps(document, map)
      .find((merged) => merged.has(key))
      ?.get(key, true);
  const meant = isAlias(item) ? item.resolve(document) : item;
  if (!isNode(meant) || (own !== undefined && meant === item)) return meant;
  const copy = meant.clone();
  // An anchor has one place.
  if (isMap(copy) || isSeq(copy)) delete copy.anchor;
  map.set(key, copy);
  return copy;
}

/** The mappings that `<<` brings in, those that count more first. */
function mergedMaps(document: Document, map: YAMLMap): readonly YAMLMap[] {
  const merged = map.get('<<', true);
  const sources = isSeq(merged) ? merged.items : [merged];
  return sources
    .map((source) => (isAlias(source) ? source.resolve(document) : source))
    .filter((source) => isMap(source));
}

/** A key that `<<` brings in can only be left out if all the others are written down. */
function hideMerged(document: Document, map: YAMLMap, key: string): void {
  const merged = mergedMaps(document, map);
  if (!merged.some((source) => source.has(key))) return;
  for (const source of merged)
    for (const { key: other } of source.items) ownItem(document, map, String(other));
  map.delete('<<');
}
