// Go's `time.Time`, as templates see and print it.

import { parseInstant, zeroInstant } from '../../engine/encoding/time.ts';
import { type GoTime, getter, integer, string } from '../../model/template/value.ts';

/** @param text RFC 3339 in UTC */
export function timeValue(text: string): GoTime {
  const printed = printTime(text);
  const methods = new Map([
    ['UTC', getter(() => timeValue(text))],
    ['String', getter(() => string(printed))],
    ['Unix', getter(() => integer(Math.floor((parseInstant(text) ?? 0) / 1_000_000), 'int64'))],
    ['UnixNano', getter(() => integer(BigInt(parseInstant(text) ?? 0) * 1000n, 'int64'))],
  ]);
  return { kind: 'time', type: 'time.Time', text: trimTrailingZeros(text), printed, methods };
}

/** `2026-11-23 08:53:51.102 +0000 UTC`. @param text RFC 3339 in UTC */
export function printTime(text: string = zeroInstant): string {
  return `${trimTrailingZeros(text).replace('T', ' ').replace(/Z$/, '')} +0000 UTC`;
}

/** Trims trailing zeros from a timestamp's fractional seconds, as Go does. */
function trimTrailingZeros(instant: string): string {
  return instant.replace(/\.([0-9]*?)0+(Z|[+-])/, (_whole, digits: string, zone: string) =>
    digits === '' ? zone : `.${digits}${zone}`,
  );
}
