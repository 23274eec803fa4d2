// Builds words from parts.

import type { Arithmetic, Part, WordNode } from './tree.ts';

export function wordOf(parts: readonly Part[]): WordNode {
  return { type: 'Word', parts };
}

export function literalPart(value: string): Part {
  return { type: 'Literal', value };
}

export function literal(value: string): WordNode {
  return { type: 'Word', parts: [literalPart(value)], text: value };
}

export function arithmetic(text: string): Arithmetic {
  return { type: 'Arithmetic', text };
}

/** Appends a part, and joins adjacent literals. */
export function addPart(parts: Part[], part: Part): void {
  const last = parts.at(-1);
  if (part.type !== 'Literal') parts.push(part);
  else if (last?.type === 'Literal') parts[parts.length - 1] = literalPart(last.value + part.value);
  else if (part.value !== '') parts.push(part);
}

export function joined(given: readonly Part[]): readonly Part[] {
  const parts: Part[] = [];
  for (const part of given) addPart(parts, part);
  return parts;
}
