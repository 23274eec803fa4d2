// Finds the file and line of a path of keys, such as `services.web.image`. Follows YAML aliases and merge keys.

import { type Document, isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import type { Source } from './written.ts';

export interface Place {
  /** The path of the stack file, if it has one. */
  readonly file?: string;
  /** Starts at 1. Absent without a stack file. */
  readonly line?: number;
}

/** Keys from the top of a file. In a list, a number is an index, and text selects the item that contains it. */
export type KeyPath = readonly (string | number)[];

export interface Location {
  /** The place of the deepest key of the path that exists in the file. */
  readonly place: Place;
  /** Whether the file has all keys of the path. */
  readonly isExact: boolean;
  /** Where the value of that key is defined. Paths that lead to the same YAML anchor have the same `id`. */
  readonly origin: { readonly id: string; readonly place: Place };
}

/**
 * @returns a function that locates a path in the file that has the most of its keys. If several files have all keys, it
 * picks the last file, which overrides the others. In any other tie, it picks the first file.
 */
export function locator(sources: readonly Source[]): (path: KeyPath) => Location | undefined {
  const finders = sources.map(finderOf);
  return (path) => {
    const found = finders.map((find) => find(path));
    const most = Math.max(...found.map(({ depth }) => depth));
    const deepest = found.filter(({ depth }) => depth === most);
    return deepest.at(most === path.length ? -1 : 0);
  };
}

/** `FILE:LINE`, as compilers print a place. */
export function placeText({ file, line }: Place): string {
  if (file === undefined) return line === undefined ? '' : `line ${line}`;
  return line === undefined ? file : `${file}:${line}`;
}

interface Entry {
  /** The key in a mapping, or the item in a list. */
  readonly start: unknown;
  readonly value: unknown;
}

function finderOf(
  { path: file, text }: Source,
  index: number,
): (path: KeyPath) => Location & { readonly depth: number } {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, uniqueKeys: false });
  const offsetOf = (node: unknown): number => (isNode(node) ? node.range?.[0] : undefined) ?? 0;
  const placeOf = (node: unknown): Place => ({
    ...(file !== undefined && { file }),
    line: Math.max(1, lineCounter.linePos(offsetOf(node)).line),
  });
  return (path) => {
    let entry: Entry = { start: document.contents, value: document.contents };
    let depth = 0;
    for (const key of path) {
      const child = childOf(document, entry.value, key);
      if (child === undefined) break;
      entry = child;
      depth += 1;
    }
    const root = definitionOf(document, entry.value) ?? entry.start;
    const origin = { id: `${file}:${index}:${offsetOf(root)}`, place: placeOf(root) };
    return { place: placeOf(entry.start), isExact: depth === path.length, origin, depth };
  };
}

function entryOf(map: unknown, name: string): Entry | undefined {
  const pair = isMap(map) ? map.items.find(({ key }) => isScalar(key) && key.source === name) : undefined;
  return pair && { start: pair.key, value: pair.value };
}

function mergedInto(map: unknown): readonly unknown[] {
  const merged = entryOf(map, '<<')?.value;
  if (merged === undefined) return [];
  return isSeq(merged) ? merged.items : [merged];
}

/** The anchor that a value repeats or extends, or else the value itself. */
function definitionOf(document: Document, value: unknown): unknown {
  const node = isAlias(value) ? value.resolve(document) : value;
  const [base] = mergedInto(node);
  return base === undefined ? node : definitionOf(document, base);
}

function childOf(document: Document, parent: unknown, key: string | number): Entry | undefined {
  const node = isAlias(parent) ? parent.resolve(document) : parent;
  if (isSeq(node)) {
    const item = typeof key === 'number' ? node.items[key] : itemWith(document, node.items, key);
    return item === undefined ? undefined : { start: item, value: item };
  }
  return (
    entryOf(node, String(key)) ??
    mergedInto(node)
      .map((source) => childOf(document, source, key))
      .find((entry) => entry !== undefined)
  );
}

/** Finds a list item: the mount whose target is `key`, or else the item that is `key` or starts with `key=`. */
function itemWith(document: Document, items: readonly unknown[], key: string): unknown {
  const textOf = (item: unknown): string => {
    const node = isAlias(item) ? item.resolve(document) : item;
    return isMap(node) ? `:${String(childOf(document, node, 'target')?.value)}` : String(node);
  };
  return (
    items.find((item) => `${textOf(item)}:`.replace(/\/:/g, ':').includes(`:${key.replace(/\/$/, '')}:`)) ??
    items.find((item) => `${textOf(item)}=`.startsWith(`${key}=`))
  );
}
