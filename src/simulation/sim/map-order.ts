// Go iterates over a map in random order. Where a user can see which order SwarmKit took, the seed decides
// (R-S45).

/** A random integer in [0, bound), for a bound of at most 2^30. */
export type MapOrder = (bound: number) => number;

const two32 = 0x1_0000_0000;

/**
 * A scheduling pass needs a number for every node. So this takes a single number from `random`, on first use,
 * and expands it with a counter and the finalizer of MurmurHash3.
 */
export function createMapOrder(random: (bound: number) => number): MapOrder {
  let counter: number | undefined;
  return (bound) => {
    counter = ((counter ?? random(two32)) + 0x9e37_79b9) | 0;
    let hash = Math.imul(counter ^ (counter >>> 16), 0x85eb_ca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2_ae35);
    return Math.floor((((hash ^ (hash >>> 16)) >>> 0) / two32) * bound);
  };
}

/** The items in the order of one iteration over a Go map. Every order is equally likely. */
export function inMapOrder<Item>(items: Iterable<Item>, order: MapOrder): Item[] {
  const shuffled: Item[] = [];
  for (const item of items) {
    const at = shuffled.length === 0 ? 0 : order(shuffled.length + 1);
    shuffled.push(shuffled[at] ?? item);
    shuffled[at] = item;
  }
  return shuffled;
}
