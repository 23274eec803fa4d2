// Decimal numbers in Go's notation.

import { ParseFailure } from '../failure.ts';
import { quote } from './quote.ts';

/**
 * Parses a number as Go's strconv.ParseFloat does: a sign, digits with a point, an exponent, `_` between
 * digits.
 * @throws ParseFailure with Go's text
 */
export function parseFloat64(text: string): number {
  const plain = text.replace(/(?<=[0-9])_(?=[0-9])/g, '');
  if (!/^[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[+-]?[0-9]+)?$/i.test(plain)) {
    throw floatFailure(text, 'invalid syntax');
  }
  const value = Number(plain);
  if (!Number.isFinite(value)) throw floatFailure(text, 'value out of range');
  return value;
}

/** The error that Go reports for a string that is not a valid float of the requested size. */
export function floatFailure(text: string, why: 'invalid syntax' | 'value out of range'): ParseFailure {
  return new ParseFailure(`strconv.ParseFloat: parsing ${quote(text)}: ${why}`);
}

/** Go's `%v` and `%g`: the shortest exact decimal, with an exponent if that is below -4 or above 5. */
export function formatFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  const [, exponent = '0'] = value.toExponential().split('e');
  if (Number(exponent) >= -4 && Number(exponent) < 6) return String(value);
  return exponential(value.toExponential());
}

/** Pads the exponent to two digits as Go does: `1e+6` becomes `1e+06`. */
export function exponential(text: string): string {
  return text.replace(/e([+-])([0-9])$/, 'e$10$2');
}
