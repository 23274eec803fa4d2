// Readers for CPU and byte flags, which `Flags` has no accessors for.

import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { parseBytes } from '../../model/encoding/size.ts';
import type { Flags } from '../command-line/flags.ts';
import { parseCpus } from './numbers.ts';

/** Integer nano-CPUs; 0 when the flag was not given. */
export function readCpus(flags: Flags, name: string): Integer {
  return flags.changed(name) ? parseCpus(flags.text(name)) : 0;
}

/** Integer bytes; 0 when the flag was not given. */
export function readBytes(flags: Flags, name: string): Integer {
  return flags.changed(name) ? integerOf(BigInt(parseBytes(flags.text(name)))) : 0;
}
