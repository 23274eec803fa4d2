// C's printf conversions for numbers and strings, for printf, awk and seq.

import { unsupported } from './failure.ts';

export interface Conversion {
  readonly flags: string;
  /** Negative: aligned to the left. */
  readonly width: number;
  readonly precision: number | undefined;
  /** The letter: `d`, `s`, `g` ... */
  readonly type: string;
}

/** Finds the conversions of a format. Its groups are flags, width, precision and type. */
export const conversionPattern = /%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[hjlLtz]*([a-zA-Z%])/g;

const maxWidth = 2 ** 24;
const maxPrecision = 2 ** 16;

/** @param count takes the argument for a `*` */
export function conversionOf(
  [whole, flags = '', width = '', precision, type = '']: RegExpExecArray,
  count: () => number,
): Conversion {
  const read = (text: string): number => (text === '*' ? count() : Number(text));
  const conversion = {
    flags,
    type,
    width: read(width),
    precision: precision === undefined ? -1 : read(precision),
  };
  if (
    !(
      Math.abs(conversion.width) <= maxWidth &&
      conversion.precision <= (type === 's' ? maxWidth : maxPrecision)
    )
  )
    throw unsupported(`size of '${whole}'`);
  return { ...conversion, precision: conversion.precision < 0 ? undefined : conversion.precision };
}

/** Replaces the conversions of a format, other than `%%`. */
export function replaceConversions(format: string, convert: (match: RegExpExecArray) => string): string {
  let [text, at] = ['', 0];
  for (const match of format.matchAll(conversionPattern)) {
    text += format.slice(at, match.index) + (match[4] === '%' ? '%' : convert(match));
    at = match.index + match[0].length;
  }
  return text + format.slice(at);
}

export function pad(text: string, { flags, width }: Conversion): string {
  const fill = ' '.repeat(Math.max(0, Math.abs(width) - [...text].length));
  return flags.includes('-') || width < 0 ? text + fill : fill + text;
}

/** An exact value. C prints all digits of a binary number, and rounds a tie to the even digit. */
export interface Fraction {
  readonly isNegative: boolean;
  readonly numerator: bigint;
  readonly denominator: bigint;
}

function fractionOf(value: number | bigint): Fraction {
  if (typeof value === 'bigint')
    return { isNegative: value < 0, numerator: value < 0 ? -value : value, denominator: 1n };
  let [scaled, denominator] = [Math.abs(value), 1n];
  for (; !Number.isInteger(scaled); scaled *= 2) denominator *= 2n;
  return { isNegative: value < 0, numerator: BigInt(scaled), denominator };
}

/** The value times `radix` to a power. */
export function scale(value: Fraction, radix: bigint, power: number): Fraction {
  const factor = radix ** BigInt(Math.abs(power));
  return power < 0
    ? { ...value, denominator: value.denominator * factor }
    : { ...value, numerator: value.numerator * factor };
}

function rounded({ numerator, denominator }: Fraction): bigint {
  const [whole, twiceTheRest] = [numerator / denominator, 2n * (numerator % denominator)];
  return twiceTheRest > denominator || (twiceTheRest === denominator && whole % 2n === 1n)
    ? whole + 1n
    : whole;
}

/** The power of `radix` of the first digit; 0 for zero. */
function orderOf(value: Fraction, radix: number): number {
  if (value.numerator === 0n) return 0;
  const order = value.numerator.toString(radix).length - value.denominator.toString(radix).length;
  const { numerator, denominator } = scale(value, BigInt(radix), -order);
  return numerator < denominator ? order - 1 : order;
}

/** The nearest binary number with that many significant bits. */
export function withBits(value: Fraction, bits: number): Fraction {
  const power = bits - 1 - orderOf(value, 2);
  return scale({ ...value, numerator: rounded(scale(value, 2n, power)), denominator: 1n }, 2n, -power);
}

function fixed(value: Fraction, decimals: number): string {
  const digits = String(rounded(scale(value, 10n, decimals))).padStart(decimals + 1, '0');
  return `${digits.slice(0, digits.length - decimals)}.${digits.slice(digits.length - decimals)}`;
}

function exponential(value: Fraction, decimals: number): string {
  const order = orderOf(value, 10);
  const mantissa = (power: number): string => fixed(scale(value, 10n, -power), decimals);
  const exponent = mantissa(order).startsWith('10') ? order + 1 : order;
  return `${mantissa(exponent)}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

function general(value: Fraction, digits: number): string {
  const scientific = exponential(value, digits - 1);
  const exponent = Number(scientific.split('e')[1]);
  return exponent < -4 || exponent >= digits ? scientific : fixed(value, digits - 1 - exponent);
}

function realDigits(value: Fraction, { flags, precision = 6, type }: Conversion): string {
  const isGeneral = /g/i.test(type);
  const text = isGeneral
    ? general(value, precision || 1)
    : (/e/i.test(type) ? exponential : fixed)(value, precision);
  return flags.includes('#') ? text : text.replace(isGeneral ? /\.?0*(?=e|$)/ : /\.(?=e|$)/, '');
}

/** The prefix, such as `-` or `0x`, and the digits. */
function partsOf(number: number | bigint | Fraction, conversion: Conversion): readonly [string, string] {
  const { flags, precision = 1, type } = conversion;
  const sign = (isNegative: boolean): string =>
    isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
  if (typeof number === 'number' && !Number.isFinite(number))
    return [sign(number < 0), Number.isNaN(number) ? 'nan' : 'inf'];
  const value = typeof number === 'object' ? number : fractionOf(number);
  if (/[efg]/i.test(type)) return [sign(value.isNegative), realDigits(value, conversion)];
  const size = value.numerator / value.denominator;
  const isSigned = /[di]/.test(type);
  const whole = isSigned ? size : BigInt.asUintN(64, value.isNegative ? -size : size);
  const radix = type === 'o' ? 8 : /x/i.test(type) ? 16 : 10;
  const digits = (whole === 0n ? '' : whole.toString(radix)).padStart(precision, '0');
  if (isSigned) return [sign(value.isNegative && size > 0), digits];
  if (!flags.includes('#') || radix === 10) return ['', digits];
  return radix === 8 ? ['', digits.replace(/^(?!0)/, '0')] : [whole === 0n ? '' : '0x', digits];
}

/** For the types `d i o u x X e E f F g G`. */
export function formatNumber(value: number | bigint | Fraction, conversion: Conversion): string {
  const { flags, width, precision, type } = conversion;
  const [prefix, digits] = partsOf(value, conversion);
  const ignoresZero =
    flags.includes('-') || /inf|nan/.test(digits) || (/[diouxX]/.test(type) && precision !== undefined);
  const text = prefix + digits.padStart(flags.includes('0') && !ignoresZero ? width - prefix.length : 0, '0');
  return pad(/[A-Z]/.test(type) ? text.toUpperCase() : text, conversion);
}

/** Applies a format with one numeric conversion, such as `%.6g`. */
export function formatOne(format: string, value: number): string {
  return replaceConversions(format, (match) =>
    formatNumber(
      value,
      conversionOf(match, () => 0),
    ),
  );
}

/** Integer powers by repeated squaring, which every JavaScript engine rounds alike. */
export function integerPower(base: number, exponent: number): number {
  if (exponent < 0) return 1 / integerPower(base, -exponent);
  if (exponent === 0) return 1;
  return integerPower(base * base, Math.floor(exponent / 2)) * (exponent % 2 === 1 ? base : 1);
}

/** Correctly rounded, from integer arithmetic. */
export function squareRoot(value: number): number {
  if (!(value > 0 && Number.isFinite(value))) return value < 0 ? Number.NaN : value;
  let [scaled, scale] = [value, 1];
  for (; scaled < 2 ** 120; scaled *= 4) scale *= 2;
  const square = BigInt(scaled);
  let root = square;
  for (let next = (root + 1n) / 2n; next < root; next = (root + square / root) / 2n) root = next;
  // The lowest bit records that the root is inexact, so that it is not mistaken for a tie.
  return Number(root * root === square ? root : root | 1n) / scale;
}
