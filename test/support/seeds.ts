// Finds a run with a situation that a test cannot force. A fixed seed would lose it when the timing changes.

/** Seed 1 is left out, because its timers run in step. */
const seeds = Array.from({ length: 40 }, (_, i) => String(i + 2));

/** Returns the result of the first seed that has the situation. */
export async function firstSeedWith<Result>(
  run: (seed: string) => Promise<Result>,
  hasSituation: (result: Result) => boolean,
): Promise<Result> {
  for (const seed of seeds) {
    const result = await run(seed);
    if (hasSituation(result)) return result;
  }
  throw new Error(`none of ${seeds.length} seeds has the situation of this test`);
}
