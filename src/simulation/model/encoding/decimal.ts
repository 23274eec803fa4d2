// Fixed-point formatting of floats with Go's rounding: to nearest, ties to even.

/** The maximum precision of `toFixed`. */
const maxPrecision = 100;

/** Formats `value` with `decimals` digits after the point. */
export function formatFixed(value: number, decimals: number): string {
  const size = Math.abs(value);
  // From 1e21 on, `toFixed` gives an exponent.
  const exact = size >= 1e21 ? String(BigInt(size)) : size.toFixed(maxPrecision);
  const [whole = '', fraction = ''] = exact.split('.');
  const digits = whole + fraction.slice(0, decimals).padEnd(decimals, '0');
  const rest = fraction.slice(decimals);
  const half = `5${'0'.repeat(Math.max(0, rest.length - 1))}`;
  const isOdd = Number(digits.at(-1)) % 2 === 1;
  const up = rest > half || (rest === half && isOdd);
  const rounded = (BigInt(digits) + (up ? 1n : 0n)).toString().padStart(decimals + 1, '0');
  const sign = value < 0 ? '-' : '';
  if (decimals === 0) return sign + rounded;
  return `${sign}${rounded.slice(0, -decimals)}.${rounded.slice(-decimals)}`;
}
