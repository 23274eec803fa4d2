// Expands words to the values that they may have, and checks the commands inside them.
//
// A value is a string with marks for what is not known before the script runs (values.ts):
//
//   anyName    characters without a slash or a space, such as a number
//   anyText    any text within one argument
//   anyWords   any number of arguments
//   separator  the end of an argument, or of an item of an array
//   quoteMark  the argument was quoted, and so stays even if it is empty
//
// A value also carries a mark for each variable that it would inherit from the operator's environment. `plain` removes
// those, and `transformed` keeps them.

import { rejoined } from '../../../lab/bash/parser/braces.ts';
import { type Part, type PartOf, parseExpandableText, type WordNode } from '../../../lab/bash/syntax.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { assign } from './builtins.ts';
import { type Context, Unsafe } from './context.ts';
import { includeNamed } from './files.ts';
import {
  anyName,
  anyText,
  anyWords,
  combinations,
  inherited,
  inheritedIn,
  isExact,
  isKnown,
  itemsOf,
  plain,
  quoteMark,
  separator,
  transformed,
  union,
  unknown,
  type Values,
} from './values.ts';

/** Each value is a whole list of arguments: if `$x` is `a` or `b`, `rm $x` gives `rm|a` and `rm|b`, with separators. */
export function expandArguments(words: readonly WordNode[], context: Context): Values {
  return combinations(
    words.map((word) => expandArgument(word, context)),
    separator,
  );
}

export function expandArgument({ parts }: WordNode, context: Context): Values {
  const at = parts.findIndex(({ type }) => type === 'BraceExpansion');
  const braces = parts[at];
  if (braces?.type !== 'BraceExpansion') return combinations(parts.map((part) => splitPart(part, context)));
  const words = braces.items.map((item): WordNode => {
    // An item that is no word is a range, such as `1..9`.
    const inner: readonly Part[] =
      item.type === 'Word' ? item.word.parts : [{ type: 'Literal', value: anyName }];
    return rejoined(parts.toSpliced(at, 1, ...inner));
  });
  return expandArguments(words, context);
}

/** As in an assignment: the result is not split. */
export function expandText({ parts }: Pick<WordNode, 'parts'>, context: Context): Values {
  return combinations(parts.map((part) => expandPart(part, context))).map((value) =>
    value.replaceAll(separator, ' '),
  );
}

/** A part of an argument. Unless it is quoted, the result of an expansion is split into several. */
function splitPart(part: Part, context: Context): Values {
  const values = expandPart(part, context);
  // `"$@"` is no argument at all if the list is empty.
  if (isQuotedList(part)) return values;
  if (part.type === 'SingleQuoted' || part.type === 'DoubleQuoted')
    return values.map((value) => value + quoteMark);
  if (part.type !== 'ParameterExpansion' && part.type !== 'CommandSubstitution') return values;
  return context.variables.get('IFS').flatMap((ifs) => values.map((value) => splitByIfs(value, ifs)));
}

function isQuotedList(part: Part): boolean {
  return (
    part.type === 'DoubleQuoted' &&
    part.parts.some((each) => 'parameter' in each && each.parameter.includes('@'))
  );
}

function splitByIfs(value: string, ifs: string): string {
  if (!isKnown(ifs)) return anyWords;
  return transformed(value, (text) => {
    let split = text;
    for (const character of ifs) split = split.replaceAll(character, separator);
    // Unknown text may contain such characters too.
    return split.replaceAll(anyText, anyWords);
  });
}

function expandPart(part: Part, context: Context): Values {
  switch (part.type) {
    case 'Literal':
    case 'SingleQuoted':
    case 'Escaped':
      return [part.value];
    case 'BadSubstitution':
      throw new Unsafe(`${part.text} is a bad substitution: correct it`);
    case 'DoubleQuoted':
      return combinations(part.parts.map((each) => expandPart(each, context)));
    case 'TildeExpansion':
      return part.user === null ? context.variables.get('HOME') : unknown;
    case 'ParameterExpansion':
      return expandParameter(part, context);
    case 'CommandSubstitution':
      return context.substitute(part.body);
    case 'ProcessSubstitution':
      context.substitute(part.body);
      return [part.direction === 'output' ? '/dev/stdout' : '/dev/stdin'];
    default:
      checkInside(part, context);
      return part.type === 'ArithmeticExpansion' ? [anyName] : unknown;
  }
}

function expandParameter({ parameter, operation }: PartOf<'ParameterExpansion'>, context: Context): Values {
  const values = valuesOf(parameter, context);
  switch (operation?.type) {
    case undefined:
      return values;
    case 'DefaultValue':
    case 'AssignDefault': {
      const defaults = expandText(operation.word, context);
      const all = values.flatMap((value) => orDefault(value, defaults, operation.checkEmpty));
      if (operation.type === 'AssignDefault') assign(parameter, all, context);
      return all;
    }
    case 'UseAlternative':
      return union([''], expandText(operation.word, context));
    case 'ErrorIfUnset':
      checkInside(operation, context);
      return operation.checkEmpty ? withoutEmpty(values) : values;
    case 'Length':
      return [anyName];
    case 'PatternRemoval':
      return expandText(operation.pattern, context).flatMap((pattern) =>
        values.map((value) =>
          transformed(value, (text) => withoutPattern(text, operation.side, operation.greedy, pattern)),
        ),
      );
    case 'ArrayKeys':
    case 'VarNamePrefix':
      return [operation.list === '@' ? anyWords : anyText];
    default:
      checkInside(operation, context);
      return [parameter.includes('@') ? anyWords : anyText];
  }
}

/** `${x:-default}`, or without `replacesEmpty`, `${x-default}`. An empty value stands for an unset variable too. */
function orDefault(value: string, defaults: Values, replacesEmpty: boolean): Values {
  if (plain(value) !== '') return [value];
  // The empty value consists of its marks, which the default takes over.
  const marked = defaults.map((each) => each + value);
  return replacesEmpty ? marked : [...marked, value];
}

/**
 * `${x:?}` ends the script for an empty value, so only the others remain. They take over its marks, because the
 * operator's environment could fill it. If there is no other, only that environment can supply a value.
 */
function withoutEmpty(values: Values): Values {
  const marks = [...new Set(values.flatMap(inheritedIn))].map(inherited).join('');
  const others = values.map(plain).filter((value) => value !== '');
  return others.length > 0 ? others.map((value) => value + marks) : values;
}

/** Knows the usual ways to take a path or an option apart. */
function withoutPattern(text: string, side: string, isGreedy: boolean, pattern: string): string {
  if (!isKnown(text)) return anyText;
  // ${x##*/} and ${x%/*}. They need only the slashes, which no mark in a known text stands for.
  if (side === 'prefix' && isGreedy && pattern === '*/') return text.replace(/.*\//s, '');
  if (side === 'suffix' && !isGreedy && pattern === '/*') return text.replace(/\/[^/]*$/, '');
  // Any other prefix might end within a mark or a wildcard.
  if (side === 'prefix' && !isExact(text)) return anyText;
  // ${x#*=}
  if (side === 'prefix' && !isGreedy && pattern === '*=') return text.replace(/^.*?=/s, '');
  // ${x#./} and ${x%.yml}
  const isLiteral = /^[\w./=-]+$/.test(pattern);
  if (!isLiteral) return anyText;
  if (side === 'prefix') return text.startsWith(pattern) ? text.slice(pattern.length) : text;
  return text.endsWith(pattern) ? text.slice(0, -pattern.length) : text;
}

/** Every variable is kept as a list, like the script's arguments under the name `@`. */
function valuesOf(parameter: string, context: Context): Values {
  const { variables } = context;
  const [, name = parameter, subscript] = /^(\w+)\[(.*)\]$/s.exec(parameter) ?? [];
  // Only to check the commands in it.
  if (subscript !== undefined) expandText(parseExpandableText(subscript), context);
  // $1
  if (/^[1-9]\d*$/.test(name)) return variables.get('@').map((list) => itemAt(list, Number(name) - 1));

  const lists = variables.get(name === '*' ? '@' : name);
  // $@ and ${x[@]}
  if (name === '@' || subscript === '@') return lists;
  // $* and ${x[*]}
  if (name === '*' || subscript === '*') return lists.map((list) => list.replaceAll(separator, ' '));
  // $x and ${x[0]}
  if (subscript === undefined || subscript === '0')
    return lists.map((list) => (list.includes(separator) ? itemAt(list, 0) : list));
  // ${x[i]} is any item, or none.
  return union(
    [''],
    lists.flatMap((list) => list.split(separator)),
  );
}

function itemAt(list: string, index: number): string {
  const items = itemsOf(list).slice(0, index + 1);
  if (items.some((item) => item.includes(anyWords))) return anyText;
  return transformed(list, () => plain(items[index] ?? ''));
}

/** Checks the commands and assignments in a piece of syntax whose value does not matter. */
export function checkInside(node: unknown, context: Context): void {
  if (Array.isArray(node)) for (const each of node) checkInside(each, context);
  else if (isWord(node)) for (const value of expandText(node, context)) includeNamed(value, context);
  else if (isRecord(node) && node.type === 'Arithmetic') checkArithmetic(String(node.text), context);
  else if (isRecord(node)) checkInside(Object.values(node), context);
}

/** The name in `i = 1`, `i += 1` or `a[i] <<= 1`, but not in `i == 1`. */
const assignedInArithmetic = /[A-Za-z_]\w*(?=(?:\[.*\])?\s*(?:[-+*/%&|^]|<<|>>)?=(?!=))/g;

function checkArithmetic(text: string, context: Context): void {
  expandText(parseExpandableText(text), context);
  for (const [name] of text.matchAll(assignedInArithmetic))
    context.variables.maybe(() => assign(name, [anyName], context));
}

function isWord(node: unknown): node is WordNode {
  return isRecord(node) && node.type === 'Word' && 'parts' in node;
}
