// Prints variables in a form that bash can read again.

import { doubleQuoted, quoteIfNeeded } from './quote.ts';
import { ShellArray, type Variable } from './variables.ts';

/** As `declare -p` prints it. */
export function declarationText(name: string, variable: Variable): string {
  const { value, isBareArray } = variable;
  const start = `declare -${attributes(variable) || '-'} ${name}`;
  if (value === undefined || isBareArray) return start;
  return `${start}=${typeof value === 'string' ? doubleQuoted(value) : arrayText(value)}`;
}

/** As `set` prints them. */
export function settingsText(variables: readonly (readonly [string, Variable])[]): string {
  const lines = variables.map(([name, { value }]) => {
    if (value === undefined) return '';
    return `${name}=${typeof value === 'string' ? value && quoteIfNeeded(value) : arrayText(value)}\n`;
  });
  return lines.join('');
}

function arrayText({ entries, isAssociative }: ShellArray): string {
  const items = entries.map(([key, item]) => `[${keyText(key)}]=${doubleQuoted(item)}`);
  return `(${items.join(' ')}${isAssociative && items.length > 0 ? ' ' : ''})`;
}

export function keyText(key: string): string {
  return quoteIfNeeded(key) === key ? key : doubleQuoted(key);
}

/** A variable's attributes as `declare` prints them: `ax`. */
export function attributes(variable: Variable | undefined): string {
  if (variable === undefined) return '';
  const { value, integer, reference, readonly, exported, letters } = variable;
  return [
    value instanceof ShellArray && (value.isAssociative ? 'A' : 'a'),
    integer && 'i',
    letters === 'lower' && 'l',
    reference && 'n',
    readonly && 'r',
    letters === 'upper' && 'u',
    exported && 'x',
  ]
    .filter((letter) => typeof letter === 'string')
    .join('');
}
