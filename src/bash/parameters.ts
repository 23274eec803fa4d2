// `$x`, `${x:-y}`, `${a[@]/b/c}` and their like.

import type { Fiber } from '../engine/fiber.ts';
import { Mistake } from './errors.ts';
import { type Piece, patternOf, piecesOf, quoted, separators, textOf } from './expand.ts';
import { calculateText, keyOf, lookUp, parted, setVariable } from './names.ts';
import { regexOf, without } from './pattern.ts';
import { quotedWord } from './quote.ts';
import type { Shell } from './shell.ts';
import type { PartOf } from './syntax.ts';
import { Items, type Variable } from './variables.ts';

type Parameter = PartOf<'ParameterExpansion'>;
type Operation = NonNullable<Parameter['operation']>;
type OperationOf<Type extends Operation['type']> = Extract<Operation, { type: Type }>;

/** What a parameter stands for. */
interface Found {
  /** Undefined when it is not set. */
  readonly values: readonly string[] | undefined;
  /** `@`: each a field of its own, though quoted; `*`: joined. */
  readonly list?: '@' | '*';
}

export function* expandParameter(
  shell: Shell,
  { parameter, operation }: Parameter,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const pieces = (found: Found): readonly Piece[] => piecesIn(shell, found, isQuoted);
  switch (operation?.type) {
    case 'ArrayKeys': {
      const value = lookUp(shell, operation.array);
      const keys =
        value instanceof Items ? value.entries.map(([key]) => key) : value === undefined ? [] : ['0'];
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
        : (yield* look(shell, parameter)).values?.[0];
      if (name === undefined || name === '') throw new Mistake(`${parameter}: invalid indirect expansion`);
      return yield* expandParameter(
        shell,
        { type: 'ParameterExpansion', parameter: name, operation: operation.innerOp ?? null },
        isQuoted,
      );
    }
    case 'BadSubstitution':
      throw new Mistake(`\${${operation.text}}: bad substitution`, 'shell');
    case 'LengthSliceError':
      throw new Mistake(`\${#${parameter}}: bad substitution`, 'shell');
    case 'DefaultValue':
    case 'AssignDefault':
    case 'ErrorIfUnset':
    case 'UseAlternative':
      return yield* byPresence(shell, parameter, operation, isQuoted);
    default:
      return pieces(
        operation
          ? yield* changed(shell, parameter, operation)
          : demand(shell, parameter, yield* look(shell, parameter)),
      );
  }
}

function piecesIn(shell: Shell, { values = [], list }: Found, isQuoted: boolean): readonly Piece[] {
  if (list === '*' && isQuoted) return [quoted(values.join(separators(shell).slice(0, 1)))];
  return values.flatMap((text, i): readonly Piece[] => [
    ...(i > 0 ? (['next'] as const) : []),
    { text, isQuoted, splits: !isQuoted },
  ]);
}

/** @throws Mistake for what is not set, under `set -u` */
function demand(shell: Shell, parameter: string, found: Found): Found {
  if (found.values === undefined && shell.options.has('nounset')) {
    throw new Mistake(`${parameter}: unbound variable`, 'shell');
  }
  return found;
}

function* look(shell: Shell, parameter: string): Fiber<Found> {
  const one = (value: string | undefined): Found => ({ values: value === undefined ? undefined : [value] });
  if (parameter === '@' || parameter === '*') return { values: shell.positional, list: parameter };
  if (/^\d+$/.test(parameter)) {
    return one(parameter === '0' ? shell.name : shell.positional[Number(parameter) - 1]);
  }
  const special = specials.get(parameter);
  if (special !== undefined) return one(special(shell));
  const [name, subscript] = parted(parameter);
  const value = lookUp(shell, name);
  if (subscript === '@' || subscript === '*') {
    const values = value instanceof Items ? value.values : value === undefined ? [] : [value];
    return { values, list: subscript };
  }
  if (subscript === undefined) return one(value instanceof Items ? value.get('0') : value);
  const key = yield* keyOf(shell, name, subscript);
  return one(value instanceof Items ? value.get(key) : key === '0' ? value : undefined);
}

const specials: ReadonlyMap<string, (shell: Shell) => string | undefined> = new Map([
  ['?', ({ status }: Shell) => String(status)],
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

type ByPresence = OperationOf<'DefaultValue' | 'AssignDefault' | 'ErrorIfUnset' | 'UseAlternative'>;

/** What depends on whether there is a value. */
function* byPresence(
  shell: Shell,
  parameter: string,
  operation: ByPresence,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const found = yield* look(shell, parameter);
  const values = found.list !== undefined && found.values?.length === 0 ? undefined : found.values;
  const isThere = values !== undefined && !(operation.checkEmpty && values.join('') === '');
  const other = function* (): Fiber<readonly Piece[]> {
    if (operation.word === null) return [];
    const pieces = yield* piecesOf(shell, operation.word, isQuoted);
    // A text that stands there without quotes is split like a value.
    return pieces.map((piece) => (piece === 'next' || piece.isQuoted ? piece : { ...piece, splits: true }));
  };
  if (operation.type === 'UseAlternative') return isThere ? yield* other() : [];
  if (isThere) return piecesIn(shell, found, isQuoted);
  if (operation.type === 'DefaultValue') return yield* other();
  const text = operation.word === null ? '' : yield* textOf(shell, operation.word);
  if (operation.type === 'ErrorIfUnset') {
    const why = text || (operation.checkEmpty ? 'parameter null or not set' : 'parameter not set');
    throw new Mistake(`${parameter}: ${why}`, 'shell');
  }
  if (!/^[A-Za-z_]/.test(parameter)) throw new Mistake(`$${parameter}: cannot assign in this way`, 'shell');
  yield* setVariable(shell, parameter, text);
  return piecesIn(shell, { values: [text] }, isQuoted);
}

type Change = OperationOf<
  'Length' | 'Substring' | 'PatternRemoval' | 'PatternReplacement' | 'CaseModification' | 'Transform'
>;

/** What makes other texts of the values. */
function* changed(shell: Shell, parameter: string, operation: Change): Fiber<Found> {
  const found = demand(shell, parameter, yield* look(shell, parameter));
  const { values = [], list } = found;
  const each = (change: (value: string) => string): Found => ({
    ...found,
    values: found.values?.map(change),
  });
  switch (operation.type) {
    case 'Length':
      return { values: [String(list === undefined ? [...(values[0] ?? '')].length : values.length)] };
    case 'Substring':
      return yield* cut(shell, parameter, found, operation);
    case 'PatternRemoval': {
      const pattern = yield* patternOf(shell, operation.pattern);
      return each((value) => without(value, pattern, operation.side, operation.greedy));
    }
    case 'PatternReplacement':
      return each(yield* replacing(shell, operation));
    case 'CaseModification': {
      const pattern = operation.pattern && (yield* patternOf(shell, operation.pattern));
      const letter = new RegExp(pattern === null ? '[^]' : regexOf(pattern), operation.all ? 'gu' : 'u');
      const change = (text: string): string =>
        operation.direction === 'upper' ? text.toUpperCase() : text.toLowerCase();
      return each((value) =>
        operation.all
          ? value.replace(letter, change)
          : value.slice(0, 1).replace(letter, change) + value.slice(1),
      );
    }
    case 'Transform':
      return transformed(shell, parameter, operation, found);
  }
}

function* cut(
  shell: Shell,
  parameter: string,
  { values = [], list }: Found,
  { offset, length }: OperationOf<'Substring'>,
): Fiber<Found> {
  const from = Number(yield* calculateText(shell, offset.originalText ?? ''));
  const count = length === null ? undefined : Number(yield* calculateText(shell, length.originalText ?? ''));
  const whole: readonly string[] =
    list === undefined ? [...(values[0] ?? '')] : /^[@*]$/.test(parameter) ? [shell.name, ...values] : values;
  const begin = from < 0 ? whole.length + from : from;
  if (count !== undefined && count < 0 && (list !== undefined || whole.length + count < begin)) {
    throw new Mistake(`${count}: substring expression < 0`);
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
  const regex = new RegExp(anchored, all ? 'g' : '');
  return (value) => value.replace(regex, () => text);
}

function transformed(
  shell: Shell,
  parameter: string,
  { operator }: OperationOf<'Transform'>,
  found: Found,
): Found {
  const [name] = parted(parameter);
  const variable = shell.variables.find(name);
  const each = (change: (value: string) => string): Found => ({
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
      if (!(value instanceof Items)) return each(quotedWord);
      return { values: [value.entries.map(([key, item]) => `${key} ${JSON.stringify(item)}`).join(' ')] };
    }
    default:
      return found;
  }
}

/** As `declare` has them: `ax`. */
export function attributes(variable: Variable | undefined): string {
  if (variable === undefined) return '';
  const { value, integer, reference, readonly, exported, letters } = variable;
  return [
    value instanceof Items && (value.isTable ? 'A' : 'a'),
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
