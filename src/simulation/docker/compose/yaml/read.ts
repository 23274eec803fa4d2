// Reads YAML as the docker CLI does. Go's decoder matches no standard YAML schema, so scalars, tags, merge
// keys and duplicate keys are resolved here, on the nodes from the `yaml` package. Only a file's first
// document is read.

import { Alias, isMap, isScalar, isSeq, LineCounter, type Node, parseAllDocuments, type Scalar } from 'yaml';
import { decodeBase64 } from '../../../model/encoding/base64.ts';
import { quote } from '../../../model/encoding/quote.ts';
import { ParseFailure } from '../../../model/failure.ts';
import { CommandFailure } from '../../failure.ts';
import { isMapping, isSequence, type Mapping, type Value } from '../value.ts';
import { checkYaml } from './check.ts';
import { YamlSyntaxError } from './cursor.ts';
import { decodeYaml } from './encoding.ts';
import { resolveScalar } from './scalar.ts';

/**
 * Parses a compose file's text.
 * @throws CommandFailure with Go's message
 */
export function readYaml(text: string): Mapping {
  const source = withCommandFailure(() => decodeYaml(text)).replace(/\r\n?/g, '\n');
  const unprintable = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ud800-\udfff\ue000-\ufffd]/.exec(source);
  if (unprintable !== null) throw failure('control characters are not allowed');
  const lines = new LineCounter();
  const documents = parseAllDocuments(
    indentLooseLines(
      source,
      withCommandFailure(() => checkYaml(source)),
    ),
    {
      schema: 'failsafe',
      resolveKnownTags: false,
      uniqueKeys: false,
      prettyErrors: false,
      lineCounter: lines,
    },
  );
  const document = Array.isArray(documents) ? documents[0] : undefined;
  // checkYaml has accepted the text. Unlike the `yaml` package, Go allows content after the document and a
  // comment directly after a scalar.
  const error = document?.errors.find(
    ({ code, message }) => code !== 'UNEXPECTED_TOKEN' && !message.startsWith('Comments must be separated'),
  );
  if (error !== undefined) throw failure(error.message);
  const reader = new Reader(lines);
  const value = document?.contents === undefined ? null : reader.read(document.contents);
  if (reader.duplicateErrors.length > 0) {
    throw failure(`unmarshal errors:${reader.duplicateErrors.map((message) => `\n  ${message}`).join('')}`);
  }
  if (!isMapping(value)) throw new CommandFailure('top-level object must be a mapping');
  return value;
}

/** Converts a syntax error to a CommandFailure. */
function withCommandFailure<R>(read: () => R): R {
  try {
    return read();
  } catch (error) {
    if (error instanceof YamlSyntaxError) throw failure(error.message);
    throw error;
  }
}

/**
 * Go ignores indentation inside quotes and flow collections, but the `yaml` package does not. This indents
 * those lines deeper than any other.
 */
function indentLooseLines(source: string, loose: readonly number[]): string {
  const widest = source.split('\n').reduce((max, line) => Math.max(max, line.search(/[^ ]|$/)), 0);
  const starts = [0, ...loose];
  return starts.map((start, i) => source.slice(start, starts[i + 1])).join(' '.repeat(widest + 1));
}

function failure(problem: string): CommandFailure {
  return new CommandFailure(`yaml: ${problem}`);
}

/** Tags that set a scalar's type. With any other tag it stays a string. */
const scalarTags: ReadonlySet<string> = new Set([
  '!!bool',
  '!!int',
  '!!float',
  '!!null',
  '!!timestamp',
  '!!binary',
]);

/** The limit on duplicate-key errors per file. Go would report every pair. */
const maxDuplicateErrors = 1_000;

/**
 * The share of nodes that may come from aliases: 99% in an ordinary file, falling to 10% in a very large one.
 */
function maxAliasRatio(count: number): number {
  const [small, large] = [400_000, 4_000_000];
  return 0.99 - 0.89 * Math.min(1, Math.max(0, (count - small) / (large - small)));
}

/** Converts one document to values, tracking anchors and duplicate keys. */
class Reader {
  readonly duplicateErrors: string[] = [];
  private readonly lines: LineCounter;
  private readonly anchors = new Map<string, Node>();
  private readonly ancestors = new Set<Node>();
  /** The number of nodes read, and how many of them were reached through an alias. */
  private count = 1;
  private fromAliases = 0;
  private aliasDepth = 0;

  constructor(lines: LineCounter) {
    this.lines = lines;
  }

  read(node: unknown): Value {
    this.countNode();
    if (node instanceof Alias) {
      const target = this.anchors.get(node.source);
      if (target === undefined) throw failure(`unknown anchor '${node.source}' referenced`);
      if (this.ancestors.has(target)) throw failure(`anchor '${node.source}' value contains itself`);
      this.aliasDepth += 1;
      this.countNode();
      const value = this.readAnchored(target);
      this.aliasDepth -= 1;
      return value;
    }
    if (!isScalar(node) && !isMap(node) && !isSeq(node)) return null;
    if (node.anchor !== undefined) this.anchors.set(node.anchor, node);
    return this.readAnchored(node);
  }

  /** Guards against nested aliases that expand exponentially. */
  private countNode(): void {
    this.count += 1;
    if (this.aliasDepth > 0) this.fromAliases += 1;
    if (this.fromAliases <= 100 || this.count <= 1_000) return;
    if (this.fromAliases / this.count > maxAliasRatio(this.count)) {
      throw failure('document contains excessive aliasing');
    }
  }

  private readAnchored(node: Node): Value {
    this.ancestors.add(node);
    const value = this.readNode(node);
    this.ancestors.delete(node);
    return value;
  }

  private readNode(node: Node): Value {
    if (isScalar(node)) return this.readScalar(node);
    if (isSeq(node)) return node.items.map((item) => this.read(item));
    if (!isMap(node)) return null;
    const pairs = node.items.map(({ key, value }) => ({ key, value }));
    if (this.reportDuplicates(pairs.map(({ key }) => key))) return null;
    const entries: [Value, Value][] = [];
    const merged: Mapping[] = [];
    for (const { key, value } of pairs) {
      if (isMergeKey(key)) merged.push(...this.readMerged(value));
      else entries.push([this.read(key), this.read(value)]);
    }
    const stringEntries: [string, Value][] = [];
    for (const [key, value] of entries) {
      if (typeof key !== 'string') return { kind: 'odd mapping', entries };
      stringEntries.push([key, value]);
    }
    const mapping = new Map(stringEntries);
    for (const [key, value] of merged.flatMap((other) => [...other])) {
      if (!mapping.has(key)) mapping.set(key, value);
    }
    return mapping;
  }

  /** The mappings of a merge key (`<<`). If several have the same key, the first wins. */
  private readMerged(node: unknown): Mapping[] {
    const value = this.read(node);
    const mappings = isSequence(value) ? value : [value];
    return mappings.map((mapping) => {
      if (!isMapping(mapping)) throw failure('map merge requires map or sequence of maps as the value');
      return mapping;
    });
  }

  private readScalar(node: Scalar): Value {
    const text = typeof node.value === 'string' ? node.value : '';
    const quoted = node.type !== 'PLAIN';
    const tag = (node.tag ?? '').replace(/^tag:yaml\.org,2002:/, '!!');
    if (tag === '' || tag === '!') return quoted ? text : resolveScalar(text);
    if (!scalarTags.has(tag)) return text;
    if (tag === '!!binary') return decodeBinary(text);
    const value = resolveScalar(text);
    const found = tagOf(value);
    if (found === tag) return value;
    if (tag === '!!float' && found === '!!int') return { kind: 'float', value: Number(text) };
    throw failure(`cannot decode ${found} \`${text}\` as a ${tag}`);
  }

  /** Records an error for each duplicate key, and returns whether there were any. */
  private reportDuplicates(keys: readonly unknown[]): boolean {
    const byValue = new Map<unknown, Scalar[]>();
    for (const key of keys) {
      if (!isScalar(key)) continue;
      const same = byValue.get(key.value);
      if (same === undefined) byValue.set(key.value, [key]);
      else same.push(key);
    }
    if (byValue.size === keys.length) return false;
    const previousCount = this.duplicateErrors.length;
    for (const first of keys) {
      if (!isScalar(first)) continue;
      const same = byValue.get(first.value) ?? [];
      for (const other of same.slice(same.indexOf(first) + 1)) {
        if (this.duplicateErrors.length >= maxDuplicateErrors) return true;
        const name = quote(String(other.value));
        this.duplicateErrors.push(
          `line ${this.line(other)}: mapping key ${name} already defined at line ${this.line(first)}`,
        );
      }
    }
    return this.duplicateErrors.length > previousCount;
  }

  private line(node: Scalar): number {
    return this.lines.linePos(node.range?.[0] ?? 0).line;
  }
}

function isMergeKey(key: unknown): boolean {
  return isScalar(key) && key.type === 'PLAIN' && key.value === '<<' && key.tag === undefined;
}

function tagOf(value: Value): string {
  if (value === null) return '!!null';
  if (typeof value === 'string') return '!!str';
  if (typeof value === 'boolean') return '!!bool';
  if (isSequence(value)) return '!!seq';
  if (isMapping(value)) return '!!map';
  switch (value.kind) {
    case 'integer':
      return '!!int';
    case 'float':
      return '!!float';
    case 'instant':
      return '!!timestamp';
    case 'odd mapping':
      return '!!map';
  }
}

function decodeBinary(text: string): string {
  try {
    return decodeBase64(text.replace(/[\r\n]/g, ''));
  } catch (error) {
    if (error instanceof ParseFailure) throw failure('!!binary value contains invalid base64 data');
    throw error;
  }
}
