// Converts redirections and here-documents from the tree of the `unbash` parser to that of tree.ts.

import type * as Unbash from 'unbash';
import { parse } from 'unbash';
import { ShellSyntaxError } from '../errors.ts';
import { literal } from './parts.ts';
import { Source } from './source.ts';
import type { Part, Redirection, WordNode } from './tree.ts';
import { toArgument, toParts, toValue } from './words.ts';

export function toRedirection(node: Unbash.Redirection, source: Source): Redirection {
  const { descriptor, operator } = node;
  const target = toTarget(node, source);
  if (descriptor?.type === 'FileDescriptorVariable')
    return { fd: null, fdVariable: descriptor.name, operator, target };
  return { fd: descriptor?.value ?? null, operator, target };
}

function toTarget(node: Unbash.Redirection, source: Source): Redirection['target'] {
  if (node.type !== 'HereDoc') {
    if (node.target === undefined) throw source.unexpected(node.end);
    return node.type === 'HereString' ? toValue(node.target, source) : toArgument(node.target, source);
  }
  if (node.delimiter === undefined) throw source.unexpected(node.end);
  const { value: delimiter, quoted } = node.delimiter;
  let { text } = node.body;
  if (!quoted) text = text.replace(/\\./gs, (pair) => (pair === '\\\n' ? '' : pair));
  if (node.operator === '<<-') text = text.replace(/^\t+/gm, '');
  if (text !== '' && !text.endsWith('\n')) text += '\n';
  const content = quoted ? literal(text) : parseExpandableText(text);
  return { type: 'HereDoc', delimiter, quoted, content, terminated: node.closing !== undefined };
}

/**
 * Parses text as in a here-document or in arithmetic: variables and commands are expanded, and quotes are literal.
 * A syntax error in it is reported when it is expanded.
 */
export function parseExpandableText(text: string): WordNode {
  if (!/[$`\\]/.test(text)) return literal(text);
  // Parse the text as a here-document. Its delimiter is a Unicode noncharacter, so no line of the text ends it early.
  const source = new Source(`<<\ufdd0\n${text}`, 0);
  const command = parse(source.text).commands[0]?.command;
  const [document] = command?.type === 'Command' ? command.redirects : [];
  let parts: readonly Part[] = [{ type: 'BadSubstitution', text: text.trim() }];
  try {
    if (document?.type === 'HereDoc') parts = toParts(document.body, source, 'document');
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
  }
  return { type: 'Word', parts, text };
}
