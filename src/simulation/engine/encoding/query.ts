// Parses query strings and their values.

import { splitPair } from '../../model/labels.ts';
import { invalid } from '../failure.ts';

/** The first value of each parameter. */
export type Query = ReadonlyMap<string, string>;

/** @throws RequestFailure 400 for an invalid escape or a semicolon */
export function parseQuery(text: string): Query {
  const query = new Map<string, string>();
  for (const pair of text.split('&')) {
    if (pair === '') continue;
    if (pair.includes(';')) throw invalid('invalid semicolon separator in query');
    const [key = '', value = ''] = splitPair(pair).map(unescapeQuery);
    if (!query.has(key)) query.set(key, value);
  }
  return query;
}

/** Every value of a parameter that may be repeated. @param target a path with its query */
export function queryValues(target: string, name: string): readonly string[] {
  const pairs = target.replace(/^[^?]*\??/, '').split('&');
  return pairs.flatMap((pair) => parseQuery(pair).get(name) ?? []);
}

function unescapeQuery(text: string): string {
  return unescapePart(text.replaceAll('+', ' '));
}

/** @throws RequestFailure 400 for an invalid escape */
export function unescapePart(text: string): string {
  const malformed = /%(?![0-9a-fA-F]{2}).{0,2}/.exec(text);
  if (malformed !== null) throw invalid(`invalid URL escape ${JSON.stringify(malformed[0])}`);
  try {
    return decodeURIComponent(text);
  } catch {
    // Invalid UTF-8 cannot match any name, so it is replaced.
    return text
      .replace(/(?:%[89a-fA-F][0-9a-fA-F])+/g, '\ufffd')
      .replace(/%([0-7][0-9a-fA-F])/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  }
}

/** A lenient boolean parameter: true unless it is empty or a word for false (R-D4). */
export function boolParameter(query: Query, name: string): boolean {
  const value = (query.get(name) ?? '').trim().toLowerCase();
  return !['', '0', 'no', 'false', 'none'].includes(value);
}

const trueWords: readonly string[] = ['1', 't', 'T', 'true', 'True', 'TRUE'];
const falseWords: readonly string[] = ['0', 'f', 'F', 'false', 'False', 'FALSE'];

/** Go's `strconv.ParseBool`; undefined for an invalid value. */
export function parseBool(text: string): boolean | undefined {
  if (trueWords.includes(text)) return true;
  return falseWords.includes(text) ? false : undefined;
}

/**
 * A strict boolean parameter; false if absent.
 * @throws RequestFailure 400 with Go's parse error
 */
export function strictBool(query: Query, name: string): boolean {
  const text = query.get(name) ?? '';
  const value = text === '' ? false : parseBool(text);
  if (value !== undefined) return value;
  const reason = `strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`;
  throw invalid(`invalid value for ${name}: ${text}: ${reason}`);
}

/**
 * The `version` parameter: the object version that an update is based on.
 * @throws RequestFailure 400 `invalid service version 'x': ...`
 */
export function parseVersion(query: Query, what: string): number {
  const text = query.get('version') ?? '';
  const isNumber = /^[0-9]+$/.test(text);
  // No object has a version beyond 2^53, so losing precision there is harmless.
  if (isNumber && BigInt(text) < 2n ** 64n) return Number(text);
  const reason = isNumber ? 'value out of range' : 'invalid syntax';
  throw invalid(
    `invalid ${what} version '${text}': strconv.ParseUint: parsing ${JSON.stringify(text)}: ${reason}`,
  );
}
