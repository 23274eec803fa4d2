// Corrects the parser's words: it forgets that `$'...'` is quoted, keeps backslashes in `[...]`, and expands `~`
// after any `=`.

import type { WordNode } from 'just-bash';

type Part = WordNode['parts'][number];

/** Follows every `$'`, and has to be taken out of the tree again, also where that was only text. */
export const quoteGuard = '\ufdd1';

export function correctWords(node: object, isValue = false): void {
  for (const value of Object.values(node))
    if (typeof value === 'object' && value !== null) correctWords(value, isAssignment(node));
  if (!isWord(node)) return;
  node.parts = node.parts.flatMap((part, i, parts): Part | Part[] => {
    const before = parts[i - 1];
    if (part.type === 'Glob') return withEscapes(part.pattern);
    if (part.type === 'Literal' && part.value.startsWith(quoteGuard)) {
      const followsQuote = before?.type === 'SingleQuoted' && before.value.endsWith('$');
      return followsQuote ? part : { type: 'SingleQuoted', value: part.value };
    }
    if (part.type !== 'TildeExpansion' || before?.type !== 'Literal' || !before.value.endsWith('='))
      return part;
    const followsName = i === 1 && !isValue && /^[A-Za-z_]\w*\+?=$/.test(before.value);
    return followsName ? part : { type: 'Literal', value: `~${part.user ?? ''}` };
  });
}

/** `\-` and `\^` stay, because a quoted character would be a range or a negation in the pattern. */
function withEscapes(pattern: string): Part[] {
  return pattern
    .split(/\\([^-^])/)
    .map(
      (text, i): Part => (i % 2 === 0 ? { type: 'Glob', pattern: text } : { type: 'Escaped', value: text }),
    );
}

function isWord(node: object): node is WordNode {
  return 'type' in node && node.type === 'Word' && 'parts' in node;
}

function isAssignment(node: object): boolean {
  return 'type' in node && node.type === 'Assignment';
}
