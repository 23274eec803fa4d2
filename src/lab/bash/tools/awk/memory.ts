// The values and variables of a running awk program, and the current record with its fields.

import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { formatOne } from '../../../../simulation/text/format.ts';
import type { Matcher } from '../../../../simulation/text/matcher/matcher.ts';
import { compileRegex, posixSource } from '../../../../simulation/text/regex.ts';
import { checkItems, compare } from '../../../../simulation/text/text.ts';
import { checkSize } from '../../memory.ts';
import { sizeOfText } from '../../variables.ts';

/** Input that looks like a number. It is compared as one, and printed as it was read. */
interface NumericString {
  readonly text: string;
  readonly number: number;
}

export type Value = string | number | NumericString;
export type AwkArray = Map<string, Value>;

export const unset: Value = { text: '', number: 0 };

export interface Variable {
  value: Value;
  array?: AwkArray;
  /** The caller's variable, if this is a parameter: arrays are passed by reference. */
  readonly origin?: Variable;
}

const numberPrefix = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*/;

export function fromInput(text: string): Value {
  return numberPrefix.exec(text)?.[0] === text ? { text, number: Number(text) } : text;
}

export function toNumber(value: Value): number {
  if (typeof value === 'string') return Number(numberPrefix.exec(value)?.[0] ?? 0);
  return typeof value === 'number' ? value : value.number;
}

export function isTrue(value: Value): boolean {
  return typeof value === 'string' ? value !== '' : toNumber(value) !== 0;
}

const measureEvery = 32 * 2 ** 20;

function sizeOfElement(key: string, value: Value): number {
  return (
    sizeOfText(key) +
    (typeof value === 'number' ? 0 : (typeof value === 'string' ? value : value.text).length)
  );
}

const defaults = {
  FS: ' ',
  OFS: ' ',
  RS: '\n',
  ORS: '\n',
  SUBSEP: '\x1c',
  CONVFMT: '%.6g',
  OFMT: '%.6g',
  NR: 0,
  FNR: 0,
  RSTART: 0,
  RLENGTH: -1,
};

export class Memory {
  /** The parameters of the function that runs. */
  locals: ReadonlyMap<string, Variable> = new Map();
  readonly #globals = new Map<string, Variable>(
    Object.entries(defaults).map(([name, value]) => [name, { value }]),
  );
  readonly #regexes = new Map<string, Matcher>();
  /** Since the arrays were last measured. */
  #stored = 0;
  /** The record, then its fields. */
  #fields: Value[] = [''];

  variable(name: string): Variable {
    const known = this.locals.get(name) ?? this.#globals.get(name);
    if (known !== undefined) return known;
    const created = { value: unset };
    this.#globals.set(name, created);
    return created;
  }

  get(name: string): Value {
    if (name === 'NF') return this.#fields.length - 1;
    const { value, array } = this.variable(name);
    if (array !== undefined) throw new ToolFailure(`attempt to use array \`${name}' in a scalar context`);
    return value;
  }

  set(name: string, value: Value): void {
    if (name === 'NF') this.#rebuild(toNumber(value));
    else this.variable(name).value = value;
  }

  array(name: string): AwkArray {
    const arrayOf = (variable: Variable): AwkArray => {
      if (variable.value !== unset) throw new ToolFailure(`attempt to use scalar \`${name}' as an array`);
      variable.array ??= variable.origin === undefined ? new Map() : arrayOf(variable.origin);
      return variable.array;
    };
    return arrayOf(this.variable(name));
  }

  /** Sets an element. All arrays are measured now and then. @throws LimitExceeded */
  store(array: AwkArray, key: string, value: Value): void {
    array.set(key, value);
    this.#stored += sizeOfElement(key, value);
    if (this.#stored < measureEvery) return;
    this.#stored = 0;
    const variables = [...this.#globals.values(), ...this.locals.values()];
    let size = 0;
    for (const each of new Set([array, ...variables.map((variable) => variable.array)]))
      for (const element of each ?? []) size += sizeOfElement(...element);
    checkSize(size);
  }

  /** @param format the variable that formats numbers with a fraction */
  text(value: Value, format: 'CONVFMT' | 'OFMT' = 'CONVFMT'): string {
    if (typeof value !== 'number') return typeof value === 'string' ? value : value.text;
    return Number.isInteger(value) ? String(BigInt(value)) : formatOne(this.setting(format), value);
  }

  /** The text of a variable such as `FS`. */
  setting(name: string): string {
    return this.text(this.get(name));
  }

  compare(a: Value, b: Value): number {
    if (typeof a !== 'string' && typeof b !== 'string') return compare(toNumber(a), toNumber(b));
    const fold = (text: string): string => (this.#ignoresCase ? text.toLowerCase() : text);
    return compare(fold(this.text(a)), fold(this.text(b)));
  }

  get #ignoresCase(): boolean {
    return isTrue(this.get('IGNORECASE'));
  }

  regex(pattern: string): Matcher {
    const flags = this.#ignoresCase ? 'si' : 's';
    const key = `${flags}/${pattern}`;
    const regex =
      this.#regexes.get(key) ?? compileRegex(posixSource(pattern, { extended: true, tool: 'awk' }), flags);
    this.#regexes.set(key, regex);
    return regex;
  }

  field(index: number): Value {
    if (index < 0) throw new ToolFailure(`attempt to access field ${index}`);
    return this.#fields[index] ?? '';
  }

  setField(index: number, value: Value): void {
    if (index < 0) throw new ToolFailure(`attempt to access field ${index}`);
    if (index > 0) {
      this.#fields[index] = value;
      this.#rebuild(this.#fields.length - 1);
      return;
    }
    const record = this.text(value);
    // In paragraph mode a newline always separates fields.
    const lines = this.setting('RS') === '' ? record.split('\n') : [record];
    this.#fields = [record, ...lines.flatMap((line) => this.split(line, this.setting('FS')))].map(fromInput);
  }

  split(text: string, separator: string | Matcher): readonly string[] {
    if (text === '') return [];
    if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
    if (separator === '') return [...text];
    if (typeof separator === 'string' && separator.length === 1) return text.split(separator);
    const parts: string[] = [];
    let start = 0;
    for (const match of (typeof separator === 'string' ? this.regex(separator) : separator).findAll(text)) {
      if (match[0] === '') continue;
      parts.push(text.slice(start, match.index));
      start = match.index + match[0].length;
    }
    return [...parts, text.slice(start)];
  }

  #rebuild(count: number): void {
    checkItems(count, 'fields');
    const fields = Array.from({ length: count }, (_, i) => this.field(i + 1));
    this.#fields = [fromInput(fields.map((field) => this.text(field)).join(this.setting('OFS'))), ...fields];
  }
}
