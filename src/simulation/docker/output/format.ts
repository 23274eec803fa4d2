// Human-readable formatting: sizes, truncated IDs and strings, and natural sort order.

import { formatFixed } from '../../model/encoding/decimal.ts';

/** A size in decimal units with three digits, as `docker images` shows it: `187MB`. */
export function decimalSize(bytes: number): string {
  return sizeIn(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], 3);
}

/** Like `decimalSize`, with four significant digits. */
export function preciseSize(bytes: number): string {
  return sizeIn(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB', 'PB'], 4);
}

/** A size in binary units with four digits: `7.637GiB`. */
export function binarySize(bytes: number): string {
  return sizeIn(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'], 4);
}

function sizeIn(bytes: number, base: number, units: readonly string[], digits: number): string {
  let size = bytes;
  let unit = 0;
  while (size >= base && unit < units.length - 1) {
    size /= base;
    unit++;
  }
  return `${significant(size, digits)}${units[unit]}`;
}

/** Go's `%.Ng`: no trailing zeros, and exponent notation if the exponent is below -4 or at least `digits`. */
function significant(value: number, digits: number): string {
  const [mantissa = '', power = ''] = value.toExponential(digits - 1).split('e');
  const exponent = Number(power);
  if (exponent >= -4 && exponent < digits) return String(Number(formatFixed(value, digits - 1 - exponent)));
  return `${Number(mantissa)}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

/** The first 12 characters of an ID, without an algorithm prefix such as `sha256:`. */
export function shortId(id: string): string {
  return id.slice(id.indexOf(':') + 1).slice(0, 12);
}

/** Upper-cases the first letter and lower-cases the rest. */
export function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();
}

/** Truncates to `length` code points, ending in `…` if anything was cut. */
export function ellipsis(text: string, length: number): string {
  const runes = [...text];
  return runes.length <= length ? text : `${runes.slice(0, length - 1).join('')}…`;
}

/** Natural sort comparator: `web2` sorts before `web10`, and digits before other characters. */
export function compareNatural(a: string, b: string): number {
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const digitsA = /^[0-9]+/.exec(a.slice(i))?.[0];
    const digitsB = /^[0-9]+/.exec(b.slice(j))?.[0];
    if (digitsA === undefined || digitsB === undefined) {
      if (digitsA !== undefined) return -1;
      if (digitsB !== undefined) return 1;
      const order = compareText(a.charAt(i), b.charAt(j));
      if (order !== 0) return order;
      i++;
      j++;
      continue;
    }
    const numberA = digitsA.replace(/^0+/, '');
    const numberB = digitsB.replace(/^0+/, '');
    const order =
      numberA.length - numberB.length || compareText(numberA, numberB) || digitsA.length - digitsB.length;
    if (order !== 0) return order;
    i += digitsA.length;
    j += digitsB.length;
  }
  return a.length - b.length;
}

/** Compares by code units. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
