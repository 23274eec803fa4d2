// The seeds with which a report or an export repeats a run.

/** The first `count` of the seeds 1, 2, 3 and so on, without `own`. */
export function seedsOtherThan(own: string, count: number): readonly string[] {
  return Array.from({ length: count + 1 }, (_, i) => String(i + 1))
    .filter((seed) => seed !== own)
    .slice(0, count);
}
