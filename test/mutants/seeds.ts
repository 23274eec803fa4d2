// `seeds.json`: for each mutant of a catalogue that `swarmlab check` finds, the seed that found it last.

import { readFileSync, writeFileSync } from 'node:fs';
import type { Result } from './report.ts';

/** By mutant ID. */
export type Seeds = ReadonlyMap<string, number>;

const file = new URL('seeds.json', import.meta.url);

export function readSeeds(): Seeds {
  return new Map(Object.entries<number>(JSON.parse(readFileSync(file, 'utf8'))));
}

export function writeSeeds(seeds: Seeds): void {
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(seeds), undefined, 2)}\n`);
}

/** A mutant that the campaign did not find loses its seed. */
export function withSeeds(known: Seeds, results: readonly Result[]): Seeds {
  const seeds = new Map(known);
  for (const { mutant, campaign } of results) {
    if (campaign?.failure === undefined) seeds.delete(mutant.id);
    else seeds.set(mutant.id, campaign.failure.seed);
  }
  return seeds;
}
