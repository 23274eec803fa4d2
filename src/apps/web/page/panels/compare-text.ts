// The sentences of a comparison of two branches: its headline, and the cause of a difference.

import type { Explanation } from '../../../../lab/explain/explanation.ts';
import type { ComparisonRow } from '../../protocol.ts';
import type { compareTexts } from '../texts/en/compare.ts';

/** The headline reports tasks that run without their data, or else missing tasks. */
export function comparisonHeadline(rows: readonly ComparisonRow[], t: typeof compareTexts): string {
  const data = rows.find((row) => row.what === 'data');
  if (data?.what === 'data') {
    if (data.same) return t.withoutData(data.a, undefined);
    const sides = [
      ['A', data.a],
      ['B', data.b],
    ] as const;
    return sides
      .flatMap(([letter, slots]) => (slots.length > 0 ? t.withoutData(slots, letter) : []))
      .join(' ');
  }
  const tasks = rows.find((row) => row.what === 'tasks');
  const counts = tasks?.what === 'tasks' ? [tasks.a, tasks.b] : [];
  const [missingInA = 0, missingInB = 0] = counts.map(([running, wanted]) => wanted - running);
  if (missingInA === 0) return missingInB === 0 ? t.bothWhole : t.oneWhole('A', 'B', missingInB);
  return missingInB === 0 ? t.oneWhole('B', 'A', missingInA) : t.neitherWhole;
}

/** The first command or fault in an explanation since two branches diverged. The summary may be the same in both. */
export function ownCause({ chain }: Explanation, parted: number): string | undefined {
  return chain.find(({ root, at }) => (root === 'command' || root === 'fault') && at >= parted)?.sentence;
}
