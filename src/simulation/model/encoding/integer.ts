// 64-bit integers, as used by the Engine API. Safe integers are numbers and all others are bigints. Each
// value has exactly one representation, so `===` compares them.

export type Integer = number | bigint;

/** Converts to the canonical representation. */
export function integerOf(value: bigint): Integer {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/** Adds one as an unsigned 64-bit integer, wrapping around to 0. */
export function increment(value: Integer): Integer {
  return integerOf(BigInt.asUintN(64, BigInt(value) + 1n));
}

/** Parses an optionally signed integer in any Go base; undefined if invalid. */
export function parseInteger(text: string): Integer | undefined {
  const [, sign = '', digits = ''] = /^([+-]?)(.*)$/.exec(text.replaceAll('_', '')) ?? [];
  if (!/^(?:[0-9]+|0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+)$/.test(digits)) return undefined;
  if (/^0[0-9]*[89]/.test(digits)) return undefined;
  const size = BigInt(digits.replace(/^0(?=[0-7])/, '0o'));
  return integerOf(sign === '-' ? -size : size);
}
