// The logarithms, powers and trigonometry of jq. The functions of `Math` may round differently in each JavaScript
// engine, so these use decimal arithmetic, with enough digits to round the result correctly.

import { Decimal } from 'decimal.js';
import { integerPower } from '../../../../simulation/text/format.ts';
import { asNumber, fromValueFunctions, type ValueFunction } from './natives.ts';

const Precise = Decimal.clone({ precision: 40 });

/**
 * Converts a number with its exact value. `new Decimal(number)` would use only the shortest digits that identify it.
 */
function exact(value: number): Decimal {
  if (value === 0) return new Precise(value);
  return new Precise(Number.isInteger(value) ? BigInt(value).toString() : value.toPrecision(60));
}

/** Clamps the argument of a hyperbolic function. Large arguments are slow, and give ±1 or infinity anyway. */
const bounded = (x: Decimal): Decimal => x.clamp(-1000, 1000);

/** Whether `x` is so small that `expm1` and `log1p` return it unchanged. Their formulas would lose its digits. */
const isTiny = (x: Decimal): boolean => x.abs().lessThan(1e-17);

const unary: Readonly<Record<string, (x: Decimal) => Decimal>> = {
  log: (x) => x.ln(),
  log2: (x) => x.log(2),
  log10: (x) => x.log(10),
  log1p: (x) => (isTiny(x) ? x : x.plus(1).ln()),
  exp: (x) => x.exp(),
  expm1: (x) => (isTiny(x) ? x : x.exp().minus(1)),
  cbrt: (x) => x.cbrt(),
  sin: (x) => x.sin(),
  cos: (x) => x.cos(),
  tan: (x) => x.sin().div(x.cos()),
  asin: (x) => x.asin(),
  acos: (x) => x.acos(),
  atan: (x) => x.atan(),
  sinh: (x) => bounded(x).sinh(),
  cosh: (x) => bounded(x).cosh(),
  tanh: (x) => bounded(x).tanh(),
  asinh: (x) => x.asinh(),
  acosh: (x) => x.acosh(),
  atanh: (x) => x.atanh(),
};

export const unaryMathNames = Object.keys(unary);

const binary: Readonly<Record<string, (a: number, b: number) => number>> = {
  pow: (a, b) => (Number.isInteger(b) ? integerPower(a, b) : exact(a).pow(exact(b)).toNumber()),
  atan2: (a, b) => Precise.atan2(exact(a), exact(b)).toNumber(),
  hypot: (a, b) => Precise.hypot(exact(a), exact(b)).toNumber(),
};

export const mathFunctions = fromValueFunctions(
  Object.fromEntries<ValueFunction>([
    ...Object.entries(unary).map(([name, apply]): [string, ValueFunction] => [
      `${name}/0`,
      (value) => apply(exact(asNumber(value))).toNumber(),
    ]),
    ...Object.entries(binary).map(([name, apply]): [string, ValueFunction] => [
      `${name}/2`,
      (_, a, b) => apply(asNumber(a), asNumber(b)),
    ]),
  ]),
);
