// Seeds, and the shards into which a sweep is split.

import { isRecord } from '../../simulation/model/is-record.ts';

/** The third of sixteen parts of the seeds is `{ number: 3, of: 16 }`. */
export interface Shard {
  readonly number: number;
  readonly of: number;
}

export const wholeSweep: Shard = { number: 1, of: 1 };

/** Consecutive numbers as a range, other seeds as a list. */
export type SeedSet = { readonly first: number; readonly last: number } | readonly string[];

/** What a shard says of itself, so that a merge can see whether a sweep is complete. */
export interface ShardRecord {
  /** A hash of the release, the files and the options: the same for all shards of a sweep. */
  readonly campaign: string;
  /**
   * The seeds of all shards together. Absent with `--for`, which runs the seeds 1, 2, 3 and so on. Empty if
   * the runs are not named by seeds.
   */
  readonly requested?: SeedSet;
  readonly shard: Shard;
  /** The runs that it makes besides its seeds. */
  readonly saved?: readonly string[];
  /** False if the shard was interrupted, has lost runs, or has bailed. */
  readonly finished: boolean;
  /** Set if `--bail` has stopped it at a failed run. */
  readonly hasBailed?: true;
}

export function seedSetOf(seeds: readonly string[]): SeedSet {
  const first = Number(seeds[0]);
  const isRange = Number.isSafeInteger(first) && seeds.every((seed, i) => seed === String(first + i));
  return isRange ? { first, last: first + seeds.length - 1 } : seeds;
}

export function seedsIn(set: SeedSet): readonly string[] {
  if (!('first' in set)) return set;
  return Array.from({ length: set.last - set.first + 1 }, (_, i) => String(set.first + i));
}

export function seedsOfShard(seeds: readonly string[], { number, of }: Shard): readonly string[] {
  const count = Math.max(0, Math.ceil((seeds.length - number + 1) / of));
  return Array.from({ length: count }, (_, i) => seeds[number - 1 + i * of] ?? '');
}

/** Orders seeds that are numbers by their value. */
export function compareSeeds(one: string, other: string): number {
  return one.length - other.length || (one < other ? -1 : 1);
}

const maxNamed = 12;

/** Such as `1..40, 42, 44`. A long list is cut in the middle. */
export function seedsText(seeds: readonly string[]): string {
  const ranges: { readonly first: string; last: string }[] = [];
  for (const seed of [...new Set(seeds)].sort(compareSeeds)) {
    const range = ranges.at(-1);
    if (range !== undefined && /^[1-9]\d{0,14}$/.test(range.last) && seed === String(Number(range.last) + 1))
      range.last = seed;
    else ranges.push({ first: seed, last: seed });
  }
  const texts = ranges.map(({ first, last }) => (first === last ? first : `${first}..${last}`));
  if (texts.length > maxNamed) texts.splice(maxNamed - 2, texts.length - maxNamed + 1, '...');
  return texts.join(', ');
}

/** The most seeds and the most shards that the command line accepts. */
const maxCount = 1_000_000;

export function isShardRecord(data: unknown): data is ShardRecord {
  if (!isRecord(data) || typeof data.campaign !== 'string' || typeof data.finished !== 'boolean')
    return false;
  const { shard, requested, saved = [] } = data;
  if (!Array.isArray(saved)) return false;
  if (!isRecord(shard) || !isRange(1, shard.number) || !isRange(shard.number, shard.of)) return false;
  if (Array.isArray(requested)) return requested.every((seed) => typeof seed === 'string');
  return requested === undefined || (isRecord(requested) && isRange(requested.first, requested.last));
}

function isRange(first: unknown, last: unknown): boolean {
  if (typeof first !== 'number' || typeof last !== 'number') return false;
  return Number.isInteger(first) && Number.isInteger(last) && first <= last && last - first < maxCount;
}

/** Such as `shard 2/4`. */
export function shardName({ number, of }: Shard): string {
  return of === 1 ? 'the whole run' : `shard ${number}/${of}`;
}
