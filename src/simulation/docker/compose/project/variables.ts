// Variables as Compose reads them. Unlike `docker stack`, it reads `.env` files, nests references and knows `${A:+B}`.

import { CommandFailure } from '../../failure.ts';
import type { Variables } from '../interpolation.ts';
import { isMapping, isSequence, type Mapping, type Value } from '../value.ts';

export interface Scope {
  readonly variables: Variables;
  /** Called for a variable that has neither a value nor a default. */
  readonly onUnset: (name: string) => void;
}

/** Replaces the references in all values. */
export function substituteAll(mapping: Mapping, scope: Scope, path: readonly string[] = []): Mapping {
  const walk = (value: Value, at: readonly string[]): Value => {
    if (typeof value === 'string') return substitute(value, scope, at.join('.'));
    if (isSequence(value)) return value.map((item) => walk(item, [...at, '[]']));
    return isMapping(value) ? substituteAll(value, scope, at) : value;
  };
  return new Map([...mapping].map(([key, value]) => [key, walk(value, [...path, key])]));
}

/** @throws CommandFailure that names `place` */
export function substitute(text: string, scope: Scope, place: string): string {
  const reference = /\$(\$|\{|[A-Za-z_]\w*)/g;
  let result = '';
  let copied = 0;
  for (let found = reference.exec(text); found !== null; found = reference.exec(text)) {
    result += text.slice(copied, found.index);
    let [, expression = ''] = found;
    if (expression === '{') {
      const end = closingBrace(text, reference.lastIndex);
      if (end === undefined) throw invalidFormat(text, place);
      expression = text.slice(reference.lastIndex, end);
      reference.lastIndex = end + 1;
    }
    const value = found[0] === '$$' ? '$' : evaluate(expression, scope, place);
    if (value === undefined) throw invalidFormat(text, place);
    result += value;
    copied = reference.lastIndex;
  }
  return result + text.slice(copied);
}

function closingBrace(text: string, from: number): number | undefined {
  let depth = 1;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '{') depth += 1;
    if (text[at] === '}') depth -= 1;
    if (depth === 0) return at;
  }
  return undefined;
}

/** Undefined if the expression is malformed. */
function evaluate(expression: string, scope: Scope, place: string): string | undefined {
  const [, name, colon, operator, operand = ''] =
    /^([A-Za-z_]\w*)(?:(:?)([-+?])(.*))?$/s.exec(expression) ?? [];
  if (name === undefined) return undefined;
  const value = scope.variables.get(name);
  const isSet = value !== undefined && (value !== '' || colon !== ':');
  if (operator === '+') return isSet ? substitute(operand, scope, place) : '';
  if (isSet) return value;
  if (operator === '-') return substitute(operand, scope, place);
  if (operator === '?') {
    const reason = operand === '' ? '' : `: ${substitute(operand, scope, place)}`;
    throw new CommandFailure(
      `error while interpolating ${place}: required variable ${name} is missing a value${reason}`,
    );
  }
  scope.onUnset(name);
  return '';
}

function invalidFormat(text: string, place: string): CommandFailure {
  return new CommandFailure(
    `invalid interpolation format for ${place}.\nYou may need to escape any $ with another $.\n${text}`,
  );
}
