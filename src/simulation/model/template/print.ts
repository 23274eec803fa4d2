// Value formatting that follows Go's fmt package: the output of `{{.}}` and the printf verbs.

import { formatNanoseconds } from '../duration.ts';
import { decodeBase64 } from '../encoding/base64.ts';
import { formatFixed } from '../encoding/decimal.ts';
import { exponential, formatFloat } from '../encoding/float.ts';
import type { Integer } from '../encoding/integer.ts';
import { quote } from '../encoding/quote.ts';
import { isRune } from './unquote.ts';
import { type GoInteger, type GoStruct, type GoValue, typeOf } from './value.ts';

/** What an action prints. */
export function printValue(value: GoValue): string {
  if (value.kind === 'invalid') return '<no value>';
  if (value.kind === 'pointer') return value.to === undefined ? '<nil>' : printValue(value.to);
  return formatValue(value);
}

/** Go's `%v`. @param named `%+v`: structs with the names of their fields */
export function formatValue(value: GoValue, named = false): string {
  switch (value.kind) {
    case 'invalid':
    case 'interface':
      return '<nil>';
    case 'string':
      return value.text;
    case 'bool':
      return String(value.on);
    case 'integer':
      return integerText(value);
    case 'float':
      return formatFloat(value.value);
    case 'time':
      return value.printed;
    case 'slice':
      return `[${(value.items ?? []).map((item) => nested(item, named)).join(' ')}]`;
    case 'map': {
      const entries = [...(value.entries ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
      return `map[${entries.map(([key, item]) => `${key}:${nested(item, named)}`).join(' ')}]`;
    }
    case 'struct':
      return structText(value, named);
    case 'pointer':
      if (value.to === undefined) return '<nil>';
      return value.to.kind === 'struct' ? `&${formatValue(value.to, named)}` : address;
  }
}

/** Some integer types have a `String` method. */
function integerText({ type, value }: GoInteger): string {
  if (type === 'time.Duration') return formatNanoseconds(value);
  return type === 'fs.FileMode' ? formatFileMode(Number(value)) : String(value);
}

/** Permissions as `ls -l` shows them. */
function formatFileMode(mode: number): string {
  const bits = (mode & 0o777).toString(2).padStart(9, '0');
  return `-${[...bits].map((bit, index) => (bit === '1' ? ('rwx'[index % 3] ?? '') : '-')).join('')}`;
}

/** A fixed stand-in for the address of a nested pointer, which in Go differs on every run. */
const address = '0xc000012345';

function nested(value: GoValue, named: boolean): string {
  return value.kind === 'pointer' && value.to !== undefined ? address : formatValue(value, named);
}

function structText({ type, fields }: GoStruct, named: boolean): string {
  // This struct has a `String` method.
  if (type === 'swarm.Version') return fields.map(({ value }) => formatValue(value)).join('');
  const texts = fields.map(({ name, value }) => (named ? `${name}:` : '') + nested(value, named));
  return `{${texts.join(' ')}}`;
}

/** `print`: adds a space between two operands if neither is a string. */
export function print(values: readonly GoValue[]): string {
  return values
    .map((value, index) => {
      const before = values[index - 1];
      const needsSpace = before !== undefined && before.kind !== 'string' && value.kind !== 'string';
      return (needsSpace ? ' ' : '') + formatValue(value);
    })
    .join('');
}

/** `println`. */
export function println(values: readonly GoValue[]): string {
  return `${values.map((value) => formatValue(value)).join(' ')}\n`;
}

interface Directive {
  readonly flags: string;
  readonly width: number | undefined;
  readonly precision: number | undefined;
  readonly verb: string;
}

/** `printf`. */
export function printf(format: string, values: readonly GoValue[]): string {
  let used = 0;
  const takeNumber = (given: string | undefined): number | undefined => {
    if (given === undefined) return undefined;
    if (given !== '*') return Number(given);
    const value = values[used++];
    return value?.kind === 'integer' ? Number(value.value) : undefined;
  };
  const text = format.replace(
    /%([-+# 0]*)([0-9]+|\*)?(?:\.([0-9]*|\*))?(.?)/gsu,
    (
      _whole: string,
      flags: string,
      width: string | undefined,
      precision: string | undefined,
      verb: string,
    ) => {
      if (verb === '') return '%!(NOVERB)';
      if (verb === '%') return '%';
      const directive = { flags, width: takeNumber(width), precision: takeNumber(precision), verb };
      const value = values[used++];
      if (value === undefined) return `%!${verb}(MISSING)`;
      const formatted = formatVerb(directive, value);
      return formatted === undefined ? badVerb(directive, value) : pad(directive, formatted, value);
    },
  );
  const extra = values.slice(used);
  if (extra.length === 0) return text;
  return `${text}%!(EXTRA ${extra.map((value) => `${typeOf(value)}=${formatValue(value)}`).join(', ')})`;
}

/** What Go prints where a verb does not fit a value. */
function badVerb(directive: Directive, value: GoValue): string {
  return `%!${directive.verb}(${typeOf(value)}=${pad(directive, formatValue(value), value)})`;
}

function pad({ flags, width }: Directive, text: string, value: GoValue): string {
  if (width === undefined || text.length >= width) return text;
  if (flags.includes('-')) return text.padEnd(width);
  if (!flags.includes('0')) return text.padStart(width);
  if (value.kind !== 'integer' && value.kind !== 'float') return text.padStart(width, '0');
  const [, sign = '', digits = text] = /^([+-]?)(.*)$/s.exec(text) ?? [];
  return sign + digits.padStart(width - sign.length, '0');
}

/** Formats a value without padding; undefined if the verb does not apply to its type. */
function formatVerb(directive: Directive, value: GoValue): string | undefined {
  const { flags, precision, verb } = directive;
  if (verb === 'T') return typeOf(value);
  if (verb === 'v')
    return flags.includes('#') && value.kind === 'string'
      ? quote(value.text)
      : formatValue(value, flags.includes('+'));
  switch (value.kind) {
    case 'string':
      return formatText(directive, value.text);
    case 'bool':
      return verb === 't' ? String(value.on) : undefined;
    case 'integer':
      return withSign(flags, formatInteger(directive, value.value));
    case 'float':
      return withSign(flags, formatDecimal(verb, precision, value.value));
    case 'slice': {
      if (value.base64 !== undefined && verb !== 'd')
        return formatText(directive, decodeBase64(value.base64));
      const items = (value.items ?? []).map((item) => formatVerb(directive, item) ?? formatValue(item));
      return `[${items.join(' ')}]`;
    }
    case 'invalid':
    case 'interface':
      return verb === 's' || verb === 'd' ? `%!${verb}(<nil>)` : undefined;
    default:
      return verb === 's' ? formatValue(value) : undefined;
  }
}

function withSign(flags: string, text: string | undefined): string | undefined {
  if (text === undefined || text.startsWith('-')) return text;
  return flags.includes('+') ? `+${text}` : flags.includes(' ') ? ` ${text}` : text;
}

function formatText({ verb, precision, flags }: Directive, text: string): string | undefined {
  const cut = precision === undefined ? text : [...text].slice(0, precision).join('');
  if (verb === 's') return cut;
  if (verb === 'q') return flags.includes('#') && !cut.includes('`') ? `\`${cut}\`` : quote(cut);
  if (verb !== 'x' && verb !== 'X') return undefined;
  const hex = [...new TextEncoder().encode(cut)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return verb === 'X' ? hex.toUpperCase() : hex;
}

function formatInteger({ verb, flags }: Directive, value: Integer): string | undefined {
  const alternate = flags.includes('#');
  switch (verb) {
    case 'd':
      return String(value);
    case 'x':
      return `${alternate ? '0x' : ''}${value.toString(16)}`;
    case 'X':
      return `${alternate ? '0X' : ''}${value.toString(16).toUpperCase()}`;
    case 'o':
      return `${alternate ? '0' : ''}${value.toString(8)}`;
    case 'b':
      return value.toString(2);
    case 'c':
      return runeText(Number(value));
    case 'q':
      return `'${runeText(Number(value))}'`;
    case 'U':
      return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`;
    default:
      return undefined;
  }
}

function runeText(code: number): string {
  return isRune(code) ? String.fromCodePoint(code) : '\ufffd';
}

function formatDecimal(verb: string, precision: number | undefined, value: number): string | undefined {
  switch (verb) {
    case 'f':
    case 'F':
      return formatFixed(value, precision ?? 6);
    case 'e':
      return exponential(value.toExponential(precision ?? 6));
    case 'E':
      return exponential(value.toExponential(precision ?? 6)).toUpperCase();
    case 'g':
    case 'G':
      return precision === undefined
        ? formatFloat(value)
        : exponential(String(Number(value.toPrecision(precision))));
    default:
      return undefined;
  }
}
