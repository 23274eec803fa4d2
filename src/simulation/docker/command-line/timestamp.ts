// Parsing of the `--since` and `--until` flags.

import { readTimestamp } from '../../engine/encoding/timestamp.ts';
import { quote } from '../../model/encoding/quote.ts';
import { withErrorPrefixSync } from '../failure.ts';
import type { Flags } from './flags.ts';

/**
 * The flag's timestamp, or undefined if not given.
 * @throws CommandFailure that names the flag
 */
export function flagTimestamp(flags: Flags, name: string, now: number): string | undefined {
  const text = flags.text(name);
  if (text === '') return undefined;
  return withErrorPrefixSync(`invalid value for ${quote(name)}`, () => readTimestamp(text, now));
}
