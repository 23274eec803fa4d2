// Converts words from the tree of the `unbash` parser to that of tree.ts. Patterns and braces become literal text, and
// each character that a backslash escapes becomes a separate part.

import type * as Unbash from 'unbash';
import { decodeAnsiC } from '../quote.ts';
import { withBraces } from './braces.ts';
import { toScript } from './commands.ts';
import { toParameter } from './parameters.ts';
import { arithmetic, joined, literalPart } from './parts.ts';
import { parseExpandableText } from './redirections.ts';
import { Source } from './source.ts';
import { withTildes, withTildesInValue } from './tildes.ts';
import type { Part, ScriptNode, WordNode } from './tree.ts';

/**
 * The quoting context of a text. `operand` is the `y` of `"${x:-y}"`, and `document` is the body of a here-document.
 */
export type Quoting = 'unquoted' | 'double' | 'operand' | 'document';

const escapes: Readonly<Record<Quoting, RegExp>> = {
  unquoted: /\\(.)/su,
  double: /\\([$`\\\n"])/,
  operand: /\\([$`\\\n"}])/,
  document: /\\([$`\\\n])/,
};

export function toWord(node: Unbash.Word, source: Source): WordNode {
  return { type: 'Word', parts: withTildes(toParts(node, source)), text: node.text };
}

/** A word in which braces expand. */
export function toArgument(node: Unbash.Word, source: Source): WordNode {
  return withBraces(toWord(node, source));
}

/** The right side of an assignment. */
export function toValue(node: Unbash.Word, source: Source): WordNode {
  return withTildesInValue({ type: 'Word', parts: toParts(node, source), text: node.text });
}

/** @throws ShellSyntaxError from a command substitution */
export function toParts(
  { text, parts }: Pick<Unbash.Word, 'text' | 'parts'>,
  source: Source,
  quoting: Quoting = 'unquoted',
): readonly Part[] {
  return joined(parts?.flatMap((part) => toPart(part, source, quoting)) ?? splitAtEscapes(text, quoting));
}

function splitAtEscapes(text: string, quoting: Quoting): readonly Part[] {
  return text.split(escapes[quoting]).flatMap((value, i): Part | [] => {
    if (i % 2 === 0) return literalPart(value);
    return value === '\n' ? [] : { type: 'Escaped', value };
  });
}

function toPart(node: Unbash.WordPart, source: Source, quoting: Quoting): Part | readonly Part[] {
  const { text } = node;
  switch (node.type) {
    case 'Literal':
      return splitAtEscapes(text, quoting);
    case 'Glob':
    case 'ExtendedGlob':
    case 'BraceExpansion': {
      const inner = toParts(node, source, quoting);
      if (node.parts === undefined) return inner;
      const opener = text.slice(0, node.type === 'ExtendedGlob' ? 2 : 1);
      return [literalPart(opener), ...inner, literalPart(text.slice(-1))];
    }
    case 'SingleQuoted':
      // In a here-document, the parser takes the quotes of `${x:-'y'}` for quoting. For bash they are text.
      if (quoting === 'operand') return parseExpandableText(text).parts;
      return { type: 'SingleQuoted', value: node.value };
    case 'AnsiCQuoted':
      // The parser's value has lost the bytes that are not UTF-8.
      return { type: 'SingleQuoted', value: decodeAnsiC(text.slice(2, -1)) };
    case 'DoubleQuoted':
    case 'LocaleString':
      return { type: 'DoubleQuoted', parts: toParts(node, source, 'double') };
    case 'SimpleExpansion':
      return {
        type: 'ParameterExpansion',
        parameter: text.replaceAll('\\\n', '').slice(1),
        operation: null,
        lacksBraces: true,
      };
    case 'ParameterExpansion':
      return toParameter(node, source, quoting);
    case 'ArithmeticExpansion':
      return {
        type: 'ArithmeticExpansion',
        expression: arithmetic(text.startsWith('$[') ? text.slice(2, -1) : text.slice(3, -2)),
      };
    case 'CommandExpansion':
      // `${ command; }` came with bash 5.3.
      if (text.startsWith('${')) return { type: 'BadSubstitution', text };
      return { type: 'CommandSubstitution', body: toBody(node, source) };
    case 'ProcessSubstitution':
      return {
        type: 'ProcessSubstitution',
        direction: node.operator === '<' ? 'input' : 'output',
        body: toBody(node, source),
      };
  }
}

/**
 * Converts the script of a substitution, and throws its syntax error. For backticks, the error stays in the result
 * instead, because bash reports it only when it runs them.
 */
function toBody(
  { script, text, pos }: Unbash.CommandExpansionPart | Unbash.ProcessSubstitutionPart,
  source: Source,
): ScriptNode {
  // In a here-document, the parser accepts a substitution that is never closed.
  if (script === undefined || !/[)`]$/.test(text)) throw source.unexpected(pos);
  const body = toScript(
    script,
    script.source === undefined ? source : new Source(script.source, source.lineAt(pos)),
  );
  if (body.error !== undefined && !text.startsWith('`')) throw body.error;
  return body;
}
