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
