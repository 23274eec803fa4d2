// Parameter expansion: `$x`, `${x:-y}`, `${a[@]/b/c}` and so on.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import { type Match, Matcher } from '../../simulation/text/matcher/matcher.ts';
import { escaped, regexOf, stripPattern } from '../../simulation/text/pattern.ts';
import { attributes, declarationText, keyText } from './declaration-text.ts';
import { CalculationError, ShellError } from './errors.ts';
import { type Piece, patternOf, piecesOf, quoted, separators, textOf } from './expand.ts';
import { optionLetters } from './option-names.ts';
import { decodeAnsiC, doubleQuoted, quotedWord } from './quote.ts';
import type { Shell } from './shell.ts';
import { markTested } from './status-causes.ts';
import type { Operation, PartOf } from './syntax.ts';
import {
  expandArithmetic,
  isAssignable,
  keyOf,
  lookUp,
  setVariable,
  splitSubscript,
} from './variable-access.ts';
import { itemsOf, referenceOf, ShellArray } from './variables.ts';

type Parameter = PartOf<'ParameterExpansion'>;
type OperationOf<Type extends Operation['type']> = Extract<Operation, { type: Type }>;

/** The value of a parameter. */
interface Value {
  /** Undefined when it is not set. */
  readonly values: readonly string[] | undefined;
  /** In quotes, `@` gives one field per value and `*` joins the values. */
  readonly list?: '@' | '*';
  /** The array of a list, unless that is of the positional parameters. */
  readonly array?: ShellArray;
}

export function* expandParameter(
  shell: Shell,
  { parameter, operation }: Parameter,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const pieces = (found: Value): readonly Piece[] => piecesIn(shell, found, isQuoted);
  switch (operation?.type) {
    case 'ArrayKeys':
      return pieces({
        values: itemsOf(lookUp(shell, parameter)).entries.map(([key]) => key),
        list: operation.list,
      });
    case 'VarNamePrefix': {
      const found = shell.variables.all.filter(
        ([name, { value }]) => name.startsWith(parameter) && value !== undefined,
      );
      return pieces({ values: found.map(([name]) => name), list: operation.list });
    }
    case 'Indirection':
      return yield* expandIndirect(shell, parameter, operation.inner, isQuoted);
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

/** `${!x}`: the variable that `x` names, or the name in a nameref. */
function* expandIndirect(
  shell: Shell,
  parameter: string,
  operation: Operation | null,
  isQuoted: boolean,
): Fiber<readonly Piece[]> {
  const { variables } = shell;
  if (referenceOf(variables.own(parameter)) !== undefined)
    return piecesIn(shell, { values: [variables.resolve(parameter)] }, isQuoted);
  const name = (yield* readParameter(shell, parameter)).values?.join(' ');
  if (
    name === undefined &&
    isAssignable(parameter) &&
    variables.find(splitSubscript(parameter)[0]) === undefined
  )
    throw new ShellError(`${parameter}: invalid indirect expansion`);
  if (name !== undefined && !isAssignable(name) && !/^(?:\d+|[@*#?$!-])$/.test(name))
    throw new ShellError(`${name}: invalid variable name`);
  return yield* expandParameter(
    shell,
    { type: 'ParameterExpansion', parameter: name ?? parameter, operation },
    isQuoted,
  );
}

function piecesIn(shell: Shell, { values = [], list }: Value, isQuoted: boolean): readonly Piece[] {
  if (list === undefined) return [{ text: values[0] ?? '', isQuoted, splits: !isQuoted }];
  const separator = separators(shell).slice(0, 1);
  if (list === '*' && isQuoted) return [quoted(values.join(separator))];
  const joint = list === '*' ? separator : ' ';
  const between: Piece = isQuoted ? 'next' : { text: separator, isQuoted, splits: true, joint };
  return values.flatMap((text) => [between, { text, isQuoted, splits: !isQuoted }]).slice(1);
}

/** @throws ShellError for an unset parameter under `set -u` */
function checkSet(shell: Shell, parameter: string, found: Value): Value {
  if (found.values === undefined && shell.options.has('nounset')) {
    throw new ShellError(`${parameter.replace(/^(?=\d)/, '$')}: unbound variable`, 'shell');
  }
  return found;
}

/** `test -v`. */
export function* isSet(shell: Shell, parameter: string): Fiber<boolean> {
  const { values = [] } = yield* readParameter(shell, parameter);
  return values.length > 0;
}

function* readParameter(shell: Shell, parameter: string): Fiber<Value> {
  const one = (value: string | undefined): Value => ({ values: value === undefined ? undefined : [value] });
  if (parameter === '@' || parameter === '*') return { values: shell.positional, list: parameter };
  if (/^\d+$/.test(parameter)) {
    return one(parameter === '0' ? shell.name : shell.positional[Number(parameter) - 1]);
  }
  const special = specials.get(parameter);
  if (special !== undefined) return one(special(shell));
  const [name, subscript] = splitSubscript(shell.variables.resolve(parameter));
  const value = lookUp(shell, name);
  if (subscript === '@' || subscript === '*') {
    const array = itemsOf(value);
    return {
      // Listed on demand, because a loop may ask for the length of a long array in each round.
      get values() {
        return array.values;
      },
      list: subscript,
      array,
    };
  }
  if (subscript === undefined) return one(value instanceof ShellArray ? value.get('0') : value);
  const key = yield* keyOf(shell, value, subscript);
  if (key !== undefined) return one(itemsOf(value).get(key));
  yield* shell.printError(`${name}: bad array subscript`);
  return one(undefined);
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
  const joint = found.list === '*' && isQuoted ? separators(shell).slice(0, 1) : ' ';
  const hasValue = values !== undefined && !(operation.checkEmpty && values.join(joint) === '');
  const other = function* (): Fiber<readonly Piece[]> {
    const pieces = yield* piecesOf(shell, operation.word, isQuoted);
    if (isQuoted && pieces.length === 0) return [quoted('')];
    // Unquoted literal text here is subject to field splitting.
    return pieces.map((piece) => (piece === 'next' || piece.isQuoted ? piece : { ...piece, splits: true }));
  };
  if (operation.type === 'UseAlternative')
    return hasValue ? yield* other() : piecesIn(shell, found, isQuoted);
  if (hasValue) return piecesIn(shell, found, isQuoted);
  if (operation.type === 'DefaultValue') return yield* other();
  const text = yield* textOf(shell, operation.word);
  if (operation.type === 'ErrorIfUnset') {
    const why = text || (operation.checkEmpty ? 'parameter null or not set' : 'parameter not set');
    throw new ShellError(`${parameter}: ${why}`, 'shell');
  }
  if (!/^[A-Za-z_]/.test(parameter)) throw new ShellError(`$${parameter}: cannot assign in this way`);
  yield* setVariable(shell, parameter, text);
  return piecesIn(shell, yield* readParameter(shell, parameter), isQuoted);
}

type StringOperation = OperationOf<
  'Length' | 'Substring' | 'PatternRemoval' | 'PatternReplacement' | 'CaseModification' | 'Transform'
>;

/** Applies an operator that computes new strings from the values. */
function* applyOperation(shell: Shell, parameter: string, operation: StringOperation): Fiber<Value> {
  const found = yield* readParameter(shell, parameter);
  if (operation.type !== 'Length' || !parameter.endsWith(']')) checkSet(shell, parameter, found);
  if (operation.type === 'Length' && found.array !== undefined)
    return { values: [String(found.array.length)] };
  const { values = [], list } = found;
  const each = (change: (value: string) => string): Value => ({
    ...found,
    values: found.values?.map(change),
  });
  switch (operation.type) {
    case 'Length':
      return { values: [String(list === undefined ? [...(values[0] ?? '')].length : values.length)] };
    case 'Substring':
      return yield* substring(shell, found, operation);
    case 'PatternRemoval': {
      const pattern = yield* patternOf(shell, operation.pattern);
      return each((value) => stripPattern(value, pattern, operation.side, operation.greedy));
    }
    case 'PatternReplacement':
      return each(yield* replacing(shell, operation));
    case 'CaseModification': {
      const pattern = yield* patternOf(shell, operation.pattern);
      const letter = new Matcher(`^(?:${regexOf(pattern || '?')})$`);
      const change = (text: string): string => {
        if (!letter.test(text)) return text;
        return operation.operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase();
      };
      return each((value) => value.replace(operation.operator.length === 2 ? /./gsu : /./su, change));
    }
    case 'Transform':
      return transformed(shell, parameter, operation, found);
  }
}

function* substring(
  shell: Shell,
  { values, list, array }: Value,
  { offset, length }: OperationOf<'Substring'>,
): Fiber<Value> {
  if (values === undefined) return { values };
  const from = Number(yield* expandArithmetic(shell, offset.text));
  const count =
    length === null ? Number.POSITIVE_INFINITY : Number(yield* expandArithmetic(shell, length.text));
  if (list !== undefined) {
    if (count < 0) throw new CalculationError(`${count}: substring expression < 0`);
    return {
      values: itemsFrom(array ?? ShellArray.list([shell.name, ...values]), from).slice(0, count),
      list,
    };
  }
  const letters = [...(values[0] ?? '')];
  const begin = from < 0 ? letters.length + from : from;
  if (begin < 0 || begin > letters.length) return { values: [''] };
  const end = count < 0 ? letters.length + count : begin + count;
  if (end < begin) throw new CalculationError(`${count}: substring expression < 0`);
  return { values: [letters.slice(begin, end).join('')] };
}

/** In an indexed array, which may have gaps, the offset is an index. In an associative one it counts from 1. */
function itemsFrom(array: ShellArray, offset: number): readonly string[] {
  if (array.isAssociative) return array.values.slice(offset > 0 ? offset - 1 : offset);
  const first = offset < 0 ? array.end + offset : offset;
  return first < 0 ? [] : array.entries.flatMap(([key, value]) => (Number(key) >= first ? value : []));
}

function* replacing(
  shell: Shell,
  { pattern, replacement, all }: OperationOf<'PatternReplacement'>,
): Fiber<(value: string) => string> {
  const written = yield* patternOf(shell, pattern, (text) => escaped(text).replace(/^[#%]/, '\\$&'));
  const template = yield* piecesOf(shell, replacement);
  if (written === '') return (value) => value;
  let source = regexOf(written);
  if (!all && written.startsWith('#')) source = `^(?:${regexOf(written.slice(1))})`;
  if (!all && written.startsWith('%')) source = `(?:${regexOf(written.slice(1))})$`;
  const regex = new Matcher(source, shell.options.has('nocasematch') ? 'i' : '', source.includes('|'));
  return (value) =>
    regex.replace(value, all, ([match = '']: Match) => {
      if (all && match === '' && value !== '') return '';
      return template.map((piece) => replacementText(shell, piece, match)).join('');
    });
}

/** Since bash 5.2, an unquoted `&` stands for the match. */
function replacementText(shell: Shell, piece: Piece, match: string): string {
  if (piece === 'next') return ' ';
  if (piece.isQuoted || !shell.options.has('patsub_replacement')) return piece.text;
  return piece.text.replace(/\\[\\&]|&/g, (sign) => (sign === '&' ? match : sign.slice(1)));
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
    case 'E':
      return each(decodeAnsiC);
    case 'a':
      return found.list === undefined ? { values: [attributes(variable)] } : each(() => attributes(variable));
    case 'A':
      if (found.array !== undefined && variable !== undefined)
        return { values: [declarationText(name, variable)] };
      return each((value) => {
        const letters = attributes(variable);
        return `${letters === '' ? '' : `declare -${letters} `}${name}=${quotedWord(value)}`;
      });
    case 'K':
    case 'k': {
      const { array } = found;
      if (array === undefined) return each(quotedWord);
      if (operator === 'k') return { ...found, values: array.entries.flat() };
      const pairs = array.entries.map(([key, item]) => `${keyText(key)} ${doubleQuoted(item)} `).join('');
      return { values: [array.isAssociative ? pairs : pairs.trimEnd()] };
    }
    default:
      if (!found.values?.some((value) => /[\\$`]/.test(value))) return found;
      throw new ShellError(shell.omit('bash', { what: 'the expansion of prompts with @P is not simulated' }));
  }
}
