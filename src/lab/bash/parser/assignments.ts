// Converts assignments, also those that are arguments of `declare` and its like.

import type * as Unbash from 'unbash';
import { withBraces } from './braces.ts';
import { joined, literalPart, wordOf } from './parts.ts';
import type { Source } from './source.ts';
import { withTildes, withTildesInValue } from './tildes.ts';
import type { Assignment, WordNode } from './tree.ts';
import { toParts, toValue } from './words.ts';

export function toAssignment(node: Unbash.Assignment, source: Source): Assignment {
  const { index, value, append = false } = node;
  const name = index === undefined ? node.name : `${node.name}[${index.text}]`;
  if (value.type === 'Word') return { name, append, value: toValue(value, source), array: null };
  return { name, append, value: null, array: value.elements.map((each) => toElement(each, source)) };
}

export function toDeclaredWord(node: Unbash.Assignment, source: Source): WordNode {
  const { name, index, append, text } = node;
  const assignment = toAssignment(node, source);
  if (assignment.value === null) return { type: 'Word', parts: [literalPart(text)], text, assignment };
  const subscript =
    index === undefined ? [] : [literalPart('['), ...toParts(index, source), literalPart(']')];
  const parts = joined([
    literalPart(name),
    ...subscript,
    literalPart(append ? '+=' : '='),
    ...assignment.value.parts,
  ]);
  return withBraces({ type: 'Word', parts, text });
}

/** `[KEY]=VALUE`, or an ordinary word. */
function toElement(node: Unbash.Word, source: Source): WordNode {
  const { text } = node;
  const parts = toParts(node, source);
  const at = parts.findIndex((part) => part.type === 'Literal' && /\]\+?=/.test(part.value));
  const middle = parts[at];
  if (!text.startsWith('[') || middle?.type !== 'Literal')
    return withBraces({ type: 'Word', parts: withTildes(parts), text });
  const [, keyEnd = '', plus, valueStart = ''] = /^(.*?)\](\+?)=(.*)$/s.exec(middle.value) ?? [];
  const key = [...parts.slice(0, at), literalPart(keyEnd)].map((part, i) =>
    i === 0 && part.type === 'Literal' ? literalPart(part.value.slice(1)) : part,
  );
  const value = withTildesInValue(wordOf(joined([literalPart(valueStart), ...parts.slice(at + 1)])));
  return { type: 'Word', parts, text, element: { key: wordOf(joined(key)), append: plus === '+', value } };
}
