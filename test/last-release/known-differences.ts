// The last release, and the differences from it that are intended. After a release, name its commit and empty the tables.

export const lastRelease = '6b0fa4c6';

export interface KnownDifference {
  /** Matches the text of a difference, followed by its input. Do not match a seed, because FIRST_SEED moves the sample. */
  readonly pattern: RegExp;
  readonly reason: string;
}

/** The input is the plan of the workload. The reason names the correction, as docs/upgrading.md lists it. */
export const changedVerdicts: readonly KnownDifference[] = [];

/** The reason says which wrong result the call gave, or that docs/upgrading.md lists the call. */
export const refusedCalls: readonly KnownDifference[] = [];
