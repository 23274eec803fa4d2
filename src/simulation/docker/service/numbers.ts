// Number parsers for service flags: fractional CPUs, ratios and unsigned integers in a fixed base.

import { floatFailure, parseFloat64 } from '../../model/encoding/float.ts';
import { type Integer, integerOf } from '../../model/encoding/integer.ts';
import { quote } from '../../model/encoding/quote.ts';
import { ParseFailure } from '../../model/failure.ts';

const nano = 10n ** 9n;
/** Larger exponents are rejected before the power is computed. */
const largestExponent = 1_000_000;

/**
 * Reads CPUs as a rational number: `.5`, `1/4`, `1e-3`.
 * @returns integer nano-CPUs
 * @throws ParseFailure when there are more than nine decimals
 */
export function parseCpus(text: string): Integer {
  const [numerator, denominator] = parseRational(text);
  const scaled = numerator * nano;
  if (scaled % denominator !== 0n) throw new ParseFailure('value is too precise');
  return integerOf(BigInt.asIntN(64, scaled / denominator));
}

function parseRational(text: string): readonly [numerator: bigint, denominator: bigint] {
  const fail = (): ParseFailure => new ParseFailure(`failed to parse ${text} as a rational number`);
  const negative = text.startsWith('-');
  const size = /^[+-]/.test(text) ? text.slice(1) : text;
  const plain = size.replace(/(?<=[0-9a-f])_(?=[0-9a-f])/gi, '');
  const sign = negative ? -1n : 1n;
  if (/^0(?:x[0-9a-f]+|o[0-7]+|b[01]+)$/i.test(plain)) return [sign * BigInt(plain), 1n];
  const [, over, under] = /^([0-9]+)\/([0-9]+)$/.exec(plain) ?? [];
  if (over !== undefined && under !== undefined) {
    if (BigInt(under) === 0n) throw fail();
    return [sign * BigInt(over), BigInt(under)];
  }
  const [match, whole = '', fraction = '', power = '0'] =
    /^([0-9]*)(?:\.([0-9]*))?(?:e([+-]?[0-9]+))?$/i.exec(plain) ?? [];
  if (match === undefined || whole + fraction === '') throw fail();
  const exponent = Number(power) - fraction.length;
  if (Math.abs(exponent) > largestExponent) throw fail();
  const digits = sign * BigInt(whole + fraction);
  return exponent >= 0 ? [digits * 10n ** BigInt(exponent), 1n] : [digits, 10n ** BigInt(-exponent)];
}

/**
 * Parses a 32-bit float.
 * @returns the shortest decimal that maps to the same float32, so that it is encoded as in Go
 * @throws ParseFailure with the message of Go's strconv
 */
export function parseRatio(text: string): number {
  const single = Math.fround(parseFloat64(text));
  if (!Number.isFinite(single)) throw floatFailure(text, 'value out of range');
  for (let digits = 1; digits < 9; digits++) {
    const shorter = Number(single.toPrecision(digits));
    if (Math.fround(shorter) === single) return shorter;
  }
  return Number(single.toPrecision(9));
}

/**
 * Parses an unsigned integer in a fixed base.
 * @param limit exclusive upper bound
 * @returns the value, or Go's error text: `invalid syntax` or `value out of range`
 */
export function readDigits(text: string, base: 8 | 10, limit: number): number | string {
  const digits = base === 8 ? /^[0-7]+$/ : /^[0-9]+$/;
  if (!digits.test(text)) return 'invalid syntax';
  const value = Number.parseInt(text, base);
  return value < limit ? value : 'value out of range';
}

/** Parses a decimal integer with an optional sign. @throws ParseFailure with the message of Go's strconv */
export function parseInt64(text: string): Integer {
  const fail = (reason: string): ParseFailure =>
    new ParseFailure(`strconv.ParseInt: parsing ${quote(text)}: ${reason}`);
  if (!/^[+-]?[0-9]+$/.test(text)) throw fail('invalid syntax');
  const value = BigInt(text.replace('+', ''));
  if (value !== BigInt.asIntN(64, value)) throw fail('value out of range');
  return integerOf(value);
}
