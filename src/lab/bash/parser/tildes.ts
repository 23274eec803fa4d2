// Finds the tildes of a word that stand for folders.

import type { Part, WordNode } from './tree.ts';

/** In an argument that looks like an assignment, bash expands tildes as in one. */
export function withTildes(parts: readonly Part[]): readonly Part[] {
  const [first] = parts;
  const name = first?.type === 'Literal' ? /^[A-Za-z_]\w*\+?=/.exec(first.value)?.[0] : undefined;
  return name === undefined ? withLeadingTilde(parts) : markTildes(parts, name.length, true);
}

export function withLeadingTilde(parts: readonly Part[]): readonly Part[] {
  return markTildes(parts, 0, false);
}

export function withTildesInValue(word: WordNode): WordNode {
  return { ...word, parts: markTildes(word.parts, 0, true) };
}

/** @param start the position in the first part at which a tilde counts */
function markTildes(parts: readonly Part[], start: number, alsoAfterColons: boolean): readonly Part[] {
  return parts.flatMap((part, i) => {
    if (part.type !== 'Literal' || !part.value.includes('~')) return part;
    const { value } = part;
    const tildes = i === parts.length - 1 ? /~[\w.+-]*(?=[/:]|$)/g : /~[\w.+-]*(?=[/:])/g;
    const marked: Part[] = [];
    let end = 0;
    for (const { 0: text, index } of value.matchAll(tildes)) {
      const counts = (i === 0 && index === start) || (alsoAfterColons && value[index - 1] === ':');
      if (!counts) continue;
      if (index > end) marked.push({ type: 'Literal', value: value.slice(end, index) });
      marked.push({ type: 'TildeExpansion', user: text.slice(1) || null });
      end = index + text.length;
    }
    if (end < value.length) marked.push({ type: 'Literal', value: value.slice(end) });
    return marked;
  });
}
