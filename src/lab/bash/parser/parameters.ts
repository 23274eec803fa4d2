// Converts `${...}` from the tree of the `unbash` parser to that of tree.ts.

import type * as Unbash from 'unbash';
import { arithmetic, joined, literal, literalPart, wordOf } from './parts.ts';
import type { Source } from './source.ts';
import { withLeadingTilde } from './tildes.ts';
import type { Operation, Part, WordNode } from './tree.ts';
import { type Quoting, toParts } from './words.ts';

const validParameter = /^(?:[A-Za-z_]\w*(?:\[.+\])?|\d+|[@*#?$!-])$/s;

export function toParameter(node: Unbash.ParameterExpansionPart, source: Source, quoting: Quoting): Part {
  const { prefix, index, text } = node;
  const type = 'ParameterExpansion';
  const parameter = index === undefined ? node.parameter : `${node.parameter}[${index.text}]`;
  const operation = node.operation === undefined ? null : toOperation(node.operation, source, quoting);
  if (operation === undefined || !validParameter.test(parameter) || (prefix === '#' && operation !== null))
    return { type: 'BadSubstitution', text };
  if (prefix === '#') return { type, parameter, operation: { type: 'Length' } };
  if (prefix === undefined || operation?.type === 'VarNamePrefix') return { type, parameter, operation };
  const list = index?.text;
  if (operation === null && (list === '@' || list === '*'))
    return { type, parameter: node.parameter, operation: { type: 'ArrayKeys', list } };
  return { type, parameter, operation: { type: 'Indirection', inner: operation } };
}

/** @returns undefined if bash has no such operation */
function toOperation(
  node: Unbash.ParameterOperation,
  source: Source,
  quoting: Quoting,
): Operation | undefined {
  const { operator } = node;
  const unquoted = (word: Unbash.Word): WordNode => wordOf(withLeadingTilde(toParts(word, source)));
  switch (node.type) {
    case 'Default': {
      const word =
        quoting === 'unquoted' ? unquoted(node.operand) : wordOf(toParts(node.operand, source, 'operand'));
      return { type: defaultTypeOf(operator), word, checkEmpty: operator.startsWith(':') };
    }
    case 'Remove': {
      const side = operator.startsWith('#') ? 'prefix' : 'suffix';
      return { type: 'PatternRemoval', pattern: unquoted(node.operand), side, greedy: operator.length === 2 };
    }
    case 'Replace': {
      // The anchor `#` or `%` stays in the pattern, because it may also come from a variable.
      const anchor = literalPart(operator.replaceAll('/', ''));
      const pattern = wordOf(joined([anchor, ...unquoted(node.pattern).parts]));
      return {
        type: 'PatternReplacement',
        pattern,
        replacement: unquoted(node.replacement),
        all: operator === '//',
      };
    }
    case 'Slice': {
      const length = node.length === undefined ? null : arithmetic(node.length.text);
      if (node.offset.text === '' && length === null) return undefined;
      return { type: 'Substring', offset: arithmetic(node.offset.text), length };
    }
    case 'CaseModification':
      return {
        type: 'CaseModification',
        operator,
        pattern: node.operand ? unquoted(node.operand) : literal('?'),
      };
    case 'Transform':
      return /^[QEPAKakuUL]$/.test(node.operand.text)
        ? { type: 'Transform', operator: node.operand.text }
        : undefined;
    case 'Names':
      return { type: 'VarNamePrefix', list: node.operator };
    case 'Unknown':
      return undefined;
  }
}

function defaultTypeOf(
  operator: string,
): 'DefaultValue' | 'AssignDefault' | 'ErrorIfUnset' | 'UseAlternative' {
  if (operator.endsWith('-')) return 'DefaultValue';
  if (operator.endsWith('=')) return 'AssignDefault';
  return operator.endsWith('?') ? 'ErrorIfUnset' : 'UseAlternative';
}
