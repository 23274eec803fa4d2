// Converts assignments from the tree of the `unbash` parser to that of tree.ts, including arguments of `declare`.

import type * as Unbash from 'unbash';
import { withBraces } from './braces.ts';
import { joined, literalPart, wordOf } from './parts.ts';
import type { Source } from './source.ts';
import { withTildes, withTildesInValue } from './tildes.ts';
import type { Assignment, Part, WordNode } from './tree.ts';
import { toParts, toValue } from './words.ts';

export function toAssignment(node: Unbash.Assignment, source: Source): Assignment {
  const { index, value, append = false } = node;
  const name = index === undefined ? node.name : `${node.name}[${index.text}]`;
  if (value.type === 'Word') return { name, append, value: toValue(value, source), array: null };
  return { name, append, value: null, array: value.elements.map((each) => toElement(each, source)) };
}

/**
 * An argument of `declare`, `local` or `export`. An array, as in `declare a=(x y)`, stays an assignment, because no
 * single word could hold its items. Anything else is an ordinary word, which `declare` splits at the `=` when it runs:
 * `declare a={x,y}` has two arguments.
 */
export function toDeclaredWord(node: Unbash.Assignment, source: Source): WordNode {
  const { name, index, append, text } = node;
  const assignment = toAssignment(node, source);
  // Only an array has no value.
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

/** An item of an array: `[KEY]=VALUE`, or an ordinary word. */
function toElement(node: Unbash.Word, source: Source): WordNode {
  const { text } = node;
  const parts = toParts(node, source);
  const element = text.startsWith('[') ? splitKeyAndValue(parts) : undefined;
  if (element === undefined) return withBraces({ type: 'Word', parts: withTildes(parts), text });
  return { type: 'Word', parts, text, element };
}

/**
 * `[a$i]+=x$y` has the parts `[a`, `$i`, `]+=x` and `$y`. The first literal with `]=` or `]+=` ends the key, and
 * starts the value.
 */
function splitKeyAndValue(parts: readonly Part[]): WordNode['element'] {
  for (const [i, part] of parts.entries()) {
    const match = part.type === 'Literal' ? /^(.*?)\](\+?)=(.*)$/s.exec(part.value) : null;
    if (match === null) continue;
    const [, keyEnd = '', plus, valueStart = ''] = match;
    const key = wordOf(joined(withoutBracket([...parts.slice(0, i), literalPart(keyEnd)])));
    const value = wordOf(joined([literalPart(valueStart), ...parts.slice(i + 1)]));
    return { key, append: plus === '+', value: withTildesInValue(value) };
  }
  return undefined;
}

/** Removes the `[` at the start of a key. */
function withoutBracket(key: readonly Part[]): readonly Part[] {
  const [first] = key;
  return first?.type === 'Literal' ? key.with(0, literalPart(first.value.slice(1))) : key;
}
