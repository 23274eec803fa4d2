// Plain data as TypeScript, for code that a report offers to paste.

import { isRecord } from '../../simulation/model/is-record.ts';

/** On one line. Members that are undefined are left out. */
export function literalOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literalOf).join(', ')}]`;
  if (isRecord(value)) {
    const members = Object.entries(value).flatMap(([key, member]) =>
      member === undefined ? [] : `${/^[a-z]\w*$/i.test(key) ? key : literalOf(key)}: ${literalOf(member)}`,
    );
    return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
  }
  const json = JSON.stringify(value);
  return typeof value === 'string' && !/['"]/.test(value) ? `'${json.slice(1, -1)}'` : json;
}
