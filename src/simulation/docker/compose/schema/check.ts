// Checks a value against a schema rule and collects every violation. Their order and the score of each
// `oneOf` alternative matter, because validate.ts uses them to pick the one that docker reports.

import { parseDuration } from '../../../model/duration.ts';
import { attempt, ParseFailure } from '../../../model/failure.ts';
import { parsePorts } from '../ports.ts';
import {
  isMapping,
  isSequence,
  type Mapping,
  numberOf,
  type Sequence,
  sortedEntries,
  type Value,
} from '../value.ts';
import type { Format, Rule, TypeName } from './rule.ts';

export interface SchemaViolation {
  readonly kind: 'type' | 'one of' | 'other';
  readonly path: readonly string[];
  /** The allowed types. */
  readonly expected?: readonly TypeName[];
  readonly text: string;
}

/** The violations, and a score for how closely the value matches. */
interface CheckResult {
  readonly violations: SchemaViolation[];
  score: number;
}

/** @param minor the minor version of the compose format; rules for other versions are ignored */
export function check(rule: Rule, value: Value, minor: number): readonly SchemaViolation[] {
  return checkSeparately(rule, value, [], minor).violations;
}

function checkSeparately(rule: Rule, value: Value, path: readonly string[], minor: number): CheckResult {
  const result: CheckResult = { violations: [], score: 0 };
  checkInto(result, rule, value, path, minor);
  return result;
}

function addViolation(result: CheckResult, violation: SchemaViolation): void {
  result.violations.push(violation);
  result.score -= 2;
}

function merge(result: CheckResult, other: CheckResult): void {
  result.violations.push(...other.violations);
  result.score += other.score;
}

function checkInto(
  result: CheckResult,
  rule: Rule,
  value: Value,
  path: readonly string[],
  minor: number,
): void {
  const type = typeOf(value);
  const { types } = rule;
  if (types !== undefined && !types.includes(type) && !(type === 'integer' && types.includes('number'))) {
    const text = `Invalid type. Expected: ${listTypes(types)}, given: ${type}`;
    addViolation(result, { kind: 'type', path, expected: types, text });
    return;
  }
  if (rule.oneOf !== undefined) checkAlternatives(result, rule.oneOf, value, path, minor);
  if (isSequence(value)) checkSequence(result, rule, value, path, minor);
  if (isMapping(value)) checkMapping(result, rule, value, path, minor);
  if (typeof value !== 'boolean' && value !== null) checkScalar(result, rule, value, path);
  // Each validation step adds to the score, and the number of steps depends only on the type.
  result.score += stepScores[type];
  if (isMapping(value)) {
    for (const [key, inner] of rule.keys ?? []) {
      const item = value.get(key);
      if (item === undefined || isExcluded(minor, inner)) continue;
      checkInto(result, inner, item, [...path, key], minor);
    }
  }
}

const stepScores: Readonly<Record<TypeName, number>> = {
  array: 4,
  boolean: 3,
  integer: 5,
  null: 3,
  number: 5,
  object: 4,
  string: 4,
};

/** Whether a rule does not apply to a format version. */
function isExcluded(minor: number, { since = 0, until = Number.POSITIVE_INFINITY }: Rule): boolean {
  return minor < since || minor >= until;
}

function checkAlternatives(
  result: CheckResult,
  rules: readonly Rule[],
  value: Value,
  path: readonly string[],
  minor: number,
): void {
  let matched = 0;
  let best: CheckResult | undefined;
  for (const rule of rules) {
    if (isExcluded(minor, rule)) continue;
    const candidate = checkSeparately(rule, value, path, minor);
    if (candidate.violations.length === 0) matched++;
    else if (matched === 0 && (best === undefined || candidate.score > best.score)) best = candidate;
  }
  if (matched === 1) return;
  addViolation(result, { kind: 'one of', path, text: 'Must validate one and only one schema (oneOf)' });
  if (matched === 0 && best !== undefined) merge(result, best);
}

function checkSequence(
  result: CheckResult,
  rule: Rule,
  sequence: Sequence,
  path: readonly string[],
  minor: number,
): void {
  const { items } = rule;
  if (items !== undefined) {
    for (const [index, item] of sequence.entries()) {
      merge(result, checkSeparately(items, item, [...path, String(index)], minor));
    }
  }
  if (!rule.unique) return;
  const seen = new Map<string, number>();
  for (const [index, item] of sequence.entries()) {
    const key = canonicalJson(item);
    const first = seen.get(key);
    if (first === undefined) seen.set(key, index);
    else addViolation(result, { kind: 'other', path, text: `array items[${first},${index}] must be unique` });
  }
}

function checkMapping(
  result: CheckResult,
  rule: Rule,
  mapping: Mapping,
  path: readonly string[],
  minor: number,
): void {
  for (const key of rule.required ?? []) {
    if (!mapping.has(key)) addViolation(result, { kind: 'other', path, text: `${key} is required` });
  }
  const patterns = (rule.patterns ?? []).filter(([, inner]) => !isExcluded(minor, inner));
  for (const [key, value] of sortedEntries(mapping)) {
    const matching = patterns.filter(([pattern]) => pattern.test(key));
    for (const [, inner] of matching) merge(result, checkSeparately(inner, value, [...path, key], minor));
    if (matching.length > 0) {
      result.score++;
      continue;
    }
    const known = rule.keys?.get(key);
    if (!rule.closed || (known !== undefined && !isExcluded(minor, known))) continue;
    addViolation(result, { kind: 'other', path, text: `Additional property ${key} is not allowed` });
  }
}

function checkScalar(result: CheckResult, rule: Rule, value: Value, path: readonly string[]): void {
  const number = numberOf(value);
  if (rule.minimum !== undefined && number !== undefined && number < rule.minimum) {
    addViolation(result, { kind: 'other', path, text: `Must be greater than or equal to ${rule.minimum}` });
  }
  const text = number === undefined ? value : numerator(number);
  if (rule.allowedValues !== undefined && (typeof text !== 'string' || !rule.allowedValues.includes(text))) {
    const words = rule.allowedValues.map((word) => `"${word}"`).join(', ');
    addViolation(result, {
      kind: 'other',
      path,
      text: `${path.join('.')} must be one of the following: ${words}`,
    });
  }
  if (rule.format !== undefined && !formats[rule.format](text)) {
    addViolation(result, { kind: 'other', path, text: `Does not match format '${rule.format}'` });
  }
}

const formats: Readonly<Record<Format, (value: Value) => boolean>> = {
  duration: (value) => parses(value, parseDuration),
  ports: (value) => parses(value, parsePorts),
};

/** As in docker, a fractional port is validated by its numerator in lowest terms. */
function numerator(value: number): string {
  let whole = value;
  while (!Number.isInteger(whole)) whole *= 2;
  return String(whole);
}

function parses(value: Value, read: (text: string) => unknown): boolean {
  if (typeof value !== 'string') return false;
  return attempt(ParseFailure, () => read(value)) !== undefined;
}

function typeOf(value: Value): TypeName {
  if (value === null) return 'null';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'boolean';
  if (isSequence(value)) return 'array';
  if (isMapping(value)) return 'object';
  switch (value.kind) {
    case 'integer':
      return 'integer';
    case 'float':
      return Number.isInteger(value.value) ? 'integer' : 'number';
    case 'instant':
      return 'string';
    case 'odd mapping':
      return 'object';
  }
}

function listTypes(types: readonly TypeName[]): string {
  return types.length === 1 ? (types[0] ?? '') : `[${types.join(',')}]`;
}

/** Canonical JSON with sorted keys, for comparing values. */
function canonicalJson(value: Value): string {
  if (isSequence(value)) return `[${value.map(canonicalJson).join()}]`;
  if (isMapping(value)) {
    return `{${sortedEntries(value)
      .map(([key, item]) => `${JSON.stringify(key)}:${canonicalJson(item)}`)
      .join()}}`;
  }
  const number = numberOf(value);
  if (number !== undefined) return String(number);
  if (value !== null && typeof value === 'object') return JSON.stringify('text' in value ? value.text : '');
  return JSON.stringify(value);
}
