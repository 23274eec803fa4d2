// Edits a stack file by splicing its text, so that everything outside the changed values stays as it is.

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Pair,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { ScenarioFailure } from '../base/failure.ts';
import { type Change, type Patch, patchOf } from './change.ts';
import { blockLines, type Fragment, flowText, fragmentOf } from './yaml-fragment.ts';

/**
 * @param text a valid stack file
 * @throws ScenarioFailure if a change would also affect the aliases of an anchor
 */
export function applyChanges(text: string, changes: readonly Change[]): string {
  return changes.length === 0 ? text : new Editor(text).apply(patchOf(changes));
}

interface Splice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

class Editor {
  readonly #text: string;
  readonly #document: Document;
  readonly #newline: string;
  /** The file's indentation step, in spaces. */
  readonly #step: number;
  /** The anchors that an alias refers to. */
  readonly #aliased = new Set<string>();
  readonly #splices: Splice[] = [];

  constructor(text: string) {
    this.#text = text;
    this.#document = parseDocument(text, { uniqueKeys: false });
    this.#newline = text.includes('\r\n') ? '\r\n' : '\n';
    const services = this.#document.get('services');
    this.#step = (isMap(services) && !services.flow && this.#column(services.items[0]?.key)) || 2;
    visit(this.#document, { Alias: (_, { source }) => void this.#aliased.add(source) });
  }

  apply(patch: Patch): string {
    const { contents } = this.#document;
    if (!isMap(contents)) throw new ScenarioFailure('the file is not a mapping');
    this.#editMap(contents, patch);
    let edited = '';
    let position = 0;
    // The sort is stable: of two insertions at one place, the inner one was made first.
    for (const { start, end, text } of this.#splices.toSorted((a, b) => a.start - b.start)) {
      edited += this.#text.slice(position, start) + text;
      position = Math.max(position, end);
    }
    return edited + this.#text.slice(position);
  }

  #editMap(map: YAMLMap, patch: Patch): void {
    const added = new Map<string, Fragment>();
    for (const [key, child] of patch.keys) {
      const pair = ownPair(map, key);
      if (pair === undefined) added.set(key, this.#copy(this.#lookUp(map, key), child));
      else this.#editPair(pair, child, map.flow === true);
    }
    if (added.size === 0) return;
    if (map.flow) this.#appendFlow(map, flowText(added).slice(2, -2));
    else this.#insertLines(contentEnd(map), this.#column(map.items[0]?.key), added);
  }

  #editPair(pair: Pair, patch: Patch, inFlow: boolean): void {
    const { value } = pair;
    if (patch.value === undefined && isMap(value)) {
      if (this.#isShared(value)) this.#extendAnchored(pair, value, patch);
      else this.#editMap(value, patch);
      return;
    }
    this.#requireUnshared(value);
    if (patch.value === undefined && isSeq(value) && this.#editList(value, patch)) return;
    const fragment = this.#copy(value, patch);
    const afterColon = this.#text.indexOf(':', rangeOf(pair.key)[1]) + 1;
    const [start, end] = rangeOf(value);
    if (fragment instanceof Map && !inFlow) {
      if (end > start) this.#splice(afterColon, end, '');
      this.#insertLines(contentEnd(pair), this.#column(pair.key) + this.#step, fragment);
    } else if (end === start) this.#splice(afterColon, afterColon, ` ${flowText(fragment)}`);
    else {
      const valueEnd = this.#text.slice(0, contentEnd(value)).trimEnd().length;
      this.#splice(afterColon, valueEnd, ` ${flowText(fragment)}`);
    }
  }

  /** Turns `key: &anchor MAPPING` into a mapping that merges it, so that its aliases keep their value. */
  #extendAnchored(pair: Pair, map: YAMLMap, patch: Patch): void {
    const changed = new Map(
      [...patch.keys].map(([key, child]) => [key, this.#copy(this.#lookUp(map, key), child)]),
    );
    const anchor = this.#text.indexOf(`&${map.anchor}`, rangeOf(pair.key)[1]);
    if (map.flow) {
      this.#splice(anchor, anchor, '{ <<: ');
      this.#splice(contentEnd(map), contentEnd(map), `,${flowText(changed).slice(1)}`);
      return;
    }
    // The new level goes between the two existing ones, so that no line needs to be indented again.
    const outer = this.#column(pair.key);
    const column = Math.floor((outer + this.#column(map.items[0]?.key)) / 2);
    if (column === outer) throw sharedValue();
    const afterColon = this.#text.indexOf(':', rangeOf(pair.key)[1]) + 1;
    const start = this.#text.slice(afterColon, anchor).trim() === '' ? afterColon : anchor;
    this.#splice(start, anchor, `${this.#newline}${' '.repeat(column)}<<: `);
    this.#insertLines(contentEnd(map), column, changed);
  }

  /** @returns false if the list must be written again as a whole */
  #editList(list: YAMLSeq, { added, removed }: Patch): boolean {
    const gone = list.items.filter((item) => this.#isRemoved(item, removed));
    if (gone.length > 0 && (list.flow || gone.length === list.items.length + added.length)) return false;
    for (const item of gone) {
      const start = this.#text.lastIndexOf('\n', this.#text.lastIndexOf('-', rangeOf(item)[0] - 1));
      this.#splice(start - this.#newline.length + 1, this.#lineEnd(contentEnd(item)), '');
    }
    if (added.length === 0) return true;
    const items = added.map(fragmentOf);
    if (list.flow) this.#appendFlow(list, items.map(flowText).join(', '));
    else this.#insertLines(contentEnd(list), this.#column(list), items);
    return true;
  }

  #isRemoved(item: unknown, targets: readonly string[]): boolean {
    const mount = this.#resolve(item);
    const target = isMap(mount) ? this.#resolve(this.#lookUp(mount, 'target')) : mount;
    return targets.some((each) => `:${String(target)}:`.includes(`:${each}:`));
  }

  /** A value with the patch applied. Scalars keep their spelling, and unchanged aliases stay aliases. */
  #copy(node: unknown, patch?: Patch): Fragment {
    if (patch?.value !== undefined) return fragmentOf(patch.value);
    if (patch === undefined && isAlias(node)) return `*${node.source}`;
    const value = this.#resolve(node);
    if (isSeq(value) || (patch !== undefined && patch.keys.size === 0)) {
      const kept = isSeq(value)
        ? value.items.filter((item) => !this.#isRemoved(item, patch?.removed ?? []))
        : [];
      return [...kept.map((item) => this.#copy(item)), ...(patch?.added ?? []).map(fragmentOf)];
    }
    if (patch === undefined && !isMap(value)) return this.#scalarText(value);
    const entries = new Map<string, Fragment>();
    if (isAlias(node) && isMap(value)) entries.set('<<', `*${node.source}`);
    else if (isMap(value)) for (const pair of value.items) entries.set(keyOf(pair), this.#copy(pair.value));
    for (const [key, child] of patch?.keys ?? [])
      entries.set(key, this.#copy(this.#lookUp(value, key), child));
    return entries;
  }

  /** On one line, and valid both in a block and in a flow collection. */
  #scalarText(node: unknown): string {
    if (!isScalar(node)) return 'null';
    const source = this.#text.slice(...rangeOf(node));
    const needsQuotes = source.includes('\n') || (node.type === 'PLAIN' && /[,:?[\]{}]/.test(source));
    const tag = node.tag === undefined ? '' : `!<${node.tag}> `;
    return tag + (needsQuotes ? JSON.stringify(node.source) : source || 'null');
  }

  /** The value of a key, which may come from a merge key. */
  #lookUp(node: unknown, key: string): unknown {
    const map = this.#resolve(node);
    if (!isMap(map)) return undefined;
    const own = ownPair(map, key);
    if (own !== undefined) return own.value;
    const merged = ownPair(map, '<<')?.value;
    return (isSeq(merged) ? merged.items : [merged])
      .map((source) => this.#lookUp(source, key))
      .find((value) => value !== undefined);
  }

  #resolve(node: unknown): unknown {
    return isAlias(node) ? node.resolve(this.#document) : node;
  }

  #isShared({ anchor }: { readonly anchor?: string }): boolean {
    return anchor !== undefined && this.#aliased.has(anchor);
  }

  /** Only mappings can be extended without changing their aliases. */
  #requireUnshared(node: unknown): void {
    if (!isNode(node)) throw sharedValue();
    visit(node, {
      Value: (_, inner) => {
        if (this.#isShared(inner)) throw sharedValue();
      },
    });
  }

  #appendFlow(collection: YAMLMap | YAMLSeq, text: string): void {
    const last: unknown = collection.items.at(-1);
    const at = last === undefined ? rangeOf(collection)[0] + 1 : contentEnd(last);
    this.#splice(at, at, last === undefined ? text : `, ${text}`);
  }

  /** Inserts a block below the line on which the text before `offset` ends. */
  #insertLines(offset: number, column: number, fragment: Fragment): void {
    const at = this.#lineEnd(offset);
    const lines = blockLines(fragment, this.#step).map((line) => this.#newline + ' '.repeat(column) + line);
    this.#splice(at, at, lines.join(''));
  }

  #lineEnd(offset: number): number {
    const end = this.#text.indexOf('\n', offset - 1);
    return end < 0 ? this.#text.length : end - Number(this.#text[end - 1] === '\r');
  }

  /** The indentation of the line on which a node starts. */
  #column(node: unknown): number {
    const [start] = rangeOf(node);
    return this.#text
      .slice(this.#text.lastIndexOf('\n', start) + 1, start + 1)
      .replace(/^\ufeff/, '')
      .search(/\S/);
  }

  #splice(start: number, end: number, text: string): void {
    this.#splices.push({ start, end, text });
  }
}

function sharedValue(): ScenarioFailure {
  return new ScenarioFailure('the value cannot be changed without changing the aliases of its anchor');
}

function keyOf({ key }: Pair): string {
  return (isScalar(key) ? key.source : undefined) ?? String(key);
}

function ownPair(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find((pair) => keyOf(pair) === key);
}

function rangeOf(node: unknown): [start: number, end: number] {
  const [start = 0, end = 0] = (isNode(node) && node.range) || [];
  return [start, end];
}

/** The end of the last value in a node or a pair, before any comments that follow it. */
function contentEnd(node: unknown): number {
  if ((isMap(node) || isSeq(node)) && !node.flow) return contentEnd(node.items.at(-1));
  if (!isPair(node)) return rangeOf(node)[1];
  const [start, end] = rangeOf(node.value);
  if (end > start) return contentEnd(node.value);
  return rangeOf(node.key)[1] + Number(node.value !== null);
}
