// Writes pieces of YAML in block or flow style.

import type { Content } from '../observe/service-settings.ts';
import { type Change, type Patch, patchOf } from './change.ts';

/** A YAML value whose scalars are source text, so that `0440` stays `0440`. */
export type Fragment = string | Fragment[] | Map<string, Fragment>;

export function fragmentOf(content: Content): Fragment {
  if (typeof content === 'string') return scalar(content);
  if (typeof content !== 'object') return String(content);
  if (Array.isArray(content)) return content.map(fragmentOf);
  return new Map(Object.entries(content).map(([key, value]) => [key, fragmentOf(value)]));
}

/** Quotes a string unless every YAML version reads it as that string, in block and in flow style. */
function scalar(text: string): string {
  const isPlain =
    /^(?:\d+[smh]|(?:[A-Za-z_/]|\.\.?\/)[\w ./=-]*\w)$/.test(text) &&
    !/^(?:yes|no|on|off|true|false|null)$/i.test(text);
  return isPlain ? text : JSON.stringify(text);
}

function keyText(key: string): string {
  return key === '<<' ? key : scalar(key);
}

export function pairText(key: string, value: Fragment): string {
  return `${keyText(key)}: ${flowText(value)}`;
}

export function flowText(fragment: Fragment): string {
  if (typeof fragment === 'string') return fragment;
  if (Array.isArray(fragment)) return `[${fragment.map(flowText).join(', ')}]`;
  const pairs = [...fragment].map(([key, value]) => pairText(key, value));
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}

/** @param step the indentation of each level, in spaces */
export function blockLines(fragment: Fragment, step: number): readonly string[] {
  if (typeof fragment === 'string') return [fragment];
  if (Array.isArray(fragment)) return fragment.map((item) => `- ${flowText(item)}`);
  return [...fragment].flatMap(([key, value]) =>
    typeof value === 'string' || [...value].length === 0
      ? [pairText(key, value)]
      : [`${keyText(key)}:`, ...blockLines(value, step).map((line) => ' '.repeat(step) + line)],
  );
}

/** The YAML that a user merges into a file to make these changes. */
export function changeLines(changes: readonly Change[]): readonly string[] {
  return blockLines(fragmentOfPatch(patchOf(changes)), 2);
}

/** The same in fewer lines: a value that is short enough is written in flow style. */
export function compactLines(changes: readonly Change[]): readonly string[] {
  return linesWithin(compactWidth, fragmentOfPatch(patchOf(changes)));
}

/** With the indentation of a report, this fits a terminal of 80 columns. */
const compactWidth = 66;

function linesWithin(width: number, fragment: Fragment): readonly string[] {
  if (!(fragment instanceof Map)) return blockLines(fragment, 2);
  return [...fragment].flatMap(([key, value]) => {
    const line = pairText(key, value);
    if (line.length <= width || typeof value === 'string' || [...value].length === 0) return line;
    return [`${keyText(key)}:`, ...linesWithin(width - 2, value).map((each) => `  ${each}`)];
  });
}

function fragmentOfPatch({ value, keys, added }: Patch): Fragment {
  if (value !== undefined) return fragmentOf(value);
  if (added.length > 0) return added.map(fragmentOf);
  return new Map([...keys].map(([key, child]) => [key, fragmentOfPatch(child)]));
}
