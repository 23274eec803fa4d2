// Labels: pairs sorted by key, so that equal sets of labels are equal data in whatever order a user gave
// them.

import type { Labels } from './spec.ts';

/** Frozen from the start, as the store would freeze it. */
export const noLabels: Labels = Object.freeze([]);

/** Sorts pairs into labels. If a key occurs twice, the later pair wins, as with repeated `--label` flags. */
export function makeLabels(pairs: Iterable<readonly [key: string, value: string]>): Labels {
  return [...new Map(pairs)].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

/** The value under `key`; undefined when there is no such label. Keys are case-sensitive. */
export function lookupLabel(labels: Labels, key: string): string | undefined {
  for (const pair of labels) if (pair[0] === key) return pair[1];
  return undefined;
}

/** Whether machines with one value of this label may fail together, by the label's name. */
export function isZoneKey(key: string): boolean {
  return /(?:^|[./_-])(?:zone|az|rack|region|dc|datacenter|site)$/i.test(key);
}

/** The labels with `key` set to `value`. */
export function setLabel(labels: Labels, key: string, value: string): Labels {
  return makeLabels([...labels, [key, value]]);
}

/** The labels without `key`. */
export function removeLabel(labels: Labels, key: string): Labels {
  return labels.filter(([name]) => name !== key);
}

/** Splits `key=value` at the first `=`. Without one, the value is empty. */
export function splitPair(text: string): readonly [key: string, value: string] {
  return splitAt(text, '=');
}

/** Splits at the first occurrence of a character. Without one, the second part is empty. */
export function splitAt(text: string, separator: string): readonly [before: string, after: string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}
