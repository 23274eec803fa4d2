// The words that releases before 2.0 accepted, with today's words for them. Stored files can still contain them, so the
// reader of each format converts them. No other code accepts them.

import { isRecord } from '../../../simulation/model/is-record.ts';

export type NewWords = ReadonlyMap<string, string>;

const words = (table: Readonly<Record<string, string>>): NewWords => new Map(Object.entries(table));

export const oldWords = {
  labCommands: words({ promise: 'property', mend: 'repair', draw: 'random' }),
  /** Each key is today's name of a `lab` command, followed by the old flag. */
  labFlags: words({
    'expect --say': '--message',
    'load --most-failed': '--max-failed',
    'balancer --health-every': '--health-interval',
    'image --serves-in': '--response-time',
    'image --answer-size': '--response-size',
    'image --without': '--if-unavailable',
  }),
  /** Lessons and the playground have a `swarmlab` command, whose `check` also took a script. */
  scriptCommands: words({ check: 'campaign' }),
  operators: words({ 'in the end': 'eventually' }),
  conditions: words({
    'commands are taken': 'has quorum',
    'all back': 'all converged',
    'all at rest': 'all settled',
  }),
  /** The words that follow a service or an address in a condition. */
  predicates: words({ answers: 'responds' }),
  /** The keys of `swarmlab.yml`. */
  settings: words({ promises: 'properties' }),
  imageSettings: words({ answers_after: 'responds_after' }),
  acceptanceSettings: words({ weakness: 'finding' }),
} as const;

/** @param release the one that has written a file; undefined if the file does not say */
export function acceptedOldWords(release: unknown): boolean {
  return typeof release !== 'string' || /^[01]\./.test(release);
}

/** Replaces the characters from `start` up to, but not including, `end`. */
export interface Replacement {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const anyOf = (table: NewWords): string => [...table.keys()].join('|').replaceAll(' ', '[ \\t]+');

const operator = new RegExp(
  `^\\s*(?:(${anyOf(oldWords.operators)})|always|never|eventually|sometimes)[\\s,:]+`,
  'di',
);

/** `converged answers` and `failed answers` are about a service named answers. */
const condition = new RegExp(
  `^\\s*(?:(${anyOf(oldWords.conditions)})|(?!(?:converged|failed)\\s)\\S+\\s+(${anyOf(oldWords.predicates)}))` +
    '(?:\\s+(?:via|from)\\s+\\S+)*(?:\\s+if\\s+routed)?(?:\\s+[Ww][Ii][Tt][Hh][Ii][Nn]\\s.+)?\\s*$',
  'ds',
);

/** Finds the old words of a property or a condition by their places in its grammar, so a service keeps its name. */
export function replacementsInProperty(text: string): readonly Replacement[] {
  const prefix = operator.exec(text);
  const offset = prefix?.[0].length ?? 0;
  const found = (range: readonly [number, number] | undefined, from: number, table: NewWords) => {
    if (range === undefined) return [];
    const [start, end] = [from + range[0], from + range[1]];
    const current = table.get(text.slice(start, end).toLowerCase().replace(/\s+/g, ' '));
    return current === undefined ? [] : [{ start, end, text: current }];
  };
  const afterPrefix = condition.exec(text.slice(offset));
  // `never answers` has no operator: it is about a service named never.
  const [match, from] = afterPrefix ? [afterPrefix, offset] : [condition.exec(text), 0];
  return [
    ...found(prefix?.indices?.[1], 0, oldWords.operators),
    ...found(match?.indices?.[1], from, oldWords.conditions),
    ...found(match?.indices?.[2], from, oldWords.predicates),
  ];
}

/** @param replacements they do not overlap */
export function replaced(text: string, replacements: readonly Replacement[]): string {
  const sorted = replacements.toSorted((a, b) => a.start - b.start);
  const parts = sorted.map(({ start, text: current }, i) => text.slice(sorted[i - 1]?.end, start) + current);
  return parts.join('') + text.slice(sorted.at(-1)?.end);
}

/** A stored property or condition in today's words. */
export function currentProperty(text: string): string {
  return replaced(text, replacementsInProperty(text));
}

/** The keys of stored JSON that have the text of a property, or a list of such texts. */
const propertyKeys: ReadonlySet<string> = new Set(['property', 'promise', 'properties']);

/** A reviver for `JSON.parse`, which gives the properties in stored results today's words. */
export function withCurrentProperties(key: string, value: unknown): unknown {
  if (!propertyKeys.has(key)) return value;
  const convert = (each: unknown): unknown => {
    if (typeof each === 'string') return currentProperty(each);
    return isRecord(each) && typeof each.text === 'string' ? { ...each, text: convert(each.text) } : each;
  };
  return Array.isArray(value) ? value.map(convert) : convert(value);
}
