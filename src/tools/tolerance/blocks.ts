// Divides the runs of a tolerance search into blocks, and among shards.
//
// The near misses of a block compete for one budget, so choosing among them takes every outcome of the block. A
// shard that has a near miss therefore runs the rest of its block. The blocks do not depend on the shards, and so
// the verdict does not either. Their size limits how much a shard repeats of the others' work.

import { type FailureSet, type NamedSets, runsOf, setsIn } from '../search/cases/named-sets.ts';
import type { Shard } from '../sweep/shard.ts';

/** A block ends with the set that brings it to this many runs. */
const blockRuns = 1_000;

export interface Block {
  readonly sets: FailureSet[];
  runs: number;
}

/** Only the first block mixes sizes, so a set never competes with one whose subset may fail in another block. */
export function blocksOf(plan: NamedSets): readonly Block[] {
  const blocks: Block[] = [];
  for (const set of setsIn(plan)) {
    const [last, runs] = [blocks.at(-1), runsOf(plan, set).length];
    if (
      last === undefined ||
      last.runs >= blockRuns ||
      (blocks.length > 1 && last.sets[0]?.length !== set.length)
    ) {
      blocks.push({ sets: [set], runs });
      continue;
    }
    last.sets.push(set);
    last.runs += runs;
  }
  return blocks;
}

/**
 * For each block, which of its runs belong to a shard. Shards take turns in the first block, so that each learns
 * of small sets that fail. Of the other runs each takes one range, which overlaps few blocks.
 */
export function shareOf(blocks: readonly Block[], { number, of }: Shard): readonly (readonly boolean[])[] {
  const later = blocks.slice(1).reduce((sum, { runs }) => sum + runs, 0);
  let position = 0;
  return blocks.map(({ runs }, block) =>
    Array.from(
      { length: runs },
      (_, i) => (block === 0 ? i % of : Math.floor((position++ * of) / later)) === number - 1,
    ),
  );
}
