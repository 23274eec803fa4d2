// Reads YAML documents, and changes them to a new value while keeping their comments, order, quotes and anchors.

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseAllDocuments,
  Scalar,
  type ScalarTag,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { compareJson, isArray, isObject, type Json, type JsonArray, type JsonObject } from '../jq/json.ts';
import { fromPlain } from './values.ts';

/** The source text of a scalar. Printing its value instead would turn the file mode `0440` into `440`. */
class Verbatim {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const verbatimTag: ScalarTag = {
  tag: '!verbatim',
  default: true,
  identify: (value) => value instanceof Verbatim,
  resolve: (text) => text,
  stringify: ({ value }) => (value instanceof Verbatim ? value.text : ''),
};

/** @throws the first syntax error */
export function parseYaml(text: string): readonly Document[] {
  const documents = parseAllDocuments(text, {
    merge: true,
    resolveKnownTags: false,
    customTags: [verbatimTag],
    logLevel: 'error',
  });
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error !== undefined) throw error;
  return documents;
}

export function valueOfDocument(document: Document): Json {
  return fromPlain(document.toJS({ mapAsMap: true }));
}

/** Changes a document in place to have `value`, and returns its text. The document cannot be edited again. */
export function editedText(document: Document, value: Json, indent: number): string {
  const first = firstKey(document);
  document.contents = new Editor(document).edit(document.contents, valueOfDocument(document), value);
  // The parser attaches a file's top comment to the first key. If that key goes or moves, keep the comment at the top.
  if (first?.commentBefore && first !== firstKey(document)) {
    document.commentBefore = [document.commentBefore, first.commentBefore].filter(Boolean).join('\n');
    first.commentBefore = null;
  }
  visit(document, {
    Scalar(_, scalar) {
      if (typeof scalar.value === 'number' && scalar.source !== undefined && scalar.tag === undefined)
        scalar.value = new Verbatim(scalar.source);
    },
  });
  return document.toString({ indent, lineWidth: 0, flowCollectionPadding: false });
}

function firstKey({ contents }: Document): Node | undefined {
  const key = isMap(contents) ? contents.items[0]?.key : undefined;
  return isNode(key) ? key : undefined;
}

/** Strings that a YAML 1.1 parser would read as a boolean or a number, such as `no`, `22:22` and `1_000`. */
const needsQuotes = /^(?:y|n|yes|no|on|off|[-+]?\d[\d_]*(?::[\d_]+)*)$/i;

function isEqual(a: Json | undefined, b: Json | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && compareJson(a, b) === 0);
}

/** Edits the nodes of a document. It visits them in text order, so that it sees each anchor before its aliases. */
class Editor {
  readonly #document: Document;
  /** The anchors that remain, with the values that they had before the edit. */
  readonly #anchors = new Map<string, Json>();

  constructor(document: Document) {
    this.#document = document;
  }

  /** Returns a node with `value`. Reuses `node`, whose current value is `old`, if possible. */
  edit(node: unknown, old: Json, value: Json): Node {
    if (!isNode(node)) return this.#create(value);
    if (isAlias(node))
      return this.#anchors.has(node.source) && isEqual(old, value) ? node : this.#replace(node, value);
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, old);
    if (isMap(node) && isObject(old) && isObject(value)) this.#editMap(node, old, value);
    else if (isSeq(node) && isArray(old) && isArray(value)) this.#editSequence(node, old, value);
    else if (!isEqual(old, value)) return this.#replace(node, value);
    return node;
  }

  #create(value: Json): Node {
    const node = this.#document.createNode(value, { aliasDuplicateObjects: false });
    visit(node, {
      Scalar(_, scalar) {
        if (typeof scalar.value === 'string' && needsQuotes.test(scalar.value))
          scalar.type = Scalar.QUOTE_DOUBLE;
      },
    });
    return node;
  }

  #replace(old: Node, value: Json): Node {
    const node = this.#create(value);
    const { comment, commentBefore, spaceBefore, anchor } = old;
    Object.assign(node, { comment, commentBefore, spaceBefore, anchor });
    const isQuoted = isScalar(old) && (old.type === Scalar.QUOTE_SINGLE || old.type === Scalar.QUOTE_DOUBLE);
    if (isQuoted && typeof value === 'string') Object.assign(node, { type: old.type });
    return node;
  }

  #editMap(map: YAMLMap, old: JsonObject, value: JsonObject): void {
    const merge = map.items.find(({ key }) => isMergeKey(key));
    const pairs = new Map(
      map.items.filter((pair) => pair !== merge).map((pair) => [this.#keyOf(pair), pair]),
    );
    const commonKeys = (a: JsonObject, b: JsonObject): Json => [...a.keys()].filter((key) => b.has(key));
    const isReordered = !isEqual(commonKeys(old, value), commonKeys(value, old));
    const merged = this.#merged(merge?.value);
    // A key inherited through `<<` can be overridden but not removed, so the merge stays only if all its keys do.
    const inherited =
      merged !== undefined && [...merged.keys()].every((key) => value.has(key)) ? merged : undefined;
    const items: Pair[] = [];
    for (const key of new Set([...(isReordered ? [] : pairs.keys()), ...value.keys()])) {
      const [pair, item] = [pairs.get(key), value.get(key)];
      if (item === undefined) continue;
      if (pair !== undefined) {
        pair.value = this.edit(pair.value, old.get(key) ?? null, item);
        items.push(pair);
      } else if (!isEqual(inherited?.get(key), item))
        items.push(this.#document.createPair(key, this.#create(item)));
    }
    if (merge !== undefined && inherited !== undefined) items.splice(map.items.indexOf(merge), 0, merge);
    setItems(map, items);
  }

  #keyOf({ key }: Pair): string {
    return String((isNode(key) ? key.toJS(this.#document) : key) ?? '');
  }

  /** The entries that a `<<` key merges in; undefined if an anchor that it names is gone. */
  #merged(source: unknown): JsonObject | undefined {
    const merged = new Map<string, Json>();
    for (const node of isSeq(source) ? source.items : [source]) {
      const value = isAlias(node) ? this.#anchors.get(node.source) : undefined;
      if (!isObject(value)) return undefined;
      for (const [key, item] of value) if (!merged.has(key)) merged.set(key, item);
    }
    return merged;
  }

  #editSequence(sequence: YAMLSeq, old: JsonArray, value: JsonArray): void {
    // An item that has only moved keeps its node, and so its comments. Any other is edited in its position.
    const unused = new Set(old.keys());
    const origins = value.map((item, i) => {
      const origin = [i, ...unused].find((at) => unused.has(at) && isEqual(old[at], item));
      if (origin !== undefined) unused.delete(origin);
      return origin;
    });
    const items = value.map((item, i) => {
      const origin = origins[i] ?? (unused.has(i) ? i : undefined);
      return origin === undefined
        ? this.#create(item)
        : this.edit(sequence.items[origin], old[origin] ?? null, item);
    });
    setItems(sequence, items);
  }
}

/** An empty collection has to be written as `{}` or `[]`. With items, it becomes a block. */
function setItems<Item>(collection: { items: Item[]; flow?: boolean }, items: Item[]): void {
  if (collection.items.length === 0 || items.length === 0) collection.flow = items.length === 0;
  collection.items = items;
}

function isMergeKey(key: unknown): boolean {
  return isScalar(key) && typeof key.value === 'symbol';
}
