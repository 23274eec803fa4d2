// Parameter expansion: `$x`, `${x:-y}`, `${a[@]/b/c}` and so on.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { type Match, Matcher } from '../../simulation/text/matcher/matcher.ts';
import { regexOf, stripPattern } from '../../simulation/text/pattern.ts';
import { ShellError } from './errors.ts';
import { type Piece, patternOf, piecesOf, quoted, separators, textOf } from './expand.ts';
import { quotedWord } from './quote.ts';
import type { Shell } from './shell.ts';
import { markTested } from './status-causes.ts';
import type { PartOf } from './syntax.ts';
import { expandArithmetic, keyOf, lookUp, setVariable, splitSubscript } from './variable-access.ts';
import { ShellArray, type Variable } from './variables.ts';

type Parameter = PartOf<'ParameterExpansion'>;
type Operation = NonNullable<Parameter['operation']>;
type OperationOf<Type extends Operation['type']> = Extract<Operation, { type: Type }>;

/** The value of a parameter. */
interface Value {
  /** Undefined when it is not set. */
  readonly values: readonly string[] | undefined;
  /** In quotes, `@` gives one field per value and `*` joins the values. */
  readonly list?: '@' | '*';
}

export function* expandParameter(
  shell: Shell,
  { parameter, operation }: Parameter,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const pieces = (found: Value): readonly Piece[] => piecesIn(shell, found, isQuoted);
  switch (operation?.type) {
    case 'ArrayKeys': {
      const value = lookUp(shell, operation.array);
      const keys =
        value instanceof ShellArray ? value.entries.map(([key]) => key) : value === undefined ? [] : ['0'];
      return pieces({ values: keys, list: operation.star ? '*' : '@' });
    }
    case 'VarNamePrefix': {
      const names = shell.variables.all
        .map(([name]) => name)
        .filter((name) => name.startsWith(operation.prefix));
      return pieces({ values: names, list: operation.star ? '*' : '@' });
    }
    case 'Indirection': {
      const name = shell.variables.find(parameter)?.reference
        ? parameter
        : (yield* readParameter(shell, parameter)).values?.[0];
      if (name === undefined || name === '') throw new ShellError(`${parameter}: invalid indirect expansion`);
      return yield* expandParameter(
        shell,
        { type: 'ParameterExpansion', parameter: name, operation: operation.innerOp ?? null },
        isQuoted,
      );
    }
    case 'BadSubstitution':
      throw new ShellError(`\${${operation.text}}: bad substitution`, 'shell');
    case 'LengthSliceError':
      throw new ShellError(`\${#${parameter}}: bad substitution`, 'shell');
    case 'DefaultValue':
    case 'AssignDefault':
    case 'ErrorIfUnset':
    case 'UseAlternative':
      return yield* expandDefault(shell, parameter, operation, isQuoted);
    default:
      return pieces(
        operation
          ? yield* applyOperation(shell, parameter, operation)
          : checkSet(shell, parameter, yield* readParameter(shell, parameter)),
      );
  }
}

function piecesIn(shell: Shell, { values = [], list }: Value, isQuoted: boolean): readonly Piece[] {
  if (list === '*' && isQuoted) return [quoted(values.join(separators(shell).slice(0, 1)))];
  return values.flatMap((text, i): readonly Piece[] => [
    ...(i > 0 ? (['next'] as const) : []),
    { text, isQuoted, splits: !isQuoted },
  ]);
}

/** @throws ShellError for an unset parameter under `set -u` */
function checkSet(shell: Shell, parameter: string, found: Value): Value {
  if (found.values === undefined && shell.options.has('nounset')) {
    throw new ShellError(`${parameter}: unbound variable`, 'shell');
  }
  return found;
}

function* readParameter(shell: Shell, parameter: string): Fiber<Value> {
  const one = (value: string | undefined): Value => ({ values: value === undefined ? undefined : [value] });
  if (parameter === '@' || parameter === '*') return { values: shell.positional, list: parameter };
  if (/^\d+$/.test(parameter)) {
    return one(parameter === '0' ? shell.name : shell.positional[Number(parameter) - 1]);
  }
  const special = specials.get(parameter);
  if (special !== undefined) return one(special(shell));
  const [name, subscript] = splitSubscript(parameter);
  const value = lookUp(shell, name);
  if (subscript === '@' || subscript === '*') {
    const values = value instanceof ShellArray ? value.values : value === undefined ? [] : [value];
    return { values, list: subscript };
  }
  if (subscript === undefined) return one(value instanceof ShellArray ? value.get('0') : value);
  const key = yield* keyOf(shell, name, subscript);
  return one(value instanceof ShellArray ? value.get(key) : key === '0' ? value : undefined);
}

const specials: ReadonlyMap<string, (shell: Shell) => string | undefined> = new Map([
  [
    '?',
    ({ status, statusCauses }: Shell) => {
      markTested(statusCauses);
      return String(status);
    },
  ],
  ['#', ({ positional }: Shell) => String(positional.length)],
  ['$', ({ mainId }: Shell) => String(mainId)],
  ['!', ({ lastJob }: Shell) => (lastJob === undefined ? '' : String(lastJob.pid))],
  ['_', ({ lastArgument }: Shell) => lastArgument],
  [
    '-',
    ({ options }: Shell) =>
      [...optionLetters].map(([letter, name]) => (options.has(name) ? letter : '')).join(''),
  ],
]);

/** The letters of `set`. */
export const optionLetters: ReadonlyMap<string, string> = new Map([
  ['a', 'allexport'],
  ['e', 'errexit'],
  ['f', 'noglob'],
  ['h', 'hashall'],
  ['n', 'noexec'],
  ['u', 'nounset'],
  ['v', 'verbose'],
  ['x', 'xtrace'],
  ['B', 'braceexpand'],
  ['C', 'noclobber'],
  ['E', 'errtrace'],
  ['T', 'functrace'],
]);

type DefaultOperation = OperationOf<'DefaultValue' | 'AssignDefault' | 'ErrorIfUnset' | 'UseAlternative'>;

/** Expands `${x:-y}`, `${x:=y}`, `${x:?y}` and `${x:+y}`. */
function* expandDefault(
  shell: Shell,
  parameter: string,
  operation: DefaultOperation,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const found = yield* readParameter(shell, parameter);
  const values = found.list !== undefined && found.values?.length === 0 ? undefined : found.values;
  const isSet = values !== undefined && !(operation.checkEmpty && values.join('') === '');
  const other = function* (): Fiber<readonly Piece[]> {
    if (operation.word === null) return [];
    const pieces = yield* piecesOf(shell, operation.word, isQuoted);
    // Unquoted literal text here is subject to field splitting.
    return pieces.map((piece) => (piece === 'next' || piece.isQuoted ? piece : { ...piece, splits: true }));
  };
  if (operation.type === 'UseAlternative') return isSet ? yield* other() : [];
  if (isSet) return piecesIn(shell, found, isQuoted);
  if (operation.type === 'DefaultValue') return yield* other();
  const text = operation.word === null ? '' : yield* textOf(shell, operation.word);
  if (operation.type === 'ErrorIfUnset') {
    const why = text || (operation.checkEmpty ? 'parameter null or not set' : 'parameter not set');
    throw new ShellError(`${parameter}: ${why}`, 'shell');
  }
  if (!/^[A-Za-z_]/.test(parameter))
    throw new ShellError(`$${parameter}: cannot assign in this way`, 'shell');
  yield* setVariable(shell, parameter, text);
  return piecesIn(shell, { values: [text] }, isQuoted);
}

type StringOperation = OperationOf<
  'Length' | 'Substring' | 'PatternRemoval' | 'PatternReplacement' | 'CaseModification' | 'Transform'
>;

/** Applies an operator that computes new strings from the values. */
function* applyOperation(shell: Shell, parameter: string, operation: StringOperation): Fiber<Value> {
  const found = checkSet(shell, parameter, yield* readParameter(shell, parameter));
  const { values = [], list } = found;
  const each = (change: (value: string) => string): Value => ({
    ...found,
    values: found.values?.map(change),
  });
  switch (operation.type) {
    case 'Length':
      return { values: [String(list === undefined ? [...(values[0] ?? '')].length : values.length)] };
    case 'Substring':
      return yield* substring(shell, parameter, found, operation);
    case 'PatternRemoval': {
      const pattern = yield* patternOf(shell, operation.pattern);
      return each((value) => stripPattern(value, pattern, operation.side, operation.greedy));
    }
    case 'PatternReplacement':
      return each(yield* replacing(shell, operation));
    case 'CaseModification': {
      const pattern = operation.pattern && (yield* patternOf(shell, operation.pattern));
      const letter = new Matcher(pattern === null ? '[^]' : regexOf(pattern), 'u');
      const change = ([text = '']: Match): string =>
        operation.direction === 'upper' ? text.toUpperCase() : text.toLowerCase();
      return each((value) =>
        operation.all
          ? letter.replace(value, true, change)
          : letter.replace(value.slice(0, 1), false, change) + value.slice(1),
      );
    }
    case 'Transform':
      return transformed(shell, parameter, operation, found);
  }
}

function* substring(
  shell: Shell,
  parameter: string,
  { values = [], list }: Value,
  { offset, length }: OperationOf<'Substring'>,
): Fiber<Value> {
  const from = Number(yield* expandArithmetic(shell, offset.originalText ?? ''));
  const count =
    length === null ? undefined : Number(yield* expandArithmetic(shell, length.originalText ?? ''));
  const whole: readonly string[] =
    list === undefined ? [...(values[0] ?? '')] : /^[@*]$/.test(parameter) ? [shell.name, ...values] : values;
  const begin = from < 0 ? whole.length + from : from;
  if (count !== undefined && count < 0 && (list !== undefined || whole.length + count < begin)) {
    throw new ShellError(`${count}: substring expression < 0`);
  }
  const end = count === undefined ? whole.length : count < 0 ? whole.length + count : begin + count;
  const part = begin < 0 ? [] : whole.slice(begin, end);
  return list === undefined ? { values: [part.join('')] } : { values: part, list };
}

function* replacing(
  shell: Shell,
  { pattern, replacement, all, anchor }: OperationOf<'PatternReplacement'>,
): Fiber<(value: string) => string> {
  const source = regexOf(yield* patternOf(shell, pattern));
  const text = replacement === null ? '' : yield* textOf(shell, replacement);
  if (source === '' && anchor === null) return (value) => value;
  const anchored = anchor === 'start' ? `^(?:${source})` : anchor === 'end' ? `(?:${source})$` : source;
  const regex = new Matcher(anchored);
  return (value) => regex.replace(value, all, () => text);
}

function transformed(
  shell: Shell,
  parameter: string,
  { operator }: OperationOf<'Transform'>,
  found: Value,
): Value {
  const [name] = splitSubscript(parameter);
  const variable = shell.variables.find(name);
  const each = (change: (value: string) => string): Value => ({
    ...found,
    values: found.values?.map(change),
  });
  switch (operator) {
    case 'Q':
      return each(quotedWord);
    case 'U':
      return each((value) => value.toUpperCase());
    case 'L':
      return each((value) => value.toLowerCase());
    case 'u':
      return each((value) => value.slice(0, 1).toUpperCase() + value.slice(1));
    case 'a':
      return { values: [attributes(variable)] };
    case 'A':
      return each((value) => {
        const letters = attributes(variable);
        return `${letters === '' ? '' : `declare -${letters} `}${name}=${quotedWord(value)}`;
      });
    case 'K':
    case 'k': {
      const { value } = variable ?? {};
      if (!(value instanceof ShellArray)) return each(quotedWord);
      return { values: [value.entries.map(([key, item]) => `${key} ${JSON.stringify(item)}`).join(' ')] };
    }
    default:
      return found;
  }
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
