// Validates the terminal parameters that exec and attach share.

import type { Query } from '../encoding/query.ts';
import { invalid } from '../failure.ts';

/** Whether a list such as `ctrl-p,q` names only single characters and control keys. */
export function areDetachKeys(keys: string): boolean {
  return keys === '' || keys.split(',').every((key) => /^(?:[ -~]|ctrl-[@a-z[\\\]^_]|DEL)$/.test(key));
}

/** What a terminal sends for a valid list of detach keys. */
export function charactersOfKeys(keys: string): string {
  const characterOf = (key: string): string =>
    key.startsWith('ctrl-')
      ? String.fromCharCode(key.charCodeAt('ctrl-'.length) & 0x1f)
      : key === 'DEL'
        ? '\u007f'
        : key;
  return keys.split(',').map(characterOf).join('');
}

/**
 * The height and width of a resize request.
 * @throws RequestFailure 400
 */
export function readSize(query: Query): readonly [height: number, width: number] {
  return [readDimension('height', query.get('h') ?? ''), readDimension('width', query.get('w') ?? '')];
}

function readDimension(name: string, text: string): number {
  if (/^\d+$/.test(text) && Number(text) < 2 ** 32) return Number(text);
  const reason = /^-?\d+$/.test(text) ? 'value out of range' : 'invalid syntax';
  throw invalid(`invalid resize ${name} ${JSON.stringify(text)}: ${reason}`);
}
