// Divides the runs of a tolerance search, which makes every small set of machines fail, into blocks. Also divides them
// among shards: parts of the search that run separately.
// A near miss is a run that came close to a time limit, and is repeated with more seeds. The near misses of a block
// share one budget, so choosing among them needs every outcome of the block. A shard that has a near miss therefore
// runs the rest of its block. The blocks do not depend on the shards, so the verdict does not either. The block size
// limits how much of the other shards' work a shard repeats.

import { type FailureSet, type NamedSets, runsOf, setsIn } from '../search/cases/named-sets.ts';
import type { Shard } from '../sweep/shard.ts';

/** A block ends with the set that brings it to this many runs. */
const blockRuns = 1_000;

export interface Block {
  readonly sets: FailureSet[];
  runs: number;
}

/** Only the first block mixes set sizes. So no set shares a budget with a set that another block's result may skip. */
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
 * For each block, which of its runs belong to a shard. The first block is dealt round-robin, so that each shard learns
 * of small sets that fail. Each shard takes one contiguous range of the other runs, which overlaps few blocks.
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
